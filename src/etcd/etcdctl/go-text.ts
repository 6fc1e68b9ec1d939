/** Hex formatting that matches the output of Go's libraries. */

/** Formats a byte as two hex digits. */
function hexByte(byte: number): string {
  return byte.toString(16).padStart(2, '0')
}

/** Formats bytes as `\x66\x6f\x6f`, as etcdctl does with `--hex`. */
export function hexEscapeBytes(bytes: Uint8Array): string {
  let out = ''
  for (const byte of bytes) out += `\\x${hexByte(byte)}`
  return out
}
