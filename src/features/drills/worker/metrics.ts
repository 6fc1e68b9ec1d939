import { idToHex } from '../../../base/id64.ts'
import { buildMetricsCharts } from '../model/charts.ts'
import { formatMetrics } from '../../../model/metrics/format-metrics.ts'
import { posAtEndOfInstant, type SimMicros } from '../../../model/position.ts'
import { AlertEvaluator } from '../../../model/metrics/alerts.ts'
import type { MetricsScrape } from '../../../model/metrics/metrics-scraper.ts'
import type { SeekableRun } from '../../../worker/seekable-run.ts'
import { err, ok } from '../../../base/result.ts'
import { withRun, type QueryHandler } from '../../../worker/query-handler.ts'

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

/** Builds the dashboard's charts and alerts. */
export const handleMetrics: QueryHandler<'metrics'> = withRun(({ at, until }, run) => {
  const { scrapes, alerts } = scrapeRun(run, Math.max(at.at, until))
  return ok({ charts: buildMetricsCharts(scrapes, COLUMNS), alerts: alerts.at(at.at) })
})

/** Formats a member's `/metrics` output. Fails if there is no such member. */
export const handleScrape: QueryHandler<'scrape'> = withRun(({ at, member }, run) => {
  const sim = run.simAt(at)
  if (!sim.members.some(({ name }) => name === member)) return err({ why: 'no-member', member })
  const process = run.metrics.at(at).read(at.at).get(member) ?? null
  return ok(process === null ? null : formatMetrics(process, (name) => idToHex(sim.member(name).id)))
})
