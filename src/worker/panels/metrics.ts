import { idToHex } from '../../base/id64.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import { buildMetricsCharts } from '../../model/metrics/charts.ts'
import { formatMetrics } from '../../model/metrics/format-metrics.ts'
import type { MetricsView } from '../../model/protocol/view/metrics.ts'
import type { Name } from '../../model/name.ts'
import { posAtEndOfInstant, type SimMicros } from '../../model/position.ts'
import { RunMetricsHistory } from '../metrics-timeline.ts'
import type { RunWithPosition } from './run-at-moment.ts'

/** Number of columns in a chart, each a few pixels wide. */
const COLUMNS = 120

export function buildMetricsView({ run, at }: RunWithPosition, until: SimMicros): MetricsView {
  const to = Math.max(at.at, until)
  const { scrapes, alerts } = RunMetricsHistory.of(run).upTo(posAtEndOfInstant(to))
  const seen = scrapes.taken.filter((scrape) => scrape.at <= to)
  return { charts: buildMetricsCharts(seen, COLUMNS), alerts: alerts.at(at.at) }
}

/** Returns a member's /metrics output at the given position, or null if it is down. */
export function renderMetricsEndpointText(
  { run, at }: RunWithPosition,
  sim: Simulation,
  member: Name,
): string | null {
  const process = RunMetricsHistory.of(run).upTo(at).scrapes.read(at.at).get(member) ?? null
  return process === null ? null : formatMetrics(process, (name) => idToHex(sim.member(name).id))
}
