/** The requests from which clientv3's `concurrency` package builds locks and elections. */
import type { GetRequest, TxnCompare, WatchRequest } from '../../model/input/client-request.ts'

/** The default TTL of a session's lease, in seconds. */
export const SESSION_TTL = 60

export const getRequest = (key: string): GetRequest => ({ verb: 'get', key, serializable: false })

/** Builds a request for the first or last created key under a prefix. */
export const byCreateOrder = (prefix: string, sortOrder: 'ASCEND' | 'DESCEND'): GetRequest => ({
  ...getRequest(prefix),
  span: { kind: 'prefix' },
  limit: 1,
  sortOrder,
  sortTarget: 'CREATE',
})

/** Compares a key's create revision, which is 0 if the key does not exist. */
export function createRevisionIs(key: string, revision: number): TxnCompare {
  return { target: 'CREATE', key, result: 'EQUAL', value: String(revision) }
}

export function watchRequest(key: string, revision: number, isPrefix = false): WatchRequest {
  const span = isPrefix ? { span: { kind: 'prefix' } as const } : {}
  return { verb: 'watch', key, ...span, revision, prevKv: false, filters: [], progressNotify: false }
}
