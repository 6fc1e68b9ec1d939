import { EMPTY_BYTES, encodeUtf8, fromBinaryString } from '../../../base/bytes.ts'
import { ID_NONE, parseId64, type Id64 } from '../../../base/id64.ts'
import { type AuthInfo, ANONYMOUS_AUTH_INFO } from '../../pb/etcdserverpb.ts'
import { type ClientRequest, rangeEndForKeyOption } from '../../../model/input/client-request.ts'
import type { ReleaseAuthBehavior, ReleaseBehavior } from '../../../model/releases/releases.ts'
import { checkAdminPermission, checkKeyPermission } from '../auth/permissions.ts'
import type { ServerRequest } from '../server-host.ts'
import type { ServerState } from '../server-state.ts'
import { RPC_ERRORS } from './errors.ts'
import type { ClientApiState } from './api-state.ts'

type Verb = ClientRequest['verb']
/** The callers allowed to use an RPC: anyone, any authenticated user, or only users with the root role. */
type AccessLevel = 'all' | 'users' | 'root'

/**
 * The access level of each RPC, after and before the fix for the `missing-auth-checks` bug. RPCs that are not listed are
 * authorized when they are applied or read.
 */
const RPC_ACCESS_LEVELS: Readonly<Partial<Record<Verb, readonly [now: AccessLevel, before: AccessLevel]>>> = {
  defragment: ['root', 'root'],
  snapshot: ['root', 'root'],
  'hash-kv': ['root', 'root'],
  'member-add': ['root', 'root'],
  'member-remove': ['root', 'root'],
  'member-update': ['root', 'root'],
  'member-promote': ['root', 'root'],
  'move-leader': ['root', 'all'],
  'alarm-disarm': ['root', 'all'],
  compaction: ['root', 'all'],
  status: ['users', 'all'],
  'alarm-list': ['users', 'all'],
  'member-list': ['users', 'all'],
  'lease-grant': ['users', 'all'],
  'lease-revoke': ['users', 'all'],
  'lease-timetolive': ['users', 'all'],
  'lease-list': ['users', 'all'],
  'lease-keep-alive': ['users', 'all'],
}

/** Checks whether the caller may use an RPC at all while auth is enabled. Returns etcd's error message, or null. */
export function checkRpcAccess(server: ServerState, incoming: ServerRequest): string | null {
  const { api, options } = server
  const { what, via } = incoming
  // The member that forwarded the request has already checked it.
  if (!api.auth.enabled || via !== null || what.verb === 'authenticate') return null
  // A bad token never fails a watch stream. `checkWatchAccess` cancels only the new watch.
  if (what.verb === 'watch' || what.verb === 'watch-progress') return null
  const caller = identifyCaller(api, incoming)
  if (typeof caller === 'string') return caller
  switch (requiredAccessLevel(what, options.etcd)) {
    case 'all':
      return null
    case 'users':
      return caller.username === '' ? RPC_ERRORS.userEmpty : checkLeaseKeyAccess(server, caller, what)
    case 'root': {
      const error = checkAdminPermission(api.auth, caller)
      return error === null ? null : toClientError(error, what.verb, options.etcd.auth)
    }
  }
}

function requiredAccessLevel(what: ClientRequest, etcd: ReleaseBehavior): AccessLevel {
  const { verb } = what
  if (verb === 'status' && etcd.has('status-requires-root')) return 'root'
  if ((verb === 'member-list' || verb === 'alarm-list') && etcd.has('list-requires-root')) return 'root'
  if (verb === 'move-leader' && etcd.auth.moveLeaderNeedsRoot) return 'root'
  if (verb === 'lease-timetolive' && what.keys && !etcd.has('leaks-lease-keys')) return 'users'
  const [now, before] = RPC_ACCESS_LEVELS[verb] ?? ['all', 'all']
  return etcd.has('missing-auth-checks') ? before : now
}

/**
 * Adapts an auth error to what the client sees. Older servers leak the auth store's own wording, and etcdctl prints
 * stream errors with their gRPC code.
 */
function toClientError(error: string, verb: Verb, { translatesAuthErrors }: ReleaseAuthBehavior): string {
  if (translatesAuthErrors) return verb === 'snapshot' ? withGrpcCode(error) : error
  if (!['defragment', 'snapshot', 'hash-kv'].includes(verb)) return error
  return error.replace('etcdserver:', 'rpc error: code = Unknown desc = auth:')
}

/**
 * Checks that the caller has access to every key attached to the leases in a request. Returns the error message, or
 * null.
 */
function checkLeaseKeyAccess({ api }: ServerState, caller: AuthInfo, what: ClientRequest): string | null {
  const { auth, lessor } = api
  if (checkAdminPermission(auth, caller) === null) return null
  const keysOf = (id: Id64): readonly string[] => [...(lessor.lookup(id)?.keys ?? [])]
  const checkKeys = (keys: readonly string[], access: 'READ' | 'WRITE'): string | null => {
    const errors = keys.map((key) =>
      checkKeyPermission(auth, caller, access, fromBinaryString(key), EMPTY_BYTES),
    )
    return errors.find((error) => error !== null) ?? null
  }
  switch (what.verb) {
    case 'lease-keep-alive':
      return checkKeys(keysOf(parseId64(what.id) ?? ID_NONE), 'WRITE')
    case 'lease-timetolive':
      return what.keys ? checkKeys(keysOf(parseId64(what.id) ?? ID_NONE), 'READ') : null
    case 'lease-list':
      return checkKeys(
        lessor.all.flatMap(({ id }) => keysOf(id)),
        'READ',
      )
    default:
      return null
  }
}

/** Checks whether a watch may be created. Returns the cancel reason for the response, or null. */
export function checkWatchAccess(
  { api, options: { etcd } }: ServerState,
  incoming: ServerRequest,
  { key, span, revision }: Extract<ClientRequest, { readonly verb: 'watch' }>,
): string | null {
  if (revision < 0 && !etcd.has('watches-negative-revision')) return RPC_ERRORS.compacted
  if (!api.auth.enabled) return null
  const caller = identifyCaller(api, incoming)
  const start = key === '' ? Uint8Array.of(0) : encodeUtf8(key)
  const end = rangeEndForKeyOption(key, span)
  const checkedEnd = end.length === 1 && end[0] === 0 && etcd.has('watches-beyond-key') ? EMPTY_BYTES : end
  const error =
    typeof caller === 'string' ? caller : checkKeyPermission(api.auth, caller, 'READ', start, checkedEnd)
  return error === null ? null : withGrpcCode(error)
}

function withGrpcCode(error: string): string {
  return `rpc error: code = ${GRPC_CODES[error] ?? 'Unknown'} desc = ${error}`
}

const GRPC_CODES: Readonly<Record<string, string>> = {
  [RPC_ERRORS.userEmpty]: 'InvalidArgument',
  [RPC_ERRORS.oldAuthRevision]: 'InvalidArgument',
  [RPC_ERRORS.badToken]: 'Unauthenticated',
  [RPC_ERRORS.permissionDenied]: 'PermissionDenied',
}

/**
 * Resolves a request's auth token to the calling user. Returns etcd's error message if this process does not know the
 * token.
 */
export function identifyCaller(
  { auth, tokens }: ClientApiState,
  { token }: ServerRequest,
): AuthInfo | string {
  if (!auth.enabled || token === null) return ANONYMOUS_AUTH_INFO
  const username = tokens.get(token)?.username
  return username === undefined ? RPC_ERRORS.badToken : { username, authRevision: auth.revision }
}
