import { equalBytes, decodeUtf8, encodeUtf8 } from '../../../../base/bytes.ts'
import { fromBase64 } from '../from-base64.ts'
import { idToHex, id64 } from '../../../../base/id64.ts'
import { PERMISSION_TYPES } from '../../../../model/pb/authpb.ts'
import type {
  ClientRequest,
  DelRequest,
  GetRequest,
  KeyRangeOption,
  ClientPutRequest,
  TxnCompare,
  TxnOp,
  ClientTxnRequest,
} from '../../../../model/input/client-request.ts'

/**
 * Thrown for a request body that is not JSON or has a field of the wrong type. DIFF(etcd): Go's parser messages are not
 * reproduced.
 */
export class InvalidBodyError extends Error {}
/**
 * Thrown for a key or value that is not valid UTF-8. DIFF(etcd): recordings store them as text, so other bytes cannot
 * be sent.
 */
export class NonUtf8Error extends Error {}

/** Gateway routes with streaming responses, each printed as one `{"result":…}` line. */
export const GATEWAY_STREAMING_PATHS = ['watch', 'lease/keepalive']

/**
 * Parses the JSON body of a POST to `/v3/<route>`. Returns null for an unsupported route. Throws `InvalidBodyError` or
 * `NonUtf8Error`.
 */
export function parseGatewayRequest(route: string, body: string): ClientRequest | null {
  const read = Object.hasOwn(ROUTES, route) ? ROUTES[route] : undefined
  if (read === undefined) return null
  let json: unknown
  try {
    // Quote long integers, because 64-bit IDs exceed the precision of a JavaScript number.
    json = JSON.parse(
      body.replace(/("(?:[^"\\]|\\.)*")|-?\d{15,}/g, (all, text?: string) => text ?? `"${all}"`) || '{}',
    )
  } catch {
    throw new InvalidBodyError(body)
  }
  return read(new JsonMessage(json))
}

/**
 * A message in protobuf's JSON mapping: fields may be snake_case or camelCase, and absent ones have their zero value.
 */
class JsonMessage {
  constructor(private readonly json: unknown) {}

  get(name: string): unknown {
    const fields = (this.json ?? {}) as Readonly<Record<string, unknown>>
    return (
      fields[name] ?? fields[name.replace(/_(.)/g, (_, letter: string) => letter.toUpperCase())] ?? undefined
    )
  }

  inner(name: string): JsonMessage {
    return new JsonMessage(this.get(name))
  }

  list(name: string): readonly unknown[] {
    const value = this.get(name) ?? []
    return Array.isArray(value) ? value : this.throwInvalid(name)
  }

  text(name: string): string {
    const value = this.get(name) ?? ''
    return typeof value === 'string'
      ? value
      : typeof value === 'number'
        ? String(value)
        : this.throwInvalid(name)
  }

  bytes(name: string): string {
    const bytes = fromBase64(this.text(name)) ?? this.throwInvalid(name)
    const text = decodeUtf8(bytes)
    if (!equalBytes(encodeUtf8(text), bytes)) throw new NonUtf8Error(this.text(name))
    return text
  }

  integer(name: string): bigint {
    return /^(-?\d+)?$/.test(this.text(name)) ? BigInt(this.text(name)) : this.throwInvalid(name)
  }

  number(name: string): number {
    return Number(this.integer(name))
  }

  id(name: string): string {
    return idToHex(id64(this.integer(name)))
  }

  flag(name: string): boolean {
    return this.get(name) === true
  }

  /** Reads an enum field, given by name or by number. */
  oneOf<T extends string>(name: string, names: readonly T[]): T {
    const text = this.text(name)
    return names.find((one) => one === text) ?? names[Number(text)] ?? this.throwInvalid(name)
  }

  get keys(): { readonly key: string; readonly span?: KeyRangeOption } {
    const [key, end] = [this.bytes('key'), this.bytes('range_end')]
    return end === '' ? { key } : { key, span: end === '\0' ? { kind: 'from-key' } : { kind: 'to', end } }
  }

  private throwInvalid(name: string): never {
    throw new InvalidBodyError(`"${name}": ${JSON.stringify(this.get(name))}`)
  }
}

const put = (m: JsonMessage): ClientPutRequest => ({
  verb: 'put',
  key: m.bytes('key'),
  value: m.bytes('value'),
  ...(m.id('lease') !== '0' && { lease: m.id('lease') }),
  ...(m.flag('prev_kv') && { prevKv: true }),
  ...(m.flag('ignore_value') && { ignoreValue: true }),
  ...(m.flag('ignore_lease') && { ignoreLease: true }),
})

const RANGE_NUMBER_FIELDS = {
  limit: 'limit',
  revision: 'revision',
  minModRevision: 'min_mod_revision',
  maxModRevision: 'max_mod_revision',
  minCreateRevision: 'min_create_revision',
  maxCreateRevision: 'max_create_revision',
}

function range(m: JsonMessage): GetRequest {
  const sortOrder = m.oneOf('sort_order', ['NONE', 'ASCEND', 'DESCEND'])
  const sortTarget = m.oneOf('sort_target', ['KEY', 'VERSION', 'CREATE', 'MOD', 'VALUE'])
  return {
    verb: 'get',
    ...m.keys,
    serializable: m.flag('serializable'),
    ...Object.fromEntries(
      Object.entries(RANGE_NUMBER_FIELDS).flatMap(([own, name]) =>
        m.number(name) > 0 ? [[own, m.number(name)]] : [],
      ),
    ),
    ...(sortOrder !== 'NONE' && { sortOrder }),
    ...(sortTarget !== 'KEY' && { sortTarget }),
    ...(m.flag('keys_only') && { keysOnly: true }),
    ...(m.flag('count_only') && { countOnly: true }),
  }
}

const del = (m: JsonMessage): DelRequest => ({
  verb: 'del',
  ...m.keys,
  ...(m.flag('prev_kv') && { prevKv: true }),
})

function compare(m: JsonMessage): TxnCompare {
  const target = m.oneOf('target', ['VERSION', 'CREATE', 'MOD', 'VALUE', 'LEASE'])
  const number = target === 'VERSION' ? 'version' : `${target.toLowerCase()}_revision`
  const value =
    target === 'VALUE' ? m.bytes('value') : target === 'LEASE' ? m.id('lease') : String(m.integer(number))
  return { target, ...m.keys, result: m.oneOf('result', ['EQUAL', 'GREATER', 'LESS', 'NOT_EQUAL']), value }
}

function txn(m: JsonMessage): ClientTxnRequest {
  const each = <T>(name: string, read: (one: JsonMessage) => T): T[] =>
    m.list(name).map((one) => read(new JsonMessage(one)))
  return {
    verb: 'txn',
    compare: each('compare', compare),
    success: each('success', op),
    failure: each('failure', op),
  }
}

function op(m: JsonMessage): TxnOp {
  const kinds = { request_put: put, request_range: range, request_delete_range: del, request_txn: txn }
  for (const [name, read] of Object.entries(kinds)) if (m.get(name) !== undefined) return read(m.inner(name))
  throw new InvalidBodyError('{}')
}

function watch(outer: JsonMessage): ClientRequest {
  const m = outer.inner('create_request')
  return {
    verb: 'watch',
    ...m.keys,
    revision: m.number('start_revision'),
    prevKv: m.flag('prev_kv'),
    filters: m
      .list('filters')
      .map((filter) => new JsonMessage({ filter }).oneOf('filter', ['NOPUT', 'NODELETE'])),
    progressNotify: m.flag('progress_notify'),
  }
}

const revoke = (m: JsonMessage): ClientRequest => ({ verb: 'lease-revoke', id: m.id('ID') })
const timeToLive = (m: JsonMessage): ClientRequest => ({
  verb: 'lease-timetolive',
  id: m.id('ID'),
  keys: m.flag('keys'),
})
const login = (m: JsonMessage) => ({ name: m.text('name'), password: m.text('password') })

const ROUTES: Readonly<Record<string, (m: JsonMessage) => ClientRequest>> = {
  'kv/put': put,
  'kv/range': range,
  'kv/deleterange': del,
  'kv/txn': txn,
  'kv/compaction': (m) => ({
    verb: 'compaction',
    revision: m.number('revision'),
    physical: m.flag('physical'),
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
    ...(m.flag('linearizable') && { linearizable: true }),
  }),
  'maintenance/status': () => ({ verb: 'status' }),
  'auth/enable': () => ({ verb: 'auth-enable' }),
  'auth/disable': () => ({ verb: 'auth-disable' }),
  'auth/status': () => ({ verb: 'auth-status' }),
  'auth/authenticate': (m) => ({ verb: 'authenticate', ...login(m) }),
  'auth/user/add': (m) => ({
    verb: 'user-add',
    ...login(m),
    ...(m.inner('options').flag('no_password') && { noPassword: true }),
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
