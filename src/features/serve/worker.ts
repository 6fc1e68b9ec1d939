import type { WorkerFeature } from '../../worker/query-handler.ts'
import type { RemoteRequestList } from './model/remote-requests.ts'

declare module '../../model/protocol/queries.ts' {
  interface WorkerQueries {
    /** Lists the requests of remote clients in the whole run, wherever the playhead is. */
    'remote-requests': { request: object; response: RemoteRequestList }
  }
}

export const serve: WorkerFeature = {
  'remote-requests': async () => (await import('./worker/request-list.ts')).handleRemoteRequests,
}
