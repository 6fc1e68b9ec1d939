import type { PrometheusAlert } from '../../metrics/alerts.ts'
import type { ChartData } from '../../metrics/charts.ts'
import type { Name } from '../../name.ts'
import type { SimMicros } from '../../position.ts'

/** A query for the metrics dashboard: charts of the run up to `until`, and the current alerts. */
export interface MetricsQuery {
  readonly about: 'metrics'
  readonly until: SimMicros
}

export interface MetricsView {
  readonly charts: ChartData
  /** The alerts whose condition holds. Each is pending until `firesAt` and firing afterward. */
  readonly alerts: readonly PrometheusAlert[]
}

/** A query for a member's current `/metrics` text, which is null if it does not respond. */
export interface MetricsScrapeQuery {
  readonly about: 'scrape'
  readonly member: Name
}
