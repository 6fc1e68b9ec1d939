/** Values as Go's libraries print them. */

/** Two digits. */
export function hexByte(byte: number): string {
  return byte.toString(16).padStart(2, '0')
}

/** `\x66\x6f\x6f`, as etcdctl writes bytes with `--hex`. */
export function hexBytes(bytes: Uint8Array): string {
  let out = ''
  for (const byte of bytes) out += `\\x${hexByte(byte)}`
  return out
}
