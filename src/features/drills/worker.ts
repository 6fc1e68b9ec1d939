import type { Name } from '../../model/name.ts'
import type { Pos, SimMicros } from '../../model/position.ts'
import type { WorkerFeature } from '../../worker/query-handler.ts'
import type { MetricsView } from './model/metrics-view.ts'
import type { DrillSymptoms } from './model/symptoms.ts'

declare module '../../model/protocol/queries.ts' {
  interface WorkerQueries {
    /** Returns the alerts at `at`, and charts of the run up to `at` or `until`, whichever is later. */
    metrics: { request: { at: Pos; until: SimMicros }; response: MetricsView }
    /** Returns a member's `/metrics` text at `at`, or null if it is down. */
    scrape: { request: { at: Pos; member: Name }; response: string | null }
    symptoms: { request: { at: Pos }; response: DrillSymptoms }
  }
}

export const drills: WorkerFeature = {
  metrics: async () => (await import('./worker/metrics.ts')).handleMetrics,
  scrape: async () => (await import('./worker/metrics.ts')).handleScrape,
  symptoms: async () => (await import('./worker/symptoms.ts')).handleSymptoms,
}
