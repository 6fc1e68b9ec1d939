import { getBOMEncoding } from '@exodus/bytes/encoding-browser.js'

/**
 * Turns the bytes of a user's file into text whose lines end in `\n`. The encoding is UTF-8, unless a byte order mark
 * says UTF-16. Returns null for invalid bytes and for NUL, which no text has: ask the user to save the file as UTF-8.
 */
export function decodeText(bytes: Uint8Array): string | null {
  try {
    const text = new TextDecoder(getBOMEncoding(bytes) ?? 'utf-8', { fatal: true }).decode(bytes)
    return text.includes('\0') ? null : text.replaceAll(/\r\n?/g, '\n')
  } catch {
    return null
  }
}
