import type { Name } from '../../model/name.ts'
import type { SimMicros } from '../../model/position.ts'
import { ALERT_RULES, type AlertName } from '../../model/metrics/alert-rules.ts'
import {
  firingAlerts,
  alertKey,
  type PrometheusAlert,
  type AlertEvaluator,
} from '../../model/metrics/alerts.ts'
import { formatMetrics, formatMetricSampleLine } from '../../model/metrics/format-metrics.ts'
import type { MemberIdLookup, MetricLabels } from '../../model/metrics/families.ts'
import { ALERT_EVALUATION_INTERVAL_MICROS } from '../../model/metrics/scrape-history.ts'
import { SCRAPE_INTERVAL_MICROS, type MetricsScrape } from '../../model/metrics/metrics-scraper.ts'

/** Lookups for a member's label values: its hex ID and its scrape address. */
export interface ScrapeTargetLabels {
  readonly idOf: MemberIdLookup
  readonly instanceOf: (member: Name) => string
}

/** Returns the alert rules as a Prometheus rule file. It is JSON, which is valid YAML. */
export function formatAlertRuleFile(): string {
  const rules = ALERT_RULES.map(({ name, severity, forDuration, expr }) => ({
    alert: name,
    expr,
    for: duration(forDuration),
    labels: { severity },
  }))
  return `${JSON.stringify({ groups: [{ name: 'etcd', rules }] }, null, 2)}\n`
}

/**
 * Exports a run as a test for `promtool test rules`: the members' metrics every 15 s, and which alerts fire when. Users
 * can test their own rules by replacing `rules.yml`.
 */
export function formatPromtoolTest(
  scrapes: readonly MetricsScrape[],
  alerts: AlertEvaluator,
  targets: ScrapeTargetLabels,
): string {
  const rounds = scrapes.filter(({ at }) => at % ALERT_EVALUATION_INTERVAL_MICROS === 0)
  const interval = duration(ALERT_EVALUATION_INTERVAL_MICROS)
  const test = {
    interval,
    input_series: seriesOf(rounds, targets),
    alert_rule_test: expectations(alerts, rounds.length, targets),
  }
  return `${JSON.stringify({ rule_files: ['rules.yml'], evaluation_interval: interval, tests: [test] }, null, 1)}\n`
}

/** Builds promtool's `input_series`: one value per round for each series, starting at time 0. */
function seriesOf(rounds: readonly MetricsScrape[], targets: ScrapeTargetLabels): readonly object[] {
  const all = new Map<string, Map<number, string>>()
  const members = new Set(rounds.flatMap(({ readings }) => [...readings.keys()]))
  const processes = new Map<string, ReadonlySet<number>>()
  for (const member of members) {
    const target = { instance: targets.instanceOf(member), job: 'etcd' }
    const upRounds = new Set<number>()
    for (const [i, { readings }] of rounds.entries()) {
      const process = readings.get(member)
      if (process === undefined) continue
      const text = process === null ? '' : formatMetrics(process, targets.idOf, target)
      if (process !== null) upRounds.add(i + 1)
      for (const line of [
        formatMetricSampleLine('up', target, process === null ? 0 : 1),
        ...text.split('\n'),
      ]) {
        const [, series, value] = /^([a-z].*) (\S+)$/.exec(line) ?? []
        if (series === undefined || value === undefined) continue
        const values = all.get(series) ?? new Map<number, string>()
        all.set(series, values.set(i + 1, value))
        processes.set(series, upRounds)
      }
    }
  }
  return [...all].map(([series, values]) => ({
    series,
    values: valuesOf(series, values, processes.get(series) ?? new Set(), rounds.length),
  }))
}

/**
 * Formats a series' values. gRPC counters are 0 from process start; any other missing series goes stale at once rather
 * than after five minutes.
 */
function valuesOf(
  series: string,
  values: ReadonlyMap<number, string>,
  upRounds: ReadonlySet<number>,
  rounds: number,
): string {
  const isThere = (i: number): boolean => values.has(i) || (series.startsWith('grpc_') && upRounds.has(i))
  return Array.from({ length: rounds + 1 }, (_, i) =>
    isThere(i) ? (values.get(i) ?? '0') : i > 0 && isThere(i - 1) ? 'stale' : '_',
  ).join(' ')
}

/** Builds the expected firing alerts for each round in which they change, the round before it, and the last round. */
function expectations(
  alerts: AlertEvaluator,
  rounds: number,
  targets: ScrapeTargetLabels,
): readonly object[] {
  const firingByRound = Array.from({ length: rounds + 1 }, (_, round) =>
    firingAlerts(alerts, round * ALERT_EVALUATION_INTERVAL_MICROS),
  )
  const changedRounds = firingByRound.flatMap((now, round) =>
    now.map(alertKey).join() === (firingByRound[round - 1] ?? []).map(alertKey).join()
      ? []
      : [round - 1, round],
  )
  const names = [...new Set(ALERT_RULES.map(({ name }) => name))]
  return [...new Set([...changedRounds, rounds])]
    .filter((round) => round > 0)
    .flatMap((round) =>
      names.map((alertname) => ({
        eval_time: duration(round * ALERT_EVALUATION_INTERVAL_MICROS),
        alertname,
        exp_alerts: (firingByRound[round] ?? [])
          .filter(({ name }) => name === alertname)
          .map((alert) => ({ exp_labels: { severity: alert.severity, ...labelsOf(alert, targets) } })),
      })),
    )
}

/** Alerts whose expression uses `sum by`, which drops the `job` label. */
const SUMMED: readonly AlertName[] = ['etcdHighNumberOfFailedGRPCRequests', 'etcdGRPCRequestsSlow']

function labelsOf(
  { name, member, peer, method }: PrometheusAlert,
  { idOf, instanceOf }: ScrapeTargetLabels,
): MetricLabels {
  if (member === null) return {}
  return {
    instance: instanceOf(member),
    ...(SUMMED.includes(name) ? {} : { job: 'etcd' }),
    ...(peer === undefined ? {} : { To: idOf(peer) }),
    ...(method === undefined ? {} : { grpc_method: method }),
  }
}

function duration(micros: SimMicros): string {
  return `${micros / SCRAPE_INTERVAL_MICROS}s`
}
