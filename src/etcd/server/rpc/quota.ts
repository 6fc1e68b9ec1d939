import {
  type PutRequest,
  type RequestOp,
  type TxnRequest,
  type InternalRaftRequest,
  createInternalRaftRequest,
} from '../../pb/etcdserverpb.ts'
import type { ReleaseBehavior } from '../../../model/releases/releases.ts'
import type { ServerState } from '../server-state.ts'
import { encodeInternalRaftRequest } from '../../pb/etcdserverpb-codec.ts'
import { submitProposal } from '../propose.ts'
import type { ServerHost } from '../server-host.ts'

const KV_OVERHEAD_BYTES = 256
const LEASE_BYTES = 64

/**
 * Estimates the bytes that a request may add to the backend, as etcd's quota does. A request that costs 0 is allowed
 * during a NOSPACE alarm.
 */
export function quotaCost(
  { put, txn, leaseGrant }: Partial<InternalRaftRequest>,
  etcd: ReleaseBehavior,
): number {
  if (put !== undefined) return putCost(put)
  if (txn !== undefined) return txnCost(txn, !etcd.has('quota-skips-inner-txn'))
  return leaseGrant === undefined ? 0 : LEASE_BYTES
}

/** Checks whether the backend's quota has room for a request (etcd's `Available`). */
export function fitsQuota({ options, backend }: ServerState, request: Partial<InternalRaftRequest>): boolean {
  const { quotaBytes, etcd } = options
  if (quotaBytes <= 0) return true
  const cost = quotaCost(request, etcd)
  const isFree = cost === 0 && !(request.txn !== undefined && etcd.has('quota-stops-any-txn'))
  return isFree || backend.size.total + cost < quotaBytes
}

export function putCost({ key, value }: Pick<PutRequest, 'key' | 'value'>): number {
  return KV_OVERHEAD_BYTES + key.length + value.length
}

/** Returns the quota cost of a transaction's more expensive branch. */
function txnCost({ success, failure }: TxnRequest, includeNested: boolean): number {
  const costOf = (op: RequestOp): number => {
    if (op.kind === 'put') return putCost(op.request)
    return op.kind === 'txn' && includeNested ? txnCost(op.request, true) : 0
  }
  const cost = (ops: readonly RequestOp[]): number => ops.reduce((sum, op) => sum + costOf(op), 0)
  return Math.max(cost(success), cost(failure))
}

/**
 * Proposes a NOSPACE alarm for this member. The client request that triggered it, if any, fails once the alarm is
 * applied.
 */
export function raiseNoSpaceAlarm(server: ServerState, request: number, host: ServerHost): void {
  const id = server.nextId()
  const alarm = { action: 'ACTIVATE', memberId: server.options.id, alarm: 'NOSPACE' } as const
  const data = encodeInternalRaftRequest(createInternalRaftRequest(id, { alarm }))
  submitProposal(server, { id, data }, { kind: 'no-space', request }, host)
}
