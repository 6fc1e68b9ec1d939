import { RPC_ERRORS } from '../../../../etcd/server/rpc/errors.ts'
import type { PermissionType } from '../../../../model/input/client-request.ts'
import { toKeySpan, type KeyRangeMessage } from './kv-service.ts'
import { unaryMethod, type RpcMethod } from './member-call.ts'
import { notSimulatedError, RpcError } from './rpc-error.ts'

export interface NameMessage {
  readonly name: string
}

interface CredentialsMessage extends NameMessage {
  readonly password: string
  readonly hashedPassword?: string
}

interface UserAddMessage extends CredentialsMessage {
  readonly options: { readonly noPassword: boolean } | null
}

interface GrantMessage extends NameMessage {
  readonly permission: (KeyRangeMessage & { readonly permType: PermissionType }) | null
}

export const AUTH_SERVICE: Readonly<Record<string, RpcMethod>> = {
  AuthEnable: unaryMethod(['Empty', 'HeaderOnly'], () => ({ verb: 'auth-enable' })),
  AuthDisable: unaryMethod(['Empty', 'HeaderOnly'], () => ({ verb: 'auth-disable' })),
  AuthStatus: unaryMethod(['Empty', 'AuthStatusResponse'], () => ({ verb: 'auth-status' })),
  Authenticate: unaryMethod(['Credentials', 'AuthenticateResponse'], (message: CredentialsMessage) => ({
    verb: 'authenticate',
    ...toCredentials(message),
  })),
  UserAdd: unaryMethod(['UserAdd', 'HeaderOnly'], (message: UserAddMessage) => ({
    verb: 'user-add',
    ...toCredentials(message),
    ...(message.options?.noPassword === true && { noPassword: true }),
  })),
  UserGet: methodOnName('user-get', 'RolesResponse'),
  UserList: unaryMethod(['Empty', 'UsersResponse'], () => ({ verb: 'user-list' })),
  UserDelete: methodOnName('user-delete'),
  UserChangePassword: unaryMethod(['UserPassword', 'HeaderOnly'], (message: CredentialsMessage) => ({
    verb: 'user-passwd',
    ...toCredentials(message),
  })),
  UserGrantRole: methodOnUserRole('user-grant-role'),
  UserRevokeRole: methodOnUserRole('user-revoke-role'),
  RoleAdd: methodOnName('role-add'),
  RoleGet: methodOnName('role-get', 'PermissionsResponse'),
  RoleList: unaryMethod(['Empty', 'RolesResponse'], () => ({ verb: 'role-list' })),
  RoleDelete: methodOnName('role-delete'),
  RoleGrantPermission: unaryMethod(
    ['GrantPermission', 'HeaderOnly'],
    ({ name, permission }: GrantMessage) => {
      if (permission === null) throw RpcError.fromEngine(RPC_ERRORS.permissionNotGiven)
      return {
        verb: 'role-grant-permission',
        name,
        permission: permission.permType,
        ...toKeySpan(permission),
      }
    },
  ),
  RoleRevokePermission: unaryMethod(
    ['RevokePermission', 'HeaderOnly'],
    (message: NameMessage & KeyRangeMessage) => ({
      verb: 'role-revoke-permission',
      name: message.name,
      ...toKeySpan(message),
    }),
  ),
}

function methodOnName(
  verb: 'user-get' | 'user-delete' | 'role-add' | 'role-get' | 'role-delete',
  response = 'HeaderOnly',
): RpcMethod {
  return unaryMethod(['Name', response], ({ name }: NameMessage) => ({ verb, name }))
}

function methodOnUserRole(verb: 'user-grant-role' | 'user-revoke-role'): RpcMethod {
  return unaryMethod(['UserRole', 'HeaderOnly'], (message: NameMessage & { role: string }) => ({
    verb,
    ...message,
  }))
}

function toCredentials({ name, password, hashedPassword }: CredentialsMessage): CredentialsMessage {
  if (password === '' && hashedPassword) throw notSimulatedError('passwords that the client has hashed')
  return { name, password }
}
