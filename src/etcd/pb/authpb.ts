import * as pb from './schema.ts'
import { PERMISSION_TYPES, type PermissionType } from '../../model/input/client-request.ts'

/** Users, roles and permissions as stored in etcd's backend (authpb). */

export interface Permission {
  readonly permType: PermissionType
  readonly key: Uint8Array
  /** The end of the key range: empty for a single key, or `\0` for every key from `key` on. */
  readonly rangeEnd: Uint8Array
}

export interface AuthUser {
  readonly name: string
  /** The password hash, or '' if the user has no password. */
  readonly password: string
  /** Role names, sorted bytewise. */
  readonly roles: readonly string[]
  /** Whether the user can authenticate only with a certificate. */
  readonly noPassword: boolean
}

export interface AuthRole {
  readonly name: string
  /** Permissions, sorted bytewise by key. */
  readonly permissions: readonly Permission[]
}

const PERMISSION_SCHEMA = pb.message<Permission>({
  permType: pb.implicit(1, 'permType', pb.enumOf(PERMISSION_TYPES)),
  key: pb.implicit(2, 'key', pb.bytes),
  rangeEnd: pb.implicit(3, 'range_end', pb.bytes),
})

/** authpb.UserAddOptions, represented by its only field. */
const USER_ADD_OPTIONS_SCHEMA = pb.mapped(
  pb.message<{ noPassword: boolean }>({
    noPassword: pb.implicit(1, 'no_password', pb.bool),
  }),
  {
    fromWire: ({ noPassword }) => noPassword,
    toWire: (noPassword: boolean) => ({ noPassword }),
  },
)

export const USER_SCHEMA = pb.message<AuthUser>({
  name: pb.implicit(1, 'name', pb.string),
  password: pb.implicit(2, 'password', pb.string),
  roles: pb.repeated(3, 'roles', pb.string),
  noPassword: pb.required(4, 'options', USER_ADD_OPTIONS_SCHEMA),
})

export const ROLE_SCHEMA = pb.message<AuthRole>({
  name: pb.implicit(1, 'name', pb.string),
  permissions: pb.repeated(2, 'keyPermission', PERMISSION_SCHEMA),
})

/** An auth request in a log entry. Fields that its `call` does not use have their zero value. */
export interface AuthRequest {
  readonly call: AuthRpcName
  /** The name of the user or role that the request concerns. */
  readonly name: string
  /** The role granted to or revoked from the user `name`. */
  readonly role: string
  readonly password: string
  /**
   * The password hash in base64. Empty up to 3.4, where the log holds the plaintext and each member hashes it itself.
   */
  readonly hashedPassword: string
  readonly noPassword: boolean
  readonly simpleToken: string
  readonly perm: Permission
}

/** The fields of all auth request messages. `key` and `rangeEnd` are stored in an `AuthRequest`'s `perm`. */
type AuthFields = Omit<AuthRequest, 'call'> & Pick<Permission, 'key' | 'rangeEnd'>
type AuthField = keyof AuthFields

/** Declares each field, given its number, which differs between calls. */
const FIELDS: { readonly [Key in AuthField]: (number: number) => pb.Property<AuthFields[Key]> } = {
  name: (number) => pb.implicit(number, 'name', pb.string),
  role: (number) => pb.implicit(number, 'role', pb.string),
  password: (number) => pb.implicit(number, 'password', pb.string),
  hashedPassword: (number) => pb.implicit(number, 'hashedPassword', pb.string),
  noPassword: (number) => pb.required(number, 'options', USER_ADD_OPTIONS_SCHEMA),
  simpleToken: (number) => pb.implicit(number, 'simple_token', pb.string),
  perm: (number) => pb.required(number, 'perm', PERMISSION_SCHEMA),
  key: (number) => pb.implicit(number, 'key', pb.bytes),
  rangeEnd: (number) => pb.implicit(number, 'range_end', pb.bytes),
}

/** For each auth call, its field number in InternalRaftRequest and its own fields, numbered from 1. */
const CALLS = {
  auth_enable: [1000, []],
  auth_disable: [1011, []],
  authenticate: [1012, ['name', 'password', 'simpleToken']],
  auth_status: [1013, []],
  auth_user_add: [1100, ['name', 'password', 'noPassword', 'hashedPassword']],
  auth_user_delete: [1101, ['name']],
  auth_user_get: [1102, ['name']],
  auth_user_change_password: [1103, ['name', 'password', 'hashedPassword']],
  auth_user_grant_role: [1104, ['name', 'role']],
  auth_user_revoke_role: [1105, ['name', 'role']],
  auth_user_list: [1106, []],
  auth_role_list: [1107, []],
  auth_role_add: [1200, ['name']],
  auth_role_delete: [1201, ['name']],
  auth_role_get: [1202, ['name']],
  auth_role_grant_permission: [1203, ['name', 'perm']],
  auth_role_revoke_permission: [1204, ['name', 'key', 'rangeEnd']],
} as const satisfies Readonly<Record<string, readonly [field: number, parts: readonly AuthField[]]>>

export type AuthRpcName = keyof typeof CALLS
export const AUTH_RPC_PROTO_FIELDS = Object.entries(CALLS) as readonly (readonly [
  AuthRpcName,
  readonly [field: number, parts: readonly AuthField[]],
])[]

export function createAuthRequest(
  call: AuthRpcName,
  fields: Partial<Omit<AuthRequest, 'call'>> = {},
): AuthRequest {
  return {
    name: '',
    role: '',
    password: '',
    hashedPassword: '',
    noPassword: false,
    simpleToken: '',
    perm: PERMISSION_SCHEMA.zero,
    ...fields,
    call,
  }
}

/** The fields of InternalRaftRequest that hold auth requests. */
export const AUTH_REQUEST_ONEOF = pb.oneof<AuthRequest>(
  AUTH_RPC_PROTO_FIELDS.map(([call, [number, fields]]) =>
    pb.variant(number, call, callSchema(fields), {
      wrap: ({ perm = PERMISSION_SCHEMA.zero, key = perm.key, rangeEnd = perm.rangeEnd, ...rest }) =>
        createAuthRequest(call, { ...rest, perm: { ...perm, key, rangeEnd } }),
      unwrap: (request: AuthRequest) => (request.call === call ? { ...request, ...request.perm } : undefined),
    }),
  ),
)

/** Returns the schema of a message that has the given fields, numbered from 1. */
function callSchema(fields: readonly AuthField[]): pb.Schema<Partial<AuthFields>> {
  return pb.message<object>(Object.fromEntries(fields.map((field, i) => [field, FIELDS[field](i + 1)])))
}
