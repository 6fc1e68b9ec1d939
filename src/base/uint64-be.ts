/** Encodes a number as 8 big-endian bytes, the way etcd's backend stores integers. */
export function encodeUint64BE(value: number): Uint8Array {
  const bytes = new Uint8Array(8)
  // Avoids DataView, which would move the bytes off the JS heap and dominate the cost of this function.
  for (let i = 7, rest = value; i >= 0; i--, rest = Math.floor(rest / 256)) bytes[i] = rest
  return bytes
}

export function decodeUint64BE(bytes: Uint8Array): number {
  return Number(new DataView(bytes.buffer, bytes.byteOffset, 8).getBigUint64(0))
}
