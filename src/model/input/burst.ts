import type { SimMicros } from '../position.ts'
import type { ClientRequest } from './client-request.ts'
import { samplePair } from './example-words.ts'

/** The time between two writes of a burst. Pacing treats writes up to 100 ms apart as one burst. */
export const BURST_MICROS: SimMicros = 80_000
/** Writes with a size go together in batches of this many, so that one backend commit has them all. */
export const SIZED_BATCH_LENGTH = 6

/**
 * Returns the put that a burst sends after `requestCount` requests, for a button or a story's `write` line. Values with a
 * size in `bytes` all overwrite one key, so that a compaction can free their pages.
 */
export function burstWrite(requestCount: number, bytes: number | null = null): ClientRequest {
  return {
    verb: 'put',
    ...(bytes === null ? samplePair(requestCount) : { key: 'blob', value: 'x'.repeat(bytes) }),
  }
}

/** Returns the pause after write `i` of a burst. The first two go together, so that playback follows neither in detail. */
export function gapAfter(i: number, bytes: number | null = null): SimMicros {
  if (bytes !== null && (i + 1) % SIZED_BATCH_LENGTH !== 0) return 0
  return i === 0 ? 0 : BURST_MICROS
}
