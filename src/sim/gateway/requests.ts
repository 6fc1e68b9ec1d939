import { equalBytes, textOf, utf8 } from '../../base/bytes.ts'
import { fromBase64 } from '../../base/from-base64.ts'
import { hexOf, id64 } from '../../base/id64.ts'
import { PERMISSION_TYPES } from '../../model/pb/authpb.ts'
import type {
  ClientRequest,
  DelRequest,
  GetRequest,
  KeySpan,
  ClientPut,
  TxnCompare,
  TxnOp,
  TxnRequest,
} from '../../model/input/client-request.ts'

/** No JSON, or a field of another type. DIFF(etcd): the words of Go's parsers for it are not known here. */
export class BadBody extends Error {}
/** DIFF(etcd): keys and values of a recording are text, so other bytes cannot be sent. */
export class NoText extends Error {}

/** Their answers are streams: each is a line, `{"result":…}`. */
export const STREAMS = ['watch', 'lease/keepalive']

/** The request that a body to `/v3/<route>` is; null for a route that is not here. Throws `BadBody` and `NoText`. */
export function requestOf(route: string, body: string): ClientRequest | null {
  const read = Object.hasOwn(ROUTES, route) ? ROUTES[route] : undefined
  if (read === undefined) return null
  let json: unknown
  try {
    // Ids are longer than a number is exact.
    json = JSON.parse(
      body.replace(/("(?:[^"\\]|\\.)*")|-?\d{15,}/g, (all, text?: string) => text ?? `"${all}"`) || '{}',
    )
  } catch {
    throw new BadBody(body)
  }
  return read(new Message(json))
}

/** A message as protobuf's JSON has it: a field has two spellings, and one that is absent is its zero. */
class Message {
  constructor(private readonly json: unknown) {}

  get(name: string): unknown {
    const fields = (this.json ?? {}) as Readonly<Record<string, unknown>>
    return (
      fields[name] ?? fields[name.replace(/_(.)/g, (_, letter: string) => letter.toUpperCase())] ?? undefined
    )
  }

  inner(name: string): Message {
    return new Message(this.get(name))
  }

  list(name: string): readonly unknown[] {
    const value = this.get(name) ?? []
    return Array.isArray(value) ? value : this.bad(name)
  }

  text(name: string): string {
    const value = this.get(name) ?? ''
    return typeof value === 'string' ? value : typeof value === 'number' ? String(value) : this.bad(name)
  }

  bytes(name: string): string {
    const bytes = fromBase64(this.text(name)) ?? this.bad(name)
    const text = textOf(bytes)
    if (!equalBytes(utf8(text), bytes)) throw new NoText(this.text(name))
    return text
  }

  whole(name: string): bigint {
    return /^(-?\d+)?$/.test(this.text(name)) ? BigInt(this.text(name)) : this.bad(name)
  }

  number(name: string): number {
    return Number(this.whole(name))
  }

  id(name: string): string {
    return hexOf(id64(this.whole(name)))
  }

  on(name: string): boolean {
    return this.get(name) === true
  }

  /** By its name or its number. */
  oneOf<T extends string>(name: string, names: readonly T[]): T {
    const text = this.text(name)
    return names.find((one) => one === text) ?? names[Number(text)] ?? this.bad(name)
  }

  get keys(): { readonly key: string; readonly span?: KeySpan } {
    const [key, end] = [this.bytes('key'), this.bytes('range_end')]
    return end === '' ? { key } : { key, span: end === '\0' ? { kind: 'from-key' } : { kind: 'to', end } }
  }

  private bad(name: string): never {
    throw new BadBody(`"${name}": ${JSON.stringify(this.get(name))}`)
  }
}

const put = (m: Message): ClientPut => ({
  verb: 'put',
  key: m.bytes('key'),
  value: m.bytes('value'),
  ...(m.id('lease') !== '0' && { lease: m.id('lease') }),
  ...(m.on('prev_kv') && { prevKv: true }),
  ...(m.on('ignore_value') && { ignoreValue: true }),
  ...(m.on('ignore_lease') && { ignoreLease: true }),
})

const NUMBERS = {
  limit: 'limit',
  revision: 'revision',
  minModRevision: 'min_mod_revision',
  maxModRevision: 'max_mod_revision',
  minCreateRevision: 'min_create_revision',
  maxCreateRevision: 'max_create_revision',
}

function range(m: Message): GetRequest {
  const sortOrder = m.oneOf('sort_order', ['NONE', 'ASCEND', 'DESCEND'])
  const sortTarget = m.oneOf('sort_target', ['KEY', 'VERSION', 'CREATE', 'MOD', 'VALUE'])
  return {
    verb: 'get',
    ...m.keys,
    serializable: m.on('serializable'),
    ...Object.fromEntries(
      Object.entries(NUMBERS).flatMap(([own, name]) => (m.number(name) > 0 ? [[own, m.number(name)]] : [])),
    ),
    ...(sortOrder !== 'NONE' && { sortOrder }),
    ...(sortTarget !== 'KEY' && { sortTarget }),
    ...(m.on('keys_only') && { keysOnly: true }),
    ...(m.on('count_only') && { countOnly: true }),
  }
}

const del = (m: Message): DelRequest => ({ verb: 'del', ...m.keys, ...(m.on('prev_kv') && { prevKv: true }) })

function compare(m: Message): TxnCompare {
  const target = m.oneOf('target', ['VERSION', 'CREATE', 'MOD', 'VALUE', 'LEASE'])
  const number = target === 'VERSION' ? 'version' : `${target.toLowerCase()}_revision`
  const value =
    target === 'VALUE' ? m.bytes('value') : target === 'LEASE' ? m.id('lease') : String(m.whole(number))
  return { target, ...m.keys, result: m.oneOf('result', ['EQUAL', 'GREATER', 'LESS', 'NOT_EQUAL']), value }
}

function txn(m: Message): TxnRequest {
  const each = <T>(name: string, read: (one: Message) => T): T[] =>
    m.list(name).map((one) => read(new Message(one)))
  return {
    verb: 'txn',
    compare: each('compare', compare),
    success: each('success', op),
    failure: each('failure', op),
  }
}

function op(m: Message): TxnOp {
  const kinds = { request_put: put, request_range: range, request_delete_range: del, request_txn: txn }
  for (const [name, read] of Object.entries(kinds)) if (m.get(name) !== undefined) return read(m.inner(name))
  throw new BadBody('{}')
}

function watch(outer: Message): ClientRequest {
  const m = outer.inner('create_request')
  return {
    verb: 'watch',
    ...m.keys,
    revision: m.number('start_revision'),
    prevKv: m.on('prev_kv'),
    filters: m
      .list('filters')
      .map((filter) => new Message({ filter }).oneOf('filter', ['NOPUT', 'NODELETE'])),
    progressNotify: m.on('progress_notify'),
  }
}

const revoke = (m: Message): ClientRequest => ({ verb: 'lease-revoke', id: m.id('ID') })
const timeToLive = (m: Message): ClientRequest => ({
  verb: 'lease-timetolive',
  id: m.id('ID'),
  keys: m.on('keys'),
})
const login = (m: Message) => ({ name: m.text('name'), password: m.text('password') })

const ROUTES: Readonly<Record<string, (m: Message) => ClientRequest>> = {
  'kv/put': put,
  'kv/range': range,
  'kv/deleterange': del,
  'kv/txn': txn,
  'kv/compaction': (m) => ({
    verb: 'compaction',
    revision: m.number('revision'),
    physical: m.on('physical'),
  }),
  watch,
  'lease/grant': (m) => ({ verb: 'lease-grant', ttl: m.number('TTL'), id: m.id('ID') }),
  'lease/revoke': revoke,
  'kv/lease/revoke': revoke,
  'lease/timetolive': timeToLive,
  'kv/lease/timetolive': timeToLive,
  'lease/leases': () => ({ verb: 'lease-list' }),
  'lease/keepalive': (m) => ({ verb: 'lease-keep-alive', id: m.id('ID'), once: true }),
  'cluster/member/list': (m) => ({
    verb: 'member-list',
    ...(m.on('linearizable') && { linearizable: true }),
  }),
  'maintenance/status': () => ({ verb: 'status' }),
  'auth/enable': () => ({ verb: 'auth-enable' }),
  'auth/disable': () => ({ verb: 'auth-disable' }),
  'auth/status': () => ({ verb: 'auth-status' }),
  'auth/authenticate': (m) => ({ verb: 'authenticate', ...login(m) }),
  'auth/user/add': (m) => ({
    verb: 'user-add',
    ...login(m),
    ...(m.inner('options').on('no_password') && { noPassword: true }),
  }),
  'auth/user/changepw': (m) => ({ verb: 'user-passwd', ...login(m) }),
  'auth/user/get': (m) => ({ verb: 'user-get', name: m.text('name') }),
  'auth/user/delete': (m) => ({ verb: 'user-delete', name: m.text('name') }),
  'auth/user/list': () => ({ verb: 'user-list' }),
  'auth/user/grant': (m) => ({ verb: 'user-grant-role', name: m.text('user'), role: m.text('role') }),
  'auth/user/revoke': (m) => ({ verb: 'user-revoke-role', name: m.text('name'), role: m.text('role') }),
  'auth/role/add': (m) => ({ verb: 'role-add', name: m.text('name') }),
  'auth/role/get': (m) => ({ verb: 'role-get', name: m.text('role') }),
  'auth/role/delete': (m) => ({ verb: 'role-delete', name: m.text('role') }),
  'auth/role/list': () => ({ verb: 'role-list' }),
  'auth/role/grant': (m) => ({
    verb: 'role-grant-permission',
    name: m.text('name'),
    permission: m.inner('perm').oneOf('permType', PERMISSION_TYPES),
    ...m.inner('perm').keys,
  }),
  'auth/role/revoke': (m) => ({ verb: 'role-revoke-permission', name: m.text('role'), ...m.keys }),
}
