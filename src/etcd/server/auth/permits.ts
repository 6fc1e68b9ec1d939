import { NO_BYTES } from '../../../base/bytes.ts'
import { ID_NONE, type Id64 } from '../../../base/id64.ts'
import type { AuthRequest } from '../../../model/pb/auth-request.ts'
import type {
  Asker,
  DeleteRangeRequest,
  InternalRaftRequest,
  PutRequest,
  RangeRequest,
  RequestOp,
  TxnRequest,
} from '../../../model/pb/etcdserverpb.ts'
import type { ReleaseFacts } from '../../../model/releases/releases.ts'
import type { Lessor } from '../../lease/lessor.ts'
import { bytesOfKey, rangeOf } from '../../mvcc/key-range.ts'
import { ERRORS } from '../rpc/errors.ts'
import { type AuthStore, ROOT } from './auth-store.ts'

/** Users, and the keys that hang on leases: who may write none of them may not touch the lease. */
export interface Guarded {
  readonly auth: AuthStore
  readonly lessor: Lessor
  readonly etcd: ReleaseFacts
}

/** Why a request is refused to whoever asks (etcd's authApplierV3); null when he may. */
export function refusesRequest(to: Guarded, request: InternalRaftRequest): string | null {
  const { put, deleteRange, txn, range, leaseRevoke, auth, header } = request
  if (!to.auth.enabled) return null
  if (put !== undefined) return refusesPut(to, header, put)
  if (deleteRange !== undefined) return refusesDelete(to, header, deleteRange)
  if (txn !== undefined) return refusesTxn(to, header, txn)
  if (range !== undefined) return refusesRange(to, header, range)
  if (leaseRevoke !== undefined) return refusesLease(to, header, leaseRevoke.id)
  return auth === undefined ? null : refusesAuth(to, header, auth)
}

/** Everybody may ask about himself and his roles. */
function refusesAuth({ auth, etcd }: Guarded, asker: Asker, { call, name }: AuthRequest): string | null {
  if (call === 'authenticate' || (call === 'auth_status' && etcd.auth.tellsStatusToAll)) return null
  const { username } = asker
  if (call === 'auth_user_get' && username === name) return null
  if (call === 'auth_role_get' && auth.users.get(username)?.roles.includes(name) === true) return null
  return refusesAdmin(auth, asker)
}

/** Only who has the role root may. */
export function refusesAdmin(auth: AuthStore, { username }: Asker): string | null {
  if (!auth.enabled) return null
  if (username === '') return ERRORS.userEmpty
  const user = auth.users.get(username)
  if (user === undefined) return ERRORS.userNotFound
  return user.roles.includes(ROOT) ? null : ERRORS.permissionDenied
}

function refusesRange(
  { auth }: Guarded,
  asker: Asker,
  { key, rangeEnd }: Pick<RangeRequest, 'key' | 'rangeEnd'>,
): string | null {
  return refusesKeys(auth, asker, 'READ', key, rangeEnd)
}

export function refusesTxn(
  to: Guarded,
  asker: Asker,
  { compare, success, failure }: TxnRequest,
): string | null {
  for (const one of compare) {
    const refusal = refusesRange(to, asker, one)
    if (refusal !== null) return refusal
  }
  for (const op of [...success, ...failure]) {
    const refusal = refusesOp(to, asker, op)
    if (refusal !== null) return refusal
  }
  return null
}

function refusesOp(to: Guarded, asker: Asker, op: RequestOp): string | null {
  switch (op.kind) {
    case 'range':
      return refusesRange(to, asker, op.request)
    case 'put':
      return to.etcd.has('trusts-puts-of-txn')
        ? refusesKeys(to.auth, asker, 'WRITE', op.request.key, NO_BYTES)
        : refusesPut(to, asker, op.request)
    case 'deleteRange':
      return refusesDelete(to, asker, op.request)
    case 'txn':
      return to.etcd.has('trusts-inner-txn') ? null : refusesTxn(to, asker, op.request)
  }
}

function refusesPut(to: Guarded, asker: Asker, { key, lease, prevKv }: PutRequest): string | null {
  return (
    refusesKeys(to.auth, asker, 'WRITE', key, NO_BYTES) ??
    (lease === ID_NONE ? null : refusesLease(to, asker, lease)) ??
    (prevKv ? refusesKeys(to.auth, asker, 'READ', key, NO_BYTES) : null)
  )
}

function refusesDelete({ auth }: Guarded, asker: Asker, request: DeleteRangeRequest): string | null {
  const { key, rangeEnd, prevKv } = request
  return (
    refusesKeys(auth, asker, 'WRITE', key, rangeEnd) ??
    (prevKv ? refusesKeys(auth, asker, 'READ', key, rangeEnd) : null)
  )
}

function refusesLease({ auth, lessor }: Guarded, asker: Asker, id: Id64): string | null {
  for (const key of lessor.lookup(id)?.keys ?? []) {
    const refusal = refusesKeys(auth, asker, 'WRITE', bytesOfKey(key), NO_BYTES)
    if (refusal !== null) return refusal
  }
  return null
}

/** Permissions of all his roles count together: what they cover without a gap he may ask for at once. */
export function refusesKeys(
  auth: AuthStore,
  { username, authRevision }: Asker,
  wanted: 'READ' | 'WRITE',
  key: Uint8Array,
  rangeEnd: Uint8Array,
): string | null {
  if (!auth.enabled) return null
  if (authRevision === 0) return ERRORS.userEmpty
  if (authRevision < auth.revision) return ERRORS.oldAuthRevision
  const user = auth.users.get(username)
  if (user === undefined) return ERRORS.permissionDenied
  if (user.roles.includes(ROOT)) return null
  const open = user.roles
    .flatMap((role) => auth.roles.get(role)?.permissions ?? [])
    .filter(({ permType }) => permType === wanted || permType === 'READWRITE')
    .map((permission) => rangeOf(permission.key, permission.rangeEnd))
    .sort((a, b) => (a.start < b.start ? -1 : 1))
  const { start, end } = rangeOf(key, rangeEnd)
  let reached = start
  for (const one of open) {
    if (one.start > reached) break
    if (one.end === null) return null
    if (one.end > reached) reached = one.end
  }
  return end !== null && reached >= end && reached > start ? null : ERRORS.permissionDenied
}
