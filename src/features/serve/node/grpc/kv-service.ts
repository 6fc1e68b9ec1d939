import { encodeUtf8, equalBytes } from '../../../../base/bytes.ts'
import { RPC_ERRORS } from '../../../../etcd/server/rpc/errors.ts'
import {
  type ClientPutRequest,
  type ClientTxnRequest,
  type DelRequest,
  type GetRequest,
  type KeyRangeOption,
  type SortTarget,
  type TxnCompare,
  type TxnOp,
  prefixRangeEnd,
} from '../../../../model/input/client-request.ts'
import { MAX_TXN_OPS } from '../../../../model/input/request-parse.ts'
import { keyValueSize, type KeyValue } from '../../../../etcd/pb/mvccpb.ts'
import type { OpResponse, RangeResponse, TxnResponse } from '../../../../etcd/pb/rpcpb.ts'
import { unaryMethod, type MemberCall, type RpcMethod } from './member-call.ts'
import { RpcError } from './rpc-error.ts'

/** The size at which a RangeStream message is full. DIFF(etcd): etcd starts with 10 keys and adapts their number. */
const RANGE_CHUNK_BYTES = 1024 * 1024

export interface KeyRangeMessage {
  readonly key: string
  readonly rangeEnd: string
}

interface RangeMessage extends KeyRangeMessage {
  readonly serializable: boolean
  readonly sortOrder: 'NONE' | 'ASCEND' | 'DESCEND' | number
  readonly sortTarget: SortTarget | number
}

interface PutMessage {
  readonly key: string
  readonly value: string
  readonly lease: string
}

interface CompareMessage extends KeyRangeMessage, Pick<TxnCompare, 'target' | 'result' | 'value'> {
  readonly version: number
  readonly create: number
  readonly mod: number
  readonly lease: string
}

interface OpMessage {
  readonly range: RangeMessage | null
  readonly put: PutMessage | null
  readonly del: KeyRangeMessage | null
  readonly txn: TxnMessage | null
}

interface TxnMessage {
  readonly compare: readonly CompareMessage[]
  readonly success: readonly OpMessage[]
  readonly failure: readonly OpMessage[]
}

export const KV_SERVICE: Readonly<Record<string, RpcMethod>> = {
  Range: unaryMethod(['Range', 'RangeResponse'], toGet),
  RangeStream: { messages: ['Range', 'RangeStreamResponse'], stream: 'other', serve: streamRange },
  Put: unaryMethod(['Put', 'PutResponse'], toPut),
  DeleteRange: unaryMethod(['Delete', 'DeleteResponse'], toDel),
  Txn: unaryMethod(['Txn', 'TxnResponse'], toTxn, toTxnMessage),
  Compact: unaryMethod(['Compact', 'HeaderOnly'], (message: { revision: number; physical: boolean }) => ({
    verb: 'compaction',
    ...message,
  })),
}

/** Converts etcd's `range_end` to the etcdctl option that would produce it. */
export function toKeySpan({ key, rangeEnd }: KeyRangeMessage): { key: string; span?: KeyRangeOption } {
  if (rangeEnd === '') return { key }
  if (rangeEnd === '\0') return { key, span: { kind: 'from-key' } }
  const isPrefix = equalBytes(prefixRangeEnd(encodeUtf8(key)), encodeUtf8(rangeEnd))
  return { key, span: isPrefix ? { kind: 'prefix' } : { kind: 'to', end: rangeEnd } }
}

/** Returns the fields that are not zero, false or empty. A `ClientRequest` omits the others. */
function setFields(fields: object): object {
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => Boolean(value)))
}

function toGet({ key, rangeEnd, serializable, sortOrder, sortTarget, ...options }: RangeMessage): GetRequest {
  if (typeof sortOrder === 'number' || typeof sortTarget === 'number')
    throw RpcError.fromEngine(RPC_ERRORS.invalidSortOption)
  return {
    verb: 'get',
    ...toKeySpan({ key, rangeEnd }),
    serializable,
    ...(sortOrder !== 'NONE' && { sortOrder }),
    ...(sortTarget !== 'KEY' && { sortTarget }),
    ...setFields(options),
  }
}

function toPut({ key, value, lease, ...options }: PutMessage): ClientPutRequest {
  return { verb: 'put', key, value, ...(lease !== '0' && { lease }), ...setFields(options) }
}

function toDel({ key, rangeEnd, ...options }: KeyRangeMessage): DelRequest {
  return { verb: 'del', ...toKeySpan({ key, rangeEnd }), ...setFields(options) }
}

function toTxn({ compare, success, failure }: TxnMessage): ClientTxnRequest {
  if (Math.max(compare.length, success.length, failure.length) > MAX_TXN_OPS)
    throw RpcError.fromEngine(RPC_ERRORS.tooManyOps)
  return {
    verb: 'txn',
    compare: compare.map(toCompare),
    success: success.map(toOp),
    failure: failure.map(toOp),
  }
}

function toCompare(message: CompareMessage): TxnCompare {
  const { target, result, version, create, mod, value, lease } = message
  const operands = { VERSION: version, CREATE: create, MOD: mod, VALUE: value, LEASE: lease }
  return { target, ...toKeySpan(message), result, value: String(operands[target]) }
}

function toOp({ range, put, del, txn }: OpMessage): TxnOp {
  if (range !== null) return toGet(range)
  if (put !== null) return toPut(put)
  if (del !== null) return toDel(del)
  if (txn !== null) return toTxn(txn)
  // etcd's error for an empty operation.
  throw RpcError.fromEngine(RPC_ERRORS.keyNotFound)
}

function toTxnMessage(response: TxnResponse): object {
  return { ...response, responses: response.responses.map(toOpMessage) }
}

function toOpMessage(response: OpResponse): object {
  if (response.kind === 'txn') return { txn: toTxnMessage(response) }
  return { [response.kind === 'delete-range' ? 'del' : response.kind]: response }
}

/** Sends a range in chunks. Only the last has the header, `more` and `count`. */
async function streamRange(call: MemberCall): Promise<void> {
  const response = await call.request<RangeResponse>({ ...toGet(await call.message()), streamed: true })
  let kvs: KeyValue[] = []
  let bytes = 0
  for (const kv of response.kvs) {
    if (bytes >= RANGE_CHUNK_BYTES) {
      call.stream.send({ range: { kvs } })
      await call.stream.flush()
      kvs = []
      bytes = 0
    }
    kvs.push(kv)
    bytes += keyValueSize(kv)
  }
  call.stream.send({ range: { ...response, kvs } })
}
