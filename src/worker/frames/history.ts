import type { Simulation } from '../../sim/cluster/simulation.ts'
import type { TimelineMarker } from '../../model/frames/timeline-marker.ts'
import type { Name } from '../../model/name.ts'
import { isRemoteTraffic } from '../../model/input/remote-traffic.ts'
import type { SimMicros } from '../../model/position.ts'
import type { EntryKind } from '../../model/events/entry-summary.ts'
import type { TraceEvent, TraceEventOf } from '../../model/events/trace.ts'
import { LogEntryCatalog } from './entry-catalog.ts'
import type { ApplicationView, Exchange, RevisionRow } from '../../model/frames/revisions.ts'
import { isResponseShown, toObjectRequest, isForegroundKey } from '../../model/application.ts'
import { buildWorldFromSim, projectWorld } from './world.ts'
import { summarizeCluster } from '../../model/frames/cluster-status.ts'
import { ClientLog } from '../clients/client-log.ts'
import { RequestTracker } from './request-tracker.ts'

type Lane = Extract<TimelineMarker, { readonly kind: 'lane' }>
type LaneChange = Partial<Pick<Lane, 'role' | 'term' | 'status'>>

/** Entry kinds that can change a key. Other entries leave the revision unchanged. */
const WRITES: ReadonlySet<EntryKind> = new Set(['put', 'delete', 'txn', 'lease-revoke', 'other'])

/** Identifies the log entry that created an MVCC revision. */
export interface RevisionSourceEntry {
  /** Trace ID of the `applied` event. */
  readonly id: number
  readonly revision: number
  readonly index: number
  readonly term: number
}

/**
 * Whole-run data for the page, collected once from the events in order: timeline markers, entry texts, the requests' fates and the clients' history.
 * Invariant: each list is sorted by trace ID, so a fork only truncates it.
 */
export class RunHistory {
  markers: TimelineMarker[] = []
  readonly entries = new LogEntryCatalog()
  /** The entry that created each revision, from the first member to apply it. Also sorted by revision. */
  readonly revisions: RevisionSourceEntry[] = []
  readonly requests = new RequestTracker()
  clients = new ClientLog()
  readonly exchanges = new ExchangeLog()
  /** The time at which each client request was sent, by request number. After a fork, replaying overwrites it. */
  readonly requestTimes = new Map<number, SimMicros>()
  private forgottenMarkers = 0
  private lanes = new Map<Name, Lane>()

  /** The number of markers so far, including forgotten ones. */
  get markerCount(): number {
    return this.forgottenMarkers + this.markers.length
  }

  /** Returns the markers after the first `count`. */
  markersSince(count: number): readonly TimelineMarker[] {
    return this.markers.slice(Math.max(0, count - this.forgottenMarkers))
  }

  /** Discards what describes the run before `start`, except for the lanes, the quorum and the revisions that are not compacted by then. */
  forgetBefore(start: Simulation): void {
    const id = start.trace.length
    const count = this.markerCount
    this.markers = this.markers.filter(
      (marker) => marker.id >= id || marker.kind === 'lane' || marker.kind === 'quorum',
    )
    this.forgottenMarkers = count - this.markers.length
    this.requests.forgetBefore(start)
    this.exchanges.forgetBefore(id)
    this.clients.forgetBefore(id)
    for (const request of this.requestTimes.keys())
      if (request <= start.requestCount) this.requestTimes.delete(request)
    const compacted = Math.max(...start.members.map(({ server }) => server?.kv.compactRev ?? 0))
    this.revisions.splice(0, this.revisions.findLastIndex(({ revision }) => revision < compacted) + 1)
  }

  /** Records an event. `sim` is the state after the event's step. */
  observe(event: TraceEvent, sim: Simulation): void {
    this.entries.observe(event, sim)
    this.requests.observe(event, sim)
    this.requests.judge(event, sim, () =>
      projectWorld(sim, { violations: [], checkers: 0, requests: this.requests }),
    )
    this.exchanges.observe(event)
    this.clients.observe(event)
    if (mayChangeQuorum(event)) this.checkQuorum(event, sim)
    if (event.kind === 'stopped' && event.why === 'fatal')
      this.addMarker(event, { kind: 'fatal-exit', member: event.member, text: event.text })
    switch (event.kind) {
      case 'started':
        return this.lane(event, event.member, { role: 'follower', term: event.term, status: 'running' })
      case 'crashed':
      case 'stopped':
        return this.lane(event, event.member, { status: 'down' })
      case 'paused':
        return this.lane(event, event.member, { status: 'paused' })
      case 'resumed':
        return this.lane(event, event.member, { status: 'running' })
      case 'role':
        return this.lane(event, event.member, { role: event.to, term: event.term })
      case 'term':
        return this.lane(event, event.member, { term: event.to })
      case 'input':
        if (!isRemoteTraffic(event.input)) this.addMarker(event, { kind: 'action', input: event.input })
        return
      case 'client-sent':
        this.requestTimes.set(event.request, event.at)
        return
      case 'applied':
        return this.applied(event)
      default:
        return
    }
  }

  /** Discards everything from trace event `id` on. */
  truncateFrom(id: number): void {
    this.requests.truncateFrom(id)
    this.exchanges.truncateFrom(id)
    this.clients = this.clients.cloneBefore(id)
    while ((this.markers.at(-1)?.id ?? -1) >= id) this.markers.pop()
    this.entries.truncateFrom(id)
    while ((this.revisions.at(-1)?.id ?? -1) >= id) this.revisions.pop()
    this.lanes = new Map()
    for (const marker of this.markers) if (marker.kind === 'lane') this.lanes.set(marker.member, marker)
  }

  /** Adds a marker if the cluster has just lost or regained its quorum, as the status pill counts it. */
  private checkQuorum(event: TraceEvent, sim: Simulation): void {
    const world = buildWorldFromSim(sim, { violations: [], checkers: 0, requests: this.requests })
    const isLost = summarizeCluster(world).status === 'no-quorum'
    const wasLost = this.markers.findLast((marker) => marker.kind === 'quorum')?.isLost ?? false
    if (isLost !== wasLost) this.addMarker(event, { kind: 'quorum', isLost })
  }

  private applied({ id, index, term, entry, revision }: TraceEventOf<'applied'>): void {
    if (revision <= (this.revisions.at(-1)?.revision ?? 1) || !WRITES.has(entry)) return
    this.revisions.push({ id, revision, index, term })
  }

  /** Adds a lane marker for a member. A later change in the same step replaces the earlier one. */
  private lane(event: TraceEvent, member: Name, change: LaneChange): void {
    const before = this.lanes.get(member)
    const { role, term, status } = {
      role: 'follower' as const,
      term: 0,
      status: 'down' as const,
      ...before,
      ...change,
    }
    if (before?.role === role && before.term === term && before.status === status) return
    const marker: Lane = {
      id: event.id,
      at: event.at,
      seq: event.seq,
      kind: 'lane',
      member,
      role,
      term,
      status,
    }
    this.lanes.set(member, marker)
    const last = this.markers.at(-1)
    const sameStep =
      last?.kind === 'lane' && last.member === member && last.at === event.at && last.seq === event.seq
    if (sameStep) this.markers.pop()
    this.markers.push(marker)
  }

  private addMarker(event: TraceEvent, facts: DistributiveOmit<TimelineMarker, 'id' | 'at' | 'seq'>): void {
    this.markers.push({ id: event.id, at: event.at, seq: event.seq, ...facts })
  }
}

function mayChangeQuorum(event: TraceEvent): boolean {
  if (event.kind === 'input') return ['partition', 'heal', 'cut', 'restore-link'].includes(event.input.kind)
  return ['started', 'crashed', 'stopped', 'paused', 'resumed', 'configured', 'joint'].includes(event.kind)
}

type DistributiveOmit<T, K extends PropertyKey> = T extends unknown ? Omit<T, K> : never

/** The number of the latest exchanges among which a write's transaction and a waiting request are looked for. */
const SEARCHED_EXCHANGES = 64

/** Collects an application's requests and writes from a run's events. Invariant: they are sorted by trace ID. */
class ExchangeLog {
  private exchanges: Exchange[] = []
  private lastRevision = 0

  observe(event: TraceEvent): void {
    const { id, at } = event
    const request = toObjectRequest(event)
    if (request !== null) this.exchanges.push({ id, at, revision: 0, request })
    if (event.kind !== 'applied' || event.revision <= this.lastRevision) return
    const key = event.change?.key ?? ''
    if (!isForegroundKey(key)) return
    this.lastRevision = event.revision
    this.exchanges.push({ id, at, revision: event.revision, request: null })
  }

  truncateFrom(id: number): void {
    this.exchanges.length = this.countBefore(id)
    this.lastRevision = this.exchanges.findLast(({ revision }) => revision > 0)?.revision ?? 0
  }

  forgetBefore(id: number): void {
    this.exchanges = this.exchanges.slice(this.countBefore(id))
  }

  /** Returns the number of exchanges before a trace event. */
  countBefore(id: number): number {
    return this.exchanges.findLastIndex((one) => one.id < id) + 1
  }

  /** Returns the application's traffic before trace event `id`, as seen from a member that has `rows`. */
  viewAt(id: number, rows: readonly RevisionRow[]): Omit<ApplicationView, 'name'> {
    const count = this.countBefore(id)
    const recent = this.exchanges.slice(Math.max(0, count - SEARCHED_EXCHANGES), count)
    const requests = recent.flatMap(({ request }) => request ?? [])
    const rowOf = (revision: number): RevisionRow | undefined => rows.find(({ main }) => main === revision)
    const latest = recent.findLast(({ revision, request }) =>
      request === null ? rowOf(revision) !== undefined : isResponseShown(request),
    )
    const row = rowOf(latest?.revision ?? 0)
    const cause = requests.findLast(
      ({ verb, key, revision }) => verb === 'txn' && key === row?.key && revision === row.object?.previous,
    )
    const ended = new Set(requests.flatMap(({ request, state }) => (state === 'waiting' ? [] : request)))
    return {
      latest: latest === undefined ? null : { ...latest, request: latest.request ?? cause ?? null },
      waiting: requests.findLast(({ request }) => !ended.has(request)) ?? null,
    }
  }
}
