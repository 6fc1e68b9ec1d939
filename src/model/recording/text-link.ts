import { deflateSync } from 'fflate'

import { fromBase64url, toBase64url } from '../../base/base64url.ts'
import { decodeUtf8, encodeUtf8 } from '../../base/bytes.ts'
import { inflateBounded } from './inflate-bounded.ts'

/** Encodes text for embedding in a link: deflated and base64url-encoded. The output is the same on every platform. */
export function compressTextForUrl(text: string): string {
  return toBase64url(deflateSync(encodeUtf8(text), { level: 9 }))
}

/** Decodes text embedded in a link. Returns null if it is invalid or longer than `maxBytes`. */
export function decompressTextFromUrl(encoded: string, maxBytes: number): string | null {
  const deflated = fromBase64url(encoded)
  const bytes = deflated === null ? 'broken' : inflateBounded(deflated, maxBytes)
  return typeof bytes === 'string' ? null : decodeUtf8(bytes)
}
