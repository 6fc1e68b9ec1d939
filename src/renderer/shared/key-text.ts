import { decodeUtf8Losslessly, encodeUtf8, fromBinaryString } from '../../base/bytes.ts'

/** Matches control characters, invalid bytes (as lone surrogates), line and paragraph separators, and noncharacters. */
const NON_PRINTABLE = /[\p{Cc}\p{Cs}\p{Zl}\p{Zp}\p{Noncharacter_Code_Point}]/gu

/** Decodes bytes as UTF-8 for display, escaping invalid and non-printable bytes as `\xff`. */
export function bytesToDisplayText(bytes: Uint8Array): string {
  return decodeUtf8Losslessly(bytes).replace(NON_PRINTABLE, (character) =>
    Array.from(encodeUtf8(character), escapeByte).join(''),
  )
}

/** Formats a key for display. The key is a binary string, with one UTF-16 code unit per byte. */
export function formatKeyForDisplay(key: string): string {
  return bytesToDisplayText(fromBinaryString(key))
}

function escapeByte(byte: number): string {
  return `\\x${byte.toString(16).padStart(2, '0')}`
}
