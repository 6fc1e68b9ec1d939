import type { ClientRequest } from '../../model/input/client-request.ts'
import type { ApiResponse } from '../../model/pb/rpcpb.ts'
import type { SimMicros } from '../../model/position.ts'
import type { ReleaseName } from '../../model/releases/releases.ts'

/** Exit codes of etcdctl. */
export const EXIT_ERROR = 1
export const EXIT_BAD_CONNECTION = 2
export const EXIT_INVALID_INPUT = 3
export const EXIT_BAD_FEATURE = 4
export const EXIT_INTERRUPTED = 5
export const EXIT_BAD_ARGS = 128

/** Some commands wait for as long as it takes, whatever `--command-timeout` says. */
export const NO_DEADLINE: SimMicros = 3_600_000_000

export const DEADLINE_EXCEEDED = 'context deadline exceeded'

/** A request and whom it may go to: `host:port`, in order of preference. */
export interface RpcCall {
  readonly request: ClientRequest
  readonly endpoints: readonly string[]
  readonly timeoutMicros: SimMicros
  /** Who asks: what `authenticate` answered. '': nobody, whatever `--user` says. */
  readonly token?: string
  /** It has a client of its own: that there can be none is told as its error, and ends nothing else. */
  readonly apart?: true
}

/** The end of a call. */
export type Reply =
  | { readonly ok: true; readonly response: ApiResponse; readonly tookMicros: SimMicros }
  /** `tookMicros` null: nothing was sent. */
  | { readonly ok: false; readonly error: string; readonly tookMicros: SimMicros | null }

/** What comes next to a command that listens: an answer of its stream `stream`, that stream's end, or a line of stdin. */
export type Heard =
  | { readonly kind: 'item'; readonly stream: number; readonly response: ApiResponse }
  | { readonly kind: 'end'; readonly stream: number; readonly error: string | null }
  /** With its newline, if it has one. null: the end of the input. */
  | { readonly kind: 'line'; readonly text: string | null }
  /** Nothing was heard for as long as the command listens. */
  | { readonly kind: 'silence' }

/**
 * What a command wants done for it; whoever runs it resumes it with the result. `call`: all at once, with their replies
 * when all have ended. `open`: a stream, with its number. `listen`: with the next thing heard, or after `patience`. `sleep`: after
 * so long. `close`: when nobody listens to the stream any more.
 */
export type Effect =
  | { readonly kind: 'call'; readonly calls: readonly RpcCall[] }
  | { readonly kind: 'open'; readonly call: RpcCall }
  /** `unseen`: what is typed is not shown. */
  | {
      readonly kind: 'listen'
      readonly stdin: boolean
      readonly patience: SimMicros | null
      readonly unseen?: true
    }
  /** A client for these endpoints is made: who asks is let in now, not with the first call. */
  | { readonly kind: 'connect'; readonly endpoints: readonly string[] }
  | { readonly kind: 'sleep'; readonly micros: SimMicros }
  | { readonly kind: 'close'; readonly stream: number }

export type Resumed =
  | { readonly kind: 'replies'; readonly replies: readonly Reply[] }
  | { readonly kind: 'opened'; readonly stream: number }
  | { readonly kind: 'heard'; readonly heard: Heard }
  /** Of what has no result. */
  | { readonly kind: 'done' }

/** One command under way; it returns its exit code. */
export type Program = Generator<Effect, number, Resumed>

/** What `snapshot status` tells of a file. */
export interface SnapshotStatus {
  readonly hash: number
  readonly revision: number
  /** Of all buckets. */
  readonly rows: number
  /** Keys that are there at that revision. */
  readonly keys: number
  readonly totalSize: number
  /** Which release its layout is of; '': it does not say so. */
  readonly version: string
}

/** A data directory of a member of a new cluster, to be made of the snapshot `path`. */
export interface RestorePlan {
  readonly path: string
  readonly dir: string
  readonly name: string
  /** As `--initial-cluster` has it. */
  readonly cluster: string
  readonly token: string
  /** The newest revision rises by so many, and all before is compacted. */
  readonly bump: number
  readonly skipHashCheck: boolean
}

export interface HashOfFile {
  readonly hash: number
  readonly revision: number
  readonly compactRevision: number
}

/** The files of the client's machine. An error is a sentence of etcdctl's. */
export interface ClientFiles {
  status(path: string): SnapshotStatus | { readonly error: string }
  restore(plan: RestorePlan): string | null
  /** `revision` 0: the newest. It opens the file to write to it, which changes its bytes. */
  hashKv(path: string, revision: number): HashOfFile | { readonly error: string }
  defragment(dir: string): string | null
  /** Marks the db of a data directory as of another release: `3.6.0`. `force`: whatever speaks against it. */
  migrate(dir: string, version: string, force: boolean): string | null
  /** A file of this name, or a folder. */
  exists(path: string): boolean
  isFolder(path: string): boolean
}

/** What surrounds a command. */
export interface CommandShell {
  /** Whose etcdctl it is. */
  readonly release: ReleaseName
  readonly out: (text: string) => void
  readonly err: (text: string) => void
  readonly files: ClientFiles
  /** Without `--endpoints`. */
  readonly endpoints: readonly string[]
}

export function* callAll(calls: readonly RpcCall[]): Generator<Effect, readonly Reply[], Resumed> {
  const resumed = yield { kind: 'call', calls }
  return resumed.kind === 'replies' ? resumed.replies : []
}

export function* callOne(call: RpcCall): Generator<Effect, Reply, Resumed> {
  const [reply] = yield* callAll([call])
  return reply ?? { ok: false, error: DEADLINE_EXCEEDED, tookMicros: 0 }
}

export function* open(call: RpcCall): Generator<Effect, number, Resumed> {
  const resumed = yield { kind: 'open', call }
  return resumed.kind === 'opened' ? resumed.stream : -1
}

/** `patience`: how long at most; null: for ever. */
export function* listen(
  stdin: boolean,
  patience: SimMicros | null = null,
): Generator<Effect, Heard, Resumed> {
  const resumed = yield { kind: 'listen', stdin, patience }
  return resumed.kind === 'heard' ? resumed.heard : { kind: 'line', text: null }
}

export function* sleep(micros: SimMicros): Generator<Effect, void, Resumed> {
  yield { kind: 'sleep', micros }
}

export function* close(stream: number): Generator<Effect, void, Resumed> {
  yield { kind: 'close', stream }
}

/** A line of stdin, with its newline; null at the end. */
export function* readLine(): Generator<Effect, string | null, Resumed> {
  const heard = yield* listen(true)
  return heard.kind === 'line' ? heard.text : null
}

/** All of stdin: waits for its end. */
export function* readAll(): Generator<Effect, string, Resumed> {
  let text = ''
  for (let line = yield* readLine(); line !== null; line = yield* readLine()) text += line
  return text
}

/** Ctrl-C, thrown into a command where it waits. Most do not catch it, and end. */
export class Interrupted extends Error {}

/** etcdctl's ExitWithError, as a value that is thrown up to `run` of the command. */
export class ExitError extends Error {
  constructor(
    readonly exit: number,
    message: string,
  ) {
    super(message)
  }
}

/** The tool panics. DIFF(etcd): Go tells where, too. */
export class Panic extends ExitError {
  constructor(message: string) {
    super(2, message)
  }
}
