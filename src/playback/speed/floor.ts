/**
 * The rule of the floor (docs/pacing.md): the newest action that is unfinished has the floor, and only what belongs to it
 * gets slow motion, holds and captions. A decision at one time never depends on events beyond the pacing horizon.
 */
import type { TraceEventKind } from '../../model/events/trace.ts'
import {
  endOfEpisode,
  type KeyEvent,
  PACING_HORIZON_MICROS,
  type PacingSegment,
  type RequestWait,
  type SlowMotionEpisode,
} from '../../model/frames/episode.ts'
import { comparePos, type Pos, type SimMicros } from '../../model/position.ts'
import { type ActionList, NO_ACTION } from './action-list.ts'

/** An interval [from, to) of simulated time. */
export interface TimeSpan {
  readonly from: SimMicros
  readonly to: SimMicros
}

/** A segment with only the episodes and key events that get time, and the waits that playback skips. */
export interface PacedSegment extends PacingSegment {
  readonly skips: readonly TimeSpan[]
  /** The numbers of the requests that its own action sends. */
  readonly ownRequests: readonly number[]
}

/**
 * A time in which an action is unfinished: it has an `effect` still to come, a `request` under way, or has to `wait`, for
 * a stuck request or for its next input.
 */
interface Claim extends TimeSpan {
  readonly action: number
  readonly kind: 'effect' | 'request' | 'wait'
}

/** An episode or a key event, as the rule sees it. */
interface Contender {
  readonly at: SimMicros
  readonly owner: Pos | undefined
  readonly isElection: boolean
}

const SECOND = 1_000_000
/** A shorter time until an action's next input is not worth skipping. */
const MIN_SKIP_MICROS: SimMicros = 300_000
/** Playback is back at the idle speed this long before that input. */
const SKIP_LEAD_MICROS: SimMicros = 50_000
/** The shares of their usual times that a motion inside a member and an election get during a wait. */
const WAITING_SHARES = { motion: 0.5, election: 0.4 }
/** A decision with a shorter hold does not interrupt a wait. */
const MIN_DECISION_MS = 2500
/** The simulated time in which a stuck request gets as far as it can, or finishes once it is free, and its playback time. */
const ROUND_TRIP = { micros: 40_000, budget: 1.3 * SECOND }
/** The end of a wait that would otherwise be over before its reason has been read. */
const COUNTDOWN = { micros: 400_000, budget: 1.5 * SECOND }
const ELECTION_EVENTS: ReadonlySet<TraceEventKind> = new Set(['campaign', 'vote', 'election', 'quorum-lost'])

/** Applies the rule to a segment. Unless `skipsWaits` is set, a wait counts as any other part of a request. */
export function giveFloor(segment: PacingSegment, actions: ActionList, skipsWaits: boolean): PacedSegment {
  const from = segment.from.at
  const stuck = skipsWaits ? (segment.waits ?? []).filter((wait) => isStuck(wait, from)) : []
  // The first claim that covers a time has the floor then.
  const claims = [
    ...listRequestClaims(segment, actions, stuck),
    ...listInputClaims(segment, actions, skipsWaits),
    ...listEffectClaims(segment, actions),
  ].toSorted((a, b) => b.action - a.action || Number(b.kind === 'wait') - Number(a.kind === 'wait'))
  const holderAt = (at: SimMicros): Claim | undefined => claims.find((one) => one.from <= at && at < one.to)

  /** Returns whether the floor is free, or its holder has caused an event or waits for it. */
  const isAdmitted = ({ at, owner, isElection }: Contender, holder = holderAt(at)): boolean => {
    if (holder === undefined || (isElection && !hasLeaderAt(segment, at))) return true
    // The effects of a fault are mostly the work of timers.
    if (owner === undefined) return holder.kind === 'effect' || holder.action === NO_ACTION
    return actions.ownerOf(owner) >= holder.action
  }

  const keyEvents = segment.keyEvents.flatMap((key) => {
    const { event, owner, holdMs, inside } = key
    if (event.kind === 'violation' || (event.kind === 'stopped' && event.why === 'fatal')) return key
    if (!isAdmitted({ at: event.at, owner, isElection: ELECTION_EVENTS.has(event.kind) })) return []
    if (holderAt(event.at)?.kind !== 'wait') return key
    // The caption says why the action waits, so nothing else needs time to be read.
    if (inside !== undefined) return { ...key, readMs: 0, holdMs: holdMs * WAITING_SHARES.motion }
    return { ...key, readMs: 0, holdMs: holdMs < MIN_DECISION_MS ? 0 : holdMs }
  })
  // A wait has time for one thing besides its request: the motions inside a member, or else an election.
  const hasMotionBefore = (at: SimMicros): boolean =>
    keyEvents.some(
      ({ event, inside }) => inside !== undefined && event.at < at && holderAt(event.at)?.kind === 'wait',
    )

  const episodes = segment.episodes.flatMap((whole) => {
    const episode = stuck.some(({ id }) => id === whole.id) ? shortenToRoundTrip(whole) : whole
    const { kind, start, owner } = episode
    if (kind === 'heartbeat') return episode
    const [end, isElection] = [endOfEpisode(episode), kind === 'election' || kind === 'step-down']
    let at = Math.max(start, from)
    // An episode that has lost the floor goes on once the floor is free.
    for (let holder; (holder = holderAt(at)) !== undefined && !isAdmitted({ at, owner, isElection }, holder);)
      at = holder.to
    if (at >= end) return []
    const rest =
      at > Math.max(start, from) ? { ...episode, start: at, share: (end - at) / (end - start) } : episode
    if (holderAt(at)?.kind !== 'wait') return rest
    if (!isNews(episode) || (isElection && hasMotionBefore(at))) return []
    return isElection ? { ...rest, share: WAITING_SHARES.election } : rest
  })

  const last = stuck.toSorted((a, b) => a.end - b.end).at(-1)
  const isEventful = ({ end }: RequestWait): boolean =>
    hasMotionBefore(end) ||
    episodes.some(
      ({ id, kind, start }) => kind !== 'heartbeat' && id !== last?.id && start >= from && start < end,
    )
  const ending =
    last === undefined ? null : last.end < last.deadline ? ROUND_TRIP : isEventful(last) ? null : COUNTDOWN
  return {
    ...segment,
    keyEvents,
    episodes:
      last === undefined || ending === null ? episodes : [...episodes, slowDownBefore(last.end, ending)],
    skips: claims.filter(({ kind }) => kind === 'wait'),
    ownRequests: listOwnWaits(segment, actions).map(({ request }) => request),
  }
}

/** Returns whether a request times out, or stays open for a pacing horizon after `from`. */
function isStuck({ owner, end, deadline }: RequestWait, from: SimMicros): boolean {
  return end > Math.max(from, owner.at) + (end === deadline ? 0 : PACING_HORIZON_MICROS)
}

/** Returns the requests of a segment's action. In a story, that is the request of the segment's input. */
function listOwnWaits({ from, waits = [] }: PacingSegment, actions: ActionList): readonly RequestWait[] {
  const action = actions.ownerOf(from)
  return waits.filter(({ owner }) => actions.ownerOf(owner) === action && comparePos(owner, from) >= 0)
}

function listRequestClaims(
  { waits = [] }: PacingSegment,
  actions: ActionList,
  stuck: readonly RequestWait[],
): readonly Claim[] {
  return waits.map((wait) => ({
    action: actions.ownerOf(wait.owner),
    kind: stuck.includes(wait) ? 'wait' : 'request',
    from: wait.owner.at,
    to: wait.end,
  }))
}

/** Returns the claims of the actions that have inputs still to come. */
function listInputClaims(
  { from, to }: PacingSegment,
  actions: ActionList,
  skipsWaits: boolean,
): readonly Claim[] {
  return actions.listGaps(from.at, to?.at ?? Infinity).flatMap((gap): readonly Claim[] => {
    const isSkipped = skipsWaits && gap.to - gap.from > MIN_SKIP_MICROS
    const skip = { ...gap, kind: 'wait', to: gap.to - SKIP_LEAD_MICROS } as const
    return [...(isSkipped ? [skip] : []), { ...gap, kind: 'request' }]
  })
}

/** Returns the claims of the segment's own action: it is unfinished while one of its effects is within the horizon. */
function listEffectClaims(segment: PacingSegment, actions: ActionList): readonly Claim[] {
  const from = segment.from.at
  const action = actions.ownerOf(segment.from)
  if (action === NO_ACTION) return []
  const isOwn = (owner: Pos | undefined): boolean => owner !== undefined && actions.ownerOf(owner) === action
  const isRequest = listOwnWaits(segment, actions).length > 0
  const isEffect = (episode: SlowMotionEpisode): boolean =>
    isOwn(episode.owner) || (!isRequest && episode.kind === 'election' && isNews(episode))
  const effects = [
    ...segment.keyEvents
      .filter(({ owner }) => isOwn(owner))
      .map(({ event }) => [event.at, event.at + 1] as const),
    ...segment.episodes
      .filter((episode) => episode.kind !== 'write' && isEffect(episode))
      .map((episode) => [episode.start, endOfEpisode(episode)] as const),
  ]
  // The election after a fault is up to two horizons away.
  if (!isRequest && !hasLeaderAt(segment, from)) {
    const ledAt = segment.leaderIntervals.find((interval) => interval.from > from)?.from ?? Infinity
    effects.push([from, Math.min(ledAt, from + PACING_HORIZON_MICROS)])
  }
  return effects.map(([start, to]) => ({ action, kind: 'effect', from: start - PACING_HORIZON_MICROS, to }))
}

function hasLeaderAt({ leaderIntervals }: PacingSegment, at: SimMicros): boolean {
  // The winner's own interval begins with its win.
  return leaderIntervals.some(({ from, to }) => from < at && at < (to ?? Infinity))
}

/** Returns false for what a stuck cluster repeats endlessly, such as background writes and elections that fail or drag on. */
function isNews({ kind, isForeground, failed, start, end }: SlowMotionEpisode): boolean {
  const isBrief = end !== null && end - start < PACING_HORIZON_MICROS / 2
  if (kind === 'write') return isBrief && isForeground
  return isBrief && failed !== true && kind !== 'rejection' && kind !== 'step-down'
}

function shortenToRoundTrip(episode: SlowMotionEpisode): SlowMotionEpisode {
  if (episode.burstGap !== undefined && episode.burstGap > 0) return episode
  return { ...episode, end: episode.start + ROUND_TRIP.micros, budget: ROUND_TRIP.budget }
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

/**
 * Returns one segment for each action, by joining those of late inputs to the one before them. Only the user's own press may
 * end the holds and captions of an action. The inputs of a story keep their segments.
 */
export function joinLateInputs(
  segments: readonly PacingSegment[],
  actions: ActionList,
): readonly PacingSegment[] {
  const joined: PacingSegment[] = []
  let newest = NO_ACTION
  for (const segment of segments) {
    const action = actions.ownerOf(segment.from)
    const isLate = action < actions.newestAt(segment.from) || (action === newest && action !== NO_ACTION)
    const before = isLate ? joined.pop() : undefined
    joined.push(before === undefined ? segment : joinSegments(before, segment))
    newest = Math.max(newest, action)
  }
  return joined
}

/** The second segment repeats the recent past, and replaces the first one's forecast. */
function joinSegments(first: PacingSegment, second: PacingSegment): PacingSegment {
  const { at } = second.from
  const join = <T>(
    old: readonly T[],
    recent: readonly T[],
    startOf: (one: T) => SimMicros,
    keyOf: (one: T) => number,
  ) => {
    const known = new Set(recent.map(keyOf))
    return [...old.filter((one) => startOf(one) < at && !known.has(keyOf(one))), ...recent]
  }
  const idOf = ({ id }: { readonly id: number }): number => id
  const fromOf = ({ from }: { readonly from: SimMicros }): SimMicros => from
  return {
    from: first.from,
    to: second.to,
    episodes: join(first.episodes, second.episodes, ({ start }) => start, idOf),
    keyEvents: [...first.keyEvents.filter(({ event }: KeyEvent) => event.at < at), ...second.keyEvents],
    leaderIntervals: join(first.leaderIntervals, second.leaderIntervals, fromOf, fromOf),
    waits: join(first.waits ?? [], second.waits ?? [], ({ end }) => end, idOf),
  }
}
