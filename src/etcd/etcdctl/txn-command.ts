import { hexOf, id64 } from '../../base/id64.ts'
import type { TxnCompare, TxnOp } from '../../model/input/client-request.ts'
import { factsOf } from '../../model/releases/releases.ts'
import { commandsOf, nameOf, type CommandSpec } from './command-spec.ts'
import { commandNamed } from './find-command.ts'
import { parseGoInt } from './go-int.ts'
import { quotedText } from '../../base/go-quoted.ts'
import { Invocation, answered } from './invocation.ts'
import { DEL, delOf, GET, getOf, PUT, putOf } from './kv-command.ts'
import { parseFlags } from './pflag.ts'
import { innerUsage } from './help-cobra.ts'
import {
  callOne,
  EXIT_INVALID_INPUT,
  ExitError,
  readLine,
  type Effect,
  type Program,
  type Resumed,
  Panic,
} from './program.ts'
import { argify, unquoted } from './argify.ts'

export const TXN: CommandSpec = {
  use: 'txn [options]',
  short: 'Txn processes all the requests in one transaction',
  group: 'Key-value commands',
  flags: [{ name: 'interactive', short: 'i', type: 'truth', help: 'Input transaction in interactive mode' }],
  run: txn,
  newer: {
    '3.6': {
      long: `Txn reads multiple etcd requests from standard input and applies them as a single atomic transaction.

A transaction consists of three components:
1) a list of conditions,
2) a list of requests to apply if all the conditions are true,
3) a list of requests to apply if any condition is false.

Example interactive stdin usage:

---
etcdctl txn -i
# compares:
mod("key1") > "0"

# success requests (get, put, delete):
put key1 "overwrote-key1"

# failure requests (get, put, delete):
put key1 "created-key1"
put key2 "some extra key"
---

Refer to https://github.com/etcd-io/etcd/blob/main/etcdctl/README.md#txn-options.`,
    },
  },
}

/** Compares, what is done when they hold, and what else: three parts of stdin, each ended by an empty line. */
function* txn(line: Invocation): Program {
  if (line.args.length > 0) line.badArgs('txn command does not accept argument')
  yield* line.connect()
  const prompt = (words: string): void => {
    if (line.on('interactive')) line.shell.out(`${words}\n`)
  }
  prompt('compares:')
  const compare: TxnCompare[] = []
  for (let text = yield* nextText(); text !== null; text = yield* nextText())
    compare.push(compareOf(text, line))
  prompt('success requests (get, put, del):')
  const success = yield* ops(line)
  prompt('failure requests (get, put, del):')
  const failure = yield* ops(line)
  const call = line.patientCallOf({ verb: 'txn', compare, success, failure })
  line.print(answered(yield* callOne(call)))
  return 0
}

/** A line of stdin; null for an empty one, which ends a part. A line that does not end is none. */
function* nextText(): Generator<Effect, string | null, Resumed> {
  const line = yield* readLine()
  if (line?.endsWith('\n') !== true) throw new ExitError(EXIT_INVALID_INPUT, 'EOF')
  const text = line.trim()
  return text === '' ? null : text
}

function* ops(line: Invocation): Generator<Effect, readonly TxnOp[], Resumed> {
  const read: TxnOp[] = []
  for (let text = yield* nextText(); text !== null; text = yield* nextText()) {
    read.push(yield* opOf(text, line))
  }
  return read
}

const TARGETS: Readonly<Record<string, TxnCompare['target']>> = {
  ver: 'VERSION',
  version: 'VERSION',
  c: 'CREATE',
  create: 'CREATE',
  m: 'MOD',
  mod: 'MOD',
  val: 'VALUE',
  value: 'VALUE',
  lease: 'LEASE',
}
const RESULTS: Readonly<Record<string, TxnCompare['result']>> = {
  '=': 'EQUAL',
  '!=': 'NOT_EQUAL',
  '>': 'GREATER',
  '<': 'LESS',
}

/** `mod("key") > "0"`; what follows is not looked at. */
function compareOf(text: string, { shell }: Invocation): TxnCompare {
  const bad = (why: string): never => {
    throw new ExitError(EXIT_INVALID_INPUT, why)
  }
  const open = text.indexOf('(')
  if (open < 0) return bad(`malformed comparison: ${text}`)
  const word = text.slice(0, open)
  const key = quotedAt(text, open + 1)
  const closed = key !== null && text.charAt(key.end) === ')' ? key.end + 1 : -1
  const sign = closed < 0 ? null : /^ +(\S+)/.exec(text.slice(closed))
  const value = sign === null ? null : quotedAt(text, closed + sign[0].length + 1)
  if (key === null || closed < 0 || sign === null || value === null) {
    const got = `${word}(${quotedText(key?.text ?? '')}) ${sign?.[1] ?? ''} ""`
    return bad(`malformed comparison: ${text}; got ${got}`)
  }
  const target = Object.hasOwn(TARGETS, word) ? TARGETS[word] : undefined
  if (target === undefined) return bad(`malformed comparison: ${text} (unknown target ${word})`)
  const result = RESULTS[sign[1] ?? '']
  if (result === undefined) throw new Panic('Unknown result op')
  if (target === 'LEASE' && factsOf(shell.release).has('panics-at-lease')) throw new Panic('bad value')
  if (target === 'VALUE') return { target, key: key.text, result, value: value.text }
  const number = parseGoInt(value.text, target === 'LEASE' ? 16 : 10)
  if (typeof number !== 'bigint') return bad(`invalid txn compare request: ${text}`)
  return { target, key: key.text, result, value: target === 'LEASE' ? hexOf(id64(number)) : String(number) }
}

/** A text in double quotes that begins at `from`, blanks before it aside; null when there is none. */
function quotedAt(text: string, from: number): { readonly text: string; readonly end: number } | null {
  const match = /^ *("(?:[^"\\]|\\.)*")/.exec(text.slice(from))
  if (match === null) return null
  const inner = unquoted(match[1] ?? '')
  return inner === null ? null : { text: inner, end: from + match[0].length }
}

function* opOf(text: string, line: Invocation): Generator<Effect, TxnOp, Resumed> {
  const args = argify(text, line.shell.release)
  const [verb = '', ...rest] = args
  if (args.length < 2) throw new ExitError(EXIT_INVALID_INPUT, `invalid txn compare request: ${text}`)
  const spec = commandNamed(commandsOf([PUT, GET, DEL], line.shell.release), verb)
  const parsed = spec === null ? null : parseFlags(rest, spec.flags ?? [])
  if (spec === null || parsed?.ok !== true) {
    // cobra tells how the command is used before etcdctl says that it is not.
    if (spec !== null) line.shell.err(innerUsage(spec))
    throw new ExitError(EXIT_INVALID_INPUT, `invalid txn request: ${text}`)
  }
  const inner = new Invocation(parsed.args, parsed.dash, parsed.flags, line.shell)
  if (nameOf(spec) === 'put') return putOf(inner)
  return nameOf(spec) === 'get' ? getOf(inner) : yield* delOf(inner)
}
