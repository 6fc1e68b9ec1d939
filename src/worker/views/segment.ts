import type { PacingSegment } from '../../model/pacing/episode.ts'
import type { SlowMotionEpisodeBuilder } from '../../model/pacing/episodes.ts'
import type { Pos, SimMicros } from '../../model/position.ts'

const SECOND = 1_000_000

/** Builds the pacing segment for [from, to), with the episodes and leader periods that may overlap it. */
export function buildPacingSegment(
  episodes: SlowMotionEpisodeBuilder,
  from: Pos,
  to: Pos | null,
  simulatedTo: SimMicros,
): PacingSegment {
  const since = from.at - 2 * SECOND
  return {
    from,
    to,
    episodes: episodes.episodes().filter(({ start, end }) => (end ?? start + SECOND) >= since),
    keyEvents: episodes.keyEvents().filter(({ event }) => event.at >= from.at),
    leaderIntervals: episodes.leaderIntervals().filter((period) => (period.to ?? Infinity) >= since),
    simulatedTo,
  }
}
