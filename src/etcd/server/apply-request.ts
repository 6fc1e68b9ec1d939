import type { Id64 } from '../../base/id64.ts'
import type { InternalRaftRequest, TxnRequest } from '../pb/etcdserverpb.ts'
import type { ApiResponse, ResponseHeader } from '../pb/rpcpb.ts'
import type { SimMicros } from '../../model/position.ts'
import type { Lessor } from '../lease/lessor.ts'
import { fromBinaryString } from '../../base/bytes.ts'
import type { KeySpace } from '../mvcc/key-space.ts'
import type { ReleaseBehavior } from '../../model/releases/releases.ts'
import { applyAuth } from './auth/apply-auth.ts'
import type { AuthStore } from './auth/auth-store.ts'
import { checkRequestPermission } from './auth/permissions.ts'
import { type ActiveAlarms, applyAlarm } from './rpc/alarms.ts'
import { RPC_ERRORS, leaseErrorMessage, mvccErrorMessage } from './rpc/errors.ts'
import { applyDelete, applyPut, applyTxn, checkRangeRevision } from './rpc/kv-apply.ts'
import { quotaCost } from './rpc/quota.ts'
import { executeRange } from './rpc/range.ts'

/** The state machine that committed requests modify. */
export interface StateMachine {
  readonly kv: KeySpace
  readonly lessor: Lessor
  alarms: ActiveAlarms
  auth: AuthStore
  readonly etcd: ReleaseBehavior
  /** True if a client of this member is waiting for the response. */
  readonly isAwaited: boolean
}

type HeaderFactory = (revision: number) => ResponseHeader

/** Applies a committed request deterministically (etcd's `applierV3`). Returns the response or etcd's error message. */
export function applyRequest(
  state: StateMachine,
  request: InternalRaftRequest,
  header: HeaderFactory,
  now: SimMicros,
): ApiResponse | string {
  const { kv, lessor } = state
  const { put, deleteRange, txn, range, compaction, leaseGrant, leaseRevoke, alarm, auth } = request
  if (alarm !== undefined) {
    const { alarms, response } = applyAlarm(state.alarms, alarm)
    state.alarms = alarms
    return { kind: 'alarm', header: header(kv.rev), alarms: response }
  }
  const hasAlarm = (kind: string): boolean => state.alarms.some((one) => one.alarm === kind)
  if (hasAlarm('CORRUPT')) return RPC_ERRORS.corrupt
  if (hasAlarm('NOSPACE') && quotaCost(request, state.etcd) > 0) return RPC_ERRORS.noSpace
  const authError = state.auth.enabled ? checkRequestPermission(state, request) : null
  if (authError !== null) return authError
  if (put !== undefined) return applyPut(state, put, header)
  if (deleteRange !== undefined) return applyDelete(state, deleteRange, header)
  if (txn !== undefined) {
    const dropsReads = !state.isAwaited && state.etcd.has('txn-drops-reads')
    return applyTxn(state, dropsReads ? withoutReads(txn) : txn, header)
  }
  if (range !== undefined) return checkRangeRevision(kv, range) ?? executeRange(kv, range, header, state.etcd)
  if (compaction !== undefined) {
    const error = kv.scheduleCompaction(compaction.revision)
    return error === null ? { kind: 'compaction', header: header(kv.rev) } : mvccErrorMessage(error)
  }
  if (leaseGrant !== undefined) {
    const lease = lessor.grant(leaseGrant.id, leaseGrant.ttl, now)
    if (typeof lease === 'string') return leaseErrorMessage(lease)
    return { kind: 'lease-grant', header: header(kv.rev), id: lease.id, ttl: lease.ttl }
  }
  if (leaseRevoke !== undefined) return revokeLease(state, leaseRevoke.id, header)
  if (auth !== undefined) {
    const responseHeader = header(kv.rev)
    const outcome = applyAuth(
      state.auth,
      auth,
      responseHeader,
      `${responseHeader.memberId} ${request.header.id}`,
      state.etcd,
    )
    state.auth = outcome.auth
    return outcome.response
  }
  return { kind: 'defragment', header: header(kv.rev) }
}

/** Removes a transaction's top-level range operations. Those in nested transactions stay. */
function withoutReads(txn: TxnRequest): TxnRequest {
  const others = (ops: TxnRequest['success']): TxnRequest['success'] =>
    ops.filter(({ kind }) => kind !== 'range')
  return { ...txn, success: others(txn.success), failure: others(txn.failure) }
}

/** Revokes a lease and deletes its keys in a single revision. */
function revokeLease({ kv, lessor }: StateMachine, id: Id64, header: HeaderFactory): ApiResponse | string {
  const keys = lessor.revoke(id)
  if (keys === null) return RPC_ERRORS.leaseNotFound
  kv.write((txn) => {
    for (const key of keys) txn.deleteRange(fromBinaryString(key), null)
  })
  return { kind: 'lease-revoke', header: header(kv.rev) }
}
