/**
 * Counts the requests of remote clients that are too many for a row each. A **stretch** is a run of such requests, and
 * its **tallies** say how it stands. They are not milestones, so they never affect pacing.
 */
import { isBackgroundRequest } from '../application.ts'
import { abridgeEvent } from '../events/abridge.ts'
import { isUserAction } from '../events/event-display.ts'
import type { TraceEvent, TraceEventOf } from '../events/trace.ts'
import type { ClientRequestView } from '../frames/world.ts'
import { isRemoteClientName } from '../input/client-name.ts'
import { type ClientRequest, isStreamingRequest } from '../input/client-request.ts'
import type { Name } from '../name.ts'
import type { Pos, SimMicros } from '../position.ts'
import type { Milestone, RemoteRequest, Tally } from './activity.ts'
import { ISOLATION_MICROS } from './requests.ts'

const SECOND = 1_000_000
/** A longer stretch goes on in a new row, unless it is background. */
const MAX_STRETCH_MICROS: SimMicros = 60 * SECOND
/** A stretch gets a tally for each change until it has this many requests, and then one per second. */
const FEW_REQUESTS = 10
/** Bounds the memory of a long run: the requests that tallies may list at once, and per second from then on. */
const LISTED = { atOnce: 400, perSecond: 5 }
const MAX_NAMED_CLIENTS = 3

interface Stretch {
  readonly id: number
  readonly isBackground: boolean
  readonly startedAt: SimMicros
  lastSentAt: SimMicros
  /** The time from which its next tally is due. */
  dueAt: SimMicros
  latest: TraceEvent
  readonly counts: Record<'sent' | 'failed' | 'waiting', number>
  readonly clients: Name[]
  /** The requests that have changed since its last tally. */
  readonly changed: Set<CountedRequest>
}

interface CountedRequest {
  readonly stretch: Stretch
  readonly client: Name
  view: ClientRequestView
  /** Whether the tallies list it. Once one has, they list its every change. */
  isListed: boolean
}

/** Returns the state of `tallyRequests`, which `structuredClone` copies. It holds only abridged events and requests. */
export function createStretches() {
  const createLane = () => ({ stretch: null as Stretch | null, allowance: LISTED.atOnce, grantedAt: 0 })
  return {
    foreground: createLane(),
    background: createLane(),
    /** By request number, until the request ends. */
    open: new Map<number, CountedRequest>(),
    changed: new Set<Stretch>(),
    /** Whether an application has sent a background request. */
    hasApplication: false,
  }
}
type Stretches = ReturnType<typeof createStretches>

/** Counts the events of the step at `pos`, which has these milestones, and returns the tallies that are due. */
export function tallyRequests(
  state: Stretches,
  events: readonly TraceEvent[],
  milestones: readonly Milestone[],
  pos: Pos,
): readonly Tally[] {
  for (const event of events) {
    // What follows a fault or a repair is listed after it.
    if (isUserAction(event)) state.foreground.stretch = state.background.stretch = null
    else if (event.kind === 'client-done' || event.kind === 'stream-response') countResponse(state, event)
    else if (event.kind === 'client-sent' && isRemoteClientName(event.client))
      countSent(
        state,
        abridgeEvent(event),
        milestones.some((one) => one.event.id === event.id),
      )
  }
  const tallies: Tally[] = []
  for (const stretch of state.changed)
    if (pos.at >= stretch.dueAt) tallies.push(takeTally(state, stretch, pos))
  return tallies
}

function countSent(state: Stretches, event: TraceEventOf<'client-sent'>, isFollowed: boolean): void {
  const { id, at, client, what } = event
  const isBackground = isRoutine(state, what)
  if (isFollowed && !isBackground) return
  const lane = isBackground ? state.background : state.foreground
  const isOver = ({ lastSentAt, startedAt }: Stretch): boolean =>
    !isBackground && (at - lastSentAt >= ISOLATION_MICROS || at - startedAt >= MAX_STRETCH_MICROS)
  if (lane.stretch === null || isOver(lane.stretch))
    lane.stretch = {
      id,
      isBackground,
      startedAt: at,
      lastSentAt: at,
      dueAt: at,
      latest: event,
      counts: { sent: 0, failed: 0, waiting: 0 },
      clients: [],
      changed: new Set(),
    }
  const { stretch } = lane
  const { counts, clients } = stretch
  stretch.lastSentAt = at
  counts.sent++
  if (!isStreamingRequest(what)) counts.waiting++
  if (clients.length < MAX_NAMED_CLIENTS && !clients.includes(client)) clients.push(client)
  // A followed request is listed at once, or it would get a row of its own.
  const counted = { stretch, client, view: toRequestView(event), isListed: isFollowed }
  state.open.set(event.request, counted)
  noteChange(state, counted, event, isFollowed)
}

/** Returns whether a client library or an application sends a request by itself. */
function isRoutine(state: Stretches, what: ClientRequest): boolean {
  // An application's caches also ask for progress.
  if (what.verb === 'watch-progress') return state.hasApplication
  if (what.verb === 'lease-keep-alive') return true
  const isBackground = isBackgroundRequest(what)
  state.hasApplication ||= isBackground
  return isBackground
}

function countResponse(state: Stretches, whole: TraceEventOf<'client-done' | 'stream-response'>): void {
  const counted = state.open.get(whole.request)
  if (counted === undefined || (whole.kind === 'stream-response' && counted.view.responseCount > 0)) return
  const event = abridgeEvent(whole)
  if (event.kind === 'stream-response') {
    counted.view = { ...counted.view, responseCount: 1 }
    return noteChange(state, counted, event, false)
  }
  const { counts } = counted.stretch
  const isStream = isStreamingRequest(event.what)
  state.open.delete(event.request)
  counted.view = withReply(counted.view, event)
  if (!isStream) counts.waiting--
  if (hasRemoteRequestFailed(counted.view)) counts.failed++
  // A cluster whose members are all down or paused has no further step, at which a tally could be taken.
  const isUnanswered = event.status === 'lost' || (event.failure === 'interrupted' && !isStream)
  noteChange(state, counted, event, isUnanswered && counts.waiting === 0)
}

function noteChange(state: Stretches, counted: CountedRequest, event: TraceEvent, isUrgent: boolean): void {
  const { stretch } = counted
  stretch.latest = event
  stretch.changed.add(counted)
  if (isUrgent || stretch.counts.sent <= FEW_REQUESTS) stretch.dueAt = event.at
  state.changed.add(stretch)
}

function takeTally(state: Stretches, stretch: Stretch, { at, seq }: Pos): Tally {
  const { id, isBackground, counts, clients, changed, latest } = stretch
  const lane = isBackground ? state.background : state.foreground
  const granted = (LISTED.perSecond * (at - lane.grantedAt)) / SECOND
  const allowance = Math.min(LISTED.atOnce, lane.allowance + granted)
  const added = sampleRequests(
    [...changed].filter(({ isListed }) => !isListed),
    Math.floor(allowance),
  )
  for (const counted of added) counted.isListed = true
  Object.assign(lane, { allowance: allowance - added.length, grantedAt: at })
  const requests = [...changed].flatMap(({ isListed, client, view }): RemoteRequest | [] =>
    isListed ? { client, view } : [],
  )
  changed.clear()
  state.changed.delete(stretch)
  stretch.dueAt = at + SECOND
  return {
    at,
    seq,
    latest: { name: 'traffic', event: latest, activity: id, cause: null },
    isBackground,
    ...counts,
    clients: [...clients],
    requests,
  }
}

/** Returns at most `count` requests: the newest, with those that have ended first. Half of the places are reserved for failures. */
function sampleRequests(all: readonly CountedRequest[], count: number): readonly CountedRequest[] {
  const rank = ({ view }: CountedRequest): number => Number(view.state !== 'waiting')
  const sorted = all.toSorted((a, b) => rank(b) - rank(a) || b.view.request - a.view.request)
  const failures = sorted.filter(({ view }) => hasRemoteRequestFailed(view)).slice(0, Math.ceil(count / 2))
  return [...new Set([...failures, ...sorted])].slice(0, count)
}

/** Returns what a client knows of a request that it has just sent. */
export function toRequestView(event: TraceEventOf<'client-sent'>): ClientRequestView {
  const { request, what, to, isForeground, at: sentAt, deadline } = event
  const unanswered = { state: 'waiting', doneAt: null, text: '', value: null, revision: 0 } as const
  return { request, what, to, isForeground, sentAt, deadline, ...unanswered, responseCount: 0 }
}

/** Returns a request's view once it has ended. It keeps the reply's text only if that is an error, so `event` must be abridged already: masking a value needs that text. */
export function withReply(view: ClientRequestView, event: TraceEventOf<'client-done'>): ClientRequestView {
  const { status: state, at: doneAt, text, value, revision, finding, failure } = event
  const facts = { ...(finding && { finding }), ...(failure && { failure }) }
  return { ...view, state, doneAt, text: state === 'ok' ? '' : text, value, revision, ...facts }
}

/** Returns whether a request has ended without success. A remote client interrupts one at its deadline, and a stream when it is done with it. */
export function hasRemoteRequestFailed({ state, failure, what }: ClientRequestView): boolean {
  return state !== 'waiting' && state !== 'ok' && !(failure === 'interrupted' && isStreamingRequest(what))
}
