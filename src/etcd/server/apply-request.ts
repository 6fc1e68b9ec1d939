import type { Id64 } from '../../base/id64.ts'
import type { InternalRaftRequest, TxnRequest } from '../../model/pb/etcdserverpb.ts'
import type { ApiResponse, ResponseHeader } from '../../model/pb/rpcpb.ts'
import type { SimMicros } from '../../model/position.ts'
import type { Lessor } from '../lease/lessor.ts'
import { bytesOfKey } from '../mvcc/key-range.ts'
import type { KeySpace } from '../mvcc/key-space.ts'
import type { ReleaseFacts } from '../../model/releases/releases.ts'
import { applyAuth } from './auth/apply-auth.ts'
import type { AuthStore } from './auth/auth-store.ts'
import { refusesRequest } from './auth/permits.ts'
import { type Alarms, applyAlarm } from './rpc/alarms.ts'
import { ERRORS, leaseError, mvccError } from './rpc/errors.ts'
import { applyDelete, applyPut, applyTxn, refusesRange } from './rpc/kv-apply.ts'
import { quotaCost } from './rpc/quota.ts'
import { rangeResponse } from './rpc/range.ts'

/** What requests of the log change: in a server that runs, or in a data dir that is looked at. */
export interface AppliedState {
  readonly kv: KeySpace
  readonly lessor: Lessor
  alarms: Alarms
  auth: AuthStore
  readonly etcd: ReleaseFacts
  /** A client of this member waits for the answer. */
  readonly isAwaited: boolean
}

type Header = (revision: number) => ResponseHeader

/** Every member comes to the same end (etcd's applierV3). The response, or etcd's error. */
export function applyRequest(
  to: AppliedState,
  request: InternalRaftRequest,
  header: Header,
  now: SimMicros,
): ApiResponse | string {
  const { kv, lessor } = to
  const { put, deleteRange, txn, range, compaction, leaseGrant, leaseRevoke, alarm, auth } = request
  if (alarm !== undefined) {
    const { alarms, answer } = applyAlarm(to.alarms, alarm)
    to.alarms = alarms
    return { kind: 'alarm', header: header(kv.rev), alarms: answer }
  }
  const isRaised = (kind: string): boolean => to.alarms.some((one) => one.alarm === kind)
  if (isRaised('CORRUPT')) return ERRORS.corrupt
  if (isRaised('NOSPACE') && quotaCost(request, to.etcd) > 0) return ERRORS.noSpace
  const refusal = to.auth.enabled ? refusesRequest(to, request) : null
  if (refusal !== null) return refusal
  if (put !== undefined) return applyPut(to, put, header)
  if (deleteRange !== undefined) return applyDelete(to, deleteRange, header)
  if (txn !== undefined) {
    const dropsReads = !to.isAwaited && to.etcd.has('drops-reads-of-txn')
    return applyTxn(to, dropsReads ? withoutReads(txn) : txn, header)
  }
  if (range !== undefined) return refusesRange(kv, range) ?? rangeResponse(kv, range, header, to.etcd)
  if (compaction !== undefined) {
    const error = kv.scheduleCompaction(compaction.revision)
    return error === null ? { kind: 'compaction', header: header(kv.rev) } : mvccError(error)
  }
  if (leaseGrant !== undefined) {
    const lease = lessor.grant(leaseGrant.id, leaseGrant.ttl, now)
    if (typeof lease === 'string') return leaseError(lease)
    return { kind: 'lease-grant', header: header(kv.rev), id: lease.id, ttl: lease.ttl }
  }
  if (leaseRevoke !== undefined) return revoke(to, leaseRevoke.id, header)
  if (auth !== undefined) {
    const told = header(kv.rev)
    const outcome = applyAuth(to.auth, auth, told, `${told.memberId} ${request.header.id}`, to.etcd)
    to.auth = outcome.auth
    return outcome.answer
  }
  return { kind: 'defragment', header: header(kv.rev) }
}

/** Only its own reads go, not those of inner transactions. */
function withoutReads(txn: TxnRequest): TxnRequest {
  const others = (ops: TxnRequest['success']): TxnRequest['success'] =>
    ops.filter(({ kind }) => kind !== 'range')
  return { ...txn, success: others(txn.success), failure: others(txn.failure) }
}

/** Its keys go with it, in one revision. */
function revoke({ kv, lessor }: AppliedState, id: Id64, header: Header): ApiResponse | string {
  const keys = lessor.revoke(id)
  if (keys === null) return ERRORS.leaseNotFound
  kv.write((txn) => {
    for (const key of keys) txn.deleteRange(bytesOfKey(key), null)
  })
  return { kind: 'lease-revoke', header: header(kv.rev) }
}
