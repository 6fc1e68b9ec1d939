import type { PacingSegment } from '../../model/frames/episode.ts'
import type { SlowMotionEpisodeBuilder } from '../../playback/episodes/episodes.ts'
import type { Pos } from '../../model/position.ts'
import { selectKeyEvents } from '../../playback/episodes/key-events.ts'
import type { OpenedMember } from '../../model/frames/storage.ts'

const SECOND = 1_000_000

/** Builds the pacing segment for [from, to), with the episodes and leader periods that may overlap it. */
export function buildPacingSegment(
  episodes: SlowMotionEpisodeBuilder,
  from: Pos,
  to: Pos | null,
): PacingSegment {
  const since = from.at - 2 * SECOND
  return {
    from,
    to,
    episodes: episodes.episodes().filter(({ start, end }) => (end ?? start + SECOND) >= since),
    keyEvents: episodes.keyEvents().filter(({ event }) => event.at >= from.at),
    leaderIntervals: episodes.leaderIntervals().filter((period) => (period.to ?? Infinity) >= since),
  }
}

/**
 * Keeps the key events for the inside of a member, or with null for the cluster. Inside, holds explain a write, so it needs
 * less slow motion. A close-up shows no messages, so that holds for every episode.
 */
export function adaptSegmentToView(segment: PacingSegment, opened: OpenedMember | null): PacingSegment {
  const keyEvents = selectKeyEvents(segment.keyEvents, opened)
  if (opened === null) return { ...segment, keyEvents }
  const episodes = segment.episodes.map((episode) =>
    episode.byUser || episode.budget !== undefined || episode.kind === 'replay' || opened.focus !== null
      ? { ...episode, budget: 1.5 * SECOND }
      : episode,
  )
  return { ...segment, keyEvents, episodes }
}
