import type { PrometheusAlert } from '../../../model/metrics/alerts.ts'
import type { ChartData } from './charts.ts'

/** The data of the metrics dashboard. */
export interface MetricsView {
  readonly charts: ChartData
  /** The alerts whose condition holds. Each is pending until `firesAt` and firing afterward. */
  readonly alerts: readonly PrometheusAlert[]
}
