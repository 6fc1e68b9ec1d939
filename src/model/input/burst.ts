import type { SimMicros } from '../position.ts'

/** The time between two writes of a burst. Pacing treats writes up to 100 ms apart as one burst. */
export const BURST_MICROS: SimMicros = 80_000

/** Returns the pause after write `i` of a burst. The first two go together, so that playback follows neither in detail. */
export function gapAfter(i: number): SimMicros {
  return i === 0 ? 0 : BURST_MICROS
}
