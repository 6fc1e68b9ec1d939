import { deflateSync, inflateSync, Inflate, strFromU8 } from 'fflate'

import { fromBase64url, toBase64url, decodeUtf8, encodeUtf8, concatBytes } from '../../base/bytes.ts'

/** Encodes text for embedding in a link: deflated and base64url-encoded. The output is the same on every platform. */
export function compressTextForUrl(text: string): string {
  return toBase64url(deflateText(text))
}

export function deflateText(text: string): Uint8Array {
  return deflateSync(encodeUtf8(text), { level: 9 })
}

/** Decodes text embedded in a link. Returns null if it is invalid or longer than `maxBytes`. */
export function decompressTextFromUrl(encoded: string, maxBytes: number): string | null {
  const deflated = fromBase64url(encoded)
  const bytes = deflated === null ? 'broken' : inflateBounded(deflated, maxBytes)
  return typeof bytes === 'string' ? null : decodeUtf8(bytes)
}

/** Inflates one of the site's own files, many times faster than `inflateBounded`. Returns '' if it is damaged. */
export function inflateTrustedText(deflated: Uint8Array): string {
  try {
    return strFromU8(inflateSync(deflated))
  } catch {
    return ''
  }
}

/** Deflate expands at most 1032-fold, so one slice can exceed the limit by at most half a megabyte. */
const SLICE_BYTES = 512

/** Inflates untrusted data, stopping as soon as the output exceeds `maxBytes`. */
export function inflateBounded(deflated: Uint8Array, maxBytes: number): Uint8Array | 'broken' | 'too large' {
  const chunks: Uint8Array[] = []
  let bytes = 0
  let ended = false
  const inflate = new Inflate((chunk, final) => {
    chunks.push(chunk)
    bytes += chunk.length
    ended ||= final
  })
  try {
    for (let from = 0; from < deflated.length; from += SLICE_BYTES) {
      inflate.push(deflated.subarray(from, from + SLICE_BYTES), from + SLICE_BYTES >= deflated.length)
      if (bytes > maxBytes) return 'too large'
    }
  } catch {
    return 'broken'
  }
  return ended ? concatBytes(chunks) : 'broken'
}
