import { Inflate } from 'fflate'

import { concatBytes } from '../../base/bytes.ts'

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
