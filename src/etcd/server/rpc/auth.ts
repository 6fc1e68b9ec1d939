import { sha256 } from '@noble/hashes/sha2.js'

import { base64 } from '../../../base/base64.ts'
import { bcryptMatches } from '../../../base/bcrypt.ts'
import { NO_BYTES, utf8 } from '../../../base/bytes.ts'
import type { Id64 } from '../../../base/id64.ts'
import { authRequest, type AuthCall, type AuthRequest } from '../../../model/pb/auth-request.ts'
import type { Permission } from '../../../model/pb/authpb.ts'
import type { ApiResponse } from '../../../model/pb/rpcpb.ts'
import type { ClientAuth as AuthText } from '../../../model/input/client-request.ts'
import { endOfSpan } from '../../../model/input/key-span.ts'
import { ROOT } from '../auth/auth-store.ts'
import { hashOf } from '../auth/password.ts'
import { failure, type ServerHost, type ServerRequest } from '../server-host.ts'
import type { ServerState } from '../server-state.ts'
import { ERRORS } from './errors.ts'
import { proposeRequest } from './propose-request.ts'

const CALLS: Readonly<Record<AuthText['verb'], AuthCall>> = {
  'auth-enable': 'auth_enable',
  'auth-disable': 'auth_disable',
  'auth-status': 'auth_status',
  authenticate: 'authenticate',
  'user-list': 'auth_user_list',
  'user-add': 'auth_user_add',
  'user-get': 'auth_user_get',
  'user-delete': 'auth_user_delete',
  'user-passwd': 'auth_user_change_password',
  'user-grant-role': 'auth_user_grant_role',
  'user-revoke-role': 'auth_user_revoke_role',
  'role-list': 'auth_role_list',
  'role-add': 'auth_role_add',
  'role-get': 'auth_role_get',
  'role-delete': 'auth_role_delete',
  'role-grant-permission': 'auth_role_grant_permission',
  'role-revoke-permission': 'auth_role_revoke_permission',
}

/** Bytes that bcrypt looks at; older servers pass over the rest. */
const PASSWORD_MOST = 72

/** Questions about users go through the log, too. */
export function serveAuth(
  server: ServerState,
  asked: ServerRequest,
  what: Exclude<AuthText, { readonly verb: 'authenticate' }>,
  host: ServerHost,
): void {
  const { hashesWhereAsked } = server.options.etcd.auth
  const isTooLong = hashesWhereAsked && 'password' in what && utf8(what.password).length > PASSWORD_MOST
  const request = hashed(server, requestOf(what))
  proposeRequest(server, asked, isTooLong ? ERRORS.passwordTooLong : null, { auth: request }, host)
}

/** This member knows what a quorum knows: the password is compared, and every member hears of the token. */
export function authenticate(
  server: ServerState,
  asked: ServerRequest,
  { name, password }: Extract<AuthText, { readonly verb: 'authenticate' }>,
  host: ServerHost,
): void {
  const { auth } = server.api
  const user = auth.users.get(name)
  const refuse = (why: string): void => host.answer(asked.request, failure(why))
  if (!auth.enabled) return refuse(ERRORS.authNotEnabled)
  if (user?.noPassword === true) return refuse(ERRORS.noPasswordUser)
  if (user === undefined || !bcryptMatches(password, user.password)) return refuse(ERRORS.authFailed)
  const simpleToken = tokenOf(server.ids.state)
  proposeRequest(server, asked, null, { auth: authRequest('authenticate', { name, simpleToken }) }, host)
}

/** What follows in a server that runs: tokens are handed out and taken back, and whether auth is on is durable at once. */
export function authApplied(
  server: ServerState,
  { call, name }: AuthRequest,
  response: ApiResponse,
  host: ServerHost,
): ApiResponse {
  const { api, options } = server
  if (response.kind === 'authenticate') {
    const token = `${response.token}.${server.applied}`
    api.tokens = new Map(api.tokens).set(token, name)
    return { ...response, token }
  }
  if (response.kind === 'role-get' && name === ROOT && options.etcd.auth.tellsRootsKeys) {
    return { ...response, permissions: [EVERYTHING] }
  }
  if (call === 'auth_user_delete' || call === 'auth_user_change_password')
    api.tokens = new Map([...api.tokens].filter(([, user]) => user !== name))
  if (call === 'auth_disable') api.tokens = new Map()
  if (call === 'auth_disable' || call === 'auth_enable') server.backend.forceCommit(server.stored, host)
  return response
}

const EVERYTHING: Permission = { permType: 'READWRITE', key: NO_BYTES, rangeEnd: Uint8Array.of(0) }

function requestOf(what: AuthText): AuthRequest {
  const { verb, ...fields } = what
  if (!('key' in fields)) return authRequest(CALLS[verb], fields)
  const { name, key, span } = fields
  const permType = 'permission' in fields ? fields.permission : 'READ'
  return authRequest(CALLS[verb], {
    name,
    perm: { permType, key: utf8(key), rangeEnd: endOfSpan(key, span) },
  })
}

function hashed({ options, ids }: ServerState, request: AuthRequest): AuthRequest {
  const { password, noPassword } = request
  if (!options.etcd.auth.hashesWhereAsked || noPassword || password === '') return request
  const hash = hashOf(password, `${options.id} ${ids.state}`)
  return { ...request, password: '', hashedPassword: base64(utf8(hash)) }
}

const LETTERS = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ'

/** 16 letters that are no other token's; etcd draws them. */
function tokenOf(id: Id64): string {
  const bytes = sha256(utf8(id)).subarray(0, 16)
  return Array.from(bytes, (byte) => LETTERS.charAt(byte % LETTERS.length)).join('')
}
