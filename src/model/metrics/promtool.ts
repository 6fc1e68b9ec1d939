import type { Name } from '../name.ts'
import type { SimMicros } from '../position.ts'
import { ALERT_RULES, type AlertName } from './alert-rules.ts'
import { firing, keyOf, type Alert, type Alerts } from './alerts.ts'
import { expose, seriesLine } from './expose.ts'
import type { IdOf, Labels } from './families.ts'
import { ROUND_MICROS } from './past.ts'
import { SCRAPE_EVERY, type Scrape } from './scrapes.ts'

/** How a member is called in labels: its hex id, and the address where it is asked. */
export interface Targets {
  readonly idOf: IdOf
  readonly instanceOf: (member: Name) => string
}

/** The rules as a file for Prometheus. YAML is a superset of JSON. */
export function ruleFile(): string {
  const rules = ALERT_RULES.map(({ name, severity, lasts, expr }) => ({
    alert: name,
    expr,
    for: duration(lasts),
    labels: { severity },
  }))
  return `${JSON.stringify({ groups: [{ name: 'etcd', rules }] }, null, 2)}\n`
}

/**
 * A run as a test for `promtool test rules`: what its members told every 15 s, and which alerts fire when. Whoever has rules of his own
 * puts their file in the place of `rules.yml`.
 */
export function testFile(scrapes: readonly Scrape[], alerts: Alerts, targets: Targets): string {
  const rounds = scrapes.filter(({ at }) => at % ROUND_MICROS === 0)
  const interval = duration(ROUND_MICROS)
  const test = {
    interval,
    input_series: seriesOf(rounds, targets),
    alert_rule_test: expectations(alerts, rounds.length, targets),
  }
  return `${JSON.stringify({ rule_files: ['rules.yml'], evaluation_interval: interval, tests: [test] }, null, 1)}\n`
}

/** Values of each series, one a round, the first at time 0. */
function seriesOf(rounds: readonly Scrape[], targets: Targets): readonly object[] {
  const all = new Map<string, Map<number, string>>()
  const members = new Set(rounds.flatMap(({ readings }) => [...readings.keys()]))
  const processes = new Map<string, ReadonlySet<number>>()
  for (const member of members) {
    const target = { instance: targets.instanceOf(member), job: 'etcd' }
    const told = new Set<number>()
    for (const [i, { readings }] of rounds.entries()) {
      const process = readings.get(member)
      if (process === undefined) continue
      const text = process === null ? '' : expose(process, targets.idOf, target)
      if (process !== null) told.add(i + 1)
      for (const line of [seriesLine('up', target, process === null ? 0 : 1), ...text.split('\n')]) {
        const [, series, value] = /^([a-z].*) (\S+)$/.exec(line) ?? []
        if (series === undefined || value === undefined) continue
        const values = all.get(series) ?? new Map<number, string>()
        all.set(series, values.set(i + 1, value))
        processes.set(series, told)
      }
    }
  }
  return [...all].map(([series, values]) => ({
    series,
    values: valuesOf(series, values, processes.get(series) ?? new Set(), rounds.length),
  }))
}

/** gRPC's counters are there from a process's start; whatever else is not told is gone at once, not after five minutes. */
function valuesOf(
  series: string,
  values: ReadonlyMap<number, string>,
  told: ReadonlySet<number>,
  rounds: number,
): string {
  const isThere = (i: number): boolean => values.has(i) || (series.startsWith('grpc_') && told.has(i))
  return Array.from({ length: rounds + 1 }, (_, i) =>
    isThere(i) ? (values.get(i) ?? '0') : i > 0 && isThere(i - 1) ? 'stale' : '_',
  ).join(' ')
}

/** What rings at each round at which something begins or ends to ring, at the round before, and at the end. */
function expectations(alerts: Alerts, rounds: number, targets: Targets): readonly object[] {
  const ringing = Array.from({ length: rounds + 1 }, (_, round) => firing(alerts, round * ROUND_MICROS))
  const turns = ringing.flatMap((now, round) =>
    now.map(keyOf).join() === (ringing[round - 1] ?? []).map(keyOf).join() ? [] : [round - 1, round],
  )
  const names = [...new Set(ALERT_RULES.map(({ name }) => name))]
  return [...new Set([...turns, rounds])]
    .filter((round) => round > 0)
    .flatMap((round) =>
      names.map((alertname) => ({
        eval_time: duration(round * ROUND_MICROS),
        alertname,
        exp_alerts: (ringing[round] ?? [])
          .filter(({ name }) => name === alertname)
          .map((alert) => ({ exp_labels: { severity: alert.severity, ...labelsOf(alert, targets) } })),
      })),
    )
}

/** Sums have only the labels that they are by. */
const SUMMED: readonly AlertName[] = ['etcdHighNumberOfFailedGRPCRequests', 'etcdGRPCRequestsSlow']

function labelsOf({ name, member, peer, method }: Alert, { idOf, instanceOf }: Targets): Labels {
  if (member === null) return {}
  return {
    instance: instanceOf(member),
    ...(SUMMED.includes(name) ? {} : { job: 'etcd' }),
    ...(peer === undefined ? {} : { To: idOf(peer) }),
    ...(method === undefined ? {} : { grpc_method: method }),
  }
}

function duration(micros: SimMicros): string {
  return `${micros / SCRAPE_EVERY}s`
}
