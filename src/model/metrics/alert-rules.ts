import type { Name } from '../name.ts'
import type { SimMicros } from '../position.ts'
import type { Code, Method } from './grpc.ts'
import { CALLS } from './grpc.ts'
import { REQUEST } from './histogram.ts'
import type { ScrapeHistory } from './past.ts'
import type { ProcessMetrics } from './process-metrics.ts'

export type Severity = 'warning' | 'critical'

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

/** What a condition holds for, and the number that it compares. */
export interface Breach {
  /** null: of the whole cluster. */
  readonly member: Name | null
  readonly peer?: Name
  readonly method?: Method
  readonly value: number
}

/** One condition in two forms, which `npm run test:conformance -- alerts` holds against each other with Prometheus' own tool. */
export interface AlertRule {
  readonly name: AlertName
  readonly severity: Severity
  /** So long it has to hold. */
  readonly lasts: SimMicros
  readonly expr: string
  readonly holds: (past: ScrapeHistory) => readonly Breach[]
}

const MINUTE: SimMicros = 60_000_000
const HOUR = 60 * MINUTE
const JOB = '{job="etcd"}'

/** Codes for which the server is to blame, or the cluster. */
export const FAILED_CODES: readonly Code[] = [
  'Unknown',
  'FailedPrecondition',
  'ResourceExhausted',
  'Unavailable',
  'DataLoss',
  'DeadlineExceeded',
]

/** The alerts that people run for etcd: names, conditions and times as its monitoring mixin has them. */
export const ALERT_RULES: readonly AlertRule[] = [
  {
    name: 'etcdMembersDown',
    severity: 'critical',
    lasts: 10 * MINUTE,
    expr: `sum(up${JOB} == bool 0) > 0 or count(sum by (To) (rate(etcd_network_peer_sent_failures_total${JOB}[2m])) > 0.01) > 0`,
    holds: (past) => {
      const silent = [...past.now.values()].filter((process) => process === null).length
      return ofCluster(silent > 0 ? silent : unreached(past), (value) => value > 0)
    },
  },
  {
    name: 'etcdInsufficientMembers',
    severity: 'critical',
    lasts: 3 * MINUTE,
    expr: `sum(up${JOB} == bool 1) < (count(up${JOB}) + 1) / 2`,
    holds: (past) => ofCluster(past.answering().length, (value) => value < (past.now.size + 1) / 2),
  },
  {
    name: 'etcdNoLeader',
    severity: 'critical',
    lasts: MINUTE,
    expr: `etcd_server_has_leader${JOB} == 0`,
    holds: byMember(({ lead }) => (lead === null ? 0 : null)),
  },
  {
    name: 'etcdHighNumberOfLeaderChanges',
    severity: 'warning',
    lasts: 5 * MINUTE,
    expr: `max(increase(etcd_server_leader_changes_seen_total${JOB}[15m])) >= 4`,
    holds: (past) => {
      const seen = past
        .answering(15 * MINUTE)
        .map(({ name }) => past.increase(name, 15 * MINUTE, ({ leaderChanges }) => leaderChanges) ?? 0)
      return ofCluster(Math.max(0, ...seen), (value) => value >= 4)
    },
  },
  ...(
    [
      ['warning', 10 * MINUTE, 1],
      ['critical', 5 * MINUTE, 5],
    ] as const
  ).map(([severity, lasts, percent]): AlertRule => ({
    name: 'etcdHighNumberOfFailedGRPCRequests',
    severity,
    lasts,
    expr:
      `100 * sum by (instance, grpc_method) (rate(grpc_server_handled_total{job="etcd", grpc_code=~"${FAILED_CODES.join('|')}"}[5m]))` +
      ` / sum by (instance, grpc_method) (rate(grpc_server_handled_total${JOB}[5m])) > ${percent}`,
    holds: byMethod((past, member, method) => {
      const rateOf = (counts: (code: Code) => boolean): number =>
        past.rate(member, 5 * MINUTE, ({ calls }) => {
          const codes = [...(calls.get(method)?.codes ?? [])]
          return codes.reduce((sum, [code, count]) => (counts(code) ? sum + count : sum), 0)
        }) ?? 0
      const value = (100 * rateOf((code) => FAILED_CODES.includes(code))) / rateOf(() => true)
      return value > percent ? value : null
    }),
  })),
  {
    name: 'etcdGRPCRequestsSlow',
    severity: 'critical',
    lasts: 10 * MINUTE,
    expr: `histogram_quantile(0.99, sum by (instance, grpc_method, le) (rate(grpc_server_handling_seconds_bucket{job="etcd", grpc_method!="Defragment", grpc_type="unary"}[5m]))) > 0.15`,
    holds: byMethod((past, member, method) => {
      if (method === 'Defragment' || CALLS[method].type !== 'unary') return null
      return past.quantile(0.99, member, 5 * MINUTE, ({ calls }) => calls.get(method)?.took ?? REQUEST)
    }, 0.15),
  },
  {
    name: 'etcdMemberCommunicationSlow',
    severity: 'warning',
    lasts: 10 * MINUTE,
    expr: `histogram_quantile(0.99, rate(etcd_network_peer_round_trip_time_seconds_bucket${JOB}[5m])) > 0.15`,
    holds: (past) =>
      past.answering(5 * MINUTE).flatMap(({ name: member, peers }) =>
        [...peers.keys()].flatMap((peer) => {
          const value = past.quantile(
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
    lasts: 15 * MINUTE,
    expr: `rate(etcd_server_proposals_failed_total${JOB}[15m]) > 5`,
    holds: byMember(({ name }, past) => past.rate(name, 15 * MINUTE, ({ failed }) => failed), 5, 15 * MINUTE),
  },
  ...(
    [
      ['warning', 0.5],
      ['critical', 1],
    ] as const
  ).map(([severity, seconds]): AlertRule => ({
    name: 'etcdHighFsyncDurations',
    severity,
    lasts: 10 * MINUTE,
    expr: `histogram_quantile(0.99, rate(etcd_disk_wal_fsync_duration_seconds_bucket${JOB}[5m])) > ${seconds}`,
    holds: byMember(
      ({ name }, past) => past.quantile(0.99, name, 5 * MINUTE, ({ walFsync }) => walFsync),
      seconds,
    ),
  })),
  {
    name: 'etcdHighCommitDurations',
    severity: 'warning',
    lasts: 10 * MINUTE,
    expr: `histogram_quantile(0.99, rate(etcd_disk_backend_commit_duration_seconds_bucket${JOB}[5m])) > 0.25`,
    holds: byMember(
      ({ name }, past) => past.quantile(0.99, name, 5 * MINUTE, ({ backendCommit }) => backendCommit),
      0.25,
      5 * MINUTE,
    ),
  },
  {
    name: 'etcdBackendQuotaLowSpace',
    severity: 'critical',
    lasts: 10 * MINUTE,
    expr: `100 * etcd_mvcc_db_total_size_in_bytes${JOB} / etcd_server_quota_backend_bytes${JOB} > 95`,
    holds: byMember(({ db, quotaBytes }) => (100 * db.total) / quotaBytes, 95),
  },
  {
    name: 'etcdExcessiveDatabaseGrowth',
    severity: 'warning',
    lasts: 10 * MINUTE,
    expr: `predict_linear(etcd_mvcc_db_total_size_in_bytes${JOB}[4h], 4 * 60 * 60) > etcd_server_quota_backend_bytes${JOB}`,
    holds: byMember(({ name, quotaBytes }, past) => {
      const value = past.predicted(name, 4 * HOUR, 4 * HOUR, ({ db }) => db.total)
      return value !== null && value > quotaBytes ? value : null
    }),
  },
]

function ofCluster(value: number, holds: (value: number) => boolean): readonly Breach[] {
  return holds(value) ? [{ member: null, value }] : []
}

/** `of` gives null where there is nothing to compare. */
function byMember(
  of: (process: ProcessMetrics, past: ScrapeHistory) => number | null,
  above = -Infinity,
  range: SimMicros = 0,
): AlertRule['holds'] {
  return (past) =>
    past.answering(range).flatMap((process) => {
      const value = of(process, past)
      return value !== null && value > above ? [{ member: process.name, value }] : []
    })
}

function byMethod(
  of: (past: ScrapeHistory, member: Name, method: Method) => number | null,
  above = -Infinity,
): AlertRule['holds'] {
  return (past) =>
    past.answering(5 * MINUTE).flatMap(({ name: member, calls }) =>
      [...calls.keys()].flatMap((method) => {
        const value = of(past, member, method)
        return value !== null && value > above ? [{ member, method, value }] : []
      }),
    )
}

/** Peers to which sending fails, counted once however many say so. */
function unreached(past: ScrapeHistory): number {
  const failing = new Map<Name, number>()
  for (const { name, peers } of past.answering(2 * MINUTE)) {
    for (const peer of peers.keys()) {
      const rate = past.rate(name, 2 * MINUTE, ({ peers: now }) => now.get(peer)?.sentFailures ?? null)
      failing.set(peer, (failing.get(peer) ?? 0) + (rate ?? 0))
    }
  }
  return [...failing.values()].filter((rate) => rate > 0.01).length
}
