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

export const PERMISSION_SCHEMA = pb.message<Permission>({
  permType: pb.implicit(1, 'permType', pb.enumOf(PERMISSION_TYPES)),
  key: pb.implicit(2, 'key', pb.bytes),
  rangeEnd: pb.implicit(3, 'range_end', pb.bytes),
})

/** authpb.UserAddOptions, represented by its only field. */
export const USER_ADD_OPTIONS_SCHEMA = pb.mapped(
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
