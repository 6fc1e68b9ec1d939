import { EMPTY_BYTES } from '../../base/bytes.ts'
import { ID_NONE } from '../../base/id64.ts'
import {
  COMPARE_RESULTS,
  type Compare,
  type DeleteRangeRequest,
  type PutRequest,
  type RangeRequest,
  type RequestOp,
  SORT_ORDERS,
  SORT_TARGETS,
  type TxnRequest,
} from './etcdserverpb.ts'
import * as pb from './schema.ts'

/** Schemas of the KV requests inside an InternalRaftRequest (proto3). */

export const PUT_REQUEST_SCHEMA = pb.message<PutRequest>({
  key: pb.implicit(1, 'key', pb.bytes),
  value: pb.implicit(2, 'value', pb.bytes),
  lease: pb.implicit(3, 'lease', pb.id),
  prevKv: pb.implicit(4, 'prev_kv', pb.bool),
  ignoreValue: pb.implicit(5, 'ignore_value', pb.bool),
  ignoreLease: pb.implicit(6, 'ignore_lease', pb.bool),
})

export const DELETE_RANGE_REQUEST_SCHEMA = pb.message<DeleteRangeRequest>({
  key: pb.implicit(1, 'key', pb.bytes),
  rangeEnd: pb.implicit(2, 'range_end', pb.bytes),
  prevKv: pb.implicit(3, 'prev_kv', pb.bool),
})

export const RANGE_REQUEST_SCHEMA = pb.message<RangeRequest>({
  key: pb.implicit(1, 'key', pb.bytes),
  rangeEnd: pb.implicit(2, 'range_end', pb.bytes),
  limit: pb.implicit(3, 'limit', pb.int),
  revision: pb.implicit(4, 'revision', pb.int),
  sortOrder: pb.implicit(5, 'sort_order', pb.enumOf(SORT_ORDERS)),
  sortTarget: pb.implicit(6, 'sort_target', pb.enumOf(SORT_TARGETS)),
  serializable: pb.implicit(7, 'serializable', pb.bool),
  keysOnly: pb.implicit(8, 'keys_only', pb.bool),
  countOnly: pb.implicit(9, 'count_only', pb.bool),
  minModRevision: pb.implicit(10, 'min_mod_revision', pb.int),
  maxModRevision: pb.implicit(11, 'max_mod_revision', pb.int),
  minCreateRevision: pb.implicit(12, 'min_create_revision', pb.int),
  maxCreateRevision: pb.implicit(13, 'max_create_revision', pb.int),
})

/** Compare targets in protobuf enum order. */
const TARGETS = ['VERSION', 'CREATE', 'MOD', 'VALUE', 'LEASE'] as const

interface WireCompare extends Omit<Compare, 'target'> {
  readonly kind: Compare['target']['kind']
  readonly target?: Compare['target']
}

/** The target is taken from whichever value field is present. The `target` enum is only a fallback. */
const COMPARE_SCHEMA = pb.mapped<WireCompare, Compare>(
  pb.message<WireCompare>({
    result: pb.implicit(1, 'result', pb.enumOf(COMPARE_RESULTS)),
    kind: pb.implicit(2, 'target', pb.enumOf(TARGETS)),
    key: pb.implicit(3, 'key', pb.bytes),
    target: pb.oneof<Compare['target']>([
      pb.variant(4, 'version', pb.int, {
        wrap: (value) => ({ kind: 'VERSION', value }),
        unwrap: (target) => (target.kind === 'VERSION' ? target.value : undefined),
      }),
      pb.variant(5, 'create_revision', pb.int, {
        wrap: (value) => ({ kind: 'CREATE', value }),
        unwrap: (target) => (target.kind === 'CREATE' ? target.value : undefined),
      }),
      pb.variant(6, 'mod_revision', pb.int, {
        wrap: (value) => ({ kind: 'MOD', value }),
        unwrap: (target) => (target.kind === 'MOD' ? target.value : undefined),
      }),
      pb.variant(7, 'value', pb.bytes, {
        wrap: (value) => ({ kind: 'VALUE', value }),
        unwrap: (target) => (target.kind === 'VALUE' ? target.value : undefined),
      }),
      pb.variant(8, 'lease', pb.id, {
        wrap: (value) => ({ kind: 'LEASE', value }),
        unwrap: (target) => (target.kind === 'LEASE' ? target.value : undefined),
      }),
    ]),
    rangeEnd: pb.implicit(64, 'range_end', pb.bytes),
  }),
  {
    fromWire: ({ result, key, rangeEnd, kind, target = zeroOf(kind) }) => ({ result, key, rangeEnd, target }),
    toWire: (compare) => ({ ...compare, kind: compare.target.kind }),
  },
)

/** An operation with no request decodes as an empty range request. */
const REQUEST_OP_SCHEMA = pb.mapped(
  pb.message<{ op?: RequestOp }>({
    op: pb.oneof<RequestOp>([
      pb.variant(1, 'request_range', RANGE_REQUEST_SCHEMA, {
        wrap: (request) => ({ kind: 'range', request }),
        unwrap: (op) => (op.kind === 'range' ? op.request : undefined),
      }),
      pb.variant(2, 'request_put', PUT_REQUEST_SCHEMA, {
        wrap: (request) => ({ kind: 'put', request }),
        unwrap: (op) => (op.kind === 'put' ? op.request : undefined),
      }),
      pb.variant(3, 'request_delete_range', DELETE_RANGE_REQUEST_SCHEMA, {
        wrap: (request) => ({ kind: 'deleteRange', request }),
        unwrap: (op) => (op.kind === 'deleteRange' ? op.request : undefined),
      }),
      pb.variant(
        4,
        'request_txn',
        pb.lazy(() => TXN_REQUEST_SCHEMA),
        {
          wrap: (request) => ({ kind: 'txn', request }),
          unwrap: (op) => (op.kind === 'txn' ? op.request : undefined),
        },
      ),
    ]),
  }),
  {
    fromWire: ({ op }): RequestOp => op ?? { kind: 'range', request: RANGE_REQUEST_SCHEMA.zero },
    toWire: (op) => ({ op }),
  },
)

export const TXN_REQUEST_SCHEMA: pb.Schema<TxnRequest> = pb.message<TxnRequest>({
  compare: pb.repeated(1, 'compare', COMPARE_SCHEMA),
  success: pb.repeated(2, 'success', REQUEST_OP_SCHEMA),
  failure: pb.repeated(3, 'failure', REQUEST_OP_SCHEMA),
})

function zeroOf(kind: Compare['target']['kind']): Compare['target'] {
  if (kind === 'VALUE') return { kind, value: EMPTY_BYTES }
  return kind === 'LEASE' ? { kind, value: ID_NONE } : { kind, value: 0 }
}
