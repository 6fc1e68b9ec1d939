import { DISABLED_QUOTA } from '../recording/config.ts'
import type { Name } from '../name.ts'
import { GRPC_METHODS, type GrpcMethod } from './grpc.ts'
import type { Histogram } from './histogram.ts'
import type { PeerMetrics, ProcessMetrics } from './process-metrics.ts'

export type MetricLabels = Readonly<Record<string, string>>

export interface LabeledMetricSample {
  readonly labels: MetricLabels
  readonly value: number | Histogram
}

/** Returns a member's ID in hex, as used in etcd's metric labels. */
export type MemberIdLookup = (member: Name) => string

interface MetricFamily {
  readonly type: 'gauge' | 'counter' | 'histogram'
  readonly collect: (process: ProcessMetrics, idOf: MemberIdLookup) => readonly LabeledMetricSample[]
}

const single = (value: number | Histogram, labels: MetricLabels = {}): readonly LabeledMetricSample[] => [
  { labels, value },
]

const gauge = (of: (process: ProcessMetrics) => number): MetricFamily => ({
  type: 'gauge',
  collect: (process) => single(of(process)),
})
const counter = (of: (process: ProcessMetrics) => number): MetricFamily => ({ ...gauge(of), type: 'counter' })
const durations = (of: (process: ProcessMetrics) => Histogram): MetricFamily => ({
  type: 'histogram',
  collect: (process) => single(of(process)),
})
const byPeer = (
  type: MetricFamily['type'],
  of: (peer: PeerMetrics) => LabeledMetricSample['value'] | null,
): MetricFamily => ({
  type,
  collect: ({ peers }, idOf) =>
    [...peers].flatMap(([name, peer]) => {
      const value = of(peer)
      return value === null ? [] : single(value, { To: idOf(name) })
    }),
})

/**
 * The metric families that the simulator implements, with the types, labels and buckets of etcd 3.7.1. A real server
 * exposes the gRPC latency histograms only with `--metrics=extensive`.
 */
export const METRIC_FAMILIES = {
  etcd_debugging_mvcc_watcher_total: gauge(({ watchers }) => watchers),
  etcd_disk_backend_commit_duration_seconds: durations(({ backendCommit }) => backendCommit),
  etcd_disk_wal_fsync_duration_seconds: durations(({ walFsync }) => walFsync),
  etcd_mvcc_db_total_size_in_bytes: gauge(({ db }) => db.total),
  etcd_mvcc_db_total_size_in_use_in_bytes: gauge(({ db }) => db.inUse),
  etcd_network_peer_round_trip_time_seconds: byPeer('histogram', ({ roundTrip }) => roundTrip),
  etcd_network_peer_sent_failures_total: byPeer('counter', ({ sentFailures }) => sentFailures),
  etcd_server_has_leader: gauge(({ lead }) => (lead === null ? 0 : 1)),
  etcd_server_heartbeat_send_failures_total: counter(({ lateHeartbeats }) => lateHeartbeats),
  etcd_server_is_leader: gauge(({ name, lead }) => (lead === name ? 1 : 0)),
  etcd_server_leader_changes_seen_total: counter(({ leaderChanges }) => leaderChanges),
  etcd_server_proposals_applied_total: gauge(({ applied }) => applied),
  etcd_server_proposals_committed_total: gauge(({ committed }) => committed),
  etcd_server_proposals_failed_total: counter(({ failed }) => failed),
  etcd_server_proposals_pending: gauge(({ pending }) => pending),
  etcd_server_quota_backend_bytes: gauge(({ quotaBytes }) => quotaBytes || DISABLED_QUOTA),
  etcd_server_slow_apply_total: counter(({ slowApplies }) => slowApplies),
  etcd_server_version: {
    type: 'gauge',
    collect: ({ etcd }) => single(1, { server_version: etcd.version }),
  },
  grpc_server_handled_total: {
    type: 'counter',
    collect: ({ calls }) =>
      METHODS.flatMap((method) => {
        const codes = new Map([['OK', 0], ...(calls.get(method)?.codes ?? [])])
        return [...codes].map(([grpc_code, value]) => ({
          labels: { grpc_code, ...labelsOf(method) },
          value,
        }))
      }),
  },
  grpc_server_handling_seconds: {
    type: 'histogram',
    collect: ({ calls }) =>
      [...calls].map(([method, { took }]) => ({ labels: labelsOf(method), value: took })),
  },
} as const satisfies Readonly<Record<string, MetricFamily>>

export type MetricFamilyName = keyof typeof METRIC_FAMILIES

export const METRIC_FAMILY_NAMES = Object.keys(METRIC_FAMILIES) as readonly MetricFamilyName[]

const METHODS = Object.keys(GRPC_METHODS) as readonly GrpcMethod[]

function labelsOf(method: GrpcMethod): MetricLabels {
  const { service, type } = GRPC_METHODS[method]
  return { grpc_method: method, grpc_service: service, grpc_type: type }
}
