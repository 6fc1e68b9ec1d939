import type { ClientRequest } from '../../model/input/client-request.ts'
import type { ApiResponse } from '../pb/rpcpb.ts'
import type { SimMicros } from '../../model/position.ts'
import type { ReleaseName } from '../../model/releases/releases.ts'

/** Exit codes of etcdctl. */
export const EXIT_ERROR = 1
export const EXIT_BAD_CONNECTION = 2
export const EXIT_INVALID_INPUT = 3
export const EXIT_BAD_FEATURE = 4
export const EXIT_INTERRUPTED = 5
export const EXIT_BAD_ARGS = 128

/** The timeout, one hour, for commands that ignore `--command-timeout` and wait indefinitely. */
export const UNLIMITED_COMMAND_TIMEOUT: SimMicros = 3_600_000_000

export const DEADLINE_EXCEEDED = 'context deadline exceeded'

/** An RPC request and the endpoints it may be sent to, as `host:port` in order of preference. */
export interface RpcCall {
  readonly request: ClientRequest
  readonly endpoints: readonly string[]
  readonly timeoutMicros: SimMicros
  /** The auth token from `authenticate`. '' sends the request anonymously, regardless of `--user`. */
  readonly token?: string
  /**
   * Set if the call uses its own client. A failure to create that client becomes the call's error and does not end the
   * command.
   */
  readonly ownClient?: true
}

/** The outcome of an RPC call: a response or an error message, with the elapsed time. */
export type RpcReply =
  | { readonly ok: true; readonly response: ApiResponse; readonly tookMicros: SimMicros }
  /** A failed call. `tookMicros` is null if nothing was sent. */
  | { readonly ok: false; readonly error: string; readonly tookMicros: SimMicros | null }

/** An event delivered to a waiting command: a stream response, the end of a stream, a line of stdin or a timeout. */
export type CommandWakeupEvent =
  | { readonly kind: 'item'; readonly stream: number; readonly response: ApiResponse }
  | { readonly kind: 'end'; readonly stream: number; readonly error: string | null }
  /** A line of stdin, including its newline if it has one. `text` is null at end of input. */
  | { readonly kind: 'line'; readonly text: string | null }
  /** The timeout passed without any event. */
  | { readonly kind: 'silence' }

/**
 * An I/O request that a command yields to its runner, which resumes it with the result.
 * - `call`: sends all calls in parallel and resumes with their replies.
 * - `open`: opens a stream and resumes with its number.
 * - `listen`: resumes with the next event, or after `timeout`.
 * - `sleep`: resumes after the delay.
 * - `close`: closes a stream.
 */
export type CommandIoRequest =
  | { readonly kind: 'call'; readonly calls: readonly RpcCall[] }
  | { readonly kind: 'open'; readonly call: RpcCall }
  /** Waits for an event. With `noEcho`, typed input is not displayed. */
  | {
      readonly kind: 'listen'
      readonly stdin: boolean
      readonly timeout: SimMicros | null
      readonly noEcho?: true
    }
  /** Creates a client for these endpoints, which authenticates now instead of on the first call. */
  | { readonly kind: 'connect'; readonly endpoints: readonly string[] }
  | { readonly kind: 'sleep'; readonly micros: SimMicros }
  | { readonly kind: 'close'; readonly stream: number }

export type CommandIoResult =
  | { readonly kind: 'replies'; readonly replies: readonly RpcReply[] }
  | { readonly kind: 'opened'; readonly stream: number }
  | { readonly kind: 'heard'; readonly event: CommandWakeupEvent }
  /** The result of an effect that returns nothing. */
  | { readonly kind: 'done' }

/** A running command: a generator that yields I/O effects and returns its exit code. */
export type CommandCoroutine = Generator<CommandIoRequest, number, CommandIoResult>

/** The information that `snapshot status` reports about a backup file. */
export interface SnapshotStatus {
  readonly hash: number
  readonly revision: number
  /** Number of rows in all buckets. */
  readonly rows: number
  /** Number of live keys at `revision`. */
  readonly keys: number
  readonly totalSize: number
  /** The db's storage version, or '' if it records none. */
  readonly version: string
}

/**
 * Options for `snapshot restore`, which creates a data directory for a member of a new cluster from the backup at
 * `path`.
 */
interface SnapshotRestoreOptions {
  readonly path: string
  readonly dir: string
  readonly name: string
  /** The value of `--initial-cluster`. */
  readonly cluster: string
  readonly token: string
  /** Amount to add to the latest revision (`--bump-revision`). All earlier revisions are marked as compacted. */
  readonly bump: number
  readonly skipHashCheck: boolean
}

interface DbFileKvHash {
  readonly hash: number
  readonly revision: number
  readonly compactRevision: number
}

/**
 * The file system of the client's machine, as etcdctl and etcdutl use it. Errors are returned as the tools' own
 * messages.
 */
export interface ClientFileSystem {
  status(path: string): SnapshotStatus | { readonly error: string }
  restore(plan: SnapshotRestoreOptions): string | null
  /**
   * Hashes a db file at `revision`, or at the latest if that is 0. This opens the file for writing, which changes its
   * bytes.
   */
  hashKv(path: string, revision: number): DbFileKvHash | { readonly error: string }
  defragment(dir: string): string | null
  /** Checks whether a file or directory exists at `path`. */
  exists(path: string): boolean
  isDirectory(path: string): boolean
}

/** The environment that a command runs in: etcd release, stdout, stderr, files and default endpoints. */
export interface CommandShell {
  /** The etcd release that the tools belong to. */
  readonly release: ReleaseName
  readonly out: (text: string) => void
  readonly err: (text: string) => void
  readonly files: ClientFileSystem
  /** The endpoints to use if `--endpoints` is not given. */
  readonly endpoints: readonly string[]
}

export function* callRpcsInParallel(
  calls: readonly RpcCall[],
): Generator<CommandIoRequest, readonly RpcReply[], CommandIoResult> {
  const result = yield { kind: 'call', calls }
  return result.kind === 'replies' ? result.replies : []
}

export function* callRpc(call: RpcCall): Generator<CommandIoRequest, RpcReply, CommandIoResult> {
  const [reply] = yield* callRpcsInParallel([call])
  return reply ?? { ok: false, error: DEADLINE_EXCEEDED, tookMicros: 0 }
}

export function* openRpcStream(call: RpcCall): Generator<CommandIoRequest, number, CommandIoResult> {
  const result = yield { kind: 'open', call }
  return result.kind === 'opened' ? result.stream : -1
}

/** Waits for the next stream event, or also for a line of input if `stdin` is set. A null `timeout` waits forever. */
export function* waitForStreamOrStdin(
  stdin: boolean,
  timeout: SimMicros | null = null,
): Generator<CommandIoRequest, CommandWakeupEvent, CommandIoResult> {
  const result = yield { kind: 'listen', stdin, timeout }
  return result.kind === 'heard' ? result.event : { kind: 'line', text: null }
}

export function* sleep(micros: SimMicros): Generator<CommandIoRequest, void, CommandIoResult> {
  yield { kind: 'sleep', micros }
}

export function* closeRpcStream(stream: number): Generator<CommandIoRequest, void, CommandIoResult> {
  yield { kind: 'close', stream }
}

/** Reads a line from stdin, including its newline. Returns null at end of input. */
export function* readStdinLine(): Generator<CommandIoRequest, string | null, CommandIoResult> {
  const event = yield* waitForStreamOrStdin(true)
  return event.kind === 'line' ? event.text : null
}

/** Reads stdin until end of input. */
export function* readAllStdin(): Generator<CommandIoRequest, string, CommandIoResult> {
  let text = ''
  for (let line = yield* readStdinLine(); line !== null; line = yield* readStdinLine()) text += line
  return text
}

/** Thrown into a waiting command when the user presses Ctrl-C. Most commands do not catch it, and exit. */
export class InterruptedError extends Error {}

/** Ends a command with a message and an exit code, like etcdctl's `ExitWithError`. `runCliTool` catches it. */
export class ExitError extends Error {
  readonly exitCode: number

  constructor(exitCode: number, message: string) {
    super(message)
    this.exitCode = exitCode
  }
}

/** A Go panic in etcdctl or etcdutl. DIFF(etcd): Go also prints a stack trace. */
export class PanicError extends ExitError {
  constructor(message: string) {
    super(2, message)
  }
}
