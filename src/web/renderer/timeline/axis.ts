import type { ScaleLinear } from 'd3'

import type { SimMicros } from '../../../model/position.ts'

/** Converts between simulated time and playback milliseconds under automatic pacing. */
export interface PlaybackTimeScale {
  viewMs(at: SimMicros): number
  atViewMs(ms: number): SimMicros
}

/** Maps playback milliseconds to pixels on the timeline overview. */
export type TimelineOverviewScale = ScaleLinear<number, number>

/**
 * Returns the length of the timeline overview in playback milliseconds. It starts at 30 s and grows by a quarter
 * whenever the played part nears its end, so that marks do not drift continuously.
 */
export function timelineOverviewLengthMs(seenMs: number): number {
  let total = 30_000
  while (seenMs > total * 0.94) total *= 1.25
  return total
}

/**
 * Length of the timeline's detail strip in playback milliseconds, and the fraction of it at which the playhead settles.
 */
export const TIMELINE_DETAIL_LENGTH_MS = 30_000
const PLAYHEAD_FRACTION = 0.78

/** Returns the playback time in milliseconds at the left edge of the detail strip. */
export function timelineDetailStartMs(headMs: number): number {
  return Math.max(0, headMs - TIMELINE_DETAIL_LENGTH_MS * PLAYHEAD_FRACTION)
}

/**
 * Returns the playback time from which the detail strip's content is laid out. It advances every half strip; in
 * between, the content is only translated.
 */
export function timelineDetailAnchorMs(headMs: number): number {
  return (
    Math.floor(timelineDetailStartMs(headMs) / (TIMELINE_DETAIL_LENGTH_MS / 2)) *
    (TIMELINE_DETAIL_LENGTH_MS / 2)
  )
}

/**
 * Returns the positions of the playhead and of the end of the played part, as fractions of the detail strip's length.
 */
export function timelineDetailPlayheadFractions(
  headMs: number,
  seenMs: number,
): { readonly head: number; readonly seen: number } {
  const part = (ms: number): number => (ms - timelineDetailStartMs(headMs)) / TIMELINE_DETAIL_LENGTH_MS
  return { head: part(headMs), seen: Math.min(1, part(Math.max(headMs, seenMs))) }
}
