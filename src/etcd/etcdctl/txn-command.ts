import { idToHex, id64 } from '../../base/id64.ts'
import { getOwn } from '../../base/get-own.ts'
import type { TxnCompare, TxnOp } from '../../model/input/client-request.ts'
import { getReleaseBehavior } from '../../model/releases/releases.ts'
import { commandsForRelease, commandName, type EtcdctlCommandSpec } from './command-spec.ts'
import { findCommandByPrefix } from './find-command.ts'
import { parseGoInt } from './go-values.ts'
import { goQuote } from '../../base/go-format.ts'
import { EtcdctlInvocation, unwrapRpcReply } from './invocation.ts'
import {
  DEL_COMMAND,
  parseDelRequest,
  GET_COMMAND,
  parseGetRequest,
  PUT_COMMAND,
  parsePutRequest,
} from './kv-command.ts'
import { parseFlags } from './pflag.ts'
import { formatTxnOpUsage } from './help.ts'
import {
  callRpc,
  EXIT_INVALID_INPUT,
  ExitError,
  readStdinLine,
  type CommandIoRequest,
  type CommandCoroutine,
  type CommandIoResult,
  PanicError,
} from './program.ts'
import { argify, unquoteGoString } from './argify.ts'

export const TXN_COMMAND: EtcdctlCommandSpec = {
  use: 'txn [options]',
  short: 'Txn processes all the requests in one transaction',
  group: 'Key-value commands',
  flags: [{ name: 'interactive', short: 'i', type: 'bool', help: 'Input transaction in interactive mode' }],
  run: txn,
  overrides: {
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

/**
 * Runs `txn`, which reads three sections from stdin, each ended by an empty line: compares, success requests and
 * failure requests.
 */
function* txn(cmd: EtcdctlInvocation): CommandCoroutine {
  if (cmd.args.length > 0) cmd.badArgs('txn command does not accept argument')
  yield* cmd.connect()
  const prompt = (words: string): void => {
    if (cmd.boolFlag('interactive')) cmd.shell.out(`${words}\n`)
  }
  prompt('compares:')
  const compare: TxnCompare[] = []
  for (let text = yield* readSectionLine(); text !== null; text = yield* readSectionLine())
    compare.push(parseCompare(text, cmd))
  prompt('success requests (get, put, del):')
  const success = yield* readOps(cmd)
  prompt('failure requests (get, put, del):')
  const failure = yield* readOps(cmd)
  const call = cmd.buildCallWithoutDeadline({ verb: 'txn', compare, success, failure })
  cmd.print(unwrapRpcReply(yield* callRpc(call)))
  return 0
}

/**
 * Reads a trimmed line from stdin, or returns null for the empty line that ends a section. An unterminated line is an
 * EOF error.
 */
function* readSectionLine(): Generator<CommandIoRequest, string | null, CommandIoResult> {
  const line = yield* readStdinLine()
  if (line?.endsWith('\n') !== true) throw new ExitError(EXIT_INVALID_INPUT, 'EOF')
  const text = line.trim()
  return text === '' ? null : text
}

function* readOps(cmd: EtcdctlInvocation): Generator<CommandIoRequest, readonly TxnOp[], CommandIoResult> {
  const read: TxnOp[] = []
  for (let text = yield* readSectionLine(); text !== null; text = yield* readSectionLine()) {
    read.push(yield* parseOp(text, cmd))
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

/** Parses a comparison such as `mod("key") > "0"`. Trailing text is ignored. */
function parseCompare(text: string, { shell }: EtcdctlInvocation): TxnCompare {
  const bad = (why: string): never => {
    throw new ExitError(EXIT_INVALID_INPUT, why)
  }
  const open = text.indexOf('(')
  if (open < 0) return bad(`malformed comparison: ${text}`)
  const word = text.slice(0, open)
  const key = parseQuotedAt(text, open + 1)
  const closed = key !== null && text.charAt(key.end) === ')' ? key.end + 1 : -1
  const operator = closed < 0 ? null : /^ +(\S+)/.exec(text.slice(closed))
  const value = operator === null ? null : parseQuotedAt(text, closed + operator[0].length + 1)
  if (key === null || closed < 0 || operator === null || value === null) {
    const got = `${word}(${goQuote(key?.text ?? '')}) ${operator?.[1] ?? ''} ""`
    return bad(`malformed comparison: ${text}; got ${got}`)
  }
  const target = getOwn(TARGETS, word)
  if (target === undefined) return bad(`malformed comparison: ${text} (unknown target ${word})`)
  const result = getOwn(RESULTS, operator[1] ?? '')
  if (result === undefined) throw new PanicError('Unknown result op')
  if (target === 'LEASE' && getReleaseBehavior(shell.release).has('panics-at-lease'))
    throw new PanicError('bad value')
  if (target === 'VALUE') return { target, key: key.text, result, value: value.text }
  const number = parseGoInt(value.text, target === 'LEASE' ? 16 : 10)
  if (typeof number !== 'bigint') return bad(`invalid txn compare request: ${text}`)
  return { target, key: key.text, result, value: target === 'LEASE' ? idToHex(id64(number)) : String(number) }
}

/** Parses a double-quoted string at `from`, skipping leading spaces. Returns null if there is none. */
function parseQuotedAt(text: string, from: number): { readonly text: string; readonly end: number } | null {
  const match = /^ *("(?:[^"\\]|\\.)*")/.exec(text.slice(from))
  if (match === null) return null
  const inner = unquoteGoString(match[1] ?? '')
  return inner === null ? null : { text: inner, end: from + match[0].length }
}

function* parseOp(text: string, cmd: EtcdctlInvocation): Generator<CommandIoRequest, TxnOp, CommandIoResult> {
  const args = argify(text, cmd.shell.release)
  const [verb = '', ...rest] = args
  if (args.length < 2) throw new ExitError(EXIT_INVALID_INPUT, `invalid txn compare request: ${text}`)
  const spec = findCommandByPrefix(
    commandsForRelease([PUT_COMMAND, GET_COMMAND, DEL_COMMAND], cmd.shell.release),
    verb,
  )
  const parsed = spec === null ? null : parseFlags(rest, spec.flags ?? [])
  if (spec === null || parsed?.ok !== true) {
    // cobra prints the usage before etcdctl reports the error.
    if (spec !== null) cmd.shell.err(formatTxnOpUsage(spec))
    throw new ExitError(EXIT_INVALID_INPUT, `invalid txn request: ${text}`)
  }
  const inner = new EtcdctlInvocation(parsed.args, parsed.argsLenAtDash, parsed.flags, cmd.shell)
  if (commandName(spec) === 'put') return parsePutRequest(inner)
  return commandName(spec) === 'get' ? parseGetRequest(inner) : yield* parseDelRequest(inner)
}
