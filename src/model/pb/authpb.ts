import { NO_BYTES, textOf, utf8 } from '../../base/bytes.ts'
import type { WireReader, FieldWriter } from './wire.ts'

/** Who there is and what he may do, as the backend keeps it (authpb). */

/** In wire order. */
export const PERMISSION_TYPES = ['READ', 'WRITE', 'READWRITE'] as const
export type PermissionType = (typeof PERMISSION_TYPES)[number]

export interface Permission {
  readonly permType: PermissionType
  readonly key: Uint8Array
  /** Empty: the one key. `\0`: every key from `key` on. */
  readonly rangeEnd: Uint8Array
}

export interface User {
  readonly name: string
  /** The hash; '' when he has none. */
  readonly password: string
  /** By name, bytewise. */
  readonly roles: readonly string[]
  /** He is known by his certificate alone. */
  readonly noPassword: boolean
}

export interface AuthRole {
  readonly name: string
  /** By key, bytewise. */
  readonly permissions: readonly Permission[]
}

export const NO_PERMISSION: Permission = { permType: 'READ', key: NO_BYTES, rangeEnd: NO_BYTES }

export function writeUser(out: FieldWriter, { name, password, roles, noPassword }: User): void {
  out.stringIfSet(1, name).bytesIfSet(2, utf8(password))
  for (const role of roles) out.string(3, role)
  out.record(4, writeOptions, noPassword)
}

export function readUser(fields: WireReader): User {
  let user: User = { name: '', password: '', roles: [], noPassword: false }
  while (fields.next()) {
    if (fields.field === 1) user = { ...user, name: fields.string() }
    else if (fields.field === 2) user = { ...user, password: textOf(fields.bytes()) }
    else if (fields.field === 3) user = { ...user, roles: [...user.roles, fields.string()] }
    else if (fields.field === 4) user = { ...user, noPassword: fields.record(readOptions) }
    else fields.skip()
  }
  return user
}

export function writeRole(out: FieldWriter, { name, permissions }: AuthRole): void {
  out.stringIfSet(1, name).records(2, writePermission, permissions)
}

export function readRole(fields: WireReader): AuthRole {
  let name = ''
  const permissions: Permission[] = []
  while (fields.next()) {
    if (fields.field === 1) name = fields.string()
    else if (fields.field === 2) permissions.push(fields.record(readPermission))
    else fields.skip()
  }
  return { name, permissions }
}

export function writePermission(out: FieldWriter, { permType, key, rangeEnd }: Permission): void {
  out.numberIfSet(1, PERMISSION_TYPES.indexOf(permType)).bytesIfSet(2, key).bytesIfSet(3, rangeEnd)
}

export function readPermission(fields: WireReader): Permission {
  let { permType, key, rangeEnd } = NO_PERMISSION
  while (fields.next()) {
    if (fields.field === 1) permType = fields.oneOf(PERMISSION_TYPES)
    else if (fields.field === 2) key = fields.bytes()
    else if (fields.field === 3) rangeEnd = fields.bytes()
    else fields.skip()
  }
  return { permType, key, rangeEnd }
}

/** authpb.UserAddOptions, of which there is one. */
export function writeOptions(out: FieldWriter, noPassword: boolean): void {
  out.boolIfSet(1, noPassword)
}

export function readOptions(fields: WireReader): boolean {
  let noPassword = false
  while (fields.next()) {
    if (fields.field === 1) noPassword = fields.bool()
    else fields.skip()
  }
  return noPassword
}
