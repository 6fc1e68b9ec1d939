import type { TraceEvent } from '../../model/events/trace.ts'
import type { SimMicros } from '../../model/position.ts'
import type { PacingSegment } from '../../model/frames/episode.ts'

/** A put that an input sends at most this long after another one continues a burst. */
const MAX_GAP_MICROS: SimMicros = 100_000

/** The latest input, if it is a put. `gap` is the time since the put before it if they form a burst, and otherwise null. */
export type LatestPut = { readonly at: SimMicros; readonly gap: SimMicros | null } | null

/** Returns the latest put after an event. */
export function trackLatestPut(latest: LatestPut, event: TraceEvent): LatestPut {
  if (event.kind !== 'input') return latest
  if (event.input.kind !== 'client' || event.input.request.verb !== 'put') return null
  const gap = event.at - (latest?.at ?? -Infinity)
  return { at: event.at, gap: gap <= MAX_GAP_MICROS ? gap : null }
}

/** Gives each write that continues a burst 0.35 s of playback until the next one is due. Smoothing adds about 0.15 s. */
export function speedUpBursts(segment: PacingSegment): PacingSegment {
  const episodes = segment.episodes.map((episode) =>
    episode.burstGap === undefined || episode.burstGap === 0
      ? episode
      : { ...episode, end: episode.start + episode.burstGap, budget: 350_000 },
  )
  return { ...segment, episodes }
}
