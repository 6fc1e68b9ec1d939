import type {
  DelRequest,
  GetRequest,
  KeySpan,
  ClientPut,
  SortTarget,
} from '../../model/input/client-request.ts'
import { utf8 } from '../../base/bytes.ts'
import { hexOf, id64, ID_NONE, parseId64 } from '../../base/id64.ts'
import { writePut } from '../../model/pb/etcdserverpb-kv.ts'
import { putRequest } from '../../model/pb/etcdserverpb.ts'
import { encode } from '../../model/pb/wire.ts'
import type { SimMicros } from '../../model/position.ts'
import { ofRelease, type ByRelease } from '../../model/releases/releases.ts'
import type { CommandSpec } from './command-spec.ts'
import { parseGoInt } from './go-int.ts'
import { quotedText } from '../../base/go-quoted.ts'
import type { Invocation } from './invocation.ts'
import type { FlagSpec } from './pflag.ts'
import {
  EXIT_BAD_FEATURE,
  EXIT_ERROR,
  ExitError,
  readAll,
  sleep,
  type Effect,
  type Program,
  type Resumed,
} from './program.ts'

const truth = (name: string, help: string): FlagSpec => ({ name, type: 'truth', help })
const int = (name: string, help: string): FlagSpec => ({ name, type: 'int', zero: '0', help })
const text = (name: string, zero: string, help: string): FlagSpec => ({ name, type: 'text', zero, help })

export const PUT: CommandSpec = {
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
    truth('ignore-lease', 'updates the key using its current lease'),
    truth('ignore-value', 'updates the key using its current value'),
    text('lease', '"0"', 'lease ID (in hexadecimal) to attach to the key'),
    truth('prev-kv', 'return the previous key-value pair before modification'),
  ],
  run: put,
}

export const GET: CommandSpec = {
  use: 'get [options] <key> [range_end]',
  short: 'Gets the key or a range of keys',
  group: 'Key-value commands',
  flags: [
    text('consistency', '"l"', 'Linearizable(l) or Serializable(s)'),
    { ...truth('count-only', 'Get only the count'), since: '3.5' },
    truth('from-key', 'Get keys that are greater than or equal to the given key using byte compare'),
    truth('keys-only', 'Get only the keys'),
    int('limit', 'Maximum number of results'),
    { ...int('max-create-rev', 'Maximum create revision'), since: '3.6' },
    { ...int('max-mod-rev', 'Maximum modification revision'), since: '3.6' },
    { ...int('min-create-rev', 'Minimum create revision'), since: '3.6' },
    { ...int('min-mod-rev', 'Minimum modification revision'), since: '3.6' },
    text('order', '""', 'Order of results; ASCEND or DESCEND (ASCEND by default)'),
    truth('prefix', 'Get keys with matching prefix'),
    truth('print-value-only', 'Only write values when using the "simple" output format'),
    int('rev', 'Specify the kv revision'),
    text('sort-by', '""', 'Sort target; CREATE, KEY, MODIFY, VALUE, or VERSION'),
    { ...truth('stream', 'Use the RangeStream RPC'), since: '3.7' },
  ],
  run: get,
}

export const DEL: CommandSpec = {
  use: 'del [options] <key> [range_end]',
  short: 'Removes the specified key or range of keys [key, range_end)',
  group: 'Key-value commands',
  flags: [
    truth('from-key', 'delete keys that are greater than or equal to the given key using byte compare'),
    truth('prefix', 'delete keys with matching prefix'),
    truth('prev-kv', 'return deleted key-value pairs'),
    { ...truth('range', 'delete range of keys'), since: '3.5' },
  ],
  run: del,
}

/** What the client's library sends at most, when `--max-request-bytes` says nothing. */
const SENT_MOST = 2 * 1024 * 1024

function* put(line: Invocation): Program {
  const fromStdin = line.args.length === 1 && !line.on('ignore-value')
  const stdin = fromStdin ? yield* readAll() : ''
  const request = putOf(line, stdin)
  const size = sizeOf(request)
  const asked = line.int('max-request-bytes')
  const most = asked > 0 ? asked : SENT_MOST
  if (size > most) {
    const why = `trying to send message larger than max (${size} vs. ${most})`
    throw new ExitError(EXIT_ERROR, `rpc error: code = ResourceExhausted desc = ${why}`)
  }
  line.print(yield* line.ask(request))
  return 0
}

/** Bytes of a put as it is sent. */
function sizeOf({ key, value, lease, prevKv, ignoreValue, ignoreLease }: ClientPut): number {
  const fields = {
    lease: parseId64(lease ?? '0') ?? ID_NONE,
    prevKv: prevKv ?? false,
    ignoreValue: ignoreValue ?? false,
    ignoreLease: ignoreLease ?? false,
  }
  return encode(writePut, putRequest(utf8(key), utf8(value), fields)).length
}

function* get(line: Invocation): Program {
  const response = yield* line.ask(getOf(line))
  if (line.on('count-only') && line.format !== 'fields') {
    line.badArgs('--count-only is only for `--write-out=fields`')
  }
  const valueOnly = line.on('print-value-only')
  if (valueOnly && line.format !== 'simple') {
    line.badArgs('print-value-only is only for `--write-out=simple`')
  }
  line.print(response, { valueOnly })
  return 0
}

function* del(line: Invocation): Program {
  line.print(yield* line.ask(yield* delOf(line)))
  return 0
}

/** `stdin`: the value, when the line has none. */
export function putOf(line: Invocation, stdin = ''): ClientPut {
  const { args } = line
  const [key] = args
  if (key === undefined) {
    return line.badArgs('put command needs 1 argument and input from stdin or 2 arguments')
  }
  const ignoreValue = line.on('ignore-value')
  if (ignoreValue && args.length > 1) {
    return line.badArgs("put command needs only 1 argument when 'ignore-value' is set")
  }
  const value = ignoreValue ? '' : (args[1] ?? stdin)
  if (!ignoreValue && args.length < 2 && value === '') {
    return line.badArgs('put command needs 1 argument and input from stdin or 2 arguments')
  }
  const lease = parseGoInt(line.flags.get('lease') ?? '0', 16)
  if (typeof lease !== 'bigint') return line.badArgs(`bad lease ID (${lease.error}), expecting ID in Hex`)
  return {
    verb: 'put',
    key,
    value,
    ...(id64(lease) === ID_NONE ? {} : { lease: hexOf(id64(lease)) }),
    ...(line.on('prev-kv') ? { prevKv: true } : {}),
    ...(ignoreValue ? { ignoreValue: true } : {}),
    ...(line.on('ignore-lease') ? { ignoreLease: true } : {}),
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

export function getOf(line: Invocation): GetRequest {
  const { args } = line
  const [first] = args
  if (first === undefined) {
    return line.badArgs('get command needs one argument as key and an optional argument as range_end')
  }
  onePlan(line)
  if (line.on('keys-only') && line.on('count-only')) {
    line.badArgs('`--keys-only` and `--count-only` cannot be set at the same time, choose one')
  }
  const consistency = line.flags.get('consistency') ?? 'l'
  if (consistency !== 'l' && consistency !== 's') {
    throw new ExitError(EXIT_BAD_FEATURE, `unknown consistency flag ${quotedText(consistency)}`)
  }
  const span = spanOf(line)
  const order = line.text('order').toUpperCase()
  const sortOrder = ORDERS.find((known) => known === order)
  if (order !== '' && sortOrder === undefined) {
    throw new ExitError(EXIT_BAD_FEATURE, `bad sort order ${line.text('order')}`)
  }
  const target = line.text('sort-by').toUpperCase()
  const sortTarget = Object.hasOwn(TARGETS, target) ? TARGETS[target] : undefined
  if (target !== '' && sortTarget === undefined) {
    throw new ExitError(EXIT_BAD_FEATURE, `bad sort target ${line.text('sort-by')}`)
  }
  const limit = line.int('limit')
  const revision = line.int('rev')
  return {
    verb: 'get',
    key: firstKey(first, span),
    serializable: consistency === 's',
    ...(span === null ? {} : { span }),
    ...(limit === 0 ? {} : { limit }),
    ...(revision > 0 ? { revision } : {}),
    ...(sortOrder === undefined ? {} : { sortOrder }),
    ...(sortTarget === undefined ? {} : { sortTarget }),
    ...(line.on('keys-only') ? { keysOnly: true } : {}),
    ...(line.on('count-only') ? { countOnly: true } : {}),
    ...(line.on('stream') ? { streamed: true } : {}),
    ...revisionsOf(line, 'Create'),
    ...revisionsOf(line, 'Mod'),
  }
}

/** Of keys: from `--min-mod-rev` to `--max-mod-rev`, or the same of their creation. */
function revisionsOf(line: Invocation, what: 'Create' | 'Mod'): Partial<GetRequest> {
  const [least, most] = [`min-${what.toLowerCase()}-rev`, `max-${what.toLowerCase()}-rev`].map((name) =>
    line.int(name),
  ) as [number, number]
  if (most > 0 && least > most) {
    throw new ExitError(EXIT_BAD_FEATURE, `getMin${what}Rev(=${least}) > getMax${what}Rev(=${most})`)
  }
  return {
    ...(least > 0 ? { [`min${what}Revision`]: least } : {}),
    ...(most > 0 ? { [`max${what}Revision`]: most } : {}),
  }
}

interface RangeDeletion {
  /** On stderr, before it is done. */
  readonly says: (from: string, to: string) => string
  readonly waits: SimMicros
}

/** What happens to somebody who deletes from a key to another and has not said `--range`. */
const RANGE_DELETION: ByRelease<RangeDeletion | null> = {
  '3.4': null,
  '3.5': {
    says: () =>
      'In etcd v3.6, the operation will be suspended for a few seconds to provide the user time to verify range.',
    waits: 0,
  },
  '3.6': {
    says: (from, to) =>
      `Warning: Keys between ${quotedText(from)} and ${quotedText(to)} will be deleted. Please interrupt the command within next 2 seconds to cancel. You can provide \`--range\` flag to avoid the delay.`,
    waits: 2_000_000,
  },
}

export function* delOf(line: Invocation): Generator<Effect, DelRequest, Resumed> {
  const { args } = line
  const [first] = args
  if (first === undefined || args.length > 2) {
    return line.badArgs('del command needs one argument as key and an optional argument as range_end')
  }
  onePlan(line)
  const span = spanOf(line)
  const deletion = ofRelease(RANGE_DELETION, line.shell.release)
  if (args[1] !== undefined && !line.on('range') && deletion !== null) {
    line.shell.err(`${deletion.says(first, args[1])}\n`)
    if (deletion.waits > 0) yield* sleep(deletion.waits)
  }
  return {
    verb: 'del',
    key: firstKey(first, span),
    ...(span === null ? {} : { span }),
    ...(line.on('prev-kv') ? { prevKv: true } : {}),
  }
}

function onePlan(line: Invocation): void {
  if (line.on('prefix') && line.on('from-key')) {
    line.badArgs('`--prefix` and `--from-key` cannot be set at the same time, choose one')
  }
}

/** All keys are those from the byte 0 on. */
export function firstKey(key: string, span: KeySpan | null): string {
  return key === '' && (span?.kind === 'prefix' || span?.kind === 'from-key') ? '\0' : key
}

function spanOf(line: Invocation): KeySpan | null {
  const [key = '', end] = line.args
  const whole = line.on('prefix') || line.on('from-key')
  if (end !== undefined) {
    if (whole) {
      line.badArgs('too many arguments, only accept one argument when `--prefix` or `--from-key` is set')
    }
    return end === '' ? null : { kind: 'to', end }
  }
  if (line.on('prefix')) return key === '' ? { kind: 'from-key' } : { kind: 'prefix' }
  return line.on('from-key') ? { kind: 'from-key' } : null
}
