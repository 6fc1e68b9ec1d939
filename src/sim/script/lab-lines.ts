import { defined } from '../../base/assert.ts'
import { hexOf, type Id64 } from '../../base/id64.ts'
import { ok, refuse, type Result } from '../../base/result.ts'
import { hostPort } from '../../etcd/etcdctl/host-port.ts'
import { SCRIPT_CLIENT } from '../../model/input/client-name.ts'
import type { Input, Name } from '../../model/input/input.ts'
import type { LabAction, LabLine } from '../../model/script/lab-script.ts'
import type { LabWord } from '../../model/script/lab-words.ts'
import type { Pos, SimMicros } from '../../model/position.ts'
import { printMicros } from '../../model/position-text.ts'
import { refusalText } from '../../model/recording/refusal-text.ts'
import type { TraceEvent } from '../../model/events/trace.ts'
import type { Simulation } from '../cluster/simulation.ts'
import { EtcdctlJobs, EXIT_CTRL_C, type RequestAsked, type TerminalPiece } from './etcdctl-jobs.ts'
import { refusesBackup } from './client-files.ts'
import { inputsOf, isDoneAlready, resolve } from './lab-inputs.ts'
import { restoreCommand, serverStart, startCommand } from './server-start.ts'
import { startHint } from './start-hints.ts'
import { goalReached } from './wait-goals.ts'

export const WAIT_MOST: SimMicros = 60_000_000
export const EXIT_ERROR = 1

/** What an open line does: waits for an answer, for a line of stdin, or listens to a stream. */
export interface Phase {
  readonly pos: Pos
  readonly does: 'waits' | 'reads' | 'listens'
}

/** One line: under way, or ended. */
export interface StartedLine {
  readonly line: LabLine
  readonly startedAt: Pos
  /** null while it is open. */
  readonly endedAt: Pos | null
  /** 0 while it is open. */
  readonly exit: number
  readonly stdout: string
  readonly stderr: string
  readonly pieces: readonly TerminalPiece[]
  readonly requests: readonly number[]
  readonly asked: readonly RequestAsked[]
  /** Never empty. */
  readonly phases: readonly Phase[]
  /** It listens to a stream, and may do so for ever. */
  readonly streaming: boolean
  /** It waits for a line of stdin. */
  readonly reads: boolean
  /** Why it makes no sense where it stands: a mistake of whoever wrote the script. null: it was done, however it ended. */
  readonly refused: string | null
}

type Mutable = { -readonly [K in keyof StartedLine]: StartedLine[K] } & { waits: Waits | null }

/** What a line waits for that is no etcdctl command; over at `due` at the latest, when nothing more happens then. */
interface Waits {
  readonly due: SimMicros
  /** null: it only lets time pass. */
  readonly until: Awaited | null
}

interface Awaited {
  readonly reached: () => boolean
  readonly what: string
  /** What the line says then. */
  readonly ends?: () => Partial<StartedLine>
}

/**
 * Lab lines on a simulation that somebody else moves: starting one makes its Inputs, `settle` goes on with those that are open.
 * Invariant: it acts at the simulation's own moment only, so the same lines started at the same moments do the same.
 */
export class LabLines {
  private readonly started: Mutable[] = []
  /** Those that have not ended, in order: a script of any length is as quick as its lines. */
  private readonly open = new Map<number, Mutable>()
  private readonly jobs: EtcdctlJobs

  /** `attempt` makes an Input now, or says why it makes no sense. */
  constructor(
    private readonly sim: Simulation,
    private readonly attempt: (input: Input) => string | null,
  ) {
    this.jobs = new EtcdctlJobs(sim, attempt)
  }

  /** In the order of their starts; a line's place is its number from then on. */
  get all(): readonly StartedLine[] {
    return this.started
  }

  line(place: number): StartedLine {
    return defined(this.started[place], 'a line that was started is known')
  }

  isOpen(place: number): boolean {
    return this.line(place).endedAt === null
  }

  /**
   * Starts a line; it may end at once. `client`: whose it is when it does not say so. `terminal`: what it reads is typed to it, else it
   * reads nothing.
   */
  start(line: LabLine, client = SCRIPT_CLIENT, terminal = false): number {
    const place = this.started.length
    const none = {
      pieces: [],
      requests: [],
      asked: [],
      streaming: false,
      reads: false,
      refused: null,
      waits: null,
    }
    const { pos } = this.sim
    const phases: readonly Phase[] = [{ pos, does: 'waits' }]
    const state = { line, startedAt: pos, endedAt: null, exit: 0, stdout: '', stderr: '', phases }
    const one: Mutable = { ...state, ...none }
    this.started.push(one)
    this.open.set(place, one)
    this.act(named(line.action, client), place, terminal)
    return place
  }

  /** To be called after every step of the simulation, and when its clock moved. */
  settle(): void {
    this.jobs.settle()
    for (const place of this.jobs.places) this.takeJob(place)
    for (const [place, { waits }] of this.open) if (waits !== null) this.settleWait(place, waits)
  }

  /** When the next wait is over without anything happening. */
  nextDue(): SimMicros | null {
    let due = this.jobs.nextDue()
    for (const { waits } of this.open.values()) {
      if (waits !== null) due = Math.min(due ?? Infinity, waits.due)
    }
    return due
  }

  /** A line waits for an answer; those that listen to a stream do not count, nor those that wait for a reader. */
  isBusy(): boolean {
    return [...this.open.values()].some((one) => one.waits === null && isBusyJob(one))
  }

  giveInput(place: number, text: string): void {
    this.jobs.giveInput(place, text)
    this.settle()
  }

  endInput(place: number): void {
    this.jobs.endInput(place)
    this.settle()
  }

  /** Ctrl-C. */
  interrupt(place: number): void {
    const one = this.started[place]
    if (one?.endedAt !== null) return
    if (one.waits !== null) return this.end(place, { exit: EXIT_CTRL_C })
    this.jobs.interrupt(place)
    this.settle()
  }

  /** Ends a line that is open whatever it waits for; nothing is made of it in the run. */
  giveUp(place: number, stderr: string, exit: number): void {
    this.end(place, { stderr, exit })
  }

  private act(action: LabAction, place: number, terminal: boolean): void {
    switch (action.kind) {
      case 'nothing':
        return this.end(place)
      case 'wait':
        return this.wait(place, { due: this.sim.pos.at + action.micros, until: null })
      case 'wait-until':
        return this.waitUntil(place, `wait until ${action.what}`, () =>
          action.what === 'committed' ? !this.isBusy() : goalReached(action.what, this.sim),
        )
      case 'etcdctl':
        return this.etcdctl(action, place, terminal)
      case 'etcd':
        return this.server(action, place)
      case 'restore':
        return this.restore(action, place)
      case 'interrupt':
        for (const open of this.jobs.placesOf(action.client)) this.interrupt(open)
        return this.end(place)
      default:
        return this.applyAll(inputsOf(action, this.sim), place)
    }
  }

  private applyAll(inputs: Result<readonly Input[]>, place: number): void {
    if (!inputs.ok) return this.refuse(place, inputs.error)
    const { length } = this.sim.trace
    const [first] = inputs.value
    // What a first start stands for, as somebody would type it.
    const command =
      first?.kind === 'start' && this.sim.refuses(first) === null
        ? startCommand(this.sim, first.member)
        : null
    for (const input of inputs.value) {
      const refusal = this.sim.refuses(input)
      if (refusal !== null) {
        const why = refusalText(refusal)
        return isDoneAlready(input, refusal)
          ? this.end(place, { stdout: `${why}\n` })
          : this.refuse(place, why)
      }
      const failure = this.attempt(input)
      if (failure !== null) return this.end(place, { stderr: `${failure}\n`, exit: EXIT_ERROR })
      this.settle()
    }
    const last = inputs.value.at(-1)
    const stdout = command === null ? '' : `${command}\n`
    if (last?.kind === 'stop') {
      const { member } = last
      return this.waitUntil(place, `stop ${member}`, () => this.sim.member(member).status === 'down')
    }
    // A process that cannot start says why.
    const ends = (): Partial<StartedLine> => {
      const failed = this.sim.trace.since(length).find(isFatalEnd)
      return failed === undefined
        ? { stdout }
        : { stdout, stderr: `${failed.member}: ${failed.text}\n${startHint(failed.text)}`, exit: EXIT_ERROR }
    }
    if (last?.kind === 'upgrade') {
      const { member } = last
      const isOver = (event: TraceEvent): boolean =>
        isFatalEnd(event) || (event.kind === 'started' && event.member === member)
      const reached = (): boolean => this.sim.trace.since(length).some(isOver)
      const until = { reached, what: `upgrade ${member}`, ends }
      return this.wait(place, { due: this.sim.pos.at + WAIT_MOST, until })
    }
    const starts = last?.kind === 'restart' || last?.kind === 'start' || last?.kind === 'launch'
    this.end(place, starts ? ends() : { stdout })
  }

  private refuse(place: number, why: string): void {
    const one = defined(this.started[place], 'a line that is refused was started')
    one.refused = why
    this.end(place, { stderr: `${why}\n`, exit: EXIT_ERROR })
  }

  private waitUntil(place: number, what: string, reached: () => boolean): void {
    this.wait(place, { due: this.sim.pos.at + WAIT_MOST, until: { reached, what } })
  }

  private wait(place: number, waits: Waits): void {
    const one = this.started[place]
    if (one !== undefined) one.waits = waits
    this.settle()
  }

  private settleWait(place: number, { due, until }: Waits): void {
    if (until?.reached() === true) return this.end(place, until.ends?.())
    const { pos } = this.sim
    if (pos.at < due || (this.sim.nextAt() ?? Infinity) <= due) return
    if (until === null) return this.end(place)
    const stderr = `${until.what}: not within ${printMicros(WAIT_MOST)} of virtual time\n`
    this.end(place, { stderr, exit: EXIT_ERROR })
  }

  private etcdctl(
    { tool, client, argv: words, stdin }: Extract<LabAction, { readonly kind: 'etcdctl' }>,
    place: number,
    terminal: boolean,
  ): void {
    const argv = this.resolveWords(words)
    const input = stdin === null ? ok(null) : this.resolveWords([stdin])
    if (!argv.ok || !input.ok) {
      return this.refuse(place, argv.ok ? (input.ok ? '' : input.error) : argv.error)
    }
    this.jobs.start(place, [tool, ...argv.value], {
      client: client ?? SCRIPT_CLIENT,
      stdin: input.value === null ? null : (input.value[0] ?? ''),
      stdinStaysOpen: terminal && stdin === null,
      endpoints: this.endpoints(),
    })
    this.settle()
  }

  private server(
    { client, argv: words, variables }: Extract<LabAction, { readonly kind: 'etcd' }>,
    place: number,
  ): void {
    const argv = this.resolveWords(words)
    if (!argv.ok) return this.refuse(place, argv.error)
    const start = serverStart(this.sim, client ?? SCRIPT_CLIENT, argv.value, variables)
    if (start.does === 'refused') return this.refuse(place, start.why)
    if (start.does === 'starts') return this.applyAll(ok([start.input]), place)
    if (start.exit === 0) return this.end(place, { stdout: `${start.text}\n` })
    this.end(place, { stderr: `${start.text}\n${startHint(start.text)}`, exit: start.exit })
  }

  /** `snapshot restore` in the place of what is there, once the backup is known to be whole. */
  private restore(
    { member: ref, path, bump, client }: Extract<LabAction, { readonly kind: 'restore' }>,
    place: number,
  ): void {
    const name = resolve(ref, this.sim)
    if (!name.ok) return this.refuse(place, name.error)
    const problem = refusesBackup(this.sim, client ?? SCRIPT_CLIENT, path)
    if (problem !== null) return this.end(place, { stderr: `Error: ${problem}\n`, exit: EXIT_ERROR })
    const member = this.sim.member(name.value)
    const wipe = { kind: 'wipe', member: name.value } as const
    const refusal = this.sim.refuses(wipe)
    if (refusal !== null) return this.refuse(place, refusalText(refusal))
    if (member.disk.paths().length > 0) this.attempt(wipe)
    const command = restoreCommand(this.sim, member, path, bump)
    this.jobs.start(place, command, {
      client: client ?? SCRIPT_CLIENT,
      stdin: null,
      stdinStaysOpen: false,
      endpoints: [],
    })
    this.settle()
  }

  private resolveWords(words: readonly LabWord[]): Result<readonly string[]> {
    const out: string[] = []
    for (const word of words) {
      let text = ''
      for (const part of word) {
        if (typeof part === 'string') text += part
        else {
          const id = this.idOf(part.idOf)
          if (!id.ok) return id
          text += hexOf(id.value)
        }
      }
      out.push(text)
    }
    return ok(out)
  }

  /** What `$n4`, `$leader` and `$lease` stand for. */
  private idOf(name: string): Result<Id64> {
    const { lastLease } = this.sim
    if (name === 'lease') return lastLease === null ? refuse('no lease was granted yet') : ok(lastLease)
    const member = resolve(name, this.sim)
    return member.ok ? ok(this.sim.member(member.value).id) : refuse(`"$${name}": ${member.error}`)
  }

  /** Without `--endpoints`: those of all running members, in order (of all, when none runs); or as the cluster was given them. */
  private endpoints(): readonly string[] {
    const { endpoints, initialCluster } = this.sim.config
    if (endpoints === 'all') return initialCluster.flatMap(({ clientURLs }) => clientURLs.map(hostPort))
    const running = this.sim.members.filter(({ status }) => status === 'running')
    const asked = running.length > 0 ? running : this.sim.members
    return asked.flatMap(({ identity }) => identity.clientURLs.slice(0, 1).map(hostPort))
  }

  private takeJob(place: number): void {
    const job = this.jobs.take(place)
    const one = this.started[place]
    if (job === undefined || one === undefined || one.endedAt !== null) return
    const { stdout, stderr, pieces, requests, asked, streaming, reads, exit } = job
    Object.assign(one, { stdout, stderr, pieces, requests, asked, streaming, reads })
    const does = reads ? 'reads' : streaming ? 'listens' : 'waits'
    if (does !== one.phases.at(-1)?.does) one.phases = [...one.phases, { pos: this.sim.pos, does }]
    if (exit === null) return
    one.exit = exit
    one.endedAt = this.sim.pos
    this.open.delete(place)
  }

  private end(place: number, { stdout = '', stderr = '', exit = 0 }: Partial<StartedLine> = {}): void {
    const one = defined(this.started[place], 'a line that ends was started')
    const { pos } = this.sim
    one.stdout += stdout
    one.stderr += stderr
    const said = [
      ...(stdout === '' ? [] : [{ pos, to: 'out', text: stdout } as const]),
      ...(stderr === '' ? [] : [{ pos, to: 'err', text: stderr } as const]),
    ]
    one.pieces = [...one.pieces, ...said]
    one.exit = exit
    one.endedAt = pos
    this.open.delete(place)
    one.waits = null
    one.streaming = false
    one.reads = false
  }
}

function named(action: LabAction, client: Name): LabAction {
  return action.kind === 'etcdctl' || action.kind === 'etcd' || action.kind === 'restore'
    ? { ...action, client: action.client ?? client }
    : action
}

function isFatalEnd(event: TraceEvent): event is Extract<TraceEvent, { readonly kind: 'stopped' }> {
  return event.kind === 'stopped' && event.why === 'fatal'
}

function isBusyJob({ streaming, reads }: StartedLine): boolean {
  return !streaming && !reads
}
