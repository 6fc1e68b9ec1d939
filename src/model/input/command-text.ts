import { quote } from 'shlex'

import { toPrintableText } from '../../base/text.ts'
import { labelObjectKey, maskObjectValue, nameObjectWrite } from '../stored-objects.ts'
import {
  isPastRead,
  type ClientAuthRequest,
  type ClientRequest,
  type GetRequest,
  type KeyRangeOption,
  type ClientTxnRequest,
} from './client-request.ts'

/** The length at which a displayed command or value is cut. etcd accepts values of 1.5 MiB. */
export const MAX_DISPLAYED_LENGTH = 400

/** The key that etcdctl sends for an empty one, to start a range before every key. */
const FIRST_KEY = '\0'

/**
 * Like `formatRequestAsEtcdctl`, but short and printable whatever its keys and values are. Stored objects are masked,
 * and the API server's transaction reads `update Pod web`, with the namespace in the full form.
 */
export function formatRequestForDisplay(request: ClientRequest, form?: 'full'): string {
  const text =
    formatObjectWrite(request, form) ??
    (form === 'full' ? formatRequestAsEtcdctl : formatBriefly)(maskRequest(request))
  return toPrintableText(text, MAX_DISPLAYED_LENGTH)
}

/** Leaves out what says nothing: a transaction's empty parts, and the consistency of a read at a fixed revision. */
function formatBriefly(request: ClientRequest): string {
  if (request.verb === 'txn') return formatRequestAsEtcdctl(request).replace(/if -; then |; else -$/g, '')
  return formatRequestAsEtcdctl(isPastRead(request) ? { ...request, serializable: false } : request)
}

function formatObjectWrite(request: ClientRequest, form?: 'full'): string | null {
  if (request.verb !== 'txn' || request.compare.length > 1 || request.success.length > 1) return null
  const [guard, write] = [request.compare[0], request.success[0]]
  if (guard?.target !== 'MOD' || guard.result !== 'EQUAL') return null
  if (write?.verb !== 'put' && write?.verb !== 'del') return null
  const { key, verb } = write
  const name = nameObjectWrite(
    { key: guard.key, revision: Number(guard.value) },
    { key, isDelete: verb === 'del' },
  )
  return name && `${name} ${labelObjectKey(key, form)}`
}

function maskRequest<R extends ClientRequest>(request: R): R {
  const known: ClientRequest = request
  if (known.verb === 'put') return { ...request, value: maskObjectValue(known.key, known.value) }
  if (known.verb !== 'txn') return request
  return {
    ...request,
    compare: known.compare.map((one) =>
      one.target === 'VALUE' ? { ...one, value: maskObjectValue(one.key, one.value) } : one,
    ),
    success: known.success.map(maskRequest),
    failure: known.failure.map(maskRequest),
  }
}

/**
 * Like `formatRequestAsEtcdctl`, but quoted for a POSIX shell and for lab script. Use it for any text that may be run.
 * @param formatId Returns the word for a member's or a lease's hex ID.
 */
export function formatRequestForShell(
  request: ClientRequest,
  formatId: (hex: string) => string = quote,
): string {
  // A transaction's summary is not a list of arguments, so it is quoted as a whole.
  if (request.verb === 'txn') return `txn ${quote(txnText(request))}`
  // Every string of the request is quoted, at any depth. That leaves its verb and its other keywords unchanged.
  const quoteField = (name: string, value: unknown): unknown => {
    if (typeof value !== 'string' || (name === 'key' && value === FIRST_KEY)) return value
    return name === 'id' || name === 'lease' ? formatId(value) : quote(value)
  }
  return formatRequestAsEtcdctl(JSON.parse(JSON.stringify(request, quoteField)) as ClientRequest)
}

/** Formats a request as etcdctl arguments, such as `put a 1`, for reading. Nothing is quoted. */
export function formatRequestAsEtcdctl(request: ClientRequest): string {
  switch (request.verb) {
    case 'put':
      return [
        `put ${request.key}`,
        ...(request.ignoreValue === true ? ['--ignore-value'] : [request.value]),
        ...flag('lease', request.lease),
        ...boolFlag('prev-kv', request.prevKv),
        ...boolFlag('ignore-lease', request.ignoreLease),
      ].join(' ')
    case 'get':
      return getText(request)
    case 'del':
      return [`del ${keys(request.key, request.span)}`, ...boolFlag('prev-kv', request.prevKv)].join(' ')
    case 'txn':
      return `txn ${txnText(request)}`
    case 'member-add':
      return `member add ${request.name} --peer-urls=${request.peerURLs.join(',')}${request.learner ? ' --learner' : ''}`
    case 'member-remove':
      return `member remove ${request.id}`
    case 'member-update':
      return `member update ${request.id} --peer-urls=${request.peerURLs.join(',')}`
    case 'member-promote':
      return `member promote ${request.id}`
    case 'member-list':
      return 'member list'
    case 'lease-grant':
      return `lease grant ${request.ttl}`
    case 'lease-revoke':
      return `lease revoke ${request.id}`
    case 'lease-timetolive':
      return `lease timetolive ${request.id}${request.keys ? ' --keys' : ''}`
    case 'lease-list':
      return 'lease list'
    case 'lease-keep-alive':
      return `lease keep-alive ${request.id}${request.once ? ' --once' : ''}`
    case 'compaction':
      return `compaction ${request.revision}`
    case 'status':
      return 'endpoint status'
    case 'hash-kv':
      return `endpoint hashkv${request.revision > 0 ? ` --rev=${request.revision}` : ''}`
    case 'defragment':
      return 'defrag'
    case 'alarm-list':
      return 'alarm list'
    case 'alarm-disarm':
      return 'alarm disarm'
    case 'move-leader':
      return `move-leader ${request.id}`
    case 'snapshot':
      return `snapshot save ${request.path}`
    case 'watch':
      return [
        `watch ${keys(request.key, request.span)}`,
        ...(request.revision > 0 ? [`--rev=${request.revision}`] : []),
        ...boolFlag('prev-kv', request.prevKv || undefined),
      ].join(' ')
    case 'watch-progress':
      return 'progress'
    default:
      return authText(request)
  }
}

/** Formats an auth request, omitting passwords. */
function authText(request: ClientAuthRequest): string {
  return [
    request.verb.replace('-', ' '),
    ...('name' in request ? [request.name] : []),
    ...('role' in request ? [request.role] : []),
    ...('permission' in request ? [request.permission.toLowerCase()] : []),
    ...('key' in request ? [keys(request.key, request.span)] : []),
  ].join(' ')
}

function getText(request: GetRequest): string {
  return [
    `get ${keys(request.key, request.span)}`,
    ...(request.revision === undefined ? [] : [`--rev=${request.revision}`]),
    ...(request.limit === undefined ? [] : [`--limit=${request.limit}`]),
    ...flag('sort-by', request.sortTarget === 'MOD' ? 'MODIFY' : request.sortTarget),
    ...flag('order', request.sortOrder),
    ...boolFlag('keys-only', request.keysOnly),
    ...boolFlag('stream', request.streamed),
    ...(request.serializable ? ['--consistency=s'] : []),
  ].join(' ')
}

/** Maximum items shown per transaction list. A list can hold 128, but the result must fit on one line. */
const MAX_ITEMS_SHOWN = 6

/**
 * Formats a transaction as `if …; then …; else …`. This syntax is ours, because etcdctl reads transactions from stdin.
 */
function txnText({ compare, success, failure }: ClientTxnRequest): string {
  const operators = { EQUAL: '=', NOT_EQUAL: '!=', GREATER: '>', LESS: '<' } as const
  const tests = compare.map(
    ({ target, key, result, value }) => `${target.toLowerCase()}("${key}") ${operators[result]} "${value}"`,
  )
  const part = (word: string, items: readonly string[]): string => {
    const more = items.length > MAX_ITEMS_SHOWN ? [`… +${items.length - MAX_ITEMS_SHOWN}`] : []
    return `${word} ${items.length === 0 ? '-' : [...items.slice(0, MAX_ITEMS_SHOWN), ...more].join(', ')}`
  }
  return [
    part('if', tests),
    part('then', success.map(formatRequestAsEtcdctl)),
    part('else', failure.map(formatRequestAsEtcdctl)),
  ].join('; ')
}

function keys(key: string, span: KeyRangeOption | undefined): string {
  const first = key === FIRST_KEY || key === '' ? '""' : key
  if (span === undefined) return first
  return span.kind === 'to' ? `${first} ${span.end}` : `${first} --${span.kind}`
}

function flag(name: string, value: string | undefined): readonly string[] {
  return value === undefined ? [] : [`--${name}=${value}`]
}

function boolFlag(name: string, value: true | undefined): readonly string[] {
  return value === undefined ? [] : [`--${name}`]
}
