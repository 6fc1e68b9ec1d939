import type {
  DelRequest,
  GetRequest,
  KeyRangeOption,
  ClientPutRequest,
  SortTarget,
} from '../../model/input/client-request.ts'
import { encodeUtf8 } from '../../base/bytes.ts'
import { getOwn } from '../../base/get-own.ts'
import { idToHex, id64, ID_NONE, parseId64 } from '../../base/id64.ts'
import { PUT_REQUEST_SCHEMA } from '../pb/etcdserverpb-kv.ts'
import { createPutRequest } from '../pb/etcdserverpb.ts'
import type { SimMicros } from '../../model/position.ts'
import { valueForRelease, type ByRelease } from '../../model/releases/releases.ts'
import type { EtcdctlCommandSpec } from './command-spec.ts'
import { parseGoInt } from './go-values.ts'
import { goQuote } from '../../base/go-format.ts'
import type { EtcdctlInvocation } from './invocation.ts'
import { stringFlag, type FlagSpec } from './pflag.ts'
import {
  EXIT_BAD_FEATURE,
  EXIT_ERROR,
  ExitError,
  readAllStdin,
  sleep,
  type CommandIoRequest,
  type CommandCoroutine,
  type CommandIoResult,
} from './program.ts'

const boolFlag = (name: string, help: string): FlagSpec => ({ name, type: 'bool', help })
const intFlag = (name: string, help: string): FlagSpec => ({ name, type: 'int', defaultValue: '0', help })

export const PUT_COMMAND: EtcdctlCommandSpec = {
  use: 'put [options] <key> <value> (<value> can also be given from stdin)',
  short: 'Puts the given key into the store',
  long: `
Puts the given key into the store.

When <value> begins with '-', <value> is interpreted as a flag.
Insert '--' for workaround:

$ put <key> -- <value>
$ put -- <key> <value>

If <value> isn't given as a command line argument and '--ignore-value' is not specified,
this command tries to read the value from standard input.

If <lease> isn't given as a command line argument and '--ignore-lease' is not specified,
this command tries to read the value from standard input.

For example,
$ cat file | put <key>
will store the content of the file to <key>.`,
  group: 'Key-value commands',
  flags: [
    boolFlag('ignore-lease', 'updates the key using its current lease'),
    boolFlag('ignore-value', 'updates the key using its current value'),
    stringFlag('lease', '"0"', 'lease ID (in hexadecimal) to attach to the key'),
    boolFlag('prev-kv', 'return the previous key-value pair before modification'),
  ],
  run: put,
}

export const GET_COMMAND: EtcdctlCommandSpec = {
  use: 'get [options] <key> [range_end]',
  short: 'Gets the key or a range of keys',
  group: 'Key-value commands',
  flags: [
    stringFlag('consistency', '"l"', 'Linearizable(l) or Serializable(s)'),
    { ...boolFlag('count-only', 'Get only the count'), since: '3.5' },
    boolFlag('from-key', 'Get keys that are greater than or equal to the given key using byte compare'),
    boolFlag('keys-only', 'Get only the keys'),
    intFlag('limit', 'Maximum number of results'),
    { ...intFlag('max-create-rev', 'Maximum create revision'), since: '3.6' },
    { ...intFlag('max-mod-rev', 'Maximum modification revision'), since: '3.6' },
    { ...intFlag('min-create-rev', 'Minimum create revision'), since: '3.6' },
    { ...intFlag('min-mod-rev', 'Minimum modification revision'), since: '3.6' },
    stringFlag('order', '""', 'Order of results; ASCEND or DESCEND (ASCEND by default)'),
    boolFlag('prefix', 'Get keys with matching prefix'),
    boolFlag('print-value-only', 'Only write values when using the "simple" output format'),
    intFlag('rev', 'Specify the kv revision'),
    stringFlag('sort-by', '""', 'Sort target; CREATE, KEY, MODIFY, VALUE, or VERSION'),
    { ...boolFlag('stream', 'Use the RangeStream RPC'), since: '3.7' },
  ],
  run: get,
}

export const DEL_COMMAND: EtcdctlCommandSpec = {
  use: 'del [options] <key> [range_end]',
  short: 'Removes the specified key or range of keys [key, range_end)',
  group: 'Key-value commands',
  flags: [
    boolFlag('from-key', 'delete keys that are greater than or equal to the given key using byte compare'),
    boolFlag('prefix', 'delete keys with matching prefix'),
    boolFlag('prev-kv', 'return deleted key-value pairs'),
    { ...boolFlag('range', 'delete range of keys'), since: '3.5' },
  ],
  run: del,
}

/** clientv3's default request size limit, used when `--max-request-bytes` is not set. */
const DEFAULT_MAX_REQUEST_BYTES = 2 * 1024 * 1024

function* put(cmd: EtcdctlInvocation): CommandCoroutine {
  const fromStdin = cmd.args.length === 1 && !cmd.boolFlag('ignore-value')
  const stdin = fromStdin ? yield* readAllStdin() : ''
  const request = parsePutRequest(cmd, stdin)
  const size = encodedPutSize(request)
  const configured = cmd.intFlag('max-request-bytes')
  const max = configured > 0 ? configured : DEFAULT_MAX_REQUEST_BYTES
  if (size > max) {
    const why = `trying to send message larger than max (${size} vs. ${max})`
    throw new ExitError(EXIT_ERROR, `rpc error: code = ResourceExhausted desc = ${why}`)
  }
  cmd.print(yield* cmd.send(request))
  return 0
}

/** Returns the encoded size of a put request in bytes. */
function encodedPutSize({ key, value, lease, prevKv, ignoreValue, ignoreLease }: ClientPutRequest): number {
  const fields = {
    lease: parseId64(lease ?? '0') ?? ID_NONE,
    prevKv: prevKv ?? false,
    ignoreValue: ignoreValue ?? false,
    ignoreLease: ignoreLease ?? false,
  }
  return PUT_REQUEST_SCHEMA.encode(createPutRequest(encodeUtf8(key), encodeUtf8(value), fields)).length
}

function* get(cmd: EtcdctlInvocation): CommandCoroutine {
  const response = yield* cmd.send(parseGetRequest(cmd))
  if (cmd.boolFlag('count-only') && cmd.format !== 'fields') {
    cmd.badArgs('--count-only is only for `--write-out=fields`')
  }
  const valueOnly = cmd.boolFlag('print-value-only')
  if (valueOnly && cmd.format !== 'simple') {
    cmd.badArgs('print-value-only is only for `--write-out=simple`')
  }
  cmd.print(response, { valueOnly })
  return 0
}

function* del(cmd: EtcdctlInvocation): CommandCoroutine {
  cmd.print(yield* cmd.send(yield* parseDelRequest(cmd)))
  return 0
}

/** Parses the arguments of `put` into a request. `stdin` is the value if the arguments have none. */
export function parsePutRequest(cmd: EtcdctlInvocation, stdin = ''): ClientPutRequest {
  const { args } = cmd
  const [key] = args
  if (key === undefined) {
    return cmd.badArgs('put command needs 1 argument and input from stdin or 2 arguments')
  }
  const ignoreValue = cmd.boolFlag('ignore-value')
  if (ignoreValue && args.length > 1) {
    return cmd.badArgs("put command needs only 1 argument when 'ignore-value' is set")
  }
  const value = ignoreValue ? '' : (args[1] ?? stdin)
  if (!ignoreValue && args.length < 2 && value === '') {
    return cmd.badArgs('put command needs 1 argument and input from stdin or 2 arguments')
  }
  const lease = parseGoInt(cmd.flags.get('lease') ?? '0', 16)
  if (typeof lease !== 'bigint') return cmd.badArgs(`bad lease ID (${lease.error}), expecting ID in Hex`)
  return {
    verb: 'put',
    key,
    value,
    ...(id64(lease) === ID_NONE ? {} : { lease: idToHex(id64(lease)) }),
    ...(cmd.boolFlag('prev-kv') ? { prevKv: true } : {}),
    ...(ignoreValue ? { ignoreValue: true } : {}),
    ...(cmd.boolFlag('ignore-lease') ? { ignoreLease: true } : {}),
  }
}

const ORDERS = ['ASCEND', 'DESCEND'] as const
const TARGETS: Readonly<Record<string, SortTarget>> = {
  CREATE: 'CREATE',
  KEY: 'KEY',
  MODIFY: 'MOD',
  VALUE: 'VALUE',
  VERSION: 'VERSION',
}

export function parseGetRequest(cmd: EtcdctlInvocation): GetRequest {
  const { args } = cmd
  const [first] = args
  if (first === undefined) {
    return cmd.badArgs('get command needs one argument as key and an optional argument as range_end')
  }
  checkRangeFlags(cmd)
  if (cmd.boolFlag('keys-only') && cmd.boolFlag('count-only')) {
    cmd.badArgs('`--keys-only` and `--count-only` cannot be set at the same time, choose one')
  }
  const consistency = cmd.flags.get('consistency') ?? 'l'
  if (consistency !== 'l' && consistency !== 's') {
    throw new ExitError(EXIT_BAD_FEATURE, `unknown consistency flag ${goQuote(consistency)}`)
  }
  const span = parseKeySpan(cmd)
  const order = cmd.stringFlag('order').toUpperCase()
  const sortOrder = ORDERS.find((known) => known === order)
  if (order !== '' && sortOrder === undefined) {
    throw new ExitError(EXIT_BAD_FEATURE, `bad sort order ${cmd.stringFlag('order')}`)
  }
  const target = cmd.stringFlag('sort-by').toUpperCase()
  const sortTarget = getOwn(TARGETS, target)
  if (target !== '' && sortTarget === undefined) {
    throw new ExitError(EXIT_BAD_FEATURE, `bad sort target ${cmd.stringFlag('sort-by')}`)
  }
  const limit = cmd.intFlag('limit')
  const revision = cmd.intFlag('rev')
  return {
    verb: 'get',
    key: rangeStartKey(first, span),
    serializable: consistency === 's',
    ...(span === null ? {} : { span }),
    ...(limit === 0 ? {} : { limit }),
    ...(revision > 0 ? { revision } : {}),
    ...(sortOrder === undefined ? {} : { sortOrder }),
    ...(sortTarget === undefined ? {} : { sortTarget }),
    ...(cmd.boolFlag('keys-only') ? { keysOnly: true } : {}),
    ...(cmd.boolFlag('count-only') ? { countOnly: true } : {}),
    ...(cmd.boolFlag('stream') ? { streamed: true } : {}),
    ...parseRevisionFilters(cmd, 'Create'),
    ...parseRevisionFilters(cmd, 'Mod'),
  }
}

/** Parses `--min-mod-rev` and `--max-mod-rev`, or their `create` counterparts, into range request filters. */
function parseRevisionFilters(cmd: EtcdctlInvocation, what: 'Create' | 'Mod'): Partial<GetRequest> {
  const [min, max] = [`min-${what.toLowerCase()}-rev`, `max-${what.toLowerCase()}-rev`].map((name) =>
    cmd.intFlag(name),
  ) as [number, number]
  if (max > 0 && min > max) {
    throw new ExitError(EXIT_BAD_FEATURE, `getMin${what}Rev(=${min}) > getMax${what}Rev(=${max})`)
  }
  return {
    ...(min > 0 ? { [`min${what}Revision`]: min } : {}),
    ...(max > 0 ? { [`max${what}Revision`]: max } : {}),
  }
}

interface RangeDeleteWarning {
  /** Builds the warning that is printed to stderr before the deletion. */
  readonly message: (from: string, to: string) => string
  readonly delay: SimMicros
}

/** The warning and delay, by release, when `del` is given a key range without `--range`. */
const RANGE_DELETE_WARNING: ByRelease<RangeDeleteWarning | null> = {
  '3.4': null,
  '3.5': {
    message: () =>
      'In etcd v3.6, the operation will be suspended for a few seconds to provide the user time to verify range.',
    delay: 0,
  },
  '3.6': {
    message: (from, to) =>
      `Warning: Keys between ${goQuote(from)} and ${goQuote(to)} will be deleted. Please interrupt the command within next 2 seconds to cancel. You can provide \`--range\` flag to avoid the delay.`,
    delay: 2_000_000,
  },
}

export function* parseDelRequest(
  cmd: EtcdctlInvocation,
): Generator<CommandIoRequest, DelRequest, CommandIoResult> {
  const { args } = cmd
  const [first] = args
  if (first === undefined || args.length > 2) {
    return cmd.badArgs('del command needs one argument as key and an optional argument as range_end')
  }
  checkRangeFlags(cmd)
  const span = parseKeySpan(cmd)
  const deletion = valueForRelease(RANGE_DELETE_WARNING, cmd.shell.release)
  if (args[1] !== undefined && !cmd.boolFlag('range') && deletion !== null) {
    cmd.shell.err(`${deletion.message(first, args[1])}\n`)
    if (deletion.delay > 0) yield* sleep(deletion.delay)
  }
  return {
    verb: 'del',
    key: rangeStartKey(first, span),
    ...(span === null ? {} : { span }),
    ...(cmd.boolFlag('prev-kv') ? { prevKv: true } : {}),
  }
}

function checkRangeFlags(cmd: EtcdctlInvocation): void {
  if (cmd.boolFlag('prefix') && cmd.boolFlag('from-key')) {
    cmd.badArgs('`--prefix` and `--from-key` cannot be set at the same time, choose one')
  }
}

/**
 * Returns the start key for a range. An empty key with `--prefix` or `--from-key` means all keys, which start at `\0`.
 */
export function rangeStartKey(key: string, span: KeyRangeOption | null): string {
  return key === '' && (span?.kind === 'prefix' || span?.kind === 'from-key') ? '\0' : key
}

function parseKeySpan(cmd: EtcdctlInvocation): KeyRangeOption | null {
  const [key = '', end] = cmd.args
  const hasRangeFlag = cmd.boolFlag('prefix') || cmd.boolFlag('from-key')
  if (end !== undefined) {
    if (hasRangeFlag) {
      cmd.badArgs('too many arguments, only accept one argument when `--prefix` or `--from-key` is set')
    }
    return end === '' ? null : { kind: 'to', end }
  }
  if (cmd.boolFlag('prefix')) return key === '' ? { kind: 'from-key' } : { kind: 'prefix' }
  return cmd.boolFlag('from-key') ? { kind: 'from-key' } : null
}
