import { deflateSync } from 'fflate'

import { fromBase64url, toBase64url } from '../../base/base64url.ts'
import { textOf, utf8 } from '../../base/bytes.ts'
import { inflateBounded } from './inflate-bounded.ts'

/** A text as a link carries it, without a server: deflated, base64url. The same letters for the same text everywhere. */
export function encodeText(text: string): string {
  return toBase64url(deflateSync(utf8(text), { level: 9 }))
}

/** null for letters that hold no text, or one of more than `most` bytes. */
export function decodeText(letters: string, most: number): string | null {
  const deflated = fromBase64url(letters)
  const bytes = deflated === null ? 'broken' : inflateBounded(deflated, most)
  return typeof bytes === 'string' ? null : textOf(bytes)
}
