/**
 * Converts bytes to a string with one UTF-16 code unit per byte. The string sorts like the bytes and works as a Map
 * key.
 */
export function toBinaryString(bytes: Uint8Array): string {
  let text = ''
  for (const byte of bytes) text += String.fromCharCode(byte)
  return text
}

/** Converts a string with one code unit per byte back to bytes; the inverse of `toBinaryString`. */
export function fromBinaryString(text: string): Uint8Array {
  return Uint8Array.from(text, (unit) => unit.charCodeAt(0))
}
