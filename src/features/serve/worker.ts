import type { SimMicros } from '../../model/position.ts'
import type { WorkerFeature } from '../../worker/query-handler.ts'
import type { RemoteRequestList } from './model/remote-requests.ts'

declare module '../../model/protocol/queries.ts' {
  interface WorkerQueries {
    /** Lists the requests of remote clients around the time `playhead`, or with null the latest ones. Omits an application's background unless asked. */
    'remote-requests': {
      request: { playhead: SimMicros | null; showsBackground?: boolean }
      response: RemoteRequestList
    }
  }
}

export const serve: WorkerFeature = {
  'remote-requests': async () => (await import('./worker/request-list.ts')).handleRemoteRequests,
}
