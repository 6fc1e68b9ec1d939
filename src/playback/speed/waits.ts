/** Fits the wait of an action that has the floor into a few seconds of playback (docs/pacing.md). */
import {
  hasLeaderAt,
  type KeyEvent,
  PACING_HORIZON_MICROS,
  type PacingSegment,
  type RequestWait,
  type SlowMotionEpisode,
  STUCK_REQUEST_MICROS,
} from '../../model/frames/episode.ts'
import type { TraceEvent } from '../../model/events/trace.ts'
import type { SimMicros } from '../../model/position.ts'

const SECOND = 1_000_000
/** The shares of their usual times that a motion inside a member and an election get during a wait. */
const WAITING_SHARES = { motion: 0.5, election: 0.4 }
/** A decision with a shorter hold does not interrupt a wait. */
const MIN_DECISION_MS = 2500
/** The simulated time in which a stuck request gets as far as it can, or finishes once it is free, and its playback time. */
const ROUND_TRIP = { micros: 40_000, budget: 1.3 * SECOND }
/** The end of a wait that would otherwise be over before its reason has been read. */
const COUNTDOWN = { micros: 400_000, budget: 1.5 * SECOND }

/** Returns the requests that time out, or stay open for long within a segment. */
export function listStuckRequests(segment: PacingSegment): readonly RequestWait[] {
  return (segment.waits ?? []).filter(({ owner, end, deadline }) => {
    const since = Math.max(segment.from.at, owner.at)
    const patience = hasLeaderAt(segment, since) ? PACING_HORIZON_MICROS : STUCK_REQUEST_MICROS
    return end > since + (end === deadline ? 0 : patience)
  })
}

/** Ends the episode of each stuck request after one round trip. A write that continues a burst is brief already. */
export function shortenJourneys(
  episodes: readonly SlowMotionEpisode[],
  stuck: readonly RequestWait[],
): readonly SlowMotionEpisode[] {
  return episodes.map((episode) =>
    stuck.some(({ id }) => id === episode.id) && episode.continuesBurst !== true
      ? { ...episode, end: episode.start + ROUND_TRIP.micros, budget: ROUND_TRIP.budget }
      : episode,
  )
}

/**
 * Shortens or leaves out what happens while the floor's holder waits. Besides its request, a wait has time for one thing:
 * the motions inside a member, or else an election, or else a countdown.
 */
export function fitIntoWaits(
  segment: PacingSegment,
  stuck: readonly RequestWait[],
  isWaiting: (at: SimMicros) => boolean,
): PacingSegment {
  const from = segment.from.at
  const motionAt =
    segment.keyEvents.find(({ event, inside }) => inside !== undefined && isWaiting(event.at))?.event.at ??
    Infinity
  const keyEvents = segment.keyEvents.map((key) => (isWaiting(key.event.at) ? shortenHold(key) : key))
  const episodes = segment.episodes.flatMap((episode) => {
    const at = Math.max(episode.start, from)
    if (episode.kind === 'heartbeat' || !isWaiting(at)) return episode
    if (!isNews(episode)) return []
    if (episode.kind !== 'election') return episode
    return motionAt < at ? [] : { ...episode, share: WAITING_SHARES.election }
  })

  const last = stuck.toSorted((a, b) => a.end - b.end).at(-1)
  if (last === undefined) return { ...segment, keyEvents, episodes }
  const isEventful =
    motionAt < last.end ||
    episodes.some(
      ({ id, kind, start }) => kind !== 'heartbeat' && id !== last.id && start >= from && start < last.end,
    )
  if (last.end < last.deadline) episodes.push(slowDownBefore(last.end, ROUND_TRIP))
  else if (!isEventful) episodes.push(slowDownBefore(last.end, COUNTDOWN))
  return { ...segment, keyEvents, episodes }
}

/** The caption says why the action waits, so only a violation or a fatal exit needs time to be read. */
function shortenHold(key: KeyEvent): KeyEvent {
  const { event, holdMs, inside } = key
  if (isAlwaysShown(event)) return key
  if (inside !== undefined) return { ...key, readMs: 0, holdMs: holdMs * WAITING_SHARES.motion }
  return { ...key, readMs: 0, holdMs: holdMs < MIN_DECISION_MS ? 0 : holdMs }
}

/** Returns whether an event gets its time even while another action has the floor. */
export function isAlwaysShown(event: TraceEvent): boolean {
  return event.kind === 'violation' || (event.kind === 'stopped' && event.why === 'fatal')
}

/** Returns false for what a stuck cluster repeats endlessly, such as background writes and elections that fail or drag on. */
export function isNews({ kind, isForeground, failed, start, end }: SlowMotionEpisode): boolean {
  const isBrief = end !== null && end - start < PACING_HORIZON_MICROS / 2
  if (kind === 'write') return isBrief && isForeground
  return isBrief && failed !== true && kind !== 'rejection' && kind !== 'step-down'
}

function slowDownBefore(end: SimMicros, { micros, budget }: typeof COUNTDOWN): SlowMotionEpisode {
  const start = end - micros
  return {
    kind: 'write',
    start,
    end,
    id: -1,
    root: -1,
    member: null,
    first: false,
    isForeground: true,
    budget,
  }
}
