import { type ClusterConfig } from '../recording/config.ts'
import type { Name } from '../name.ts'
import type { SimMicros } from '../position.ts'
import { getReleaseBehavior } from '../releases/releases.ts'
import type { TraceEvent, TraceEventOf } from '../events/trace.ts'
import { EMPTY_RTT_HISTOGRAM, addHistogramObservation } from './histogram.ts'
import { OpenRequestTracker, type RequestTraceEvent } from './open-requests.ts'
import {
  type ProcessMetricsUpdater,
  initialProcessMetrics,
  type PeerMetrics,
  type ProcessMetrics,
} from './process-metrics.ts'
import { RoundTripProber } from './round-trips.ts'

/** The metrics of every member that has run and was not removed. Null marks a member that does not respond. */
export type MetricsByMember = ReadonlyMap<Name, ProcessMetrics | null>

/** Matches the warning that etcd logs whenever it increments its late-heartbeat counter. */
const LATE_HEARTBEAT = /failed to send out heartbeat on time/

/**
 * Derives each etcd process's metrics from the trace. Feed it events in order, then read the current values.
 * DIFF(etcd): applying takes no time here, so no apply is slow; the server's internal proposals are not counted.
 */
export class MetricsCollector {
  private processes = new Map<Name, ProcessMetrics>()
  /** Members that do not respond to scrapes because they are down or paused. */
  private unresponsive = new Set<Name>()
  private removed = new Set<Name>()
  /** Each member's Raft commit index. */
  private commitIndexes = new Map<Name, number>()
  private syncing = new Map<Name, { readonly since: SimMicros; readonly committed: number | null }>()

  constructor(
    readonly config: ClusterConfig,
    private readonly requests = new OpenRequestTracker(),
    private readonly trips = new RoundTripProber(config),
  ) {}

  clone(): MetricsCollector {
    const copy = new MetricsCollector(this.config, this.requests.clone(), this.trips.clone())
    copy.processes = new Map(this.processes)
    copy.unresponsive = new Set(this.unresponsive)
    copy.removed = new Set(this.removed)
    copy.commitIndexes = new Map(this.commitIndexes)
    copy.syncing = new Map(this.syncing)
    return copy
  }

  /** Returns all members' metrics at time `at`, which must not precede the last observed event. */
  read(at: SimMicros): MetricsByMember {
    this.probe(at)
    const targets = [...this.processes].filter(([name]) => !this.removed.has(name))
    return new Map(targets.map(([name, metrics]) => [name, this.unresponsive.has(name) ? null : metrics]))
  }

  observe(event: TraceEvent): void {
    switch (event.kind) {
      case 'started':
        return this.started(event)
      case 'crashed':
      case 'stopped':
        this.unresponsive.add(event.member)
        return this.requests.processExited(event.member)
      case 'paused':
        this.unresponsive.add(event.member)
        return
      case 'resumed':
        this.unresponsive.delete(event.member)
        return
      case 'configured':
        if (event.change === 'removed') this.removed.add(event.subject)
        return
      case 'input':
        return this.trips.observeInput(event.input)
      case 'server-lead':
        return this.change(event.member, ({ lead, leaderChanges }) => ({
          lead: event.lead,
          leaderChanges: event.lead === null || event.lead === lead ? leaderChanges : leaderChanges + 1,
        }))
      case 'committed':
        this.commitIndexes.set(event.member, event.to)
        return
      case 'applied':
        return this.change(event.member, () => ({ applied: event.index }))
      case 'written':
        return this.written(event)
      case 'synced':
        return this.synced(event)
      case 'db-committed':
        return this.change(event.member, ({ backendCommit }) => ({
          db: event.db,
          backendCommit: addHistogramObservation(backendCommit, event.took),
        }))
      case 'defragmented':
        return this.change(event.member, () => ({ db: { total: event.after, inUse: event.after } }))
      case 'snapshot-restored':
        return this.change(event.member, () => ({ db: event.db }))
      case 'log-line':
        if (event.level !== 'WARN' || !LATE_HEARTBEAT.test(event.text)) return
        return this.change(event.member, ({ lateHeartbeats }) => ({ lateHeartbeats: lateHeartbeats + 1 }))
      case 'dropped':
        return this.dropped(event)
      case 'client-sent':
      case 'sent':
      case 'received':
      case 'proposed':
      case 'client-retry':
      case 'client-done':
        return this.client(event)
      default:
        return
    }
  }

  private started(event: TraceEventOf<'started'>): void {
    const { member: name, at: startedAt, release, quotaBytes, db, commit } = event
    const etcd = getReleaseBehavior(release ?? this.config.release)
    this.processes.set(name, initialProcessMetrics({ name, etcd, startedAt, quotaBytes, db }))
    this.unresponsive.delete(name)
    this.removed.delete(name)
    this.commitIndexes.set(name, commit)
    this.syncing.delete(name)
  }

  /** Records a WAL write. The commit index known when the write began is counted once the write completes. */
  private written({ member, at: since, mustSync, hardState }: TraceEventOf<'written'>): void {
    const committed = hardState ? (this.commitIndexes.get(member) ?? null) : null
    if (mustSync) this.syncing.set(member, { since, committed })
    else this.change(member, (now) => ({ committed: committed ?? now.committed }))
  }

  private synced({ member, at }: TraceEventOf<'synced'>): void {
    const sync = this.syncing.get(member)
    if (sync === undefined) return
    this.syncing.delete(member)
    this.change(member, ({ walFsync, committed }) => ({
      walFsync: addHistogramObservation(walFsync, at - sync.since),
      committed: sync.committed ?? committed,
    }))
  }

  /** Counts a send failure if the peer was unreachable. Random packet loss does not count, because TCP retransmits. */
  private dropped({ type, from, to, why }: TraceEventOf<'dropped'>): void {
    if (type === 'ClientRequest' || type === 'ClientReply') return
    if (why === 'down' || why === 'cut' || why === 'cluster-mismatch' || why === 'address')
      this.peer(from, to, ({ sentFailures }) => ({ sentFailures: (sentFailures ?? 0) + 1 }))
  }

  private client(event: RequestTraceEvent): void {
    for (const { member, change } of this.requests.observe(event)) this.change(member, change)
  }

  /** Records the peer round-trip probes that came due since the last read. */
  private probe(at: SimMicros): void {
    for (const [from, { startedAt }] of this.processes) {
      if (this.unresponsive.has(from)) continue
      for (const to of this.processes.keys()) {
        if (to === from || this.unresponsive.has(to) || this.removed.has(to)) continue
        for (const micros of this.trips.due(from, to, startedAt, at))
          this.peer(from, to, ({ roundTrip }) => ({
            roundTrip: addHistogramObservation(roundTrip ?? EMPTY_RTT_HISTOGRAM, micros),
          }))
      }
    }
  }

  private peer(from: Name, to: Name, update: (peer: PeerMetrics) => Partial<PeerMetrics>): void {
    this.change(from, ({ peers }) => {
      const before = peers.get(to) ?? { roundTrip: null, sentFailures: null }
      return { peers: new Map(peers).set(to, { ...before, ...update(before) }) }
    })
  }

  private change(member: Name, update: ProcessMetricsUpdater): void {
    const process = this.processes.get(member)
    if (process !== undefined) this.processes.set(member, { ...process, ...update(process) })
  }
}
