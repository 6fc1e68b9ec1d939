/** Bytes are converted in chunks, because appending each one to a string takes 32 bytes of heap. */
const CHUNK_LENGTH = 4096

/**
 * Converts bytes to a string with one UTF-16 code unit per byte. The string sorts like the bytes and works as a Map
 * key.
 */
export function toBinaryString(bytes: Uint8Array): string {
  let text = ''
  for (let at = 0; at < bytes.length; at += CHUNK_LENGTH)
    text += String.fromCharCode.apply(
      null,
      (bytes.length > CHUNK_LENGTH ? bytes.subarray(at, at + CHUNK_LENGTH) : bytes) as unknown as number[],
    )
  return text
}

/** Converts a string with one code unit per byte back to bytes; the inverse of `toBinaryString`. */
export function fromBinaryString(text: string): Uint8Array {
  // `Uint8Array.from` iterates over the string, which is many times slower.
  const bytes = new Uint8Array(text.length)
  for (let i = 0; i < text.length; i++) bytes[i] = text.charCodeAt(i)
  return bytes
}
