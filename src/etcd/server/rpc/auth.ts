import { base64 } from '@scure/base'
import { sha256 } from '@noble/hashes/sha2.js'

import { bcryptMatches } from '../../../base/bcrypt.ts'
import { EMPTY_BYTES, encodeUtf8 } from '../../../base/bytes.ts'
import type { Id64 } from '../../../base/id64.ts'
import { createAuthRequest, type AuthRpcName, type AuthRequest, type Permission } from '../../pb/authpb.ts'
import type { ApiResponse } from '../../pb/rpcpb.ts'
import {
  type ClientAuthRequest as AuthText,
  rangeEndForKeyOption,
} from '../../../model/input/client-request.ts'
import type { SimMicros } from '../../../model/position.ts'
import { ROOT_USER_AND_ROLE, hashPassword } from '../auth/auth-store.ts'
import { errorResponse, type ServerHost, type ServerRequest } from '../server-host.ts'
import type { ServerState } from '../server-state.ts'
import { RPC_ERRORS } from './errors.ts'
import { proposeRequest } from './propose-request.ts'

const CALLS: Readonly<Record<AuthText['verb'], AuthRpcName>> = {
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

/** bcrypt's input limit in bytes. Older servers silently ignore the rest of a password. */
const MAX_PASSWORD_BYTES = 72

/** Serves a user, role or auth RPC. All of them go through the Raft log, even read-only ones. */
export function serveAuth(
  server: ServerState,
  incoming: ServerRequest,
  authReq: Exclude<AuthText, { readonly verb: 'authenticate' }>,
  host: ServerHost,
): void {
  const { hashesBeforeProposal } = server.options.etcd.auth
  const isTooLong =
    hashesBeforeProposal && 'password' in authReq && encodeUtf8(authReq.password).length > MAX_PASSWORD_BYTES
  const request = withHashedPassword(server, toAuthRequest(authReq))
  proposeRequest(server, incoming, isTooLong ? RPC_ERRORS.passwordTooLong : null, { auth: request }, host)
}

/**
 * Finishes an Authenticate RPC after its linearizable read: verifies the password and proposes a token, so that every
 * member learns it.
 */
export function serveAuthenticate(
  server: ServerState,
  incoming: ServerRequest,
  { name, password }: Extract<AuthText, { readonly verb: 'authenticate' }>,
  host: ServerHost,
): void {
  const { auth } = server.api
  const user = auth.users.get(name)
  const reject = (why: string): void => host.respond(incoming.request, errorResponse(why))
  if (!auth.enabled) return reject(RPC_ERRORS.authNotEnabled)
  if (user?.noPassword === true) return reject(RPC_ERRORS.noPasswordUser)
  if (user === undefined || !bcryptMatches(password, user.password)) return reject(RPC_ERRORS.authFailed)
  const simpleToken = deriveToken(server.ids.state)
  proposeRequest(
    server,
    incoming,
    null,
    { auth: createAuthRequest('authenticate', { name, simpleToken }) },
    host,
  )
}

/**
 * Handles the side effects of an applied auth request on a running server: issues or invalidates tokens, and commits
 * the backend when auth is switched on or off.
 */
export function afterAuthApplied(
  server: ServerState,
  { call, name }: AuthRequest,
  response: ApiResponse,
  host: ServerHost,
): ApiResponse {
  const { api, options } = server
  if (response.kind === 'authenticate') {
    const token = `${response.token}.${server.applied}`
    api.tokens = new Map(api.tokens).set(token, { username: name, usedAt: host.now })
    return { ...response, token }
  }
  if (
    response.kind === 'role-get' &&
    name === ROOT_USER_AND_ROLE &&
    options.etcd.auth.reportsRootPermissions
  ) {
    return { ...response, permissions: [ALL_KEYS_PERMISSION] }
  }
  if (call === 'auth_user_delete' || call === 'auth_user_change_password')
    api.tokens = new Map([...api.tokens].filter(([, { username }]) => username !== name))
  if (call === 'auth_disable') api.tokens = new Map()
  if (call === 'auth_disable' || call === 'auth_enable') server.backend.forceCommit(server.backendState, host)
  return response
}

/** DIFF(etcd): etcd lets any number of requests wait for their tokens. Here, those beyond this many are rejected. */
const MAX_AWAITING_TOKEN = 100

/**
 * Queues a request if this member has yet to apply the entry that issued its token, and returns whether it did (etcd's
 * `isValidSimpleToken`). A token ends with that entry's index.
 */
export function queueIfTokenUnapplied({ api, applied }: ServerState, incoming: ServerRequest): boolean {
  if (!api.auth.enabled || incoming.what.verb === 'authenticate') return false
  const index = Number(/^[^.]*\.(\d+)$/.exec(incoming.token ?? '')?.[1] ?? 0)
  if (index <= applied || api.awaitingToken.length >= MAX_AWAITING_TOKEN) return false
  api.awaitingToken = [...api.awaitingToken, { index, incoming }]
  return true
}

/** Removes the requests that no longer have to wait for their tokens from the queue, and returns them. */
export function dequeueAppliedTokens({ api, applied }: ServerState): readonly ServerRequest[] {
  const ready = api.awaitingToken.filter(({ index }) => index <= applied || !api.auth.enabled)
  if (ready.length > 0) api.awaitingToken = api.awaitingToken.filter((one) => !ready.includes(one))
  return ready.map(({ incoming }) => incoming)
}

/** etcd's default `--auth-token-ttl`. */
const TOKEN_TTL_MICROS = 300_000_000

/** Restarts a token's TTL on this member, or deletes the token if the TTL has expired since its last use. */
export function renewOrExpireToken({ api }: ServerState, token: string, now: SimMicros): void {
  const known = api.tokens.get(token)
  if (known === undefined) return
  const tokens = new Map(api.tokens)
  if (now - known.usedAt > TOKEN_TTL_MICROS) tokens.delete(token)
  else tokens.set(token, { ...known, usedAt: now })
  api.tokens = tokens
}

const ALL_KEYS_PERMISSION: Permission = {
  permType: 'READWRITE',
  key: EMPTY_BYTES,
  rangeEnd: Uint8Array.of(0),
}

function toAuthRequest(authReq: AuthText): AuthRequest {
  const { verb, ...fields } = authReq
  if (!('key' in fields)) return createAuthRequest(CALLS[verb], fields)
  const { name, key, span } = fields
  const permType = 'permission' in fields ? fields.permission : 'READ'
  return createAuthRequest(CALLS[verb], {
    name,
    perm: { permType, key: encodeUtf8(key), rangeEnd: rangeEndForKeyOption(key, span) },
  })
}

function withHashedPassword({ options, ids }: ServerState, request: AuthRequest): AuthRequest {
  const { password, noPassword } = request
  if (!options.etcd.auth.hashesBeforeProposal || noPassword || password === '') return request
  const hash = hashPassword(password, `${options.id} ${ids.state}`)
  return { ...request, password: '', hashedPassword: base64.encode(encodeUtf8(hash)) }
}

const LETTERS = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ'

/** Derives a unique 16-letter token from a request ID. etcd generates it randomly. */
function deriveToken(id: Id64): string {
  const bytes = sha256(encodeUtf8(id)).subarray(0, 16)
  return Array.from(bytes, (byte) => LETTERS.charAt(byte % LETTERS.length)).join('')
}
