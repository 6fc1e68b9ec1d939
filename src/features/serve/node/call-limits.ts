import { RPC_ERRORS } from '../../../etcd/server/rpc/errors.ts'
import type { ClientRequest } from '../../../model/input/client-request.ts'

/** The limits beyond which a live cluster refuses calls. */
export interface LiveLimits {
  /** The calls and watches that are open at once, and their total size in bytes. */
  readonly openCalls: number
  readonly openBytes: number
  /** The estimated size of all members' data in bytes, from which requests that add to it are refused. */
  readonly clusterBytes: number
}

export const LIVE_LIMITS: LiveLimits = { openCalls: 2000, openBytes: 32_000_000, clusterBytes: 300_000_000 }

/** The most operations and compares of a transaction, including nested ones. Each may read the whole key space. */
const MAX_TOTAL_TXN_OPS = 512
/** A full cluster still takes requests up to this size, so that a client can authenticate, delete and compact. */
const SMALL_REQUEST_BYTES = 4096
const ADDING_VERBS: readonly ClientRequest['verb'][] = [
  'put',
  'lease-grant',
  'user-add',
  'user-grant-role',
  'role-add',
  'role-grant-permission',
]
const FIELD_BYTES = 8

/** Returns the approximate encoded size of plain data in bytes. Stops counting soon after `limit`. */
export function approximateBytes(data: unknown, limit = Infinity): number {
  if (typeof data === 'string' || data instanceof Uint8Array) return FIELD_BYTES + data.length
  if (typeof data !== 'object' || data === null) return FIELD_BYTES
  let bytes = FIELD_BYTES
  for (const part of Array.isArray(data) ? data : Object.values(data)) {
    bytes += approximateBytes(part, limit - bytes)
    if (bytes > limit) break
  }
  return bytes
}

/** Returns the error for a request of `bytes` bytes that would exceed a limit, or null. `used` excludes the request. */
export function checkCallLimits(
  request: ClientRequest,
  bytes: number,
  used: LiveLimits,
  limits: LiveLimits,
): string | null {
  if (used.openCalls >= limits.openCalls || used.openBytes + bytes > limits.openBytes)
    return RPC_ERRORS.tooManyRequests
  const operations = listOperations(request)
  if (operations.length + countCompares(request) > MAX_TOTAL_TXN_OPS) return RPC_ERRORS.tooManyOps
  if (used.clusterBytes < limits.clusterBytes) return null
  if (bytes <= SMALL_REQUEST_BYTES && !operations.some(({ verb }) => ADDING_VERBS.includes(verb))) return null
  const limit = `${limits.clusterBytes / 1_000_000} MB`
  return `rpc error: code = ResourceExhausted desc = etcdscope: the members' revisions and files have reached the limit of ${limit}; compact and defragment, or restart serve if the WAL is full of large values`
}

function countCompares(request: ClientRequest): number {
  if (request.verb !== 'txn') return 0
  return [...request.success, ...request.failure].reduce(
    (count, operation) => count + countCompares(operation),
    request.compare.length,
  )
}

function listOperations(request: ClientRequest): readonly ClientRequest[] {
  return request.verb === 'txn' ? [...request.success, ...request.failure].flatMap(listOperations) : [request]
}
