import { base64urlnopad } from '@scure/base'

/** Encodes bytes as base64url, without padding. */
export function toBase64url(bytes: Uint8Array): string {
  return base64urlnopad.encode(bytes)
}

/** Decodes base64url, with or without padding. Returns null for empty or invalid input. */
export function fromBase64url(padded: string): Uint8Array | null {
  const text = padded.trim().replace(/={1,2}$/, '')
  if (text === '' || text.length % 4 === 1) return null
  try {
    // The library rejects a last character whose unused bits are set. Go and browsers ignore them, so complete its group.
    const bytes = base64urlnopad.decode(text.padEnd(4 * Math.ceil(text.length / 4), 'A'))
    return bytes.slice(0, Math.floor((text.length * 3) / 4))
  } catch {
    return null
  }
}
