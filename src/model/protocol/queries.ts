import type { RequestOf } from '../../base/request-client.ts'
import type { Pos } from '../position.ts'
import type { OpenFilesResponse, UserFile } from './open-files.ts'
import type { PanelQuery, PanelResponse } from '../panels/panel.ts'

/**
 * The requests that leave the displayed run unchanged, by kind. The page sends them with `session.query`, and
 * `src/worker/chunks.ts` lists their handlers. Stories and features add their own with `declare module`.
 */
export interface WorkerQueries {
  /** Builds a panel's view of the run at position `at`. */
  panel: { request: { at: Pos; query: PanelQuery }; response: PanelResponse }
  /** Builds a cluster from real files. They may be malicious, so the page sends this to a worker of its own. */
  'open-files': { request: { files: readonly UserFile[] }; response: OpenFilesResponse }
}

/** A query of one of the kinds `K`. */
export type WorkerQuery<K extends keyof WorkerQueries = keyof WorkerQueries> = RequestOf<WorkerQueries, K>
