/** Returns whether every byte is 0, checking four bytes at a time where alignment allows. */
export function isAllZeros(bytes: Uint8Array): boolean {
  const lead = Math.min((4 - (bytes.byteOffset % 4)) % 4, bytes.length)
  const words = Math.floor((bytes.length - lead) / 4)
  const wide = words > 0 ? new Uint32Array(bytes.buffer, bytes.byteOffset + lead, words) : new Uint32Array(0)
  for (let i = 0; i < lead; i++) if (bytes[i] !== 0) return false
  for (let i = 0; i < words; i++) if (wide[i] !== 0) return false
  for (let i = lead + words * 4; i < bytes.length; i++) if (bytes[i] !== 0) return false
  return true
}
