/**
 * The rule of the floor (docs/pacing.md): the newest action that is unfinished has the floor, and only what belongs to it
 * gets slow motion, holds and captions. A decision at one time never depends on events beyond the pacing horizon.
 */
import type { TraceEventKind } from '../../model/events/trace.ts'
import {
  endOfEpisode,
  hasLeaderAt,
  type KeyEvent,
  PACING_HORIZON_MICROS,
  type PacingSegment,
  type RequestWait,
  type SlowMotionEpisode,
} from '../../model/frames/episode.ts'
import { comparePos, type Pos, type SimMicros } from '../../model/position.ts'
import { type ActionList, NO_ACTION } from './action-list.ts'
import { fitIntoWaits, isAlwaysShown, isNews, listStuckRequests, shortenJourneys } from './waits.ts'

/** An interval [from, to) of simulated time. */
interface TimeSpan {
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

/** A shorter time until an action's next input is not worth skipping. */
const MIN_SKIP_MICROS: SimMicros = 300_000
/** Playback is back at the idle speed this long before that input. */
const SKIP_LEAD_MICROS: SimMicros = 50_000
/** The success of a request that has taken this long is news, even after a newer action. */
const SLOW_REQUEST_MICROS: SimMicros = 300_000
/** The events that say what has become of a request, other than its reply. */
const FATES: ReadonlySet<TraceEventKind> = new Set([
  'write-lost',
  'write-committed',
  'outage-ended',
  'member-change-rejected',
  'proposal-dropped',
])
const ELECTION_EVENTS: ReadonlySet<TraceEventKind> = new Set(['campaign', 'vote', 'election', 'quorum-lost'])

/** Applies the rule to a segment. Unless `skipsWaits` is set, a wait counts as any other part of a request. */
export function giveFloor(segment: PacingSegment, actions: ActionList, skipsWaits: boolean): PacedSegment {
  const from = segment.from.at
  const stuck = skipsWaits ? listStuckRequests(segment) : []
  const gaps = listInputClaims(segment, actions, skipsWaits)
  // The first claim that covers a time has the floor then. The wait for a recorded input is skipped, but hides nothing.
  const claims = [
    ...listRequestClaims(segment, actions, stuck),
    ...gaps.filter(({ action }) => action !== NO_ACTION),
    ...listEffectClaims(segment, actions),
  ].toSorted((a, b) => b.action - a.action || Number(b.kind === 'wait') - Number(a.kind === 'wait'))
  const holderAt = (at: SimMicros): Claim | undefined => claims.find((one) => one.from <= at && at < one.to)

  /** Returns whether the floor is free, or its holder has caused an event or waits for it. */
  const isAdmitted = ({ at, owner, isElection }: Contender): boolean => {
    const holder = holderAt(at)
    if (holder === undefined || (isElection && !hasLeaderAt(segment, at))) return true
    // The effects of a fault are mostly the work of timers.
    if (owner === undefined) return holder.kind === 'effect' || holder.action === NO_ACTION
    return actions.ownerOf(owner) >= holder.action
  }

  const ownWaits = listOwnWaits(segment, actions)
  /** Returns whether an event is a routine effect of an older action. It must not replace a fault's caption and its offers. */
  const isOldNews = ({ event, owner }: KeyEvent): boolean => {
    if (ownWaits.length > 0 || owner === undefined || actions.ownerOf(owner) >= actions.ownerOf(segment.from))
      return false
    // An input that comes much later is news of its own.
    if (owner.at >= from + PACING_HORIZON_MICROS) return false
    if (event.kind !== 'client-done') return !FATES.has(event.kind) && !ELECTION_EVENTS.has(event.kind)
    return event.status === 'ok' && event.at - owner.at < SLOW_REQUEST_MICROS
  }

  const keyEvents = segment.keyEvents.filter(
    (key) =>
      isAlwaysShown(key.event) ||
      (!isOldNews(key) &&
        isAdmitted({ at: key.event.at, owner: key.owner, isElection: ELECTION_EVENTS.has(key.event.kind) })),
  )

  /** Returns the part of an episode that gets time. One that has lost the floor goes on once the floor is free. */
  const admitEpisode = (episode: SlowMotionEpisode): SlowMotionEpisode | readonly [] => {
    const { kind, start, owner } = episode
    if (kind === 'heartbeat') return episode
    const [first, end] = [Math.max(start, from), endOfEpisode(episode)]
    const isElection = kind === 'election' || kind === 'step-down'
    let at = first
    while (!isAdmitted({ at, owner, isElection })) at = holderAt(at)?.to ?? Infinity
    if (at >= end) return []
    return at === first ? episode : { ...episode, start: at, share: (end - at) / (end - start) }
  }
  const episodes = shortenJourneys(segment.episodes, stuck).flatMap(admitEpisode)

  return {
    ...fitIntoWaits({ ...segment, keyEvents, episodes }, stuck, (at) => holderAt(at)?.kind === 'wait'),
    skips: [...new Set([...claims, ...gaps])].filter(({ kind }) => kind === 'wait'),
    ownRequests: ownWaits.map(({ request }) => request),
  }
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
