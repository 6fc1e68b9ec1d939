import type { LogTableVerdict } from './model/decide.ts'
import type { WorkerFeature } from '../../worker/query-handler.ts'

declare module '../../model/protocol/queries.ts' {
  interface WorkerQueries {
    /** Decides whether a table of logs can happen. It blocks the worker for up to a few seconds. */
    'decide-log-table': { request: { text: string }; response: LogTableVerdict }
  }
}

export const logTables: WorkerFeature = {
  'decide-log-table': async () => (await import('./worker/log-table-query.ts')).handleDecideLogTable,
}
