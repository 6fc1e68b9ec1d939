/** Numbers as the backend keeps them: eight bytes, the highest first. */
export function be64(value: number): Uint8Array {
  const bytes = new Uint8Array(8)
  // A DataView would move the bytes off the heap, which costs more than all else here.
  for (let i = 7, rest = value; i >= 0; i--, rest = Math.floor(rest / 256)) bytes[i] = rest
  return bytes
}

export function readBe64(bytes: Uint8Array): number {
  return Number(new DataView(bytes.buffer, bytes.byteOffset, 8).getBigUint64(0))
}
