/** Fits the wait for a stuck request into a few seconds of playback (docs/pacing.md). */
import type { TraceEventKind } from '../../model/events/trace.ts'
import {
  type KeyEvent,
  PACING_HORIZON_MICROS,
  type PacingSegment,
  type SlowMotionEpisode,
} from '../../model/frames/episode.ts'
import type { SimMicros } from '../../model/position.ts'
import { ln, PLAYBACK_SPEED_SLEW_LIMIT } from './speed-curve.ts'
import { WAITING_SPEED } from './target-speed.ts'

const SECOND = 1_000_000
/** The playback microseconds from the user's last action to the deadline, not counting the final slowdown. */
const MAX_WAIT = 7.4 * SECOND
/** The playback microseconds for episodes and holds, however distant the deadline is. */
const MIN_SPARE = 4.9 * SECOND
/** A shorter episode or hold would look like a stutter. */
const MIN_SHARE = 0.4 * SECOND
/** The episodes that are worth interrupting a wait, and the most playback time that each gets. */
const BUDGETS: Partial<Record<SlowMotionEpisode['kind'], number>> = {
  write: 3.8 * SECOND,
  election: 3 * SECOND,
  snapshot: 2.2 * SECOND,
  replay: SECOND,
  fault: SECOND,
}
/** The simulated time in which a request gets as far as it can, or finishes once it is free, and its playback time. */
const ROUND_TRIP = { micros: 40_000, budget: 1.3 * SECOND }
/** The key events that are worth interrupting a wait. */
const DECISIONS: ReadonlySet<TraceEventKind> = new Set(['truncated', 'snapshot-sent', 'stopped'])
const RESULTS: ReadonlySet<TraceEventKind> = new Set(['client-done', 'outage-ended'])
/** Enough to read the headline of another request's result. */
const RESULT_HOLD_MS = 2500
const COUNTDOWN = { micros: 400_000, budget: 1.5 * SECOND }

/**
 * Returns the time until which playback skips a wait, and the segment with the episodes and holds that fit into it. They
 * get their time in order, so that none depends on what lies beyond the pacing horizon.
 */
export function skipWait(segment: PacingSegment): {
  readonly segment: PacingSegment
  readonly until: SimMicros
} {
  const from = segment.from.at
  const stuck = (segment.waits ?? []).filter(
    ({ end, deadline }) => end > from + (end === deadline ? 0 : PACING_HORIZON_MICROS),
  )
  const last = stuck.toSorted((a, b) => a.end - b.end).at(-1)
  if (last === undefined) return { segment, until: from }
  const until = last.end
  const ending = until === last.deadline ? COUNTDOWN : ROUND_TRIP
  const isDuring = ({ start }: SlowMotionEpisode): boolean => start < until
  const wanted: (SlowMotionEpisode | KeyEvent)[] = [
    ...segment.episodes.filter(isDuring).flatMap((episode) => {
      const { id, start, kind, budget = BUDGETS[kind] } = episode
      if (stuck.some((wait) => wait.id === id))
        return { ...episode, end: start + ROUND_TRIP.micros, budget: ROUND_TRIP.budget }
      return budget !== undefined && isNews(episode) ? { ...episode, budget } : []
    }),
    ...segment.keyEvents
      .filter(({ event }) => event.at < until)
      .flatMap((key) => {
        // There is time for a read's result or for its lookup, but not for both.
        if (key.event.kind === 'read-served') return []
        if (key.inside !== undefined || DECISIONS.has(key.event.kind)) return key
        if (key.event.kind === 'vote' && key.event.reason === 'stale-log') return key
        return RESULTS.has(key.event.kind) && key.readMs > 0 ? { ...key, holdMs: RESULT_HOLD_MS } : []
      }),
    {
      kind: 'write',
      start: until - ending.micros,
      end: until,
      id: -1,
      root: -1,
      member: null,
      first: false,
      isForeground: true,
      budget: ending.budget,
    },
  ]

  const deadline = Math.max(...stuck.map((wait) => wait.deadline))
  let spare = Math.max(MIN_SPARE, MAX_WAIT - (deadline - from) / WAITING_SPEED)
  /** Spends spare time on `budget` and its `overhead`, and returns how much of the budget that buys. */
  const spend = (budget: number, overhead = 0): number => {
    const share = Math.min(budget, spare - overhead)
    if (share < Math.min(budget, MIN_SHARE)) return 0
    spare -= share + overhead
    return share
  }
  const episodes: SlowMotionEpisode[] = []
  const keyEvents: KeyEvent[] = []
  for (const one of wanted.toSorted((a, b) => startOf(a) - startOf(b))) {
    if ('event' in one) {
      keyEvents.push({ ...one, holdMs: spend(one.holdMs * 1000) / 1000, readMs: 0 })
      continue
    }
    const slowUntil = episodes.at(-1)?.end ?? from
    const [start, end] = [Math.max(one.start, slowUntil), one.end ?? one.start]
    if (end <= start) continue
    const speed = (end - one.start) / (one.budget ?? SECOND)
    const ramps = start > slowUntil ? 2 : episodes.length === 0 ? 1 : 0
    const budget = spend((end - start) / speed, ramps * rampDelay(speed))
    if (budget > 0) episodes.push({ ...one, start, budget })
  }
  return {
    until,
    segment: {
      ...segment,
      episodes: [...episodes, ...segment.episodes.filter((one) => !isDuring(one))],
      keyEvents: [...keyEvents, ...segment.keyEvents.filter(({ event }) => event.at >= until)],
    },
  }
}

/** Returns false for background writes, and for elections that fail or drag on, which a stuck cluster repeats endlessly. */
function isNews({ kind, isForeground, failed, start, end }: SlowMotionEpisode): boolean {
  const isBrief = end !== null && end - start < PACING_HORIZON_MICROS / 2
  return isBrief && failed !== true && (kind !== 'write' || isForeground)
}

function startOf(one: SlowMotionEpisode | KeyEvent): SimMicros {
  return 'event' in one ? one.event.at : one.start
}

/** Returns the playback microseconds that are lost in changing between `speed` and the waiting speed. */
function rampDelay(speed: number): number {
  return (ln(WAITING_SPEED / speed) - 1 + speed / WAITING_SPEED) / PLAYBACK_SPEED_SLEW_LIMIT
}
