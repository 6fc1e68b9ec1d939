import { type ClusterConfig } from '../recording/config.ts'
import type { Name } from '../name.ts'
import type { SimMicros } from '../position.ts'
import { factsOf } from '../releases/releases.ts'
import type { TraceEvent, TraceOf } from '../events/trace.ts'
import { NETWORK, observed } from './histogram.ts'
import { OpenRequests, type OfRequests } from './open-requests.ts'
import { type MetricsChange, fresh, type PeerMetrics, type ProcessMetrics } from './process-metrics.ts'
import { RoundTrips } from './round-trips.ts'

/** What is asked for its metrics: every member that ever ran, and was not removed. null: nobody answers there. */
export type Readings = ReadonlyMap<Name, ProcessMetrics | null>

/** The server's own warning and its counter are one. */
const LATE_HEARTBEAT = /failed to send out heartbeat on time/

/**
 * What every etcd process counts, gathered from the trace alone: events go in, in order, and readings come out.
 * DIFF(etcd): applying takes no time here, so no apply is slow; proposals that the server makes for itself are not counted.
 */
export class Meter {
  private processes = new Map<Name, ProcessMetrics>()
  /** Members that do not answer: their process is gone, or stands still. */
  private silent = new Set<Name>()
  private removed = new Set<Name>()
  /** What raft knows to be committed. */
  private known = new Map<Name, number>()
  private syncing = new Map<Name, { readonly since: SimMicros; readonly committed: number | null }>()

  constructor(
    readonly config: ClusterConfig,
    private readonly requests = new OpenRequests(),
    private readonly trips = new RoundTrips(config),
  ) {}

  clone(): Meter {
    const copy = new Meter(this.config, this.requests.clone(), this.trips.clone())
    copy.processes = new Map(this.processes)
    copy.silent = new Set(this.silent)
    copy.removed = new Set(this.removed)
    copy.known = new Map(this.known)
    copy.syncing = new Map(this.syncing)
    return copy
  }

  /** At `at`, which is not before the last event. */
  read(at: SimMicros): Readings {
    this.probe(at)
    const asked = [...this.processes].filter(([name]) => !this.removed.has(name))
    return new Map(asked.map(([name, metrics]) => [name, this.silent.has(name) ? null : metrics]))
  }

  observe(event: TraceEvent): void {
    switch (event.kind) {
      case 'started':
        return this.started(event)
      case 'crashed':
      case 'stopped':
        this.silent.add(event.member)
        return this.requests.gone(event.member)
      case 'paused':
        this.silent.add(event.member)
        return
      case 'resumed':
        this.silent.delete(event.member)
        return
      case 'configured':
        if (event.change === 'removed') this.removed.add(event.subject)
        return
      case 'input':
        return this.trips.changed(event.input)
      case 'believed':
        return this.change(event.member, ({ lead, leaderChanges }) => ({
          lead: event.lead,
          leaderChanges: event.lead === null || event.lead === lead ? leaderChanges : leaderChanges + 1,
        }))
      case 'committed':
        this.known.set(event.member, event.to)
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
          backendCommit: observed(backendCommit, event.took),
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
      case 'client-again':
      case 'client-done':
        return this.client(event)
      default:
        return
    }
  }

  private started(event: TraceOf<'started'>): void {
    const { member: name, at: startedAt, release, quotaBytes, db, commit } = event
    const etcd = factsOf(release ?? this.config.release)
    this.processes.set(name, fresh({ name, etcd, startedAt, quotaBytes, db }))
    this.silent.delete(name)
    this.removed.delete(name)
    this.known.set(name, commit)
    this.syncing.delete(name)
  }

  /** What raft knew to be committed when the loop began to write counts once that is written. */
  private written({ member, at: since, mustSync, hardState }: TraceOf<'written'>): void {
    const committed = hardState ? (this.known.get(member) ?? null) : null
    if (mustSync) this.syncing.set(member, { since, committed })
    else this.change(member, (now) => ({ committed: committed ?? now.committed }))
  }

  private synced({ member, at }: TraceOf<'synced'>): void {
    const sync = this.syncing.get(member)
    if (sync === undefined) return
    this.syncing.delete(member)
    this.change(member, ({ walFsync, committed }) => ({
      walFsync: observed(walFsync, at - sync.since),
      committed: sync.committed ?? committed,
    }))
  }

  /** Nobody was there, or the way is cut. What only got lost TCP sends again. */
  private dropped({ type, from, to, why }: TraceOf<'dropped'>): void {
    if (type === 'ClientRequest' || type === 'ClientReply') return
    if (why === 'down' || why === 'cut' || why === 'stranger')
      this.peer(from, to, ({ sentFailures }) => ({ sentFailures: (sentFailures ?? 0) + 1 }))
  }

  private client(event: OfRequests): void {
    for (const { member, change } of this.requests.observe(event)) this.change(member, change)
  }

  /** What was due since the last reading. */
  private probe(at: SimMicros): void {
    for (const [from, { startedAt }] of this.processes) {
      if (this.silent.has(from)) continue
      for (const to of this.processes.keys()) {
        if (to === from || this.silent.has(to) || this.removed.has(to)) continue
        for (const micros of this.trips.due(from, to, startedAt, at))
          this.peer(from, to, ({ roundTrip }) => ({ roundTrip: observed(roundTrip ?? NETWORK, micros) }))
      }
    }
  }

  private peer(from: Name, to: Name, of: (peer: PeerMetrics) => Partial<PeerMetrics>): void {
    this.change(from, ({ peers }) => {
      const before = peers.get(to) ?? { roundTrip: null, sentFailures: null }
      return { peers: new Map(peers).set(to, { ...before, ...of(before) }) }
    })
  }

  private change(member: Name, of: MetricsChange): void {
    const process = this.processes.get(member)
    if (process !== undefined) this.processes.set(member, { ...process, ...of(process) })
  }
}
