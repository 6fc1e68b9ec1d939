import { hexOf } from '../../base/id64.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import { chartsOf } from '../../model/metrics/charts.ts'
import { expose } from '../../model/metrics/expose.ts'
import type { MetricsView } from '../../model/protocol/view/metrics.ts'
import type { Name } from '../../model/name.ts'
import { endOf, type SimMicros } from '../../model/position.ts'
import { MetricsTape } from '../metrics-tape.ts'
import type { RunAtMoment } from './run-at-moment.ts'

/** Columns of a chart: a few pixels each. */
const COLUMNS = 120

export function metricsView({ run, at }: RunAtMoment, until: SimMicros): MetricsView {
  const to = Math.max(at.at, until)
  const { scrapes, alerts } = MetricsTape.of(run).upTo(endOf(to))
  const seen = scrapes.taken.filter((scrape) => scrape.at <= to)
  return { charts: chartsOf(seen, COLUMNS), alerts: alerts.at(at.at) }
}

export function scrapeView({ run, at }: RunAtMoment, sim: Simulation, member: Name): string | null {
  const process = MetricsTape.of(run).upTo(at).scrapes.read(at.at).get(member) ?? null
  return process === null ? null : expose(process, (name) => hexOf(sim.member(name).id))
}
