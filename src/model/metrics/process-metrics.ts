import type { Name } from '../name.ts'
import type { SimMicros } from '../position.ts'
import type { ReleaseFacts } from '../releases/releases.ts'
import type { DbSize } from '../events/trace.ts'
import type { Code, Method } from './grpc.ts'
import { DISK, type Histogram } from './histogram.ts'

/** What one etcd process has counted since it started, as its `/metrics` tells it. Never changed in place. */
export interface ProcessMetrics {
  /** Of the member that it is. */
  readonly name: Name
  readonly etcd: ReleaseFacts
  readonly startedAt: SimMicros
  readonly quotaBytes: number
  readonly db: DbSize
  readonly lead: Name | null
  readonly leaderChanges: number
  /** Heartbeats that left later than they should. */
  readonly lateHeartbeats: number
  /** Indexes in the log. */
  readonly committed: number
  readonly applied: number
  /** Clients' proposals that are under way, and those that nothing came of in time. */
  readonly pending: number
  readonly failed: number
  /** Reads that took over 100 ms, with their wait for the read index. DIFF(etcd): applying a write takes no time here. */
  readonly slowApplies: number
  readonly watchers: number
  readonly walFsync: Histogram
  readonly backendCommit: Histogram
  readonly peers: ReadonlyMap<Name, PeerMetrics>
  readonly calls: ReadonlyMap<Method, CallMetrics>
}

/** null until there is something to count. */
export interface PeerMetrics {
  readonly roundTrip: Histogram | null
  readonly sentFailures: number | null
}

/** Of the calls of one kind that are over. */
export interface CallMetrics {
  readonly codes: ReadonlyMap<Code, number>
  readonly took: Histogram
}

export type MetricsChange = (before: ProcessMetrics) => Partial<ProcessMetrics>

/** Of a process that has just started. */
export function fresh(
  facts: Pick<ProcessMetrics, 'name' | 'etcd' | 'startedAt' | 'quotaBytes' | 'db'>,
): ProcessMetrics {
  return {
    ...facts,
    lead: null,
    leaderChanges: 0,
    lateHeartbeats: 0,
    committed: 0,
    applied: 0,
    pending: 0,
    failed: 0,
    slowApplies: 0,
    watchers: 0,
    walFsync: DISK,
    backendCommit: DISK,
    peers: new Map(),
    calls: new Map(),
  }
}
