import {
  EMPTY_PERMISSION,
  type Permission,
  readUserAddOptionsProto,
  readPermissionProto,
  writeUserAddOptionsProto,
  writePermissionProto,
} from './authpb.ts'
import type { ProtoWireReader, ProtoFieldWriter } from './wire.ts'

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

/** A field of an auth request message. `key` and `rangeEnd` refer to those of `perm`. */
type AuthField = Exclude<keyof AuthRequest, 'call'> | 'key' | 'rangeEnd'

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
    perm: EMPTY_PERMISSION,
    ...fields,
    call,
  }
}

/** Writes an auth request as a field of the enclosing InternalRaftRequest. */
export function writeAuthRequestProto(out: ProtoFieldWriter, request: AuthRequest): void {
  const [field, parts] = CALLS[request.call]
  out.record(field, writeParts(parts), request)
}

/** Reads the current field of an InternalRaftRequest as an auth request, or returns null if it is not one. */
export function readAuthRequestProto(fields: ProtoWireReader): AuthRequest | null {
  const found = AUTH_RPC_PROTO_FIELDS.find(([, [field]]) => field === fields.field)
  return found === undefined ? null : fields.record((inner) => readParts(inner, found[0], found[1][1]))
}

function writeParts(parts: readonly AuthField[]): (out: ProtoFieldWriter, request: AuthRequest) => void {
  return (out, request) => {
    for (const [i, part] of parts.entries()) {
      if (part === 'noPassword') out.record(i + 1, writeUserAddOptionsProto, request.noPassword)
      else if (part === 'perm') out.record(i + 1, writePermissionProto, request.perm)
      else if (part === 'key' || part === 'rangeEnd') out.bytesIfSet(i + 1, request.perm[part])
      else out.stringIfSet(i + 1, request[part])
    }
  }
}

function readParts(fields: ProtoWireReader, call: AuthRpcName, parts: readonly AuthField[]): AuthRequest {
  let request = createAuthRequest(call)
  while (fields.next()) {
    const part = parts[fields.field - 1]
    if (part === undefined) fields.skip()
    else if (part === 'noPassword')
      request = { ...request, noPassword: fields.record(readUserAddOptionsProto) }
    else if (part === 'perm') request = { ...request, perm: fields.record(readPermissionProto) }
    else if (part === 'key' || part === 'rangeEnd')
      request = { ...request, perm: { ...request.perm, [part]: fields.bytes() } }
    else request = { ...request, [part]: fields.string() }
  }
  return request
}
