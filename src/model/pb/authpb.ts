import { EMPTY_BYTES, decodeUtf8, encodeUtf8 } from '../../base/bytes.ts'
import type { ProtoWireReader, ProtoFieldWriter } from './wire.ts'

/** Users, roles and permissions as stored in etcd's backend (authpb). */

/** Permission types in protobuf enum order. */
export const PERMISSION_TYPES = ['READ', 'WRITE', 'READWRITE'] as const
export type PermissionType = (typeof PERMISSION_TYPES)[number]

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

export const EMPTY_PERMISSION: Permission = { permType: 'READ', key: EMPTY_BYTES, rangeEnd: EMPTY_BYTES }

export function writeUserProto(out: ProtoFieldWriter, { name, password, roles, noPassword }: AuthUser): void {
  out.stringIfSet(1, name).bytesIfSet(2, encodeUtf8(password))
  for (const role of roles) out.string(3, role)
  out.record(4, writeUserAddOptionsProto, noPassword)
}

export function readUserProto(fields: ProtoWireReader): AuthUser {
  let user: AuthUser = { name: '', password: '', roles: [], noPassword: false }
  while (fields.next()) {
    if (fields.field === 1) user = { ...user, name: fields.string() }
    else if (fields.field === 2) user = { ...user, password: decodeUtf8(fields.bytes()) }
    else if (fields.field === 3) user = { ...user, roles: [...user.roles, fields.string()] }
    else if (fields.field === 4) user = { ...user, noPassword: fields.record(readUserAddOptionsProto) }
    else fields.skip()
  }
  return user
}

export function writeRoleProto(out: ProtoFieldWriter, { name, permissions }: AuthRole): void {
  out.stringIfSet(1, name).records(2, writePermissionProto, permissions)
}

export function readRoleProto(fields: ProtoWireReader): AuthRole {
  let name = ''
  const permissions: Permission[] = []
  while (fields.next()) {
    if (fields.field === 1) name = fields.string()
    else if (fields.field === 2) permissions.push(fields.record(readPermissionProto))
    else fields.skip()
  }
  return { name, permissions }
}

export function writePermissionProto(out: ProtoFieldWriter, { permType, key, rangeEnd }: Permission): void {
  out.numberIfSet(1, PERMISSION_TYPES.indexOf(permType)).bytesIfSet(2, key).bytesIfSet(3, rangeEnd)
}

export function readPermissionProto(fields: ProtoWireReader): Permission {
  let { permType, key, rangeEnd } = EMPTY_PERMISSION
  while (fields.next()) {
    if (fields.field === 1) permType = fields.oneOf(PERMISSION_TYPES)
    else if (fields.field === 2) key = fields.bytes()
    else if (fields.field === 3) rangeEnd = fields.bytes()
    else fields.skip()
  }
  return { permType, key, rangeEnd }
}

/** Writes authpb.UserAddOptions, whose only field is `no_password`. */
export function writeUserAddOptionsProto(out: ProtoFieldWriter, noPassword: boolean): void {
  out.boolIfSet(1, noPassword)
}

export function readUserAddOptionsProto(fields: ProtoWireReader): boolean {
  let noPassword = false
  while (fields.next()) {
    if (fields.field === 1) noPassword = fields.bool()
    else fields.skip()
  }
  return noPassword
}
