import { EMPTY_BYTES, fromBinaryString } from '../../../base/bytes.ts'
import { ID_NONE, type Id64 } from '../../../base/id64.ts'
import type { AuthRequest } from '../../pb/authpb.ts'
import type {
  AuthInfo,
  DeleteRangeRequest,
  InternalRaftRequest,
  PutRequest,
  RangeRequest,
  RequestOp,
  TxnRequest,
} from '../../pb/etcdserverpb.ts'
import type { ReleaseBehavior } from '../../../model/releases/releases.ts'
import type { Lessor } from '../../lease/lessor.ts'
import { toKeyRange } from '../../mvcc/tree-index.ts'
import { RPC_ERRORS } from '../rpc/errors.ts'
import { type AuthStore, ROOT_USER_AND_ROLE } from './auth-store.ts'

/**
 * The state needed to authorize a request. It includes the leases, since using a lease requires write access to all its
 * keys.
 */
export interface PermissionCheckState {
  readonly auth: AuthStore
  readonly lessor: Lessor
  readonly etcd: ReleaseBehavior
}

/**
 * Checks a request against its sender's permissions (etcd's `authApplierV3`). Returns etcd's error message, or null if
 * it is allowed.
 */
export function checkRequestPermission(
  context: PermissionCheckState,
  request: InternalRaftRequest,
): string | null {
  const { put, deleteRange, txn, range, leaseRevoke, auth, header } = request
  if (!context.auth.enabled) return null
  if (put !== undefined) return checkPutPermission(context, header, put)
  if (deleteRange !== undefined) return checkDeletePermission(context, header, deleteRange)
  if (txn !== undefined) return checkTxnPermission(context, header, txn)
  if (range !== undefined) return checkRangePermission(context, header, range)
  if (leaseRevoke !== undefined) return checkLeasePermission(context, header, leaseRevoke.id)
  return auth === undefined ? null : checkAuthPermission(context, header, auth)
}

/**
 * Authorizes an auth request. Any user may query their own account and roles; most other requests need the root role.
 */
function checkAuthPermission(
  { auth, etcd }: PermissionCheckState,
  caller: AuthInfo,
  { call, name }: AuthRequest,
): string | null {
  if (call === 'authenticate' || (call === 'auth_status' && etcd.auth.authStatusIsPublic)) return null
  const { username } = caller
  if (call === 'auth_user_get' && username === name) return null
  if (call === 'auth_role_get' && auth.users.get(username)?.roles.includes(name) === true) return null
  return checkAdminPermission(auth, caller)
}

/**
 * Returns etcd's error message unless the caller has the root role or auth is disabled, in which case it returns null.
 */
export function checkAdminPermission(auth: AuthStore, { username }: AuthInfo): string | null {
  if (!auth.enabled) return null
  if (username === '') return RPC_ERRORS.userEmpty
  const user = auth.users.get(username)
  if (user === undefined) return RPC_ERRORS.userNotFound
  return user.roles.includes(ROOT_USER_AND_ROLE) ? null : RPC_ERRORS.permissionDenied
}

function checkRangePermission(
  { auth }: PermissionCheckState,
  caller: AuthInfo,
  { key, rangeEnd }: Pick<RangeRequest, 'key' | 'rangeEnd'>,
): string | null {
  return checkKeyPermission(auth, caller, 'READ', key, rangeEnd)
}

export function checkTxnPermission(
  context: PermissionCheckState,
  caller: AuthInfo,
  { compare, success, failure }: TxnRequest,
): string | null {
  for (const one of compare) {
    const error = checkRangePermission(context, caller, one)
    if (error !== null) return error
  }
  for (const op of [...success, ...failure]) {
    const error = checkOpPermission(context, caller, op)
    if (error !== null) return error
  }
  return null
}

function checkOpPermission(context: PermissionCheckState, caller: AuthInfo, op: RequestOp): string | null {
  switch (op.kind) {
    case 'range':
      return checkRangePermission(context, caller, op.request)
    case 'put':
      return context.etcd.has('txn-put-skips-auth')
        ? checkKeyPermission(context.auth, caller, 'WRITE', op.request.key, EMPTY_BYTES)
        : checkPutPermission(context, caller, op.request)
    case 'deleteRange':
      return checkDeletePermission(context, caller, op.request)
    case 'txn':
      return context.etcd.has('nested-txn-skips-auth')
        ? null
        : checkTxnPermission(context, caller, op.request)
  }
}

function checkPutPermission(
  context: PermissionCheckState,
  caller: AuthInfo,
  { key, lease, prevKv }: PutRequest,
): string | null {
  return (
    checkKeyPermission(context.auth, caller, 'WRITE', key, EMPTY_BYTES) ??
    (lease === ID_NONE ? null : checkLeasePermission(context, caller, lease)) ??
    (prevKv ? checkKeyPermission(context.auth, caller, 'READ', key, EMPTY_BYTES) : null)
  )
}

function checkDeletePermission(
  { auth }: PermissionCheckState,
  caller: AuthInfo,
  request: DeleteRangeRequest,
): string | null {
  const { key, rangeEnd, prevKv } = request
  return (
    checkKeyPermission(auth, caller, 'WRITE', key, rangeEnd) ??
    (prevKv ? checkKeyPermission(auth, caller, 'READ', key, rangeEnd) : null)
  )
}

function checkLeasePermission(
  { auth, lessor }: PermissionCheckState,
  caller: AuthInfo,
  id: Id64,
): string | null {
  for (const key of lessor.lookup(id)?.keys ?? []) {
    const error = checkKeyPermission(auth, caller, 'WRITE', fromBinaryString(key), EMPTY_BYTES)
    if (error !== null) return error
  }
  return null
}

/**
 * Checks read or write access to a key range, returning etcd's error message or null. The permissions of all the user's
 * roles are merged and must cover the range without a gap.
 */
export function checkKeyPermission(
  auth: AuthStore,
  { username, authRevision }: AuthInfo,
  access: 'READ' | 'WRITE',
  key: Uint8Array,
  rangeEnd: Uint8Array,
): string | null {
  if (!auth.enabled) return null
  if (authRevision === 0) return RPC_ERRORS.userEmpty
  if (authRevision < auth.revision) return RPC_ERRORS.oldAuthRevision
  const user = auth.users.get(username)
  if (user === undefined) return RPC_ERRORS.permissionDenied
  if (user.roles.includes(ROOT_USER_AND_ROLE)) return null
  const grantedRanges = user.roles
    .flatMap((role) => auth.roles.get(role)?.permissions ?? [])
    .filter(({ permType }) => permType === access || permType === 'READWRITE')
    .map((permission) => toKeyRange(permission.key, permission.rangeEnd))
    .sort((a, b) => (a.start < b.start ? -1 : 1))
  const { start, end } = toKeyRange(key, rangeEnd)
  let reached = start
  for (const one of grantedRanges) {
    if (one.start > reached) break
    if (one.end === null) return null
    if (one.end > reached) reached = one.end
  }
  return end !== null && reached >= end && reached > start ? null : RPC_ERRORS.permissionDenied
}
