import { idToHex } from '../../base/id64.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import { buildCharts } from '../../model/metrics/charts.ts'
import { formatMetrics } from '../../model/metrics/format-metrics.ts'
import type { MetricsView } from '../../model/protocol/view/metrics.ts'
import type { Name } from '../../model/name.ts'
import { endOfInstant, type SimMicros } from '../../model/position.ts'
import { MetricsTimeline } from '../metrics-timeline.ts'
import type { RunAtMoment } from './run-at-moment.ts'

/** Number of columns in a chart, each a few pixels wide. */
const COLUMNS = 120

export function buildMetricsView({ run, at }: RunAtMoment, until: SimMicros): MetricsView {
  const to = Math.max(at.at, until)
  const { scrapes, alerts } = MetricsTimeline.of(run).upTo(endOfInstant(to))
  const seen = scrapes.taken.filter((scrape) => scrape.at <= to)
  return { charts: buildCharts(seen, COLUMNS), alerts: alerts.at(at.at) }
}

/** Returns a member's /metrics output at the given position, or null if it is down. */
export function renderScrapeText({ run, at }: RunAtMoment, sim: Simulation, member: Name): string | null {
  const process = MetricsTimeline.of(run).upTo(at).scrapes.read(at.at).get(member) ?? null
  return process === null ? null : formatMetrics(process, (name) => idToHex(sim.member(name).id))
}
