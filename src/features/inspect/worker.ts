import type { InspectQuery, InspectResponse } from './model/protocol.ts'
import type { WorkerFeature } from '../../worker/query-handler.ts'

declare module '../../model/protocol/queries.ts' {
  interface WorkerQueries {
    /** A query about files that the user opened. The page sends it to a dedicated worker. */
    inspect: { request: { query: InspectQuery }; response: InspectResponse }
  }
}

export const inspect: WorkerFeature = {
  inspect: async () => {
    const { handleInspectRequest } = await import('./worker/inspect-chunk.ts')
    return ({ query }) => handleInspectRequest(query)
  },
}
