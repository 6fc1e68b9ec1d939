import { NO_BYTES, utf8 } from '../../../base/bytes.ts'
import { ID_NONE, parseId64, type Id64 } from '../../../base/id64.ts'
import type { Asker } from '../../../model/pb/etcdserverpb.ts'
import type { ClientRequest } from '../../../model/input/client-request.ts'
import { endOfSpan } from '../../../model/input/key-span.ts'
import type { AuthFacts, ReleaseFacts } from '../../../model/releases/releases.ts'
import { refusesAdmin, refusesKeys } from '../auth/permits.ts'
import { bytesOfKey } from '../../mvcc/key-range.ts'
import type { ServerRequest } from '../server-host.ts'
import type { ServerState } from '../server-state.ts'
import { askerOf } from './asker.ts'
import { ERRORS } from './errors.ts'

type Verb = ClientRequest['verb']
/** Everybody, whoever says who he is, or only who has the role root. */
type Circle = 'all' | 'users' | 'root'

/**
 * Who may ask at all, since the bug `answers-everybody` is mended, and before. What does not stand here is judged when its entry is applied, or
 * when it is read.
 */
const MAY_ASK: Readonly<Partial<Record<Verb, readonly [now: Circle, before: Circle]>>> = {
  defragment: ['root', 'root'],
  snapshot: ['root', 'root'],
  'hash-kv': ['root', 'root'],
  downgrade: ['root', 'root'],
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

/** Why a member does not even look at a request while auth is on; null when it does. */
export function refusesCall(server: ServerState, asked: ServerRequest): string | null {
  const { api, options } = server
  const { what, via } = asked
  // Whoever passed it on has asked already.
  if (!api.auth.enabled || via !== null || what.verb === 'authenticate') return null
  const asker = askerOf(api, asked)
  if (typeof asker === 'string') return asker
  switch (circleOf(what, options.etcd)) {
    case 'all':
      return null
    case 'users':
      return asker.username === '' ? ERRORS.userEmpty : refusesLeases(server, asker, what)
    case 'root': {
      const refusal = refusesAdmin(api.auth, asker)
      return refusal === null ? null : inWords(refusal, what.verb, options.etcd.auth)
    }
  }
}

function circleOf(what: ClientRequest, etcd: ReleaseFacts): Circle {
  const { verb } = what
  if (verb === 'status' && etcd.has('status-for-root')) return 'root'
  if ((verb === 'member-list' || verb === 'alarm-list') && etcd.has('lists-for-root')) return 'root'
  if (verb === 'move-leader' && etcd.auth.guardsHandOver) return 'root'
  if (verb === 'lease-timetolive' && what.keys && !etcd.has('tells-keys-of-lease')) return 'users'
  const [now, before] = MAY_ASK[verb] ?? ['all', 'all']
  return etcd.has('answers-everybody') ? before : now
}

/** Older servers say some refusals in the words of their users' store; and etcdctl shows what ends a stream as it comes. */
function inWords(refusal: string, verb: Verb, { translatesRefusals }: AuthFacts): string {
  if (translatesRefusals) return verb === 'snapshot' ? withCode(refusal) : refusal
  if (!['defragment', 'snapshot', 'hash-kv'].includes(verb)) return refusal
  return refusal.replace('etcdserver:', 'rpc error: code = Unknown desc = auth:')
}

/** Who may not touch the keys of a lease may not touch the lease. */
function refusesLeases({ api }: ServerState, asker: Asker, what: ClientRequest): string | null {
  const { auth, lessor } = api
  if (refusesAdmin(auth, asker) === null) return null
  const keysOf = (id: Id64): readonly string[] => [...(lessor.lookup(id)?.keys ?? [])]
  const refuses = (keys: readonly string[], wanted: 'READ' | 'WRITE'): string | null => {
    const refusals = keys.map((key) => refusesKeys(auth, asker, wanted, bytesOfKey(key), NO_BYTES))
    return refusals.find((refusal) => refusal !== null) ?? null
  }
  switch (what.verb) {
    case 'lease-keep-alive':
      return refuses(keysOf(parseId64(what.id) ?? ID_NONE), 'WRITE')
    case 'lease-timetolive':
      return what.keys ? refuses(keysOf(parseId64(what.id) ?? ID_NONE), 'READ') : null
    case 'lease-list':
      return refuses(
        lessor.all.flatMap(({ id }) => keysOf(id)),
        'READ',
      )
    default:
      return null
  }
}

/** Why a watch is not opened, as its answer says it. */
export function refusesWatch(
  { api, options: { etcd } }: ServerState,
  asked: ServerRequest,
  { key, span, revision }: Extract<ClientRequest, { readonly verb: 'watch' }>,
): string | null {
  if (revision < 0 && !etcd.has('watches-below-zero')) return ERRORS.compacted
  if (!api.auth.enabled) return null
  const asker = askerOf(api, asked)
  const start = key === '' ? Uint8Array.of(0) : utf8(key)
  const end = endOfSpan(key, span)
  const judged = end.length === 1 && end[0] === 0 && etcd.has('watches-beyond-key') ? NO_BYTES : end
  const refusal = typeof asker === 'string' ? asker : refusesKeys(api.auth, asker, 'READ', start, judged)
  return refusal === null ? null : withCode(refusal)
}

function withCode(refusal: string): string {
  return `rpc error: code = ${CODES[refusal] ?? 'Unknown'} desc = ${refusal}`
}

const CODES: Readonly<Record<string, string>> = {
  [ERRORS.userEmpty]: 'InvalidArgument',
  [ERRORS.oldAuthRevision]: 'InvalidArgument',
  [ERRORS.badToken]: 'Unauthenticated',
  [ERRORS.permissionDenied]: 'PermissionDenied',
}
