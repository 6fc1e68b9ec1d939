import { defined } from '../../base/assert.ts'
import { ok, type Result } from '../../base/result.ts'
import { normalizeHostPort } from '../../etcd/etcdctl/peer-urls.ts'
import { SCRIPT_CLIENT_NAME } from '../../model/input/client-name.ts'
import type { Name } from '../../model/name.ts'
import { gapAfter } from '../../model/input/burst.ts'
import type { Input } from '../../model/input/input.ts'
import type { LabScriptAction, LabScriptLine } from '../../story/script/lab-script.ts'
import type { LabShellWord } from '../../story/script/lab-words.ts'
import { type Pos, type SimMicros, formatSimTime } from '../../model/position.ts'
import type { InputRejection } from '../../model/errors/user-error.ts'
import { formatUserError } from '../../model/errors/user-error-text.ts'
import type { TraceEvent } from '../../model/events/trace.ts'
import type { Simulation } from '../cluster/simulation.ts'
import { EtcdctlJobRunner, EXIT_CTRL_C, type RequestSendRecord, type TerminalChunk } from './etcdctl-jobs.ts'
import { validateSnapshotFile } from './client-files.ts'
import {
  expandVariable,
  labActionToInputs,
  isRejectedAsRedundant,
  resolveMemberRef,
  startupErrorHint,
  updatedAddressNote,
  hasEntry,
  hasOpenUserWrite,
  isJoining,
  sampleWriteInput,
  isWaitConditionMet,
} from './lab-inputs.ts'
import {
  snapshotRestoreArgv,
  planRestart,
  planServerStart,
  firstStartCommandLine,
  type ServerStartOutcome,
} from './server-start.ts'

export const MAX_LAB_WAIT_MICROS: SimMicros = 60_000_000
/** Every running command is polled after every simulation step, so an untrusted script may start only this many at once. */
const MAX_RUNNING_COMMANDS = 100
export const LAB_LINE_EXIT_ERROR = 1

/** The state of a running line from `pos` on: waiting for a response, reading stdin or listening to a stream. */
export interface RunningCommandPhase {
  readonly pos: Pos
  readonly does: 'waits' | 'reads' | 'listens'
}

/** A lab-script line that is running or has finished. */
export interface StartedLabLine {
  readonly line: LabScriptLine
  readonly startedAt: Pos
  /** Position at which the line finished, or null while it is running. */
  readonly endedAt: Pos | null
  /** Exit code; 0 while the line is running. */
  readonly exit: number
  readonly stdout: string
  readonly stderr: string
  readonly pieces: readonly TerminalChunk[]
  readonly requests: readonly number[]
  readonly asked: readonly RequestSendRecord[]
  /** The states that the line has gone through, in order. Never empty. */
  readonly phases: readonly RunningCommandPhase[]
  /** True while it listens to a stream, which may never end. */
  readonly streaming: boolean
  /** True while it waits for a line of stdin. */
  readonly reads: boolean
  /** Why the line is invalid at this point, which is a mistake in the script. Null if it ran, even if it failed. */
  readonly refused: string | null
  /** Whether it ended because what it waited for did not happen in time. */
  readonly hasGivenUp: boolean
  /** Set if the line did nothing, because the state that it asks for already held. Such a line succeeds. */
  readonly redundant: InputRejection['why'] | null
}

type Mutable = { -readonly [K in keyof StartedLabLine]: StartedLabLine[K] } & { waits: LineWait | null }

/**
 * The delay or condition that a non-etcdctl line waits for. The wait ends no later than the last step of instant `due`.
 */
interface LineWait {
  readonly due: SimMicros
  /** The condition to wait for, or null for a plain delay. */
  readonly until: WaitCondition | null
  /** Continues the line after the wait, instead of ending it. */
  readonly resume?: () => void
}

interface WaitCondition {
  readonly reached: () => boolean
  readonly what: string
}

/**
 * Executes lab-script lines against a simulation that the caller advances. `start` applies a line's inputs and `settle`
 * resumes running lines. Deterministic: it acts only at the simulation's current position.
 */
export class LabLineExecutor {
  private readonly sim: Simulation
  private readonly attempt: (input: Input) => string | null
  private readonly started: Mutable[] = []
  /** Unfinished lines in order, so that the cost of a step does not grow with the script's length. */
  private readonly open = new Map<number, Mutable>()
  private readonly jobs: EtcdctlJobRunner

  /** `attempt` applies an input now, or returns the reason it is invalid. */
  constructor(sim: Simulation, attempt: (input: Input) => string | null) {
    this.sim = sim
    this.attempt = attempt
    this.jobs = new EtcdctlJobRunner(sim, attempt)
  }

  /** All started lines, in start order. A line's index is its ID. */
  get all(): readonly StartedLabLine[] {
    return this.started
  }

  line(lineId: number): StartedLabLine {
    return defined(this.started[lineId], 'a line that was started is known')
  }

  /** Returns a line that has ended, and forgets its output to free the memory. */
  takeOutput(lineId: number): StartedLabLine {
    const line = this.line(lineId)
    this.started[lineId] = { ...line, stdout: '', stderr: '', pieces: [], waits: null }
    return line
  }

  isOpen(lineId: number): boolean {
    return this.line(lineId).endedAt === null
  }

  /**
   * Starts a line, which may finish immediately, and returns its ID. `client` is the default client. If `terminal` is
   * true, stdin is interactive; otherwise it is empty.
   */
  start(line: LabScriptLine, client = SCRIPT_CLIENT_NAME, terminal = false): number {
    const lineId = this.started.length
    const none = {
      pieces: [],
      requests: [],
      asked: [],
      streaming: false,
      reads: false,
      refused: null,
      hasGivenUp: false,
      redundant: null,
      waits: null,
    }
    const { pos } = this.sim
    const phases: readonly RunningCommandPhase[] = [{ pos, does: 'waits' }]
    const state = { line, startedAt: pos, endedAt: null, exit: 0, stdout: '', stderr: '', phases }
    const one: Mutable = { ...state, ...none }
    this.started.push(one)
    this.open.set(lineId, one)
    this.act(withDefaultClient(line.action, client), lineId, terminal)
    return lineId
  }

  /** Resumes running lines. Call it after every simulation step and whenever the clock has advanced. */
  settle(): void {
    this.jobs.settle()
    for (const lineId of this.jobs.jobIds) this.syncJob(lineId)
    for (const [lineId, { waits }] of this.open) if (waits !== null) this.settleWait(lineId, waits)
  }

  /** Returns the earliest time at which a wait or timeout ends, or null. */
  nextDue(): SimMicros | null {
    let due = this.jobs.nextDue()
    for (const { waits } of this.open.values()) {
      if (waits !== null) due = Math.min(due ?? Infinity, waits.due)
    }
    return due
  }

  /** Returns true if a line is waiting for a response. Lines waiting on a stream or on stdin do not count. */
  isBusy(): boolean {
    return [...this.open.values()].some((one) => one.waits === null && isBusyJob(one))
  }

  writeStdin(lineId: number, text: string): void {
    this.jobs.writeStdin(lineId, text)
    this.settle()
  }

  endInput(lineId: number): void {
    this.jobs.endInput(lineId)
    this.settle()
  }

  /** Interrupts a line, like Ctrl-C. */
  interrupt(lineId: number): void {
    const one = this.started[lineId]
    if (one?.endedAt !== null) return
    if (one.waits !== null) return this.end(lineId, { exit: EXIT_CTRL_C })
    this.jobs.interrupt(lineId)
    this.settle()
  }

  /** Finishes a running line with the given error and exit code, without affecting the simulation. */
  abort(lineId: number, stderr: string, exit: number): void {
    this.end(lineId, { stderr, exit })
  }

  private act(action: LabScriptAction, lineId: number, terminal: boolean): void {
    switch (action.kind) {
      case 'nothing':
        return this.end(lineId)
      case 'wait':
        return this.wait(lineId, { due: this.sim.pos.at + action.micros, until: null })
      case 'wait-until':
        return this.waitUntil(lineId, `wait until ${action.what}`, () =>
          action.what === 'committed'
            ? !this.isBusy() && !hasOpenUserWrite(this.sim)
            : isWaitConditionMet(action.what, this.sim),
        )
      case 'wait-for-entry': {
        const member = resolveMemberRef(action.member, this.sim)
        if (!member.ok) return this.reject(lineId, member.error)
        return this.waitUntil(lineId, this.line(lineId).line.text, () =>
          hasEntry(this.sim, member.value, action),
        )
      }
      case 'write':
        return this.write(action, lineId, 0)
      case 'etcdctl':
        return this.etcdctl(action, lineId, terminal)
      case 'etcd':
        return this.server(action, lineId)
      case 'restore':
        return this.restore(action, lineId)
      case 'interrupt':
        for (const open of this.jobs.jobIdsOf(action.client)) this.interrupt(open)
        return this.end(lineId)
      default: {
        if (
          action.kind === 'input' &&
          action.input.kind === 'start' &&
          isJoining(this.sim, action.input.member)
        )
          return this.startOnceAdded(action, action.input.member, lineId)
        const inputs = labActionToInputs(action, this.sim)
        const [first] = inputs.ok ? inputs.value : []
        if (first?.kind === 'restart') return this.startServer(planRestart(this.sim, first), lineId)
        return this.applyAll(inputs, lineId)
      }
    }
  }

  /** Delays a `start` until its member exists. `reconfigure` itself does not wait, so that a script can disrupt it. */
  private startOnceAdded(start: LabScriptAction, member: Name, lineId: number): void {
    const until = { reached: () => resolveMemberRef(member, this.sim).ok, what: `adding ${member}` }
    const resume = (): void => this.act(start, lineId, false)
    this.wait(lineId, { due: this.sim.pos.at + MAX_LAB_WAIT_MICROS, until, resume })
  }

  /** Sends a burst from write `first` on. It does not wait for the replies. */
  private write(
    burst: Extract<LabScriptAction, { readonly kind: 'write' }>,
    lineId: number,
    first: number,
  ): void {
    const one = defined(this.started[lineId], 'a writing line was started')
    for (let i = first; i < burst.count; i++) {
      const input = sampleWriteInput(this.sim, burst.bytes)
      const error = input.ok ? this.attempt(input.value) : input.error
      if (error !== null) return this.reject(lineId, error)
      one.requests = [...one.requests, this.sim.requestCount]
      const gap = gapAfter(i, burst.bytes)
      const resume = (): void => this.write(burst, lineId, i + 1)
      if (gap > 0) return this.wait(lineId, { due: this.sim.pos.at + gap, until: null, resume })
    }
    this.end(lineId)
  }

  private applyAll(inputs: Result<readonly Input[]>, lineId: number): void {
    if (!inputs.ok) return this.reject(lineId, inputs.error)
    const { length } = this.sim.trace
    const [first] = inputs.value
    // The etcd command line equivalent to a `start`, to print.
    const command =
      first?.kind === 'start' && this.sim.validate(first) === null
        ? firstStartCommandLine(this.sim, first.member)
        : null
    const addressNote = first === undefined ? '' : updatedAddressNote(this.sim, first)
    for (const input of inputs.value) {
      const error = this.sim.validate(input)
      if (error !== null)
        return isRejectedAsRedundant(input, error)
          ? this.endAsRedundant(lineId, error)
          : this.reject(lineId, formatUserError(error))
      const failure = this.attempt(input)
      if (failure !== null) return this.end(lineId, { stderr: `${failure}\n`, exit: LAB_LINE_EXIT_ERROR })
      this.settle()
    }
    const last = inputs.value.at(-1)
    const stdout = (command === null ? '' : `${command}\n`) + addressNote
    if (last?.kind === 'stop') {
      const { member } = last
      return this.waitUntil(lineId, `stop ${member}`, () => this.sim.member(member).status === 'down')
    }
    const starts = last?.kind === 'restart' || last?.kind === 'start' || last?.kind === 'launch'
    const failed = starts ? this.sim.trace.since(length).find(isFatalExit) : undefined
    if (failed === undefined) return this.end(lineId, { stdout })
    const stderr = `${failed.member}: ${failed.text}\n${startupErrorHint(failed.text)}`
    this.end(lineId, { stdout, stderr, exit: LAB_LINE_EXIT_ERROR })
  }

  private reject(lineId: number, why: string): void {
    const one = defined(this.started[lineId], 'a rejected line was started')
    one.refused = why
    this.end(lineId, { stderr: `${why}\n`, exit: LAB_LINE_EXIT_ERROR })
  }

  private endAsRedundant(lineId: number, rejection: InputRejection): void {
    defined(this.started[lineId], 'a redundant line was started').redundant = rejection.why
    this.end(lineId, { stdout: `${formatUserError(rejection)}\n` })
  }

  private waitUntil(lineId: number, what: string, reached: () => boolean): void {
    this.wait(lineId, { due: this.sim.pos.at + MAX_LAB_WAIT_MICROS, until: { reached, what } })
  }

  private wait(lineId: number, waits: LineWait): void {
    const one = this.started[lineId]
    if (one !== undefined) one.waits = waits
    this.settle()
  }

  private settleWait(lineId: number, { due, until, resume }: LineWait): void {
    const proceed = (): void => {
      defined(this.started[lineId], 'a waiting line was started').waits = null
      return resume === undefined ? this.end(lineId) : resume()
    }
    if (until?.reached() === true) return proceed()
    const { pos } = this.sim
    if (pos.at < due || (this.sim.nextAt() ?? Infinity) <= due) return
    if (until === null) return proceed()
    const stderr = `${until.what}: not within ${formatSimTime(MAX_LAB_WAIT_MICROS)} of virtual time\n`
    defined(this.started[lineId], 'a waiting line was started').hasGivenUp = true
    this.end(lineId, { stderr, exit: LAB_LINE_EXIT_ERROR })
  }

  private etcdctl(
    { tool, client, argv: words, stdin }: Extract<LabScriptAction, { readonly kind: 'etcdctl' }>,
    lineId: number,
    terminal: boolean,
  ): void {
    if (this.open.size > MAX_RUNNING_COMMANDS)
      return this.reject(lineId, `${MAX_RUNNING_COMMANDS} commands are already running: wait for some to end`)
    const argv = this.resolveWords(words)
    const input = stdin === null ? ok(null) : this.resolveWords([stdin])
    if (!argv.ok || !input.ok) {
      return this.reject(lineId, argv.ok ? (input.ok ? '' : input.error) : argv.error)
    }
    this.jobs.start(lineId, [tool, ...argv.value], {
      client: client ?? SCRIPT_CLIENT_NAME,
      stdin: input.value === null ? null : (input.value[0] ?? ''),
      stdinStaysOpen: terminal && stdin === null,
      endpoints: this.endpoints(),
    })
    this.settle()
  }

  private server(
    { client, argv: words, variables }: Extract<LabScriptAction, { readonly kind: 'etcd' }>,
    lineId: number,
  ): void {
    const argv = this.resolveWords(words)
    if (!argv.ok) return this.reject(lineId, argv.error)
    this.startServer(planServerStart(this.sim, client ?? SCRIPT_CLIENT_NAME, argv.value, variables), lineId)
  }

  private startServer(start: ServerStartOutcome, lineId: number): void {
    if (start.kind === 'rejected') return this.reject(lineId, start.why)
    if (start.kind === 'starts') return this.applyAll(ok([start.input]), lineId)
    if (start.exit === 0) return this.end(lineId, { stdout: `${start.text}\n` })
    this.end(lineId, { stderr: `${start.text}\n${startupErrorHint(start.text)}`, exit: start.exit })
  }

  /** Replaces a member's data dir using `snapshot restore`, after verifying the backup. */
  private restore(
    { member: ref, path, bump, client }: Extract<LabScriptAction, { readonly kind: 'restore' }>,
    lineId: number,
  ): void {
    const name = resolveMemberRef(ref, this.sim)
    if (!name.ok) return this.reject(lineId, name.error)
    const problem = validateSnapshotFile(this.sim, client ?? SCRIPT_CLIENT_NAME, path)
    if (problem !== null)
      return this.end(lineId, { stderr: `Error: ${problem}\n`, exit: LAB_LINE_EXIT_ERROR })
    const member = this.sim.member(name.value)
    const wipe = { kind: 'wipe', member: name.value } as const
    const error = this.sim.validate(wipe)
    if (error !== null) return this.reject(lineId, formatUserError(error))
    if (member.disk.paths().length > 0) this.attempt(wipe)
    const command = snapshotRestoreArgv(this.sim, member, path, bump)
    this.jobs.start(lineId, command, {
      client: client ?? SCRIPT_CLIENT_NAME,
      stdin: null,
      stdinStaysOpen: false,
      endpoints: [],
    })
    this.settle()
  }

  private resolveWords(words: readonly LabShellWord[]): Result<readonly string[]> {
    const out: string[] = []
    for (const word of words) {
      let text = ''
      for (const part of word) {
        if (typeof part === 'string') text += part
        else {
          const value = expandVariable(part.variable, this.sim)
          if (!value.ok) return value
          text += value.value
        }
      }
      out.push(text)
    }
    return ok(out)
  }

  /**
   * Returns the default endpoints: all running members in order (or all members if none is running), or the initial
   * cluster's if so configured.
   */
  private endpoints(): readonly string[] {
    const { endpoints, initialCluster } = this.sim.config
    if (endpoints === 'all')
      return initialCluster.flatMap(({ clientURLs }) => clientURLs.map(normalizeHostPort))
    const running = this.sim.members.filter(({ status }) => status === 'running')
    const asked = running.length > 0 ? running : this.sim.members
    return asked.flatMap(({ identity }) => identity.clientURLs.slice(0, 1).map(normalizeHostPort))
  }

  private syncJob(lineId: number): void {
    const job = this.jobs.take(lineId)
    const one = this.started[lineId]
    if (job === undefined || one === undefined || one.endedAt !== null) return
    const { stdout, stderr, pieces, requests, asked, streaming, reads, exit } = job
    Object.assign(one, { stdout, stderr, pieces, requests, asked, streaming, reads })
    const does = reads ? 'reads' : streaming ? 'listens' : 'waits'
    if (does !== one.phases.at(-1)?.does) one.phases = [...one.phases, { pos: this.sim.pos, does }]
    if (exit === null) return
    one.exit = exit
    one.endedAt = this.sim.pos
    this.open.delete(lineId)
  }

  private end(lineId: number, { stdout = '', stderr = '', exit = 0 }: Partial<StartedLabLine> = {}): void {
    const one = defined(this.started[lineId], 'a line that ends was started')
    const { pos } = this.sim
    one.stdout += stdout
    one.stderr += stderr
    const chunks = [
      ...(stdout === '' ? [] : [{ pos, to: 'out', text: stdout } as const]),
      ...(stderr === '' ? [] : [{ pos, to: 'err', text: stderr } as const]),
    ]
    one.pieces = [...one.pieces, ...chunks]
    one.exit = exit
    one.endedAt = pos
    this.open.delete(lineId)
    one.waits = null
    one.streaming = false
    one.reads = false
  }
}

function withDefaultClient(action: LabScriptAction, client: Name): LabScriptAction {
  return action.kind === 'etcdctl' || action.kind === 'etcd' || action.kind === 'restore'
    ? { ...action, client: action.client ?? client }
    : action
}

/** Returns the time within which a line ends, or else is interrupted if it is part of a script. */
export function getLineTimeLimit(action: LabScriptAction): SimMicros {
  return action.kind === 'wait' ? action.micros : MAX_LAB_WAIT_MICROS
}

export function isFatalExit(event: TraceEvent): event is Extract<TraceEvent, { readonly kind: 'stopped' }> {
  return event.kind === 'stopped' && event.why === 'fatal'
}

function isBusyJob({ streaming, reads }: StartedLabLine): boolean {
  return !streaming && !reads
}
