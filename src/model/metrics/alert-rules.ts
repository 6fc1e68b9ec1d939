import { DISABLED_QUOTA } from '../recording/config.ts'
import type { Name } from '../name.ts'
import type { SimMicros } from '../position.ts'
import type { GrpcCode, GrpcMethod } from './grpc.ts'
import { GRPC_METHODS } from './grpc.ts'
import { EMPTY_REQUEST_HISTOGRAM } from './histogram.ts'
import type { ScrapeHistory } from './scrape-history.ts'
import type { ProcessMetrics } from './process-metrics.ts'

export type AlertSeverity = 'warning' | 'critical'

export type AlertName =
  | 'etcdMembersDown'
  | 'etcdInsufficientMembers'
  | 'etcdNoLeader'
  | 'etcdHighNumberOfLeaderChanges'
  | 'etcdHighNumberOfFailedGRPCRequests'
  | 'etcdGRPCRequestsSlow'
  | 'etcdMemberCommunicationSlow'
  | 'etcdHighNumberOfFailedProposals'
  | 'etcdHighFsyncDurations'
  | 'etcdHighCommitDurations'
  | 'etcdBackendQuotaLowSpace'
  | 'etcdExcessiveDatabaseGrowth'

/**
 * One match of an alert's condition: the member, peer or method it applies to, and the value that crossed the
 * threshold.
 */
export interface AlertMatch {
  /** The affected member, or null for a cluster-wide alert. */
  readonly member: Name | null
  readonly peer?: Name
  readonly method?: GrpcMethod
  readonly value: number
}

/**
 * An alert rule, written both as PromQL and as a function. `npm run test:conformance -- alerts` verifies with promtool
 * that they agree.
 */
export interface AlertRule {
  readonly name: AlertName
  readonly severity: AlertSeverity
  /** How long the condition must hold before the alert fires (Prometheus's `for`). */
  readonly forDuration: SimMicros
  readonly expr: string
  readonly evaluate: (history: ScrapeHistory) => readonly AlertMatch[]
}

const MINUTE: SimMicros = 60_000_000
const HOUR = 60 * MINUTE
const JOB = '{job="etcd"}'

/** gRPC status codes that indicate a server or cluster failure rather than a client error. */
export const FAILED_GRPC_CODES: readonly GrpcCode[] = [
  'Unknown',
  'FailedPrecondition',
  'ResourceExhausted',
  'Unavailable',
  'DataLoss',
  'DeadlineExceeded',
]

/** The standard etcd alerts, with the names, conditions and durations of etcd's monitoring mixin. */
export const ALERT_RULES: readonly AlertRule[] = [
  {
    name: 'etcdMembersDown',
    severity: 'critical',
    forDuration: 10 * MINUTE,
    expr: `sum(up${JOB} == bool 0) > 0 or count(sum by (To) (rate(etcd_network_peer_sent_failures_total${JOB}[2m])) > 0.01) > 0`,
    evaluate: (history) => {
      const silent = [...history.now.values()].filter((process) => process === null).length
      return clusterMatch(silent > 0 ? silent : countUnreachablePeers(history), (value) => value > 0)
    },
  },
  {
    name: 'etcdInsufficientMembers',
    severity: 'critical',
    forDuration: 3 * MINUTE,
    expr: `sum(up${JOB} == bool 1) < (count(up${JOB}) + 1) / 2`,
    evaluate: (history) =>
      clusterMatch(history.respondingMembers().length, (value) => value < (history.now.size + 1) / 2),
  },
  {
    name: 'etcdNoLeader',
    severity: 'critical',
    forDuration: MINUTE,
    expr: `etcd_server_has_leader${JOB} == 0`,
    evaluate: byMember(({ lead }) => (lead === null ? 0 : null)),
  },
  {
    name: 'etcdHighNumberOfLeaderChanges',
    severity: 'warning',
    forDuration: 5 * MINUTE,
    expr: `max(increase(etcd_server_leader_changes_seen_total${JOB}[15m])) >= 4`,
    evaluate: (history) => {
      const seen = history
        .respondingMembers(15 * MINUTE)
        .map(({ name }) => history.increase(name, 15 * MINUTE, ({ leaderChanges }) => leaderChanges) ?? 0)
      return clusterMatch(Math.max(0, ...seen), (value) => value >= 4)
    },
  },
  ...(
    [
      ['warning', 10 * MINUTE, 1],
      ['critical', 5 * MINUTE, 5],
    ] as const
  ).map(([severity, forDuration, percent]): AlertRule => ({
    name: 'etcdHighNumberOfFailedGRPCRequests',
    severity,
    forDuration,
    expr:
      `100 * sum by (instance, grpc_method) (rate(grpc_server_handled_total{job="etcd", grpc_code=~"${FAILED_GRPC_CODES.join('|')}"}[5m]))` +
      ` / sum by (instance, grpc_method) (rate(grpc_server_handled_total${JOB}[5m])) > ${percent}`,
    evaluate: byMethod((history, member, method) => {
      const rateOf = (counts: (code: GrpcCode) => boolean): number =>
        history.rate(member, 5 * MINUTE, ({ calls }) => {
          const codes = [...(calls.get(method)?.codes ?? [])]
          return codes.reduce((sum, [code, count]) => (counts(code) ? sum + count : sum), 0)
        }) ?? 0
      const value = (100 * rateOf((code) => FAILED_GRPC_CODES.includes(code))) / rateOf(() => true)
      return value > percent ? value : null
    }),
  })),
  {
    name: 'etcdGRPCRequestsSlow',
    severity: 'critical',
    forDuration: 10 * MINUTE,
    expr: `histogram_quantile(0.99, sum by (instance, grpc_method, le) (rate(grpc_server_handling_seconds_bucket{job="etcd", grpc_method!="Defragment", grpc_type="unary"}[5m]))) > 0.15`,
    evaluate: byMethod((history, member, method) => {
      if (method === 'Defragment' || GRPC_METHODS[method].type !== 'unary') return null
      return history.quantile(
        0.99,
        member,
        5 * MINUTE,
        ({ calls }) => calls.get(method)?.took ?? EMPTY_REQUEST_HISTOGRAM,
      )
    }, 0.15),
  },
  {
    name: 'etcdMemberCommunicationSlow',
    severity: 'warning',
    forDuration: 10 * MINUTE,
    expr: `histogram_quantile(0.99, rate(etcd_network_peer_round_trip_time_seconds_bucket${JOB}[5m])) > 0.15`,
    evaluate: (history) =>
      history.respondingMembers(5 * MINUTE).flatMap(({ name: member, peers }) =>
        [...peers.keys()].flatMap((peer) => {
          const value = history.quantile(
            0.99,
            member,
            5 * MINUTE,
            ({ peers: now }) => now.get(peer)?.roundTrip ?? null,
          )
          return value !== null && value > 0.15 ? [{ member, peer, value }] : []
        }),
      ),
  },
  {
    name: 'etcdHighNumberOfFailedProposals',
    severity: 'warning',
    forDuration: 15 * MINUTE,
    expr: `rate(etcd_server_proposals_failed_total${JOB}[15m]) > 5`,
    evaluate: byMember(
      ({ name }, history) => history.rate(name, 15 * MINUTE, ({ failed }) => failed),
      5,
      15 * MINUTE,
    ),
  },
  ...(
    [
      ['warning', 0.5],
      ['critical', 1],
    ] as const
  ).map(([severity, seconds]): AlertRule => ({
    name: 'etcdHighFsyncDurations',
    severity,
    forDuration: 10 * MINUTE,
    expr: `histogram_quantile(0.99, rate(etcd_disk_wal_fsync_duration_seconds_bucket${JOB}[5m])) > ${seconds}`,
    evaluate: byMember(
      ({ name }, history) => history.quantile(0.99, name, 5 * MINUTE, ({ walFsync }) => walFsync),
      seconds,
    ),
  })),
  {
    name: 'etcdHighCommitDurations',
    severity: 'warning',
    forDuration: 10 * MINUTE,
    expr: `histogram_quantile(0.99, rate(etcd_disk_backend_commit_duration_seconds_bucket${JOB}[5m])) > 0.25`,
    evaluate: byMember(
      ({ name }, history) => history.quantile(0.99, name, 5 * MINUTE, ({ backendCommit }) => backendCommit),
      0.25,
      5 * MINUTE,
    ),
  },
  {
    name: 'etcdBackendQuotaLowSpace',
    severity: 'critical',
    forDuration: 10 * MINUTE,
    expr: `100 * etcd_mvcc_db_total_size_in_bytes${JOB} / etcd_server_quota_backend_bytes${JOB} > 95`,
    evaluate: byMember(({ db, quotaBytes }) => (100 * db.total) / (quotaBytes || DISABLED_QUOTA), 95),
  },
  {
    name: 'etcdExcessiveDatabaseGrowth',
    severity: 'warning',
    forDuration: 10 * MINUTE,
    expr: `predict_linear(etcd_mvcc_db_total_size_in_bytes${JOB}[4h], 4 * 60 * 60) > etcd_server_quota_backend_bytes${JOB}`,
    evaluate: byMember(({ name, quotaBytes }, history) => {
      const value = history.predictLinear(name, 4 * HOUR, 4 * HOUR, ({ db }) => db.total)
      return value !== null && value > quotaBytes ? value : null
    }),
  },
]

function clusterMatch(value: number, holds: (value: number) => boolean): readonly AlertMatch[] {
  return holds(value) ? [{ member: null, value }] : []
}

/** Builds a per-member condition that matches values over `above`. `measure` returns null if a member has no value. */
function byMember(
  measure: (process: ProcessMetrics, history: ScrapeHistory) => number | null,
  above = -Infinity,
  range: SimMicros = 0,
): AlertRule['evaluate'] {
  return (history) =>
    history.respondingMembers(range).flatMap((process) => {
      const value = measure(process, history)
      return value !== null && value > above ? [{ member: process.name, value }] : []
    })
}

function byMethod(
  measure: (history: ScrapeHistory, member: Name, method: GrpcMethod) => number | null,
  above = -Infinity,
): AlertRule['evaluate'] {
  return (history) =>
    history.respondingMembers(5 * MINUTE).flatMap(({ name: member, calls }) =>
      [...calls.keys()].flatMap((method) => {
        const value = measure(history, member, method)
        return value !== null && value > above ? [{ member, method, value }] : []
      }),
    )
}

/** Counts the distinct peers to which sends are failing. */
function countUnreachablePeers(history: ScrapeHistory): number {
  const failing = new Map<Name, number>()
  for (const { name, peers } of history.respondingMembers(2 * MINUTE)) {
    for (const peer of peers.keys()) {
      const rate = history.rate(name, 2 * MINUTE, ({ peers: now }) => now.get(peer)?.sentFailures ?? null)
      failing.set(peer, (failing.get(peer) ?? 0) + (rate ?? 0))
    }
  }
  return [...failing.values()].filter((rate) => rate > 0.01).length
}
