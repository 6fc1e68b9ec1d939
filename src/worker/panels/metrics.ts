import { idToHex } from '../../base/id64.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import { buildMetricsCharts } from '../../model/metrics/charts.ts'
import { formatMetrics } from '../../model/metrics/format-metrics.ts'
import type { MetricsView } from '../../model/protocol/view/metrics.ts'
import type { Name } from '../../model/name.ts'
import { posAtEndOfInstant, type SimMicros } from '../../model/position.ts'
import { AlertEvaluator } from '../../model/metrics/alerts.ts'
import type { MetricsScrape } from '../../model/metrics/metrics-scraper.ts'
import type { SeekableRun } from '../seekable-run.ts'
import type { RunWithPosition } from './run-at-moment.ts'

/** Number of columns in a chart, each a few pixels wide. */
const COLUMNS = 120

/** The alerts as evaluated up to a scrape. A scrape object belongs to one branch of a run, so forks need no cleanup. */
const EVALUATED = new WeakMap<MetricsScrape, AlertEvaluator>()

/** Returns a run's scrapes up to and including time `to`, and the alerts that Prometheus evaluates from them. */
export function scrapeRun(
  run: SeekableRun,
  to: SimMicros,
): { readonly scrapes: readonly MetricsScrape[]; readonly alerts: AlertEvaluator } {
  const scraper = run.metrics.at(posAtEndOfInstant(to))
  scraper.scrapeUntil(to + 1)
  const scrapes = scraper.taken
  const known = scrapes.findLast((scrape) => EVALUATED.has(scrape))
  const alerts = (known && EVALUATED.get(known)?.clone()) ?? new AlertEvaluator()
  // The last scrapes are taken again by the next call, so only earlier ones can serve as keys.
  const key = scrapes.at(-3)
  if (key !== undefined && key.at > (known?.at ?? 0)) {
    alerts.update(scrapes.slice(0, -2))
    EVALUATED.set(key, alerts.clone())
  }
  alerts.update(scrapes)
  return { scrapes, alerts }
}

export function buildMetricsView({ run, at }: RunWithPosition, until: SimMicros): MetricsView {
  const { scrapes, alerts } = scrapeRun(run, Math.max(at.at, until))
  return { charts: buildMetricsCharts(scrapes, COLUMNS), alerts: alerts.at(at.at) }
}

/** Returns a member's /metrics output at the given position, or null if it is down. */
export function renderMetricsEndpointText(
  { run, at }: RunWithPosition,
  sim: Simulation,
  member: Name,
): string | null {
  const process = run.metrics.at(at).read(at.at).get(member) ?? null
  return process === null ? null : formatMetrics(process, (name) => idToHex(sim.member(name).id))
}
