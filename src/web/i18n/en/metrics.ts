import type { AlertName } from '../../../model/metrics/alert-rules.ts'
import type { ChartId } from '../../../model/metrics/charts.ts'
import { pluralize } from './phrases.ts'

/** Preformatted parameters of an alert description: the affected members and the value that triggered it. */
export interface AlertTextParams {
  /** The affected members, such as `n1 and n3`. Empty for a cluster-wide alert. */
  readonly who: string
  readonly n: number
  readonly value: string
  readonly method: string
  readonly peer: string
}

const charts: Readonly<Record<ChartId, string>> = {
  leader: 'Has a leader',
  writes: 'Writes a second',
  failed: 'Failures a second',
  puts: 'Put, 99th percentile',
  fsync: 'Log fsync, 99th percentile',
  sends: 'Failed sends a second',
  size: 'Size of the db',
}

const alerts: Readonly<Record<AlertName, (p: AlertTextParams) => string>> = {
  etcdMembersDown: (p) =>
    `${p.value} ${pluralize(p.n, 'member does', 'members do')} not answer. Writes go on while more than half do.`,
  etcdInsufficientMembers: (p) =>
    `Only ${p.value} ${pluralize(p.n, 'member answers', 'members answer')}: too few to agree on any write.`,
  etcdNoLeader: (p) =>
    `${p.who} ${pluralize(p.n, 'knows', 'know')} no leader, so nothing can be written there.`,
  etcdHighNumberOfLeaderChanges: (p) =>
    `The leader changed ${p.value} times within 15 minutes: a slow disk or a bad network keeps it from its heartbeats.`,
  etcdHighNumberOfFailedGRPCRequests: (p) => `${p.value} % of the ${p.method} requests to ${p.who} fail.`,
  etcdGRPCRequestsSlow: (p) => `The 99th percentile of the ${p.method} requests to ${p.who} is ${p.value}.`,
  etcdMemberCommunicationSlow: (p) =>
    `The 99th percentile of the way from ${p.who} to ${p.peer} and back is ${p.value}.`,
  etcdHighNumberOfFailedProposals: (p) => `${p.value} writes a second come to nothing at ${p.who}.`,
  etcdHighFsyncDurations: (p) =>
    `The 99th percentile of the log’s fsync at ${p.who} is ${p.value}. Whoever leads waits for its own disk.`,
  etcdHighCommitDurations: (p) => `The 99th percentile of the db’s commits at ${p.who} is ${p.value}.`,
  etcdBackendQuotaLowSpace: (p) =>
    `The db of ${p.who} has filled ${p.value} % of its quota. Once it is full, writes are refused.`,
  etcdExcessiveDatabaseGrowth: (p) => `At this pace the db of ${p.who} is full within four hours.`,
}

export const metrics = {
  ...(Object.fromEntries(Object.entries(charts).map(([id, text]) => [`chart-${id}`, text])) as {
    readonly [K in ChartId as `chart-${K}`]: string
  }),
  ...(Object.fromEntries(Object.entries(alerts).map(([name, say]) => [`alert-${name}`, say])) as {
    readonly [K in AlertName as `alert-${K}`]: (p: AlertTextParams) => string
  }),

  charts: 'Charts',
  leads: 'thick: it leads itself',
  alerts: 'Alerts',
  critical: 'critical',
  warning: 'warning',
  calm: 'No alert rings.',
  rings: (p: { at: string }) => `rings since ${p.at}`,
  holds: (p: { since: string; left: string }) => `since ${p.since}; rings if it lasts ${p.left} more`,
  goOn: (p: { at: string }) => `Go on until ${p.at}`,
  rules: 'All rules, as your Prometheus has them',
  lasts: (p: { minutes: number }) => `for ${p.minutes} min`,
  save: 'Save /metrics of',
  silent: (p: { member: string }) => `${p.member} does not answer.`,
  between: (p: { from: string; to: string }) => `${p.from} to ${p.to}`,
} as const
