import type { Name } from '../name.ts'
import type { SimMicros } from '../position.ts'
import type { ReleaseBehavior } from '../releases/releases.ts'
import type { DbSize } from '../events/trace.ts'
import type { GrpcCode, GrpcMethod } from './grpc.ts'
import { EMPTY_DISK_HISTOGRAM, type Histogram } from './histogram.ts'

/** An immutable snapshot of one etcd process's metrics since it started, as exposed on `/metrics`. */
export interface ProcessMetrics {
  /** The name of the member that the process runs. */
  readonly name: Name
  readonly etcd: ReleaseBehavior
  readonly startedAt: SimMicros
  readonly quotaBytes: number
  readonly db: DbSize
  readonly lead: Name | null
  readonly leaderChanges: number
  /** The number of heartbeats that were sent late. */
  readonly lateHeartbeats: number
  /** The commit index; `applied` is the applied index. */
  readonly committed: number
  readonly applied: number
  /** The number of client proposals in progress; `failed` counts those that were dropped or timed out. */
  readonly pending: number
  readonly failed: number
  /**
   * The number of reads that took over 100 ms, including the ReadIndex wait. DIFF(etcd): applying a write takes no time
   * here.
   */
  readonly slowApplies: number
  readonly watchers: number
  readonly walFsync: Histogram
  readonly backendCommit: Histogram
  readonly peers: ReadonlyMap<Name, PeerMetrics>
  readonly calls: ReadonlyMap<GrpcMethod, GrpcMethodMetrics>
}

/** Metrics for the connection to one peer. Each field is null until its first observation. */
export interface PeerMetrics {
  readonly roundTrip: Histogram | null
  readonly sentFailures: number | null
}

/** Status code counts and latencies of the completed calls to one gRPC method. */
interface GrpcMethodMetrics {
  readonly codes: ReadonlyMap<GrpcCode, number>
  readonly took: Histogram
}

export type ProcessMetricsUpdater = (before: ProcessMetrics) => Partial<ProcessMetrics>

/** Returns the metrics of a process that has just started. */
export function initialProcessMetrics(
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
    walFsync: EMPTY_DISK_HISTOGRAM,
    backendCommit: EMPTY_DISK_HISTOGRAM,
    peers: new Map(),
    calls: new Map(),
  }
}
