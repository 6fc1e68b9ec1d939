import { assertNever } from '../../base/assert.ts'
import { normalizeHostPort } from '../../etcd/etcdctl/peer-urls.ts'
import {
  DEADLINE_EXCEEDED,
  InterruptedError,
  type RpcCall,
  type CommandShell,
  type CommandIoRequest,
  type CommandWakeupEvent,
  type CommandCoroutine,
  type RpcReply,
  type CommandIoResult,
} from '../../etcd/etcdctl/program.ts'
import { runEtcdCommandLine } from '../../etcd/etcdctl/run-tool.ts'
import type { Name } from '../../model/name.ts'
import type { Input } from '../../model/input/input.ts'
import type { Pos, SimMicros } from '../../model/position.ts'
import type { SimRequest } from '../cluster/clients/client-state.ts'
import type { Simulation } from '../cluster/simulation.ts'
import { createClientFileSystem } from './client-files.ts'

const DEFAULT_TIMEOUT: SimMicros = 5_000_000
/** The exit code that a shell reports for a command ended by Ctrl-C. */
export const EXIT_CTRL_C = 130

/** A chunk of terminal text: stdout, stderr, or input typed to the command (`in`). */
export interface TerminalChunk {
  readonly pos: Pos
  readonly to: 'out' | 'err' | 'in'
  readonly text: string
}

/** Records that a request was sent to member `to` at position `pos`. */
export interface RequestSendRecord {
  readonly pos: Pos
  readonly request: number
  readonly to: Name
}

/** A running or finished etcdctl command. */
export interface EtcdctlJob {
  readonly stdout: string
  readonly stderr: string
  /** Exit code, or null while the command is running. */
  readonly exit: number | null
  /** True while it waits on a stream, which may never end. */
  readonly streaming: boolean
  /** True while it waits for a line of stdin. */
  readonly reads: boolean
  readonly pieces: readonly TerminalChunk[]
  /** Numbers of the client requests that it sent, in order. */
  readonly requests: readonly number[]
  /** The members that its requests went to, with another entry for each failover. */
  readonly asked: readonly RequestSendRecord[]
}

export interface EtcdctlJobOptions {
  readonly client: Name
  readonly stdin: string | null
  /** If true, stdin stays open after its last line until `endInput` is called. */
  readonly stdinStaysOpen: boolean
  /** Default endpoints (`host:port`), used if the command line names none. */
  readonly endpoints: readonly string[]
  /** The program to run. Defaults to etcdctl or etcdutl with an empty environment. */
  readonly program?: (argv: readonly string[], shell: CommandShell) => CommandCoroutine
}

/** Result of sending an RPC: a request number, a timeout because no member has that endpoint, or a rejection. */
type Sent = { readonly request: number } | { readonly silentUntil: SimMicros } | { readonly refused: string }

type Waiting =
  | {
      readonly kind: 'replies'
      readonly since: SimMicros
      readonly sent: readonly Sent[]
      readonly got: (RpcReply | null)[]
    }
  | { readonly kind: 'listen'; readonly stdin: boolean; readonly until: SimMicros }
  | { readonly kind: 'sleep'; readonly until: SimMicros }

interface RunningJob extends EtcdctlJob {
  readonly client: Name
  readonly program: CommandCoroutine
  waiting: Waiting | null
  stdout: string
  stderr: string
  exit: number | null
  streaming: boolean
  reads: boolean
  /** True while input is not echoed, as at a password prompt. */
  unseen: boolean
  readonly pieces: TerminalChunk[]
  readonly requests: number[]
  readonly asked: RequestSendRecord[]
  /** Number of responses consumed so far, per stream. */
  readonly streams: Map<number, number>
  lines: string[]
  inputOpen: boolean
}

/**
 * Runs etcdctl commands against a simulation: their RPCs become inputs, and the responses resume them. It is not part
 * of the simulation, so `settle` must be called after every step.
 */
export class EtcdctlJobRunner {
  private readonly sim: Simulation
  private readonly apply: (input: Input) => string | null
  private readonly jobs = new Map<number, RunningJob>()

  /** `apply` applies an input now, or returns the reason it is invalid. */
  constructor(sim: Simulation, apply: (input: Input) => string | null) {
    this.sim = sim
    this.apply = apply
  }

  /** Starts a command under a caller-chosen ID. `argv` includes the tool's name. The command may finish immediately. */
  start(jobId: number, argv: readonly string[], options: EtcdctlJobOptions): void {
    const { client, stdin } = options
    const print = (to: 'out' | 'err', text: string): void => {
      if (to === 'out') job.stdout += text
      else job.stderr += text
      job.pieces.push({ pos: this.sim.pos, to, text })
    }
    const { release } = this.sim.config
    const shell = {
      release,
      out: (text: string) => print('out', text),
      err: (text: string) => print('err', text),
      files: createClientFileSystem(this.sim, client, this.apply),
      endpoints: options.endpoints,
    }
    const job: RunningJob = {
      stdout: '',
      stderr: '',
      client,
      program: (options.program ?? runEtcdCommandLine)(argv, shell),
      waiting: null,
      exit: null,
      streaming: false,
      reads: false,
      unseen: false,
      pieces: [],
      requests: [],
      asked: [],
      streams: new Map(),
      lines: splitLines(stdin ?? ''),
      inputOpen: options.stdinStaysOpen,
    }
    this.jobs.set(jobId, job)
    this.resume(job, null)
    this.settle()
  }

  job(jobId: number): EtcdctlJob | undefined {
    return this.jobs.get(jobId)
  }

  /** Returns a job with its output so far, and removes it if it has finished. */
  take(jobId: number): EtcdctlJob | undefined {
    const job = this.jobs.get(jobId)
    if (job !== undefined && job.exit !== null) this.jobs.delete(jobId)
    return job
  }

  get jobIds(): readonly number[] {
    return [...this.jobs.keys()]
  }

  /** Returns the IDs of a client's jobs, or of all jobs if `client` is null. */
  jobIdsOf(client: Name | null): readonly number[] {
    return [...this.jobs].flatMap(([jobId, job]) => (client === null || job.client === client ? [jobId] : []))
  }

  /** Returns the earliest time at which a job's sleep or timeout ends, or null. */
  nextDue(): SimMicros | null {
    let due = Infinity
    for (const { waiting } of this.jobs.values()) {
      if (waiting !== null && waiting.kind !== 'replies') due = Math.min(due, waiting.until)
      for (const sent of waiting?.kind === 'replies' ? waiting.sent : []) {
        if ('silentUntil' in sent && sent.silentUntil > this.sim.pos.at) due = Math.min(due, sent.silentUntil)
      }
    }
    return due === Infinity ? null : due
  }

  /** Resumes every job whose wait is over. */
  settle(): void {
    for (const job of this.jobs.values()) {
      for (;;) {
        const resumed = job.exit === null ? this.pollWait(job) : null
        if (resumed === null) break
        this.resume(job, resumed)
      }
    }
  }

  /** Appends text to a job's stdin: whole lines, or a final partial one. */
  writeStdin(jobId: number, text: string): void {
    const job = this.jobs.get(jobId)
    if (job === undefined) return
    if (!job.unseen) job.pieces.push({ pos: this.sim.pos, to: 'in', text })
    job.lines.push(...splitLines(text))
    this.settle()
  }

  /** Closes a job's stdin. */
  endInput(jobId: number): void {
    const job = this.jobs.get(jobId)
    if (job === undefined) return
    job.inputOpen = false
    this.settle()
  }

  /** Interrupts a job, like Ctrl-C. */
  interrupt(jobId: number): void {
    const job = this.jobs.get(jobId)
    if (job?.exit !== null) return
    const waiting = job.waiting?.kind === 'replies' ? job.waiting.sent : []
    for (const sent of waiting) if ('request' in sent) this.cancelRequest(job.client, sent.request)
    try {
      this.advance(job, job.program.throw(new InterruptedError()))
    } catch (error) {
      if (!(error instanceof InterruptedError)) throw error
      this.finish(job, EXIT_CTRL_C)
    }
  }

  private resume(job: RunningJob, resumed: CommandIoResult | null): void {
    this.advance(job, resumed === null ? job.program.next() : job.program.next(resumed))
  }

  private advance(job: RunningJob, next: IteratorResult<CommandIoRequest, number>): void {
    if (next.done === true) return this.finish(job, next.value)
    this.runEffect(job, next.value)
  }

  private finish(job: RunningJob, exit: number): void {
    job.exit = exit
    job.waiting = null
    job.streaming = false
    job.reads = false
    for (const stream of job.streams.keys()) this.cancelRequest(job.client, stream)
  }

  private cancelRequest(client: Name, request: number): void {
    if (this.find(client, request)?.state === 'waiting') this.apply({ kind: 'interrupt', client, request })
  }

  private runEffect(job: RunningJob, effect: CommandIoRequest): void {
    job.reads = false
    // A job can hold a stream open, such as a lock's keep-alive, while it waits for other calls. That does not count as
    // streaming.
    job.streaming = effect.kind === 'listen' && job.streams.size > 0
    switch (effect.kind) {
      case 'call': {
        const since = this.sim.pos.at
        const sent = effect.calls.map((call) => this.send(job, call))
        job.waiting = { kind: 'replies', since, sent, got: sent.map(() => null) }
        return
      }
      case 'open': {
        const sent = this.send(job, effect.call)
        const stream = 'request' in sent ? sent.request : -1
        if ('request' in sent) job.streams.set(stream, 0)
        return this.resume(job, { kind: 'opened', stream })
      }
      case 'listen':
        job.waiting = {
          kind: 'listen',
          stdin: effect.stdin,
          until: effect.timeout === null ? Infinity : this.sim.pos.at + effect.timeout,
        }
        job.reads = effect.stdin
        job.unseen = effect.noEcho === true
        return
      case 'connect':
        return this.resume(job, { kind: 'done' })
      case 'sleep':
        job.waiting = { kind: 'sleep', until: this.sim.pos.at + effect.micros }
        return
      case 'close':
        job.streams.delete(effect.stream)
        this.cancelRequest(job.client, effect.stream)
        return this.resume(job, { kind: 'done' })
      default:
        return assertNever(effect)
    }
  }

  private send(job: RunningJob, { request, endpoints, timeoutMicros, token = '' }: RpcCall): Sent {
    const to = endpoints.flatMap((endpoint) => this.memberAt(endpoint) ?? [])
    if (to.length === 0) return { silentUntil: this.sim.pos.at + timeoutMicros }
    const timeout = timeoutMicros === DEFAULT_TIMEOUT ? {} : { timeoutMicros }
    const auth = token === '' ? {} : { token }
    const refused = this.apply({ kind: 'client', client: job.client, request, to, ...timeout, ...auth })
    if (refused !== null) return { refused }
    const number = Math.max(...this.requests(job.client).map((one) => one.request))
    job.requests.push(number)
    this.trackRequest(job, number)
    return { request: number }
  }

  private memberAt(endpoint: string): Name | undefined {
    const wanted = normalizeHostPort(endpoint)
    // An https endpoint cannot connect to a member that serves plain HTTP.
    const secure = endpoint.trim().startsWith('https:')
    const matching = this.sim.members.filter(({ name, identity }) =>
      identity.clientURLs.some(
        (url) => listAddresses(name, url).includes(wanted) && (!secure || url.startsWith('https:')),
      ),
    )
    return matching.at(-1)?.name
  }

  private requests(client: Name): readonly SimRequest[] {
    return this.sim.clients.find(({ name }) => name === client)?.requests ?? []
  }

  private find(client: Name, request: number): SimRequest | undefined {
    return this.requests(client).find((one) => one.request === request)
  }

  /** Returns the current state of a job's request, and records its member if that has changed. */
  private trackRequest(job: RunningJob, number: number): SimRequest | undefined {
    const request = this.find(job.client, number)
    const last = job.asked.findLast((one) => one.request === number)
    if (request !== undefined && request.to !== last?.to)
      job.asked.push({ pos: this.sim.pos, request: number, to: request.to })
    return request
  }

  private pollWait(job: RunningJob): CommandIoResult | null {
    const { waiting } = job
    if (waiting === null) return null
    if (waiting.kind === 'sleep') return this.sim.pos.at < waiting.until ? null : { kind: 'done' }
    if (waiting.kind === 'listen') {
      const event = this.heard(job, waiting.stdin)
      if (event !== null) return { kind: 'heard', event }
      return this.sim.pos.at < waiting.until ? null : { kind: 'heard', event: { kind: 'silence' } }
    }
    for (const [i, sent] of waiting.sent.entries()) waiting.got[i] ??= this.replyTo(job, sent, waiting.since)
    const replies = waiting.got.filter((reply) => reply !== null)
    return replies.length < waiting.got.length ? null : { kind: 'replies', replies }
  }

  private replyTo(job: RunningJob, sent: Sent, since: SimMicros): RpcReply | null {
    const now = this.sim.pos.at
    if ('refused' in sent) return { ok: false, error: sent.refused, tookMicros: 0 }
    if ('silentUntil' in sent) {
      return now < sent.silentUntil ? null : { ok: false, error: DEADLINE_EXCEEDED, tookMicros: now - since }
    }
    const request = this.trackRequest(job, sent.request)
    if (request?.state === 'waiting') return null
    const tookMicros = (request?.doneAt ?? now) - since
    const response = request?.response ?? null
    if (response !== null) return { ok: true, response, tookMicros }
    return { ok: false, error: request?.error ?? DEADLINE_EXCEEDED, tookMicros }
  }

  private heard(job: RunningJob, stdin: boolean): CommandWakeupEvent | null {
    if (stdin) {
      const text = job.lines.shift()
      if (text !== undefined) return { kind: 'line', text }
      if (!job.inputOpen) return { kind: 'line', text: null }
    }
    for (const [stream, taken] of job.streams) {
      const request = this.trackRequest(job, stream)
      const { count = 0, last = [] } = request?.received ?? {}
      const response = last.at(taken - count)
      if (taken < count && response !== undefined) {
        job.streams.set(stream, taken + 1)
        return { kind: 'item', stream, response }
      }
      if (request?.state === 'waiting') continue
      if (request?.response != null && taken <= count) {
        job.streams.set(stream, count + 1)
        return { kind: 'item', stream, response: request.response }
      }
      job.streams.delete(stream)
      return { kind: 'end', stream, error: request?.error ?? null }
    }
    return null
  }
}

function splitLines(text: string): string[] {
  return text.match(/[^\n]+\n?|\n/g) ?? []
}

/** Returns the addresses that reach a member's client URL. Its name is a host name, with the URL's port, etcd's usual one, or none. */
function listAddresses(name: Name, url: string): readonly string[] {
  const address = normalizeHostPort(url)
  return [address, name, `${name}:2379`, name + address.slice(address.lastIndexOf(':'))]
}
