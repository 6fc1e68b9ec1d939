import { assertNever } from '../../../base/assert.ts'
import { encodeUtf8 } from '../../../base/bytes.ts'
import { ID_NONE, parseId64 } from '../../../base/id64.ts'
import {
  createDeleteRangeRequest,
  createPutRequest,
  createRangeRequest,
  type Compare,
  type DeleteRangeRequest,
  type PutRequest,
  type RangeRequest,
  type RequestOp,
  type TxnRequest,
} from '../../pb/etcdserverpb.ts'
import {
  type DelRequest,
  type GetRequest,
  type ClientPutRequest as PutText,
  type TxnCompare,
  type TxnOp,
  type ClientTxnRequest as TxnText,
  rangeEndForKeyOption,
} from '../../../model/input/client-request.ts'

/** Converts a client's get to the protobuf RangeRequest that clientv3 would send. */

export function toRangeRequest(request: GetRequest): RangeRequest {
  const { sortOrder, sortTarget } = request
  return createRangeRequest(encodeUtf8(request.key), {
    rangeEnd: rangeEndForKeyOption(request.key, request.span),
    limit: request.limit ?? 0,
    revision: request.revision ?? 0,
    // Keys are stored in ascending order, so that needs no sorting.
    sortOrder: sortOrder === 'ASCEND' && (sortTarget ?? 'KEY') === 'KEY' ? 'NONE' : (sortOrder ?? 'NONE'),
    sortTarget: sortTarget ?? 'KEY',
    serializable: request.serializable,
    keysOnly: request.keysOnly ?? false,
    countOnly: request.countOnly ?? false,
    minModRevision: request.minModRevision ?? 0,
    maxModRevision: request.maxModRevision ?? 0,
    minCreateRevision: request.minCreateRevision ?? 0,
    maxCreateRevision: request.maxCreateRevision ?? 0,
  })
}

export function toPutRequest(request: PutText): PutRequest {
  return createPutRequest(encodeUtf8(request.key), encodeUtf8(request.value), {
    lease: parseId64(request.lease ?? '0') ?? ID_NONE,
    prevKv: request.prevKv ?? false,
    ignoreValue: request.ignoreValue ?? false,
    ignoreLease: request.ignoreLease ?? false,
  })
}

export function toDeleteRangeRequest(request: DelRequest): DeleteRangeRequest {
  return createDeleteRangeRequest(
    encodeUtf8(request.key),
    rangeEndForKeyOption(request.key, request.span),
    request.prevKv ?? false,
  )
}

export function toTxnRequest({ compare, success, failure }: TxnText): TxnRequest {
  return {
    compare: compare.map(toCompare),
    success: success.map(toRequestOp),
    failure: failure.map(toRequestOp),
  }
}

function toCompare({ target, key, span, result, value }: TxnCompare): Compare {
  const where = { result, key: encodeUtf8(key), rangeEnd: rangeEndForKeyOption(key, span) }
  switch (target) {
    case 'VALUE':
      return { ...where, target: { kind: target, value: encodeUtf8(value) } }
    case 'LEASE':
      return { ...where, target: { kind: target, value: parseId64(value) ?? ID_NONE } }
    default:
      return { ...where, target: { kind: target, value: Number(value) } }
  }
}

function toRequestOp(op: TxnOp): RequestOp {
  switch (op.verb) {
    case 'get':
      return { kind: 'range', request: toRangeRequest(op) }
    case 'put':
      return { kind: 'put', request: toPutRequest(op) }
    case 'del':
      return { kind: 'deleteRange', request: toDeleteRangeRequest(op) }
    case 'txn':
      return { kind: 'txn', request: toTxnRequest(op) }
    default:
      return assertNever(op)
  }
}
