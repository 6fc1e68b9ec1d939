import {
  NO_PERMISSION,
  type Permission,
  readOptions,
  readPermission,
  writeOptions,
  writePermission,
} from './authpb.ts'
import type { WireReader, FieldWriter } from './wire.ts'

/** What an entry of the log asks of the users and roles. What its call has no use for is at its zero. */
export interface AuthRequest {
  readonly call: AuthCall
  /** Of the user or role that it is about. */
  readonly name: string
  /** That the user `name` gets, or loses. */
  readonly role: string
  readonly password: string
  /** In base64. Up to 3.4 it is empty: the password itself is in the log, and each member makes a hash of its own. */
  readonly hashedPassword: string
  readonly noPassword: boolean
  readonly simpleToken: string
  readonly perm: Permission
}

/** A field of one of them, by its number from 1 on. `key` and `rangeEnd` are those of `perm`. */
type Part = Exclude<keyof AuthRequest, 'call'> | 'key' | 'rangeEnd'

/** The field of an InternalRaftRequest that holds it, and what that record holds. */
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
} as const satisfies Readonly<Record<string, readonly [field: number, parts: readonly Part[]]>>

export type AuthCall = keyof typeof CALLS
export const AUTH_CALLS = Object.entries(CALLS) as readonly (readonly [
  AuthCall,
  readonly [field: number, parts: readonly Part[]],
])[]

export function authRequest(call: AuthCall, fields: Partial<Omit<AuthRequest, 'call'>> = {}): AuthRequest {
  return {
    name: '',
    role: '',
    password: '',
    hashedPassword: '',
    noPassword: false,
    simpleToken: '',
    perm: NO_PERMISSION,
    ...fields,
    call,
  }
}

/** As a field of the InternalRaftRequest that it is a part of. */
export function writeAuthRequest(out: FieldWriter, request: AuthRequest): void {
  const [field, parts] = CALLS[request.call]
  out.record(field, writeParts(parts), request)
}

/** null: the field is none of these. */
export function readAuthRequest(fields: WireReader): AuthRequest | null {
  const found = AUTH_CALLS.find(([, [field]]) => field === fields.field)
  return found === undefined ? null : fields.record((inner) => readParts(inner, found[0], found[1][1]))
}

function writeParts(parts: readonly Part[]): (out: FieldWriter, request: AuthRequest) => void {
  return (out, request) => {
    for (const [i, part] of parts.entries()) {
      if (part === 'noPassword') out.record(i + 1, writeOptions, request.noPassword)
      else if (part === 'perm') out.record(i + 1, writePermission, request.perm)
      else if (part === 'key' || part === 'rangeEnd') out.bytesIfSet(i + 1, request.perm[part])
      else out.stringIfSet(i + 1, request[part])
    }
  }
}

function readParts(fields: WireReader, call: AuthCall, parts: readonly Part[]): AuthRequest {
  let request = authRequest(call)
  while (fields.next()) {
    const part = parts[fields.field - 1]
    if (part === undefined) fields.skip()
    else if (part === 'noPassword') request = { ...request, noPassword: fields.record(readOptions) }
    else if (part === 'perm') request = { ...request, perm: fields.record(readPermission) }
    else if (part === 'key' || part === 'rangeEnd')
      request = { ...request, perm: { ...request.perm, [part]: fields.bytes() } }
    else request = { ...request, [part]: fields.string() }
  }
  return request
}
