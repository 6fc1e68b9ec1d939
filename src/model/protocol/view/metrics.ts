import type { Alert } from '../../metrics/alerts.ts'
import type { ChartData } from '../../metrics/charts.ts'
import type { Name } from '../../name.ts'
import type { SimMicros } from '../../position.ts'

/** What a dashboard shows: of the run as far as it was seen, and the alerts of the moment. */
export interface MetricsQuestion {
  readonly about: 'metrics'
  readonly until: SimMicros
}

export interface MetricsView {
  readonly charts: ChartData
  /** Those whose condition holds; they ring from `firesAt` on. */
  readonly alerts: readonly Alert[]
}

/** What a member answers to `/metrics` at the moment; null: it does not answer. */
export interface ScrapeQuestion {
  readonly about: 'scrape'
  readonly member: Name
}
