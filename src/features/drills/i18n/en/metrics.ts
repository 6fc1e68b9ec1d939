import type { AlertName } from '../../../../model/metrics/alert-rules.ts'
import type { MetricsChartId } from '../../model/charts.ts'
import { pluralize } from '../../../../web/i18n/en/phrases.ts'

/** Preformatted parameters of an alert description: the affected members and the value that triggered it. */
export interface AlertTextParams {
  /** The affected members, such as `n1 and n3`. Empty for a cluster-wide alert. */
  readonly who: string
  readonly n: number
  readonly value: string
  readonly method: string
  readonly peer: string
}

const charts: Readonly<Record<MetricsChartId, string>> = {
  leader: 'Has a leader',
  writes: 'Writes per second',
  failed: 'Failures per second',
  puts: 'Put, 99th percentile',
  fsync: 'WAL fsync, 99th percentile',
  sends: 'Failed sends per second',
  size: 'DB size',
}

const alerts: Readonly<Record<AlertName, (p: AlertTextParams) => string>> = {
  etcdMembersDown: (p) =>
    `${p.value} ${pluralize(p.n, 'member does', 'members do')} not respond. Writes continue as long as a majority does.`,
  etcdInsufficientMembers: (p) =>
    `Only ${p.value} ${pluralize(p.n, 'member responds', 'members respond')}: too few to commit any write.`,
  etcdNoLeader: (p) =>
    `${p.who} ${pluralize(p.n, 'has', 'have')} no leader, so nothing can be written there.`,
  etcdHighNumberOfLeaderChanges: (p) =>
    `The leader changed ${p.value} times within 15 minutes: a slow disk or a bad network is delaying its heartbeats.`,
  etcdHighNumberOfFailedGRPCRequests: (p) => `${p.value}% of the ${p.method} requests to ${p.who} fail.`,
  etcdGRPCRequestsSlow: (p) => `The 99th percentile of the ${p.method} requests to ${p.who} is ${p.value}.`,
  etcdMemberCommunicationSlow: (p) =>
    `The 99th percentile of the round-trip time from ${p.who} to ${p.peer} is ${p.value}.`,
  etcdHighNumberOfFailedProposals: (p) => `${p.value} proposals per second fail on ${p.who}.`,
  etcdHighFsyncDurations: (p) =>
    `The 99th percentile of WAL fsyncs on ${p.who} is ${p.value}. A leader waits for its own disk.`,
  etcdHighCommitDurations: (p) => `The 99th percentile of db commits on ${p.who} is ${p.value}.`,
  etcdBackendQuotaLowSpace: (p) =>
    `The db of ${p.who} is at ${p.value}% of its quota. Once it is full, writes are rejected.`,
  etcdExcessiveDatabaseGrowth: (p) => `At this rate the db of ${p.who} will be full within four hours.`,
}

export const texts = {
  ...(Object.fromEntries(Object.entries(charts).map(([id, text]) => [`chart-${id}`, text])) as {
    readonly [K in MetricsChartId as `chart-${K}`]: string
  }),
  ...(Object.fromEntries(Object.entries(alerts).map(([name, text]) => [`alert-${name}`, text])) as {
    readonly [K in AlertName as `alert-${K}`]: (p: AlertTextParams) => string
  }),

  charts: 'Charts',
  leads: 'thick: it is the leader',
  alerts: 'Alerts',
  critical: 'critical',
  warning: 'warning',
  noAlerts: 'No alerts are firing.',
  rings: (p: { at: string }) => `firing since ${p.at}`,
  holds: (p: { since: string; left: string }) => `since ${p.since}; fires if it lasts ${p.left} more`,
  goOn: (p: { at: string }) => `Run until ${p.at}`,
  rules: 'All Prometheus alert rules',
  lasts: (p: { minutes: number }) => `for ${p.minutes} min`,
  save: 'Save /metrics of',
  silent: (p: { member: string }) => `${p.member} does not respond.`,
  between: (p: { from: string; to: string }) => `${p.from} to ${p.to}`,
} as const
