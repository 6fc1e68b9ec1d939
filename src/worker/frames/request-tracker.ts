import { deepEqual } from '../../base/deep-equal.ts'
import type { WriteOutcome } from '../../model/claims/claim.ts'
import type { TraceEvent, TraceEventOf } from '../../model/events/trace.ts'
import { findCommittedEntryRange } from '../../model/frames/entry-status.ts'
import { findBlocker } from '../../model/frames/blocker.ts'
import {
  isHeldUp,
  type RequestCause,
  type RequestWait,
  toObstacle,
  WAIT_ENDS,
} from '../../model/frames/request-cause.ts'
import type { ClientRequestView, RequestStatus, RequestVerdict, World } from '../../model/frames/world.ts'
import { isRemoteClientName } from '../../model/input/client-name.ts'
import { isMembershipRequest, isStreamingRequest } from '../../model/input/client-request.ts'
import type { SimMicros } from '../../model/position.ts'
import type { TermAndIndex } from '../../model/raft-state.ts'
import type { SimRequest } from '../../sim/cluster/clients/client-state.ts'
import { willRetryAfterTimeout } from '../../sim/cluster/clients/send-requests.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import { findWaitBlocker, locateRequest } from './request-cause.ts'
import { CommitHistory } from './commit-history.ts'
import { type AcknowledgedWrite, judgeRead, listWrites } from './judge-read.ts'

/** How often a waiting request is looked at between inputs. A healthy one is done sooner. */
const SAMPLE_MICROS: SimMicros = 250_000
/** A request would have finished in this time if nothing had been in its way. */
const LASTING_MICROS: SimMicros = 1_000_000

/** What became known about a request at trace event `id`. It holds until the next fact of its kind. */
type Fact = { readonly id: number } &
  /** How far its proposal or its ReadIndex request has come toward the leader. */
  (
    | { readonly kind: 'transit'; readonly wait: RequestWait | null }
    | { readonly kind: 'retried'; readonly at: SimMicros }
    | { readonly kind: 'appended'; readonly entry: TermAndIndex }
    | { readonly kind: 'waited'; readonly at: SimMicros; readonly cause: RequestCause }
    | { readonly kind: 'judged'; readonly verdict: RequestVerdict; readonly cause?: RequestCause }
  )

/**
 * Keeps one record of each request, from a run's events in order, and derives its status at any point of the run.
 * Invariant: each list is sorted by trace ID, so a fork only truncates it.
 */
export class RequestTracker {
  readonly commits
  /** By request number. The records are immutable, so that clones share them. */
  private records = new Map<number, readonly Fact[]>()
  private acknowledged: AcknowledgedWrite[] = []

  constructor(commits = new CommitHistory()) {
    this.commits = commits
  }

  /** Records how far requests have got. That is all that `entryOf` and `outcomeOf` need. */
  observe(event: TraceEvent, sim: Simulation): void {
    const { id } = event
    this.commits.observe(event)
    if (event.kind === 'appended') {
      for (const { index, term, asked } of event.entries)
        if (asked !== undefined) this.add(asked.request, { id, kind: 'appended', entry: { index, term } })
    } else if (event.kind === 'client-retry') {
      this.add(event.request, { id, kind: 'retried', at: event.at })
      this.add(event.request, { id, kind: 'transit', wait: null })
    } else {
      const transit = traceTransit(event, sim)
      if (transit !== null) this.add(transit.request, { id, kind: 'transit', wait: transit.wait })
      if (event.kind === 'sent' || event.kind === 'dropped') this.observeReadIndex(event, sim)
    }
  }

  /** Records the causes of the user's requests, and judges those that finish. `sim` and the world are those after the event's step. */
  judge(event: TraceEvent, sim: Simulation, buildWorld: () => World): void {
    if (event.kind === 'client-done') this.finish(event, sim, buildWorld)
    const { id, at } = event
    const isTick = id > sim.trace.firstRetainedId && sim.trace.at(id - 1).at < at - (at % SAMPLE_MICROS)
    const isFault = event.kind === 'input' && event.input.kind !== 'client'
    const loss = event.kind === 'dropped' && event.type === 'MsgProp' ? sim.trace.get(event.sent) : undefined
    const only = event.kind === 'client-sent' ? event.request : loss?.kind === 'sent' ? loss.request : null
    if (!isTick && !isFault && only === null) return
    const waiting = sim.clients
      .flatMap(({ name, requests }) => (isRemoteClientName(name) ? [] : requests))
      .filter(({ request }) => isTick || isFault || request === only)
      .filter((one) => one.state === 'waiting' && one.isForeground && !isStreamingRequest(one.what))
    if (waiting.length === 0) return
    const world = buildWorld()
    for (const { request } of waiting) {
      const cause = this.causeOf(request, sim, world)
      if (cause !== null && !deepEqual(cause, this.findLast('waited', request, id)?.cause))
        this.add(request, { id, kind: 'waited', at, cause })
    }
  }

  /** Returns why a request waits in `sim`, or why it got no reply. Null if it has one, or if nothing is known of it. */
  causeOf(request: number, sim: Simulation, world: World): RequestCause | null {
    const judged = this.findLast('judged', request, sim.trace.length)
    if (judged !== undefined) return judged.cause ?? null
    const open = sim.findRequest(request)
    if (open === null) return null
    const { client, opened } = open
    const traced = this.followProposal(opened, sim)
    if (traced !== null && WAIT_ENDS[traced.kind] === 'never') return this.decide(traced, request, sim, world)
    if (opened.state === 'lost')
      return { wait: { kind: 'connection-lost', member: opened.to }, blocker: null }
    if (opened.state === 'ok' || opened.state === 'error') return null
    const wait = locateRequest(client, opened, traced, sim)
    return wait && { wait, blocker: findWaitBlocker(wait, opened, sim, world) }
  }

  /** Discards event `id` and all later events. */
  truncateFrom(id: number): void {
    this.commits.truncateFrom(id)
    this.acknowledged = this.acknowledged.filter((one) => one.id < id)
    this.keepFacts((fact) => fact.id < id)
  }

  /**
   * Discards what happened before `start`, except for the verdicts that its clients still show. The writes until then
   * lose their outcomes, and no longer make a read stale.
   */
  forgetBefore(start: Simulation): void {
    const id = start.trace.length
    const shown = new Set(start.clients.flatMap(({ requests }) => requests.map(({ request }) => request)))
    this.commits.forgetBefore(id)
    this.acknowledged = this.acknowledged.filter((one) => one.id >= id)
    this.keepFacts((fact, request) => fact.id >= id || (fact.kind === 'judged' && shown.has(request)))
  }

  clone(): RequestTracker {
    const copy = new RequestTracker(this.commits.clone())
    copy.records = new Map(this.records)
    copy.acknowledged = this.acknowledged.slice()
    return copy
  }

  /** Returns the entry that a leader appended for a request before trace ID `until`, or null if none did. */
  entryOf(request: number, until: number): TermAndIndex | null {
    return this.findLast('appended', request, until)?.entry ?? null
  }

  /** Returns the outcome of a write as of the events before `until`. Null if it reached no log, or its entry has none. */
  outcomeOf(request: number, until: number): WriteOutcome | null {
    const entry = this.entryOf(request, until)
    return entry && this.commits.outcomeOf(request, entry, until)
  }

  /**
   * Returns a request's status in `sim`. This is the only place that weighs the facts about it against each other.
   * @param replying The result of `listReplyingRequests`, from a caller that asks about many requests.
   */
  statusOf(
    {
      request,
      state,
      isForeground,
      failure,
    }: Pick<ClientRequestView, 'request' | 'state' | 'isForeground' | 'failure'>,
    sim: Simulation,
    replying?: ReadonlySet<number>,
  ): RequestStatus | undefined {
    const [isWaiting, until] = [state === 'waiting', sim.trace.length]
    if (isWaiting && !isForeground) return undefined
    const isUnanswered = isWaiting || state === 'timeout' || state === 'lost' || failure === 'interrupted'
    const outcome = isUnanswered ? this.outcomeOf(request, until) : null
    const verdict = this.findLast('judged', request, until)?.verdict
    const reportedAt = isForeground ? sim.writeLostAt(request) : null
    const supersededIn = outcome?.outcome === 'superseded' ? outcome.leaderTerm : null
    const obstacle = verdict?.kind === 'blocked' ? verdict.obstacle : null
    const opened = isWaiting ? sim.findRequest(request)?.opened : undefined
    const traced = opened === undefined ? null : this.followProposal(opened, sim)
    // An overwritten entry is not the end of a request whose client makes another attempt.
    const isLastAttempt = !isWaiting || (traced !== null && WAIT_ENDS[traced.kind] === 'never')
    if (reportedAt !== null || (supersededIn !== null && isLastAttempt))
      return { kind: 'lost', reportedAt, supersededIn, obstacle }
    if (!isWaiting)
      return outcome === null ? verdict : { kind: 'committed', revision: outcome.revision, obstacle }
    if ((replying ?? listReplyingRequests(sim)).has(request)) return { kind: 'replying' }
    const entry = traced?.kind === 'commit' || traced?.kind === 'apply' ? this.entryOf(request, until) : null
    return entry === null ? undefined : { kind: 'appended', entry, isCommitted: traced?.kind === 'apply' }
  }

  /** Like `statusOf` for a request that has ended. A write counts as committed even before it is applied, and then has no revision yet. */
  fateOf(view: ClientRequestView, sim: Simulation): RequestStatus | undefined {
    const [status, until] = [this.statusOf(view, sim), sim.trace.length]
    const entry = status?.kind === 'blocked' ? this.entryOf(view.request, until) : null
    const isCommitted =
      entry !== null && findCommittedEntryRange(this.commits.viewAt(until), entry.index)?.term === entry.term
    return isCommitted && status?.kind === 'blocked'
      ? { kind: 'committed', revision: 0, obstacle: status.obstacle }
      : status
  }

  /** A member has one ReadIndex request at a time, so all its reads wait if that or its response is lost. */
  private observeReadIndex(
    { id, kind, type, from, to }: TraceEventOf<'sent' | 'dropped'>,
    sim: Simulation,
  ): void {
    if (type !== 'MsgReadIndex' && type !== 'MsgReadIndexResp') return
    const member = type === 'MsgReadIndex' ? from : to
    const reads = sim.member(member).server?.reads
    const wait = kind === 'dropped' ? ({ kind: 'read-index-lost', member } as const) : null
    for (const { request } of [...(reads?.current?.reads ?? []), ...(reads?.next ?? [])])
      if (wait !== null || this.findLast('transit', request, id)?.wait != null)
        this.add(request, { id, kind: 'transit', wait })
  }

  /** Returns how far the trace has followed a request through Raft, whether or not its client still waits. */
  private followProposal(opened: SimRequest, sim: Simulation): RequestWait | null {
    const [{ request, to: member }, until] = [opened, sim.trace.length]
    const appended = this.findLast('appended', request, until)
    const retried = this.findLast('retried', request, until)
    const outcome = this.outcomeOf(request, until)?.outcome
    let wait = this.findLast('transit', request, until)?.wait ?? null
    // The entry of an earlier attempt counts for as long as it may commit.
    if (appended !== undefined && (outcome !== 'superseded' || appended.id > (retried?.id ?? -1))) {
      const { index, term } = appended.entry
      const isCommitted = findCommittedEntryRange(this.commits.viewAt(until), index)?.term === term
      wait = {
        kind: outcome === 'superseded' ? 'overwritten' : isCommitted ? 'apply' : 'commit',
        member,
        index,
      }
    }
    // A member that was about to forward it again has lost it in a crash.
    if (wait?.kind === 'fsync' && sim.member(wait.member).server?.syncingReady == null)
      wait = { kind: 'proposal-lost', member, peer: wait.member, why: 'down' }
    const isLost = wait?.kind === 'overwritten' || wait?.kind === 'proposal-lost'
    const isRetried =
      isLost &&
      !isRemoteClientName(sim.findRequest(request)?.client ?? '') &&
      willRetryAfterTimeout(opened, retried?.at ?? opened.sentAt, sim.config)
    return isRetried ? { kind: 'awaits-retry', member } : wait
  }

  /** Completes a final cause. If a member in a minority has lost a proposal on a cut link, that stays its blocker. */
  private decide(wait: RequestWait, request: number, sim: Simulation, world: World): RequestCause {
    if (wait.kind !== 'proposal-lost' || wait.why !== 'cut') return { wait, blocker: null }
    const member = world.members.find(({ name, status }) => name === wait.member && status === 'running')
    const now = member === undefined ? null : findBlocker(member, 'write', world)
    const since = this.findLast('transit', request, sim.trace.length)?.id ?? 0
    const first = this.listSamples(request).find(({ id }) => id >= since && id < sim.trace.length)
    const blocker = first === undefined ? now : first.cause.blocker
    const isCut = blocker !== null && ['no-majority', 'deaf'].includes(blocker.kind)
    return {
      wait,
      blocker: isCut ? { ...blocker, ...(now?.kind !== blocker.kind && { isOver: true }) } : null,
    }
  }

  private finish(event: TraceEventOf<'client-done'>, sim: Simulation, buildWorld: () => World): void {
    const { id, client, request, status, what, revision } = event
    const done = sim.clients
      .find(({ name }) => name === client)
      ?.requests.find((one) => one.request === request)
    if (status === 'ok')
      for (const write of listWrites(what, done?.response))
        this.acknowledged.push({ id, sentId: done?.id ?? 0, revision, write })
    if (done?.isForeground !== true || isRemoteClientName(client) || status === 'error') return
    if (status === 'ok') {
      const verdict = judgeRead(done, this.acknowledged, sim.config)
      return verdict === null ? undefined : this.add(request, { id, kind: 'judged', verdict })
    }
    const last = this.causeOf(request, sim, buildWorld())
    const isFinal = last !== null && WAIT_ENDS[last.wait.kind] === 'never'
    const cause = isFinal ? last : (this.findMainCause(request, event.at) ?? last)
    if (cause !== null)
      this.add(request, {
        id,
        kind: 'judged',
        verdict: { kind: 'blocked', obstacle: toObstacle(cause) },
        cause,
      })
  }

  /** Returns what has held a request up at `end` for a while, or else for the longest time. Null if nothing has. */
  private findMainCause(request: number, end: SimMicros): RequestCause | null {
    const samples = this.listSamples(request)
    const last = samples.at(-1)?.cause
    const changed = samples.findLastIndex(
      ({ cause }) => !deepEqual(toObstacle(cause), last && toObstacle(last)),
    )
    if (last !== undefined && isHeldUp(last) && end - (samples[changed + 1]?.at ?? end) >= LASTING_MICROS)
      return last
    const totals = new Map<string, { readonly cause: RequestCause; readonly micros: SimMicros }>()
    for (const [i, { at, cause }] of samples.entries()) {
      if (!isHeldUp(cause)) continue
      const key = JSON.stringify(toObstacle(cause))
      totals.set(key, { cause, micros: (totals.get(key)?.micros ?? 0) + (samples[i + 1]?.at ?? end) - at })
    }
    return [...totals.values()].toSorted((a, b) => b.micros - a.micros)[0]?.cause ?? null
  }

  private listSamples(request: number) {
    return this.records.get(request)?.filter((fact) => fact.kind === 'waited') ?? []
  }

  private findLast<K extends Fact['kind']>(kind: K, request: number, until: number) {
    return this.records
      .get(request)
      ?.findLast((fact): fact is Fact & { readonly kind: K } => fact.kind === kind && fact.id < until)
  }

  private add(request: number, fact: Fact): void {
    // The members' own proposals have no request number.
    if (request > 0) this.records.set(request, [...(this.records.get(request) ?? []), fact])
  }

  private keepFacts(isKept: (fact: Fact, request: number) => boolean): void {
    for (const [request, facts] of this.records) {
      const kept = facts.filter((fact) => isKept(fact, request))
      if (kept.length === 0) this.records.delete(request)
      else if (kept.length < facts.length) this.records.set(request, kept)
    }
  }
}

/** Returns the numbers of the requests whose reply is in flight. */
export function listReplyingRequests(sim: Simulation): ReadonlySet<number> {
  const replying = new Set<number>()
  for (const { type, request } of sim.flights.values()) if (type === 'ClientReply') replying.add(request)
  return replying
}

/** Returns where an event leaves a request's proposal, or null if it concerns none. */
function traceTransit(
  event: TraceEvent,
  sim: Simulation,
): { readonly request: number; readonly wait: RequestWait | null } | null {
  const isAboutMessage = event.kind === 'sent' || event.kind === 'received' || event.kind === 'dropped'
  const isTransit = isAboutMessage
    ? event.type === 'MsgProp'
    : event.kind === 'proposal-dropped' || event.kind === 'proposed'
  if (!isTransit) return null
  const source = 'sent' in event ? sim.trace.get(event.sent) : event
  const opened =
    source !== undefined && 'request' in source ? sim.findRequest(source.request)?.opened : undefined
  if (opened === undefined) return null
  const { request, to: member, what } = opened
  const at = (wait: RequestWait | null) => ({ request, wait })
  // A leader's entry or drop follows in the same step, unless it ignores a membership change.
  const taken = at(isMembershipRequest(what) ? { kind: 'change-ignored', member } : null)
  if (event.kind === 'proposed') return event.outcome === 'appended' ? taken : at(null)
  if (event.kind === 'proposal-dropped')
    return at({ kind: 'proposal-lost', member, peer: event.member, why: event.why })
  if (!isAboutMessage) return null
  const peer = event.to
  if (event.kind === 'sent') return at({ kind: 'forward', member: event.from, peer })
  if (event.kind === 'dropped') {
    const hasCopy = [...sim.flights.values()].some(
      (one) => one.type === 'MsgProp' && one.request === request && one.diesAt < 0,
    )
    return hasCopy ? null : at({ kind: 'proposal-lost', member: event.from, peer, why: event.why })
  }
  const { id, server } = sim.member(peer)
  if (server?.membership.isRemoved(sim.member(member).id) === true)
    return at({ kind: 'proposal-lost', member, peer: member, why: 'removed' })
  return server?.nodeLead === id ? taken : at({ kind: 'fsync', member: peer })
}
