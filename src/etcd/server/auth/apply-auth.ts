import { fromBase64url, compareBytes, equalBytes, EMPTY_BYTES, decodeUtf8 } from '../../../base/bytes.ts'
import type { AuthRequest, Permission, AuthRole, AuthUser } from '../../pb/authpb.ts'
import type { ApiResponse, ResponseHeader } from '../../pb/rpcpb.ts'
import type { ReleaseBehavior } from '../../../model/releases/releases.ts'
import { RPC_ERRORS } from '../rpc/errors.ts'
import {
  type AuthStore,
  withMapEntry,
  sortByUtf8Bytes,
  ROOT_USER_AND_ROLE,
  hashPassword,
} from './auth-store.ts'

/** The result of applying an auth request: the new auth store, and the response or etcd's error message. */
export interface AuthApplyResult {
  readonly auth: AuthStore
  readonly response: ApiResponse | string
}

/**
 * Applies an auth request deterministically (etcd's `authStore`). The caller's permissions are checked separately, in
 * `permissions.ts`.
 */
export function applyAuth(
  auth: AuthStore,
  request: AuthRequest,
  header: ResponseHeader,
  salt: string,
  etcd: ReleaseBehavior,
): AuthApplyResult {
  const { call, name } = request
  const unchanged = (response: ApiResponse | string): AuthApplyResult => ({ auth, response })
  switch (call) {
    case 'auth_status':
      return unchanged({ kind: 'auth-status', header, enabled: auth.enabled, authRevision: auth.revision })
    case 'authenticate':
      return unchanged(authenticate(auth, request, header))
    case 'auth_user_list':
      return unchanged({ kind: 'user-list', header, users: sortByUtf8Bytes(auth.users.keys()) })
    case 'auth_role_list':
      return unchanged({ kind: 'role-list', header, roles: sortByUtf8Bytes(auth.roles.keys()) })
    case 'auth_user_get': {
      const roles = auth.users.get(name)?.roles
      return unchanged(roles === undefined ? RPC_ERRORS.userNotFound : { kind: 'user-get', header, roles })
    }
    case 'auth_role_get': {
      const permissions = auth.roles.get(name)?.permissions
      return unchanged(
        permissions === undefined ? RPC_ERRORS.roleNotFound : { kind: 'role-get', header, permissions },
      )
    }
    default: {
      const change = computeAuthChange(auth, request, salt, etcd)
      if (typeof change === 'string') return unchanged(change)
      return { auth: { ...auth, ...change }, response: { kind: 'auth-changed', header } }
    }
  }
}

/** Applies an Authenticate request. The password was already verified before it was proposed. */
function authenticate(
  auth: AuthStore,
  { name, simpleToken }: AuthRequest,
  header: ResponseHeader,
): ApiResponse | string {
  if (!auth.enabled) return RPC_ERRORS.authNotEnabled
  const user = auth.users.get(name)
  return user === undefined || user.noPassword
    ? RPC_ERRORS.authFailed
    : { kind: 'authenticate', header, token: simpleToken }
}

type Change = Partial<AuthStore>

/** Returns the auth store fields that a request changes (none if it is a no-op), or etcd's error message. */
function computeAuthChange(
  auth: AuthStore,
  request: AuthRequest,
  salt: string,
  etcd: ReleaseBehavior,
): Change | string {
  const { users, roles, enabled } = auth
  const { call, name, role } = request
  const revision = auth.revision + 1
  const user = users.get(name)
  const withUser = (one: AuthUser | null): Change => ({ revision, users: withMapEntry(users, name, one) })
  switch (call) {
    case 'auth_enable': {
      const root = users.get(ROOT_USER_AND_ROLE)
      if (enabled) return {}
      if (root === undefined) return RPC_ERRORS.noRootUser
      return root.roles.includes(ROOT_USER_AND_ROLE) ? { enabled: true } : RPC_ERRORS.noRootRole
    }
    case 'auth_disable':
      return enabled ? { enabled: false, revision } : {}
    case 'auth_user_add': {
      if (name === '') return RPC_ERRORS.userEmpty
      if (user !== undefined) return RPC_ERRORS.userExists
      const { noPassword } = request
      return withUser({
        name,
        password: noPassword ? '' : passwordHashOf(request, salt),
        roles: [],
        noPassword,
      })
    }
    case 'auth_user_delete':
      if (enabled && name === ROOT_USER_AND_ROLE) return RPC_ERRORS.badManagement
      return user === undefined ? RPC_ERRORS.userNotFound : withUser(null)
    case 'auth_user_change_password':
      if (user === undefined) return RPC_ERRORS.userNotFound
      return withUser({ ...user, password: user.noPassword ? '' : passwordHashOf(request, salt) })
    case 'auth_user_grant_role':
      if (user === undefined) return RPC_ERRORS.userNotFound
      if (role !== ROOT_USER_AND_ROLE && !roles.has(role)) return RPC_ERRORS.roleNotFound
      if (user.roles.includes(role)) return {}
      return withUser({ ...user, roles: sortByUtf8Bytes([...user.roles, role]) })
    case 'auth_user_revoke_role':
      if (enabled && name === ROOT_USER_AND_ROLE && role === ROOT_USER_AND_ROLE)
        return RPC_ERRORS.badManagement
      if (user === undefined) return RPC_ERRORS.userNotFound
      return user.roles.includes(role) ? withUser(withoutRole(user, role)) : RPC_ERRORS.roleNotGranted
    default:
      return computeRoleChange(auth, request, revision, etcd)
  }
}

function computeRoleChange(
  { enabled, users, roles }: AuthStore,
  { call, name, perm }: AuthRequest,
  revision: number,
  etcd: ReleaseBehavior,
): Change | string {
  const role = roles.get(name)
  const withRole = (one: AuthRole | null): Change => ({ revision, roles: withMapEntry(roles, name, one) })
  if (call === 'auth_role_add') {
    if (name === '') return RPC_ERRORS.roleEmpty
    return role === undefined ? withRole({ name, permissions: [] }) : RPC_ERRORS.roleExists
  }
  if (call === 'auth_role_delete' && enabled && name === ROOT_USER_AND_ROLE) return RPC_ERRORS.badManagement
  if (call === 'auth_role_grant_permission' && !etcd.has('grants-empty-ranges') && isEmptyRange(perm))
    return RPC_ERRORS.badManagement
  if (role === undefined) return RPC_ERRORS.roleNotFound
  switch (call) {
    case 'auth_role_delete':
      return {
        ...withRole(null),
        users: new Map([...users].map(([key, user]) => [key, withoutRole(user, name)])),
      }
    case 'auth_role_grant_permission':
      return withRole({ name, permissions: grantPermission(role.permissions, perm) })
    default: {
      const permissions = role.permissions.filter((one) => !isSameRange(one, perm))
      if (permissions.length === role.permissions.length) return RPC_ERRORS.permissionNotGranted
      return withRole({ name, permissions })
    }
  }
}

function withoutRole(user: AuthUser, role: string): AuthUser {
  return user.roles.includes(role) ? { ...user, roles: user.roles.filter((one) => one !== role) } : user
}

/**
 * Adds or updates a permission. Like etcd, it checks only the first permission with the same key, so a match further on
 * is duplicated.
 */
function grantPermission(permissions: readonly Permission[], perm: Permission): readonly Permission[] {
  const index = permissions.findIndex(({ key }) => compareBytes(key, perm.key) >= 0)
  const found = permissions[index]
  if (found !== undefined && isSameRange(found, perm)) return permissions.with(index, perm)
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

/** Returns the password hash for a request. Since 3.5, the member that received the request has already computed it. */
function passwordHashOf({ password, hashedPassword }: AuthRequest, salt: string): string {
  if (hashedPassword === '') return hashPassword(password, salt)
  const bytes = fromBase64url(hashedPassword.replaceAll('+', '-').replaceAll('/', '_'))
  return decodeUtf8(bytes ?? EMPTY_BYTES)
}
