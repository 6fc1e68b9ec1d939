import { fromBinaryString } from '../../base/bytes.ts'

/**
 * Returns whether a character is non-printable: a control character (C0, DEL, C1), a line or paragraph separator, or a
 * noncharacter.
 */
function isNonPrintable(text: string): boolean {
  const code = text.codePointAt(0) ?? 0
  return (
    code < 0x20 ||
    (code >= 0x7f && code < 0xa0) ||
    code === 0x2028 ||
    code === 0x2029 ||
    (code & 0xfffe) === 0xfffe
  )
}

/** Decodes bytes as UTF-8 for display, escaping invalid and non-printable bytes as `\xff`. */
export function bytesToDisplayText(bytes: Uint8Array): string {
  let out = ''
  let i = 0
  while (i < bytes.length) {
    const size = utf8SequenceLength(bytes[i] ?? 0)
    const text = size === 0 ? null : tryDecode(bytes.subarray(i, i + size))
    if (text === null || isNonPrintable(text)) {
      for (const byte of bytes.subarray(i, i + Math.max(1, text === null ? 1 : size))) out += escapeByte(byte)
      i += text === null ? 1 : size
    } else {
      out += text
      i += size
    }
  }
  return out
}

/** Formats a key for display. The key is a binary string, with one UTF-16 code unit per byte. */
export function formatKeyForDisplay(key: string): string {
  return bytesToDisplayText(fromBinaryString(key))
}

function utf8SequenceLength(lead: number): number {
  if (lead < 0x80) return 1
  if (lead >= 0xc2 && lead < 0xe0) return 2
  if (lead >= 0xe0 && lead < 0xf0) return 3
  return lead >= 0xf0 && lead < 0xf5 ? 4 : 0
}

const UTF8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true })

function tryDecode(bytes: Uint8Array): string | null {
  try {
    return UTF8.decode(bytes)
  } catch {
    return null
  }
}

function escapeByte(byte: number): string {
  return `\\x${byte.toString(16).padStart(2, '0')}`
}
