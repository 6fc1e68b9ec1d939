import type { KeyRangeOption, WatchRequest } from '../../model/input/client-request.ts'
import {
  revisionOnlyResponseHeader,
  type ApiResponse,
  type WatchEvent,
  type WatchResponse,
} from '../pb/rpcpb.ts'
import { valueForRelease } from '../../model/releases/releases.ts'
import { argify } from './argify.ts'
import { goQuoteBytes, goQuote } from '../../base/go-format.ts'
import { flagsForRelease, type EtcdctlCommandSpec } from './command-spec.ts'
import { simulateLockExecCommand, EtcdctlInvocation } from './invocation.ts'
import { rangeStartKey } from './kv-command.ts'
import { parseFlags } from './pflag.ts'
import { formatWatchCanceled } from './print-simple.ts'
import {
  callRpc,
  EXIT_BAD_ARGS,
  EXIT_INTERRUPTED,
  EXIT_INVALID_INPUT,
  ExitError,
  waitForStreamOrStdin,
  openRpcStream,
  type CommandIoRequest,
  type CommandCoroutine,
  type CommandIoResult,
} from './program.ts'

export const WATCH_COMMAND: EtcdctlCommandSpec = {
  use: 'watch [options] [key or prefix] [range_end] [--] [exec-command arg1 arg2 ...]',
  short: 'Watches events stream on keys or prefixes',
  group: 'Key-value commands',
  flags: [
    { name: 'interactive', short: 'i', type: 'bool', help: 'Interactive mode' },
    { name: 'prefix', type: 'bool', help: 'Watch on a prefix if prefix is set' },
    { name: 'prev-kv', type: 'bool', help: 'get the previous key-value pair before the event happens' },
    {
      name: 'progress-notify',
      type: 'bool',
      help: 'get periodic watch progress notification from server',
      since: '3.5',
    },
    { name: 'rev', type: 'int', defaultValue: '0', help: 'Revision to start watching' },
  ],
  run: watch,
}

/** An open watch stream and the command to execute for each of its events. */
interface OpenWatch {
  readonly stream: number
  readonly command: readonly string[]
}

function* watch(cmd: EtcdctlInvocation): CommandCoroutine {
  if (cmd.boolFlag('interactive')) return yield* watchInteractive(cmd)
  const { keys, command } = splitWatchArgs(cmd.args, cmd.argsLenAtDash)
  const watching = yield* openWatch(cmd, keys, command)
  for (;;) {
    const event = yield* waitForStreamOrStdin(false)
    if (event.kind === 'item') printWatchResponse(cmd, event.response, [watching], event.stream)
    if (event.kind !== 'end') continue
    printStreamEnd(cmd, event.error)
    throw new ExitError(EXIT_INTERRUPTED, 'watch is canceled by the server')
  }
}

/** Runs `watch --interactive`: each line of stdin opens another watch, and end of input exits. */
function* watchInteractive(cmd: EtcdctlInvocation): CommandCoroutine {
  yield* cmd.connect()
  const watching: OpenWatch[] = []
  for (;;) {
    const event = yield* waitForStreamOrStdin(true)
    if (event.kind === 'item') printWatchResponse(cmd, event.response, watching, event.stream)
    if (event.kind === 'end') printStreamEnd(cmd, event.error)
    if (event.kind !== 'line') continue
    // etcdctl discards a last line that has no newline.
    if (event.text === null || !event.text.endsWith('\n')) {
      const word = valueForRelease({ '3.4': 'Error', '3.5': 'error' }, cmd.shell.release)
      throw new ExitError(EXIT_INVALID_INPUT, `${word} reading watch request line: EOF`)
    }
    const words = argify(event.text.replace(/\n$/, ''), cmd.shell.release)
    if (words.length < 1)
      cmd.shell.err(`Invalid command: ${event.text.replace(/\n$/, '')} (watch and progress supported)\n`)
    else if (words[0] === 'progress') {
      yield* requestProgress(cmd, watching)
    } else {
      const opened = yield* openWatchFromLine(cmd, words)
      if (opened !== null) watching.push(opened)
    }
  }
}

/**
 * Requests a progress notification and prints it for every open watch. The server sends none while a watch is unsynced.
 * DIFF(etcd): etcdctl does not wait for the response, so it usually exits first if its input ends here.
 */
function* requestProgress(
  cmd: EtcdctlInvocation,
  watching: readonly OpenWatch[],
): Generator<CommandIoRequest, void, CommandIoResult> {
  if (watching.length === 0) return
  const reply = yield* callRpc(cmd.buildCall({ verb: 'watch-progress' }))
  if (!reply.ok || reply.response.kind !== 'watch' || reply.response.header.revision === 0) return
  for (const { stream } of watching) printWatchResponse(cmd, reply.response, [], stream)
}

/** Opens a watch from an interactive line of the form `watch [options] key [end] [-- command …]`. */
function* openWatchFromLine(
  cmd: EtcdctlInvocation,
  words: readonly string[],
): Generator<CommandIoRequest, OpenWatch | null, CommandIoResult> {
  const [verb = '', ...rest] = words
  const reject = (why: string): null => {
    cmd.shell.err(`Invalid command ${words.join(' ')} (${why})\n`)
    return null
  }
  if (verb !== 'watch') return reject('only support watch')
  if (rest.length === 0) return reject('command type or key is not provided')
  const parsed = parseFlags(rest, flagsForRelease(WATCH_COMMAND.flags ?? [], cmd.shell.release))
  if (!parsed.ok) throw new ExitError(EXIT_BAD_ARGS, parsed.error)
  const inner = new EtcdctlInvocation(
    parsed.args,
    parsed.argsLenAtDash,
    new Map([...cmd.flags, ...parsed.flags]),
    cmd.shell,
  )
  const { keys, command } = splitWatchArgs(parsed.args, parsed.argsLenAtDash)
  try {
    return yield* openWatch(inner, keys, command)
  } catch (error) {
    if (error instanceof ExitError) return reject(error.message)
    throw error
  }
}

function splitWatchArgs(
  args: readonly string[],
  argsLenAtDash: number,
): { readonly keys: readonly string[]; readonly command: readonly string[] } {
  const bad = (why = ''): never => {
    throw new ExitError(EXIT_BAD_ARGS, `bad number of arguments${why}`)
  }
  const keys = argsLenAtDash < 0 ? args : args.slice(0, argsLenAtDash)
  const command = argsLenAtDash < 0 ? [] : args.slice(argsLenAtDash)
  if (keys.length === 0) return bad()
  if (argsLenAtDash >= 0 && command.length === 0) return bad(' (found separator --, but no commands)')
  return { keys, command }
}

function* openWatch(
  cmd: EtcdctlInvocation,
  keys: readonly string[],
  command: readonly string[],
): Generator<CommandIoRequest, OpenWatch, CommandIoResult> {
  cmd.checkClientConfig()
  const stream = yield* openRpcStream(cmd.buildCall(buildWatchRequest(cmd, keys)))
  return { stream, command }
}

function buildWatchRequest(cmd: EtcdctlInvocation, [key = '', end]: readonly string[]): WatchRequest {
  const prefix = cmd.boolFlag('prefix')
  if (end !== undefined && prefix) cmd.badArgs('`range_end` and `--prefix` are mutually exclusive')
  const span: KeyRangeOption | null = prefix
    ? key === ''
      ? { kind: 'from-key' }
      : { kind: 'prefix' }
    : end === undefined
      ? null
      : { kind: 'to', end }
  return {
    verb: 'watch',
    key: rangeStartKey(key, span),
    ...(span === null ? {} : { span }),
    revision: cmd.intFlag('rev'),
    prevKv: cmd.boolFlag('prev-kv'),
    filters: [],
    progressNotify: cmd.boolFlag('progress-notify'),
    requireLeader: true,
  }
}

/** The response that clientv3 synthesizes for a watch that could not be created. */
const CANCELED_RESPONSE: WatchResponse = {
  kind: 'watch',
  header: revisionOnlyResponseHeader(0),
  created: false,
  canceled: true,
  compactRevision: 0,
  cancelReason: '',
  events: [],
}

function printWatchResponse(
  cmd: EtcdctlInvocation,
  response: ApiResponse,
  watching: readonly OpenWatch[],
  stream: number,
): void {
  if (response.kind !== 'watch' || (response.created && !response.canceled)) return
  const { canceled, events, created } = response
  if (canceled) cmd.shell.err(formatWatchCanceled(response))
  if (!canceled && events.length === 0) cmd.shell.out(`progress notify: ${response.header.revision}\n`)
  cmd.print(created ? CANCELED_RESPONSE : response)
  const command = watching.find((one) => one.stream === stream)?.command ?? []
  if (command.length === 0) return
  for (const event of events)
    cmd.shell.out(simulateLockExecCommand(command, eventEnvironment(response, event)))
}

/** Prints the final response that clientv3 synthesizes when the server closes the stream with an error. */
function printStreamEnd(cmd: EtcdctlInvocation, error: string | null): void {
  if (error !== null)
    printWatchResponse(cmd, { ...CANCELED_RESPONSE, created: true, cancelReason: error }, [], 0)
}

/** Returns the environment variables for the command executed on a watch event, in alphabetical order. */
function eventEnvironment(response: WatchResponse, { type, kv }: WatchEvent): ReadonlyMap<string, string> {
  return new Map([
    ['ETCD_WATCH_EVENT_TYPE', goQuote(type)],
    ['ETCD_WATCH_KEY', goQuoteBytes(kv.key)],
    ['ETCD_WATCH_REVISION', String(response.header.revision)],
    ['ETCD_WATCH_VALUE', goQuoteBytes(kv.value)],
  ])
}
