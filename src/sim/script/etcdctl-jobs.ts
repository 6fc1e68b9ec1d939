import { assertNever } from '../../base/assert.ts'
import { hostPort } from '../../etcd/etcdctl/host-port.ts'
import {
  DEADLINE_EXCEEDED,
  Interrupted,
  type RpcCall,
  type CommandShell,
  type Effect,
  type Heard,
  type Program,
  type Reply,
  type Resumed,
} from '../../etcd/etcdctl/program.ts'
import { programOf } from '../../etcd/etcdctl/program-of.ts'
import type { Input, Name } from '../../model/input/input.ts'
import type { Pos, SimMicros } from '../../model/position.ts'
import type { SimRequest } from '../cluster/client.ts'
import { newestRelease } from '../cluster/newest-release.ts'
import type { Simulation } from '../cluster/simulation.ts'
import { clientFiles } from './client-files.ts'

const DEFAULT_TIMEOUT: SimMicros = 5_000_000
/** As a shell tells of a command that Ctrl-C ended. */
export const EXIT_CTRL_C = 130

/** Something that stood in the terminal: printed, or typed to the command (`in`). */
export interface TerminalPiece {
  readonly pos: Pos
  readonly to: 'out' | 'err' | 'in'
  readonly text: string
}

/** From then on a request was with that member. */
export interface RequestAsked {
  readonly pos: Pos
  readonly request: number
  readonly to: Name
}

/** A command line under way, or ended. */
export interface Job {
  readonly stdout: string
  readonly stderr: string
  /** null while it runs. */
  readonly exit: number | null
  /** It waits for more answers of a stream, and may do so for ever. */
  readonly streaming: boolean
  /** It waits for a line of stdin. */
  readonly reads: boolean
  /** What is typed now is not shown. */
  readonly unseen: boolean
  readonly pieces: readonly TerminalPiece[]
  /** Numbers of the client requests that it sent, in order. */
  readonly requests: readonly number[]
  /** Whom they went to; again when one turned to somebody else. */
  readonly asked: readonly RequestAsked[]
}

export interface JobOptions {
  readonly client: Name
  readonly stdin: string | null
  /** What follows the last line of stdin: its end, at once or only when the job is told (`endInput`). */
  readonly stdinStaysOpen: boolean
  /** `host:port` when the line names none. */
  readonly endpoints: readonly string[]
  /** What runs, where it is not etcdctl or etcdutl without an environment. */
  readonly program?: (argv: readonly string[], shell: CommandShell) => Program
}

/** A request that was sent, or one that nobody could take: it only has its end. */
type Sent = { readonly request: number } | { readonly silentUntil: SimMicros } | { readonly refused: string }

type Waiting =
  | {
      readonly kind: 'replies'
      readonly since: SimMicros
      readonly sent: readonly Sent[]
      readonly got: (Reply | null)[]
    }
  | { readonly kind: 'listen'; readonly stdin: boolean; readonly until: SimMicros }
  | { readonly kind: 'sleep'; readonly until: SimMicros }

interface RunningJob extends Job {
  readonly client: Name
  readonly program: Program
  waiting: Waiting | null
  stdout: string
  stderr: string
  exit: number | null
  streaming: boolean
  reads: boolean
  unseen: boolean
  readonly pieces: TerminalPiece[]
  readonly requests: number[]
  readonly asked: RequestAsked[]
  /** Answers taken so far, by stream. */
  readonly streams: Map<number, number>
  lines: string[]
  inputOpen: boolean
}

/**
 * etcdctl command lines on a simulation: what they ask becomes Inputs, what comes back resumes them. Stands outside the
 * simulation; `settle` must be called after each of its steps.
 */
export class EtcdctlJobs {
  private readonly jobs = new Map<number, RunningJob>()

  /** `apply` makes an Input now, or says why it makes no sense. */
  constructor(
    private readonly sim: Simulation,
    private readonly apply: (input: Input) => string | null,
  ) {}

  /** Starts a line, `argv` with the tool's name, under a number of the caller's; it may end at once. */
  start(place: number, argv: readonly string[], options: JobOptions): void {
    const { client, stdin } = options
    const tell = (to: 'out' | 'err', text: string): void => {
      if (to === 'out') job.stdout += text
      else job.stderr += text
      job.pieces.push({ pos: this.sim.pos, to, text })
    }
    const release = newestRelease(this.sim)
    const shell = {
      release,
      out: (text: string) => tell('out', text),
      err: (text: string) => tell('err', text),
      files: clientFiles(this.sim, client, this.apply),
      endpoints: options.endpoints,
    }
    const job: RunningJob = {
      stdout: '',
      stderr: '',
      client,
      program: (options.program ?? programOf)(argv, shell),
      waiting: null,
      exit: null,
      streaming: false,
      reads: false,
      unseen: false,
      pieces: [],
      requests: [],
      asked: [],
      streams: new Map(),
      lines: linesOf(stdin ?? ''),
      inputOpen: options.stdinStaysOpen,
    }
    this.jobs.set(place, job)
    this.resume(job, null)
    this.settle()
  }

  job(place: number): Job | undefined {
    return this.jobs.get(place)
  }

  /** Takes what a job has printed; an ended one is forgotten. */
  take(place: number): Job | undefined {
    const job = this.jobs.get(place)
    if (job !== undefined && job.exit !== null) this.jobs.delete(place)
    return job
  }

  get places(): readonly number[] {
    return [...this.jobs.keys()]
  }

  /** Those of a client; of all for null. */
  placesOf(client: Name | null): readonly number[] {
    return [...this.jobs].flatMap(([place, job]) => (client === null || job.client === client ? [place] : []))
  }

  /** When the next job goes on without anything happening. */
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
        const resumed = job.exit === null ? this.ready(job) : null
        if (resumed === null) break
        this.resume(job, resumed)
      }
    }
  }

  /** More of stdin: whole lines, or what came before the end. */
  giveInput(place: number, text: string): void {
    const job = this.jobs.get(place)
    if (job === undefined) return
    if (!job.unseen) job.pieces.push({ pos: this.sim.pos, to: 'in', text })
    job.lines.push(...linesOf(text))
    this.settle()
  }

  /** No more lines of stdin will come. */
  endInput(place: number): void {
    const job = this.jobs.get(place)
    if (job === undefined) return
    job.inputOpen = false
    this.settle()
  }

  /** Ctrl-C. */
  interrupt(place: number): void {
    const job = this.jobs.get(place)
    if (job?.exit !== null) return
    const waiting = job.waiting?.kind === 'replies' ? job.waiting.sent : []
    for (const sent of waiting) if ('request' in sent) this.end(job.client, sent.request)
    try {
      this.goOn(job, job.program.throw(new Interrupted()))
    } catch (error) {
      if (!(error instanceof Interrupted)) throw error
      this.finish(job, EXIT_CTRL_C)
    }
  }

  private resume(job: RunningJob, resumed: Resumed | null): void {
    this.goOn(job, resumed === null ? job.program.next() : job.program.next(resumed))
  }

  private goOn(job: RunningJob, next: IteratorResult<Effect, number>): void {
    if (next.done === true) return this.finish(job, next.value)
    this.carryOut(job, next.value)
  }

  private finish(job: RunningJob, exit: number): void {
    job.exit = exit
    job.waiting = null
    job.streaming = false
    job.reads = false
    for (const stream of job.streams.keys()) this.end(job.client, stream)
  }

  private end(client: Name, request: number): void {
    if (this.find(client, request)?.state === 'waiting') this.apply({ kind: 'interrupt', client, request })
  }

  private carryOut(job: RunningJob, effect: Effect): void {
    job.reads = false
    // Who holds a lease for a lock asks other things meanwhile, and then waits for their answers.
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
          until: effect.patience === null ? Infinity : this.sim.pos.at + effect.patience,
        }
        job.reads = effect.stdin
        job.unseen = effect.unseen === true
        return
      case 'connect':
        return this.resume(job, { kind: 'done' })
      case 'sleep':
        job.waiting = { kind: 'sleep', until: this.sim.pos.at + effect.micros }
        return
      case 'close':
        job.streams.delete(effect.stream)
        this.end(job.client, effect.stream)
        return this.resume(job, { kind: 'done' })
      default:
        return assertNever(effect)
    }
  }

  private send(job: RunningJob, { request, endpoints, timeoutMicros, token = '' }: RpcCall): Sent {
    const to = endpoints.flatMap((endpoint) => this.memberAt(endpoint) ?? [])
    if (to.length === 0) return { silentUntil: this.sim.pos.at + timeoutMicros }
    const timeout = timeoutMicros === DEFAULT_TIMEOUT ? {} : { timeoutMicros }
    const shown = token === '' ? {} : { token }
    const refused = this.apply({ kind: 'client', client: job.client, request, to, ...timeout, ...shown })
    if (refused !== null) return { refused }
    const number = Math.max(...this.requests(job.client).map((one) => one.request))
    job.requests.push(number)
    this.follow(job, number)
    return { request: number }
  }

  private memberAt(endpoint: string): Name | undefined {
    const wanted = hostPort(endpoint)
    // Who speaks TLS is not understood where no TLS is spoken.
    const secure = endpoint.trim().startsWith('https:')
    const behind = this.sim.members.filter(({ identity }) =>
      identity.clientURLs.some((url) => hostPort(url) === wanted && (!secure || url.startsWith('https:'))),
    )
    return behind.at(-1)?.name
  }

  private requests(client: Name): readonly SimRequest[] {
    return this.sim.clients.find(({ name }) => name === client)?.requests ?? []
  }

  private find(client: Name, request: number): SimRequest | undefined {
    return this.requests(client).find((one) => one.request === request)
  }

  /** A request of the job's as it is now; whom it asks is noted. */
  private follow(job: RunningJob, number: number): SimRequest | undefined {
    const request = this.find(job.client, number)
    const last = job.asked.findLast((one) => one.request === number)
    if (request !== undefined && request.to !== last?.to)
      job.asked.push({ pos: this.sim.pos, request: number, to: request.to })
    return request
  }

  private ready(job: RunningJob): Resumed | null {
    const { waiting } = job
    if (waiting === null) return null
    if (waiting.kind === 'sleep') return this.sim.pos.at < waiting.until ? null : { kind: 'done' }
    if (waiting.kind === 'listen') {
      const heard = this.heard(job, waiting.stdin)
      if (heard !== null) return { kind: 'heard', heard }
      return this.sim.pos.at < waiting.until ? null : { kind: 'heard', heard: { kind: 'silence' } }
    }
    for (const [i, sent] of waiting.sent.entries()) waiting.got[i] ??= this.replyTo(job, sent, waiting.since)
    const replies = waiting.got.filter((reply) => reply !== null)
    return replies.length < waiting.got.length ? null : { kind: 'replies', replies }
  }

  private replyTo(job: RunningJob, sent: Sent, since: SimMicros): Reply | null {
    const now = this.sim.pos.at
    if ('refused' in sent) return { ok: false, error: sent.refused, tookMicros: 0 }
    if ('silentUntil' in sent) {
      return now < sent.silentUntil ? null : { ok: false, error: DEADLINE_EXCEEDED, tookMicros: now - since }
    }
    const request = this.follow(job, sent.request)
    if (request?.state === 'waiting') return null
    const tookMicros = (request?.doneAt ?? now) - since
    const response = request?.response ?? null
    if (response !== null) return { ok: true, response, tookMicros }
    return { ok: false, error: request?.error ?? DEADLINE_EXCEEDED, tookMicros }
  }

  private heard(job: RunningJob, stdin: boolean): Heard | null {
    if (stdin) {
      const text = job.lines.shift()
      if (text !== undefined) return { kind: 'line', text }
      if (!job.inputOpen) return { kind: 'line', text: null }
    }
    for (const [stream, taken] of job.streams) {
      const request = this.follow(job, stream)
      const { count = 0, last = [] } = request?.heard ?? {}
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

function linesOf(text: string): string[] {
  return text.match(/[^\n]*\n|[^\n]+$/g) ?? []
}
