import { fromBase64url } from '../../../base/base64url.ts'
import { compareBytes, equalBytes, NO_BYTES, textOf } from '../../../base/bytes.ts'
import type { AuthRequest } from '../../../model/pb/auth-request.ts'
import type { Permission, AuthRole, User } from '../../../model/pb/authpb.ts'
import type { ApiResponse, ResponseHeader } from '../../../model/pb/rpcpb.ts'
import type { ReleaseFacts } from '../../../model/releases/releases.ts'
import { ERRORS } from '../rpc/errors.ts'
import { type AuthStore, changed, inOrder, ROOT } from './auth-store.ts'
import { hashOf } from './password.ts'

/** What a request leaves, and its answer or etcd's error. */
export interface Outcome {
  readonly auth: AuthStore
  readonly answer: ApiResponse | string
}

/** Every member comes to the same end (etcd's authStore). Whoever asked may do it: `permits.ts`. */
export function applyAuth(
  auth: AuthStore,
  request: AuthRequest,
  header: ResponseHeader,
  salt: string,
  etcd: ReleaseFacts,
): Outcome {
  const { call, name } = request
  const answered = (answer: ApiResponse | string): Outcome => ({ auth, answer })
  switch (call) {
    case 'auth_status':
      return answered({ kind: 'auth-status', header, enabled: auth.enabled, authRevision: auth.revision })
    case 'authenticate':
      return answered(authenticate(auth, request, header))
    case 'auth_user_list':
      return answered({ kind: 'user-list', header, users: inOrder(auth.users.keys()) })
    case 'auth_role_list':
      return answered({ kind: 'role-list', header, roles: inOrder(auth.roles.keys()) })
    case 'auth_user_get': {
      const roles = auth.users.get(name)?.roles
      return answered(roles === undefined ? ERRORS.userNotFound : { kind: 'user-get', header, roles })
    }
    case 'auth_role_get': {
      const permissions = auth.roles.get(name)?.permissions
      return answered(
        permissions === undefined ? ERRORS.roleNotFound : { kind: 'role-get', header, permissions },
      )
    }
    default: {
      const change = changeOf(auth, request, salt, etcd)
      if (typeof change === 'string') return answered(change)
      return { auth: { ...auth, ...change }, answer: { kind: 'auth-changed', header } }
    }
  }
}

/** Passwords are compared before it is proposed. */
function authenticate(
  auth: AuthStore,
  { name, simpleToken }: AuthRequest,
  header: ResponseHeader,
): ApiResponse | string {
  if (!auth.enabled) return ERRORS.authNotEnabled
  const user = auth.users.get(name)
  return user === undefined || user.noPassword
    ? ERRORS.authFailed
    : { kind: 'authenticate', header, token: simpleToken }
}

type Change = Partial<AuthStore>

/** What is different afterwards; nothing, when it was so before. */
function changeOf(auth: AuthStore, request: AuthRequest, salt: string, etcd: ReleaseFacts): Change | string {
  const { users, roles, enabled } = auth
  const { call, name, role } = request
  const revision = auth.revision + 1
  const user = users.get(name)
  const withUser = (one: User | null): Change => ({ revision, users: changed(users, name, one) })
  switch (call) {
    case 'auth_enable': {
      const root = users.get(ROOT)
      if (enabled) return {}
      if (root === undefined) return ERRORS.noRootUser
      return root.roles.includes(ROOT) ? { enabled: true } : ERRORS.noRootRole
    }
    case 'auth_disable':
      return enabled ? { enabled: false, revision } : {}
    case 'auth_user_add': {
      if (name === '') return ERRORS.userEmpty
      if (user !== undefined) return ERRORS.userExists
      const { noPassword } = request
      return withUser({ name, password: noPassword ? '' : hashed(request, salt), roles: [], noPassword })
    }
    case 'auth_user_delete':
      if (enabled && name === ROOT) return ERRORS.badManagement
      return user === undefined ? ERRORS.userNotFound : withUser(null)
    case 'auth_user_change_password':
      if (user === undefined) return ERRORS.userNotFound
      return withUser({ ...user, password: user.noPassword ? '' : hashed(request, salt) })
    case 'auth_user_grant_role':
      if (user === undefined) return ERRORS.userNotFound
      if (role !== ROOT && !roles.has(role)) return ERRORS.roleNotFound
      if (user.roles.includes(role)) return {}
      return withUser({ ...user, roles: inOrder([...user.roles, role]) })
    case 'auth_user_revoke_role':
      if (enabled && name === ROOT && role === ROOT) return ERRORS.badManagement
      if (user === undefined) return ERRORS.userNotFound
      return user.roles.includes(role) ? withUser(without(user, role)) : ERRORS.roleNotGranted
    default:
      return roleChange(auth, request, revision, etcd)
  }
}

function roleChange(
  { enabled, users, roles }: AuthStore,
  { call, name, perm }: AuthRequest,
  revision: number,
  etcd: ReleaseFacts,
): Change | string {
  const role = roles.get(name)
  const withRole = (one: AuthRole | null): Change => ({ revision, roles: changed(roles, name, one) })
  if (call === 'auth_role_add') {
    if (name === '') return ERRORS.roleEmpty
    return role === undefined ? withRole({ name, permissions: [] }) : ERRORS.roleExists
  }
  if (call === 'auth_role_delete' && enabled && name === ROOT) return ERRORS.badManagement
  if (call === 'auth_role_grant_permission' && !etcd.has('grants-empty-ranges') && isEmptyRange(perm))
    return ERRORS.badManagement
  if (role === undefined) return ERRORS.roleNotFound
  switch (call) {
    case 'auth_role_delete':
      return {
        ...withRole(null),
        users: new Map([...users].map(([key, user]) => [key, without(user, name)])),
      }
    case 'auth_role_grant_permission':
      return withRole({ name, permissions: granted(role.permissions, perm) })
    default: {
      const permissions = role.permissions.filter((one) => !isSameRange(one, perm))
      if (permissions.length === role.permissions.length) return ERRORS.permissionNotGranted
      return withRole({ name, permissions })
    }
  }
}

function without(user: User, role: string): User {
  return user.roles.includes(role) ? { ...user, roles: user.roles.filter((one) => one !== role) } : user
}

/** Of several with the same key etcd looks only at the first: any other is there twice then. */
function granted(permissions: readonly Permission[], perm: Permission): readonly Permission[] {
  const place = permissions.findIndex(({ key }) => compareBytes(key, perm.key) >= 0)
  const found = permissions[place]
  if (found !== undefined && isSameRange(found, perm)) return permissions.with(place, perm)
  return [...permissions, perm].sort((a, b) => compareBytes(a.key, b.key))
}

function isSameRange(a: Permission, b: Permission): boolean {
  return equalBytes(a.key, b.key) && equalBytes(a.rangeEnd, b.rangeEnd)
}

function isEmptyRange({ key, rangeEnd }: Permission): boolean {
  if (key.length === 0) return true
  const isOpen = rangeEnd.length === 1 && rangeEnd[0] === 0
  return rangeEnd.length > 0 && !isOpen && compareBytes(key, rangeEnd) >= 0
}

/** From 3.5 on the member that was asked has made the hash. */
function hashed({ password, hashedPassword }: AuthRequest, salt: string): string {
  if (hashedPassword === '') return hashOf(password, salt)
  const bytes = fromBase64url(hashedPassword.replaceAll('+', '-').replaceAll('/', '_'))
  return textOf(bytes ?? NO_BYTES)
}
