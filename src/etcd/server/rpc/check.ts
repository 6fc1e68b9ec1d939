import { ID_NONE } from '../../../base/id64.ts'
import type {
  DeleteRangeRequest,
  PutRequest,
  RangeRequest,
  RequestOp,
  TxnRequest,
} from '../../pb/etcdserverpb.ts'
import { toBinaryString } from '../../../base/bytes.ts'
import { RPC_ERRORS } from './errors.ts'

/**
 * Validates a range request, like the `check*` functions that etcd's v3rpc runs before proposing. Returns the error
 * message, or null.
 */

export function checkRangeRequest({ key }: RangeRequest): string | null {
  return key.length === 0 ? RPC_ERRORS.emptyKey : null
}

/**
 * Validates a RangeStream request, which supports neither custom sorting nor revision filters. Returns the error
 * message, or null.
 */
export function checkRangeStreamRequest(request: RangeRequest): string | null {
  const { minModRevision, maxModRevision, minCreateRevision, maxCreateRevision } = request
  const filters = Math.max(minModRevision, maxModRevision, minCreateRevision, maxCreateRevision)
  const error = checkRangeRequest(request)
  if (error !== null) return error
  if (request.sortOrder !== 'NONE') return RPC_ERRORS.streamsUnsorted
  return filters > 0 ? RPC_ERRORS.streamsUnfiltered : null
}

export function checkPutRequest({ key, value, lease, ignoreValue, ignoreLease }: PutRequest): string | null {
  if (key.length === 0) return RPC_ERRORS.emptyKey
  if (ignoreValue && value.length > 0) return RPC_ERRORS.valueProvided
  return ignoreLease && lease !== ID_NONE ? RPC_ERRORS.leaseProvided : null
}

export function checkDeleteRequest({ key }: DeleteRangeRequest): string | null {
  return key.length === 0 ? RPC_ERRORS.emptyKey : null
}

/**
 * Validates a transaction, returning the error message or null. `maxOps` limits the compares and each branch
 * separately. A nested transaction has the remainder.
 */
export function checkTxnRequest(txn: TxnRequest, maxOps: number): string | null {
  return (
    checkOps(txn, maxOps) ??
    (collectWrites(txn.success) === null || collectWrites(txn.failure) === null
      ? RPC_ERRORS.duplicateKey
      : null)
  )
}

function checkOps({ compare, success, failure }: TxnRequest, maxOps: number): string | null {
  const count = Math.max(compare.length, success.length, failure.length)
  if (count > maxOps) return RPC_ERRORS.tooManyOps
  for (const { key } of compare) if (key.length === 0) return RPC_ERRORS.emptyKey
  for (const op of [...success, ...failure]) {
    const error = checkOp(op, maxOps - count)
    if (error !== null) return error
  }
  return null
}

function checkOp(op: RequestOp, maxOps: number): string | null {
  switch (op.kind) {
    case 'range':
      return checkRangeRequest(op.request)
    case 'put':
      return checkPutRequest(op.request)
    case 'deleteRange':
      return checkDeleteRequest(op.request)
    case 'txn':
      return checkOps(op.request, maxOps)
  }
}

/** The keys that a transaction branch puts and the ranges that it deletes. */
interface Writes {
  readonly puts: Set<string>
  readonly deletes: DeleteRangeRequest[]
}

/**
 * Collects a branch's writes. Returns null if any execution path puts a key twice, or both puts and deletes it. The two
 * branches of a nested transaction may put the same key.
 */
function collectWrites(ops: readonly RequestOp[]): Writes | null {
  const deletes = ops.flatMap((op) => (op.kind === 'deleteRange' ? [op.request] : []))
  const puts = new Set<string>()
  const clashes = (key: string): boolean => puts.has(key) || deletes.some((range) => covers(range, key))
  for (const op of ops) {
    if (op.kind !== 'txn') continue
    const then = collectWrites(op.request.success)
    const otherwise = collectWrites(op.request.failure)
    if (then === null || otherwise === null) return null
    for (const key of then.puts) if (clashes(key)) return null
    for (const key of otherwise.puts) if (!then.puts.has(key) && clashes(key)) return null
    for (const key of [...then.puts, ...otherwise.puts]) puts.add(key)
    deletes.push(...then.deletes, ...otherwise.deletes)
  }
  for (const op of ops) {
    if (op.kind !== 'put') continue
    const key = toBinaryString(op.request.key)
    if (clashes(key)) return null
    puts.add(key)
  }
  return { puts, deletes }
}

/**
 * Checks whether a delete covers a key. As in etcd 3.4, an open-ended range (`\0`) is treated as empty and covers
 * nothing.
 */
function covers({ key, rangeEnd }: DeleteRangeRequest, text: string): boolean {
  const start = toBinaryString(key)
  if (rangeEnd.length === 0) return text === start
  return text >= start && text < toBinaryString(rangeEnd)
}
