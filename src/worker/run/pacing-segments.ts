import { type PacingSegment, PACING_HORIZON_MICROS } from '../../model/frames/episode.ts'
import type { SlowMotionEpisodeBuilder } from '../../playback/episodes/episodes.ts'
import { type Pos, comparePos, START_POS, type SimMicros } from '../../model/position.ts'
import { selectKeyEvents } from '../../playback/episodes/select-key-events.ts'
import type { OpenedMember } from '../../model/frames/storage.ts'
import type { RecordedInput } from '../../model/recording/recording.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'

const SECOND = 1_000_000
/** More requests in this time than any single action sends. */
const FLOOD = { requests: 12, micros: 80_000 }

/** A run's pacing segments. Each user action closes one, and the last is open-ended (docs/pacing.md). */
export class PacingSegments {
  private closed: PacingSegment[] = []

  get closedCount(): number {
    return this.closed.length
  }

  /** Returns the segments after the first `skip`. The open one is built from `episodes`. */
  list(episodes: SlowMotionEpisodeBuilder, skip: number): readonly PacingSegment[] {
    return [...this.closed.slice(skip), buildPacingSegment(episodes, this.openFrom, null)]
  }

  /** Closes the open segment at `to`. */
  close(episodes: SlowMotionEpisodeBuilder, to: Pos): void {
    this.closed.push(buildPacingSegment(episodes, this.openFrom, to))
  }

  /** Returns whether the segments up to `pos` are closed, as they are while a fork replays from a checkpoint. */
  isClosedAt(pos: Pos): boolean {
    return this.closed.length > 0 && comparePos(pos, this.openFrom) <= 0
  }

  /** Drops the segments that end at or after `pos`. */
  truncateFrom(pos: Pos): void {
    this.closed = this.closed.filter(({ to }) => to !== null && comparePos(to, pos) < 0)
  }

  private get openFrom(): Pos {
    return this.closed.at(-1)?.to ?? START_POS
  }
}

/**
 * Returns the episodes that the run would have if it continued from `sim` without inputs, up to the pacing horizon after
 * `at`. Changes neither `episodes` nor `sim`.
 */
export function forecastEpisodes(
  episodes: SlowMotionEpisodeBuilder,
  sim: Simulation,
  at: SimMicros,
): SlowMotionEpisodeBuilder {
  const forecast = episodes.clone()
  const ahead = sim.clone()
  while ((ahead.nextAt() ?? Infinity) <= at + PACING_HORIZON_MICROS) {
    const traced = ahead.trace.length
    ahead.step()
    for (const event of ahead.trace.since(traced)) forecast.observe(event)
  }
  return forecast
}

/** Returns whether the input at `index` follows a flood of requests, whose segments are too short to be worth a forecast each. */
export function followsFlood(inputs: readonly RecordedInput[], index: number): boolean {
  const since = (inputs[index]?.pos.at ?? Infinity) - FLOOD.micros
  let requests = 0
  for (let i = index - 1; requests < FLOOD.requests && (inputs[i]?.pos.at ?? -Infinity) >= since; i--)
    if (inputs[i]?.input.kind === 'client') requests++
  return requests === FLOOD.requests
}

/** Builds the pacing segment for [from, to), with the episodes and leader periods that may overlap it. */
function buildPacingSegment(episodes: SlowMotionEpisodeBuilder, from: Pos, to: Pos | null): PacingSegment {
  const since = from.at - 2 * SECOND
  return {
    from,
    to,
    episodes: episodes.episodes().filter(({ start, end }) => (end ?? start + SECOND) >= since),
    keyEvents: episodes.keyEvents().filter(({ event }) => event.at >= from.at),
    waits: episodes.waits().filter(({ end }) => end > from.at),
    leaderIntervals: episodes.leaderIntervals().filter((period) => (period.to ?? Infinity) >= since),
  }
}

/**
 * Keeps the key events for the inside of a member, or with null for the cluster. Inside, holds explain a write, so it needs
 * less slow motion.
 */
export function adaptSegmentToView(segment: PacingSegment, opened: OpenedMember | null): PacingSegment {
  const keyEvents = selectKeyEvents(segment.keyEvents, opened)
  if (opened === null) return { ...segment, keyEvents }
  const episodes = segment.episodes.map((episode) =>
    episode.isForeground || episode.budget !== undefined || episode.kind === 'replay'
      ? { ...episode, budget: 1.5 * SECOND }
      : episode,
  )
  return { ...segment, keyEvents, episodes }
}
