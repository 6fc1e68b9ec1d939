import type { WriteOutcome } from '../../model/claims/claim.ts'
import type { TraceEvent, TraceEventOf } from '../../model/events/trace.ts'
import { findCommittedEntryRange } from '../../model/frames/entry-status.ts'
import { findRequestObstacle } from '../../model/frames/request-obstacle.ts'
import type {
  ClientRequestView,
  RequestObstacle,
  RequestStatus,
  RequestVerdict,
  World,
} from '../../model/frames/world.ts'
import { isRemoteClientName } from '../../model/input/client-name.ts'
import { isReadOnlyRequest, isStreamingRequest } from '../../model/input/client-request.ts'
import type { SimMicros } from '../../model/position.ts'
import type { TermAndIndex } from '../../model/raft-state.ts'
import type { SimRequest } from '../../sim/cluster/clients/client-state.ts'
import { willRetryAfterTimeout } from '../../sim/cluster/clients/send-requests.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import { CommitHistory } from './commit-history.ts'
import { type AcknowledgedWrite, judgeRead, listWrites } from './judge-read.ts'

/** How often a waiting request is looked at between inputs. A healthy one is done sooner. */
const SAMPLE_MICROS: SimMicros = 250_000
/** A request needs up to six messages in a row, which can use up its time if they take this long. */
const SLOW_FLIGHT_MICROS: SimMicros = 500_000
/** The messages that replicate a write or confirm a read. One of them may serve several requests. */
const SHARED_MESSAGE_TYPES = new Set(['MsgApp', 'MsgAppResp', 'MsgSnap', 'MsgReadIndex', 'MsgReadIndexResp'])

/** The status of a proposal that a leader has taken, unless an entry or a drop follows in the same step. */
const IGNORED: RequestStatus = { kind: 'ignored' }

/** What became known about a request at trace event `id`. It holds until the next fact of its kind. */
type Fact = { readonly id: number } & (
  | { readonly kind: 'transit'; readonly status: RequestStatus | undefined }
  | { readonly kind: 'retried'; readonly at: SimMicros }
  | { readonly kind: 'appended'; readonly entry: TermAndIndex }
  | { readonly kind: 'waited'; readonly at: SimMicros; readonly obstacle: RequestObstacle | null }
  | { readonly kind: 'slowed' }
  | { readonly kind: 'judged'; readonly verdict: RequestVerdict }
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
    } else if (event.kind === 'proposal-dropped') {
      this.add(event.request, { id, kind: 'transit', status: { kind: 'dropped', isProposal: true } })
    } else if (event.kind === 'client-retry' && (event.why === 'timed-out' || event.why === 'no-leader')) {
      this.add(event.request, { id, kind: 'retried', at: event.at })
      this.add(event.request, { id, kind: 'transit', status: undefined })
    } else if (event.kind === 'proposed' && event.outcome === 'appended') {
      this.add(event.request, { id, kind: 'transit', status: IGNORED })
    } else if (event.kind === 'received' && event.type === 'MsgProp') {
      const sent = sim.trace.get(event.sent)
      if (
        sent?.kind === 'sent' &&
        sim.members.some(({ name, server }) => name === sent.to && server?.isLeader === true)
      )
        this.add(sent.request, { id, kind: 'transit', status: IGNORED })
    } else if (event.kind === 'sent' && event.type === 'ClientRequest') {
      // A member passes a lease request or a promotion on to the leader as it is.
      if (sim.members.some(({ name }) => name === event.from))
        this.add(event.request, {
          id,
          kind: 'transit',
          status: { kind: 'forwarded', to: event.to, isProposal: false },
        })
    } else if (event.kind === 'sent' || event.kind === 'dropped') {
      const sent = event.kind === 'sent' ? event : sim.trace.get(event.sent)
      if (sent?.kind !== 'sent' || (sent.type !== 'MsgProp' && sent.type !== 'MsgReadIndex')) return
      const isProposal = sent.type === 'MsgProp'
      this.add(sent.request, {
        id,
        kind: 'transit',
        status:
          event === sent ? { kind: 'forwarded', to: sent.to, isProposal } : { kind: 'dropped', isProposal },
      })
    }
  }

  /** Records what is in the way of the user's requests, and judges those that finish. `sim` and the world are those after the event's step. */
  judge(event: TraceEvent, sim: Simulation, buildWorld: () => World): void {
    if (event.kind === 'client-done') this.finish(event, sim, buildWorld)
    const { id, at } = event
    const isTick = id > sim.trace.firstRetainedId && sim.trace.at(id - 1).at < at - (at % SAMPLE_MICROS)
    const isFault = event.kind === 'input' && event.input.kind !== 'client'
    const sent = event.kind === 'client-sent' ? event.request : null
    if (!isTick && !isFault && sent === null) return
    const waiting = sim.clients
      .flatMap(({ name, requests }) => (isRemoteClientName(name) ? [] : requests))
      .filter((one) => one.state === 'waiting' && one.isForeground && !isStreamingRequest(one.what))
      .filter(({ request }) => isTick || isFault || request === sent)
    if (waiting.length === 0) return
    const world = buildWorld()
    for (const opened of waiting) {
      const { request } = opened
      this.add(request, { id, kind: 'waited', at, obstacle: this.findObstacle(request, sim, world) })
      if (hasSlowFlight(opened, sim)) this.add(request, { id, kind: 'slowed' })
    }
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
    const progress = isWaiting ? this.findProgress(request, sim) : undefined
    // An overwritten entry is not the end of a request whose client makes another attempt.
    const isLastAttempt = !isWaiting || progress?.kind === 'appended' || progress?.kind === 'dropped'
    if (reportedAt !== null || (supersededIn !== null && isLastAttempt))
      return { kind: 'lost', reportedAt, supersededIn, obstacle }
    if (!isWaiting)
      return outcome === null ? verdict : { kind: 'committed', revision: outcome.revision, obstacle }
    return (replying ?? listReplyingRequests(sim)).has(request) ? { kind: 'replying' } : progress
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

  /** Returns how far a request has got toward the leader's log, whether or not its client still waits. */
  private findProgress(request: number, sim: Simulation): RequestStatus | undefined {
    const until = sim.trace.length
    const appended = this.findLast('appended', request, until)
    const retried = this.findLast('retried', request, until)
    const transit = this.findLast('transit', request, until)?.status
    const outcome = this.outcomeOf(request, until)?.outcome
    // The entry of an earlier attempt counts for as long as it may commit.
    const hasEntry = appended !== undefined && (outcome !== 'superseded' || appended.id > (retried?.id ?? -1))
    if (hasEntry ? outcome === 'superseded' : transit?.kind === 'dropped') {
      const opened = sim.clients
        .flatMap(({ name, requests }) => (isRemoteClientName(name) ? [] : requests))
        .find((one) => one.request === request)
      if (opened !== undefined && willRetryAfterTimeout(opened, retried?.at ?? opened.sentAt, sim.config))
        return { kind: 'awaits-retry' }
    }
    return hasEntry
      ? { kind: 'appended', entry: appended.entry, isCommitted: outcome === 'committed' }
      : transit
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
    // A connection fails only if the process has exited, although it may be back by now. A write may be lost before that.
    const isLost = !isReadOnlyRequest(what) && this.findProgress(request, sim)?.kind === 'dropped'
    const obstacle: RequestObstacle | null =
      status === 'timeout'
        ? this.findTimeoutCause(done, sim, buildWorld())
        : { kind: isLost ? 'proposal-lost' : 'down', member: done.to }
    const verdict =
      status === 'ok'
        ? judgeRead(done, this.acknowledged, sim.config)
        : obstacle && { kind: 'blocked' as const, obstacle }
    if (verdict !== null) this.add(request, { id, kind: 'judged', verdict })
  }

  /** Returns why a request has just timed out: what has lost it, or else what was in its way for the longest. */
  private findTimeoutCause(done: SimRequest, sim: Simulation, world: World): RequestObstacle | null {
    const { request, to } = done
    const last = this.findObstacle(request, sim, world)
    if (last !== null && ['proposal-lost', 'overwritten', 'change-ignored'].includes(last.kind)) return last
    const samples = this.records.get(request)?.filter((fact) => fact.kind === 'waited') ?? []
    const totals = new Map<string, { readonly obstacle: RequestObstacle; readonly micros: SimMicros }>()
    for (const [i, { at, obstacle }] of samples.entries()) {
      if (obstacle === null) continue
      const key = `${obstacle.kind} ${obstacle.member} ${obstacle.peer}`
      const micros = (totals.get(key)?.micros ?? 0) + (samples[i + 1]?.at ?? sim.pos.at) - at
      totals.set(key, { obstacle, micros })
    }
    const longest = [...totals.values()].toSorted((a, b) => b.micros - a.micros)[0]?.obstacle
    const isSlow = this.findLast('slowed', request, Infinity) !== undefined || hasSlowFlight(done, sim)
    return longest ?? last ?? (isSlow ? { kind: 'slow-network', member: to } : null)
  }

  /** Returns what is in the way of a request, or would be if its client were still waiting. */
  private findObstacle(request: number, sim: Simulation, world: World): RequestObstacle | null {
    const found = world.clients.flatMap(({ requests }) => requests).find((one) => one.request === request)
    if (found === undefined) return null
    const progress = this.findProgress(request, sim)
    // A write that reached no log is lost only because its client has given up.
    const status = progress?.kind === 'appended' && found.status?.kind === 'lost' ? found.status : progress
    return findRequestObstacle({ ...found, state: 'waiting', status }, world)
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

/** Returns whether a slow message is in flight that carries a request, or may replicate or confirm it. */
function hasSlowFlight({ request, sentAt }: SimRequest, sim: Simulation): boolean {
  return [...sim.flights.values()].some(
    (one) =>
      one.arrivesAt - one.sentAt > SLOW_FLIGHT_MICROS &&
      (one.request === request ||
        (one.sentAt >= sentAt && (SHARED_MESSAGE_TYPES.has(one.type) || one.sent.reads))),
  )
}
