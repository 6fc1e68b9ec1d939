import type { Name } from '../name.ts'
import { CALLS, type Method } from './grpc.ts'
import type { Histogram } from './histogram.ts'
import type { PeerMetrics, ProcessMetrics } from './process-metrics.ts'

export type Labels = Readonly<Record<string, string>>

export interface Sample {
  readonly labels: Labels
  readonly value: number | Histogram
}

/** Hex ids by name, as etcd's labels have them. */
export type IdOf = (member: Name) => string

interface Family {
  readonly type: 'gauge' | 'counter' | 'histogram'
  readonly of: (process: ProcessMetrics, idOf: IdOf) => readonly Sample[]
}

const alone = (value: number | Histogram, labels: Labels = {}): readonly Sample[] => [{ labels, value }]

const gauge = (of: (process: ProcessMetrics) => number): Family => ({
  type: 'gauge',
  of: (process) => alone(of(process)),
})
const counter = (of: (process: ProcessMetrics) => number): Family => ({ ...gauge(of), type: 'counter' })
const durations = (of: (process: ProcessMetrics) => Histogram): Family => ({
  type: 'histogram',
  of: (process) => alone(of(process)),
})
const byPeer = (type: Family['type'], of: (peer: PeerMetrics) => Sample['value'] | null): Family => ({
  type,
  of: ({ peers }, idOf) =>
    [...peers].flatMap(([name, peer]) => {
      const value = of(peer)
      return value === null ? [] : alone(value, { To: idOf(name) })
    }),
})

/**
 * The series of a real etcd that this one has, by name: types, labels and buckets are those of 3.7.1. Those of the calls' durations a real
 * server has with `--metrics=extensive` only.
 */
export const FAMILIES = {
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
  etcd_server_quota_backend_bytes: gauge(({ quotaBytes }) => quotaBytes),
  etcd_server_slow_apply_total: counter(({ slowApplies }) => slowApplies),
  etcd_server_version: {
    type: 'gauge',
    of: ({ etcd }) => alone(1, { server_version: etcd.version }),
  },
  grpc_server_handled_total: {
    type: 'counter',
    of: ({ calls }) =>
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
    of: ({ calls }) => [...calls].map(([method, { took }]) => ({ labels: labelsOf(method), value: took })),
  },
} as const satisfies Readonly<Record<string, Family>>

export type FamilyName = keyof typeof FAMILIES

export const FAMILY_NAMES = Object.keys(FAMILIES) as readonly FamilyName[]

const METHODS = Object.keys(CALLS) as readonly Method[]

function labelsOf(method: Method): Labels {
  const { service, type } = CALLS[method]
  return { grpc_method: method, grpc_service: service, grpc_type: type }
}
