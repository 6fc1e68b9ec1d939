import type { Input } from '../../model/input/input.ts'
import { parseLabScriptHeader } from '../../story/script/script-header.ts'
import type { LabScriptLine } from '../../story/script/lab-script.ts'
import {
  comparePos,
  posAtEndOfInstant,
  type Pos,
  type SimMicros,
  formatSimTime,
} from '../../model/position.ts'
import type { RecordedInput } from '../../model/recording/recording.ts'
import type { Simulation } from '../cluster/simulation.ts'
import {
  isFatalExit,
  LAB_LINE_EXIT_ERROR,
  LabLineExecutor,
  MAX_LAB_WAIT_MICROS,
  type StartedLabLine,
} from './lab-line-executor.ts'
import { hasOpenUserWrite } from './lab-inputs.ts'
import { formatUserError } from '../../model/errors/user-error-text.ts'

/** Exit code of a line that did not finish in time, as with the `timeout` command. */
export const EXIT_TIMED_OUT = 124
const END_OF_TIME = posAtEndOfInstant(Infinity)

export interface LabLineResult {
  readonly line: string
  readonly stdout: string
  readonly stderr: string
  readonly exit: number
  /** Set if the line is invalid at this point, which is a mistake in the script: `line 4: …`. */
  readonly refused?: string
}

/** The immediate effect of an input that was applied without a line. */
export interface AppliedInput {
  /** The number of the request that it sent, if any. */
  readonly request: number | null
  /** The error with which a server exited at once, if any. */
  readonly fatal: string | null
}

/**
 * Runs lab-script lines in sequence, stepping the simulation itself in simulated time. Records every input it applies
 * in `inputs`, with its position.
 */
export class LabScriptRunner {
  readonly sim: Simulation
  private readonly each: (sim: Simulation) => void
  private readonly until: Pos
  readonly inputs: RecordedInput[] = []
  /** One entry for each valid input given to `act`. */
  readonly applied: AppliedInput[] = []
  private readonly lines: LabLineExecutor
  private isStopped = false

  /**
   * `sim` is mutated, so pass a clone to keep the original. `each` is called after every step. The run stops at
   * `until`, leaving pending requests untouched.
   */
  constructor(sim: Simulation, each: (sim: Simulation) => void = () => undefined, until: Pos = END_OF_TIME) {
    this.sim = sim
    this.each = each
    this.until = until
    this.lines = new LabLineExecutor(sim, (input) => this.attempt(input))
  }

  get pos(): Pos {
    return this.sim.pos
  }

  /** All started lines, in order. The list and its lines are updated in place. */
  get started(): readonly StartedLabLine[] {
    return this.lines.all
  }

  /** True once `until` is reached, after which no more lines start. */
  get stopped(): boolean {
    return this.isStopped || comparePos(this.sim.pos, this.until) >= 0
  }

  /**
   * Runs a script until it or the run ends, and returns one result per line reached. Leading `set` lines already
   * reflected in the config are skipped. `ended` is called with each line's end position.
   */
  runScript(
    script: readonly LabScriptLine[],
    ended: (line: number, at: Pos) => void = () => undefined,
  ): readonly LabLineResult[] {
    // The members boot at time 0.
    this.runWhile(() => this.sim.nextAt() === 0, Infinity)
    const done = this.countSetupLines(script)
    for (const [i, line] of script.entries()) {
      if (this.stopped) break
      this.runLine(i < done ? { ...line, action: { kind: 'nothing' } } : line)
      ended(line.lineNumber, this.pos)
    }
    this.finishScript()
    return this.results()
  }

  /** Like `finish`, but also waits for the replies to `write` lines, and for an interrupted `lock` to release its key. */
  finishScript(): void {
    this.runWhile(() => hasOpenUserWrite(this.sim), this.sim.pos.at + MAX_LAB_WAIT_MICROS)
    this.finish()
    if (this.lines.isBusy()) this.finish()
  }

  /** Counts the leading lines that configured this cluster. Together they change nothing, even if one alone would. */
  private countSetupLines(script: readonly LabScriptLine[]): number {
    const { config, seed } = this.sim
    const first = script.findIndex(({ action }) => action.kind !== 'set')
    const count = first < 0 ? script.length : first
    const opening = parseLabScriptHeader(
      script
        .slice(0, count)
        .map(({ text }) => text)
        .join('\n'),
      config,
    )
    return opening.ok &&
      (opening.value.seed ?? seed) === seed &&
      JSON.stringify(opening.value.config) === JSON.stringify(config)
      ? count
      : 0
  }

  /** Runs a line to completion, or only starts it if it ends with `&`. Its result also appears in `results`. */
  runLine(line: LabScriptLine): StartedLabLine {
    const lineId = this.lines.start(line)
    const { action } = line
    if (action.kind === 'etcdctl' && action.background) return this.lines.line(lineId)
    const isOpen = (): boolean => this.lines.isOpen(lineId)
    // Wait lines enforce their own deadline.
    const deadline = action.kind === 'etcdctl' ? this.sim.pos.at + MAX_LAB_WAIT_MICROS : Infinity
    if (!this.runWhile(isOpen, deadline)) this.abortLine(lineId)
    return this.lines.line(lineId)
  }

  /** Steps until `reached` returns true. Returns false if it has not by `deadline`. */
  runUntil(reached: () => boolean, deadline: SimMicros): boolean {
    return this.runWhile(() => !reached(), deadline)
  }

  /** Steps up to and including `pos`, as `RecordingPlayer` does. Never moves backward. */
  runTo(pos: Pos): void {
    this.runWhile(() => comparePos(this.nextPos(), pos) <= 0, pos.at)
    this.sim.advanceTo(pos.at)
  }

  /** Applies one input now without waiting. Returns the error message if it is invalid, or else null. */
  act(input: Input): string | null {
    const { sim } = this
    const { length } = sim.trace
    const error = this.attempt(input)
    if (error === null)
      this.applied.push({
        request: input.kind === 'client' ? sim.requestCount : null,
        fatal: sim.trace.since(length).find(isFatalExit)?.text ?? null,
      })
    this.lines.settle()
    return error
  }

  /** Steps until all background (`&`) lines have finished. Lines that listen to a stream are interrupted. */
  finish(): void {
    this.runWhile(() => this.lines.isBusy(), this.sim.pos.at + MAX_LAB_WAIT_MICROS)
    if (this.stopped) return
    for (const [lineId, { endedAt, streaming }] of this.lines.all.entries()) {
      if (endedAt !== null) continue
      if (streaming) this.lines.interrupt(lineId)
      else this.lines.abort(lineId, TIMED_OUT, EXIT_TIMED_OUT)
    }
  }

  /** Returns one result per line, in order. */
  results(): readonly LabLineResult[] {
    return this.lines.all.map(toLineResult)
  }

  private abortLine(lineId: number): void {
    const { line } = this.lines.line(lineId)
    if (!this.stopped) {
      this.lines.interrupt(lineId)
      return this.lines.abort(lineId, TIMED_OUT, EXIT_TIMED_OUT)
    }
    if (line.action.kind === 'wait') return this.lines.abort(lineId, '', 0)
    this.lines.abort(
      lineId,
      STOPPED_EARLY,
      line.action.kind === 'etcdctl' ? EXIT_TIMED_OUT : LAB_LINE_EXIT_ERROR,
    )
  }

  private attempt(input: Input): string | null {
    const { at, seq } = this.sim.pos
    if (this.isPast({ at, seq: seq + 1 })) {
      this.isStopped = true
      return STOPPED_EARLY.trim()
    }
    const error = inputErrorMessage(this.sim, input)
    if (error !== null) return error
    this.inputs.push({ pos: this.sim.pos, input })
    this.sim.apply(input)
    this.each(this.sim)
    return null
  }

  /** Steps while `keepGoing()` is true. Returns false if it still is at `deadline` or at the end of the run. */
  private runWhile(keepGoing: () => boolean, deadline: SimMicros): boolean {
    while (keepGoing()) {
      const next = this.sim.nextAt()
      const due = Math.min(deadline, this.lines.nextDue() ?? Infinity)
      if (next === null || next > due) {
        const end = Math.min(due, this.until.at)
        if (end === Infinity) return false
        if (end > this.sim.pos.at) this.sim.advanceTo(end)
        this.lines.settle()
        this.isStopped ||= end < due
        if (end === deadline || this.isStopped) return !keepGoing()
        continue
      }
      if (this.isPast(this.nextPos())) {
        this.isStopped = true
        if (this.until.at > this.sim.pos.at) this.sim.advanceTo(this.until.at)
        this.lines.settle()
        return !keepGoing()
      }
      this.sim.step()
      this.each(this.sim)
      this.lines.settle()
    }
    return true
  }

  private nextPos(): Pos {
    const { at, seq } = this.sim.pos
    const next = this.sim.nextAt() ?? Infinity
    return next === at ? { at, seq: seq + 1 } : { at: next, seq: 1 }
  }

  private isPast(pos: Pos): boolean {
    return comparePos(pos, this.until) > 0
  }
}

function toLineResult({ line, stdout, stderr, exit, refused }: StartedLabLine): LabLineResult {
  const result = { line: line.text, stdout, stderr, exit }
  return refused === null ? result : { ...result, refused: `line ${line.lineNumber}: ${refused}` }
}

export const TIMED_OUT = `the line had not ended after ${formatSimTime(MAX_LAB_WAIT_MICROS)} of virtual time\n`

export const STOPPED_EARLY = 'the run ended before the line did\n'

/** Returns the English error message for an input that cannot be applied now, or null if it is valid. */
export function inputErrorMessage(sim: Simulation, input: Input): string | null {
  const error = sim.validate(input)
  return error === null ? null : formatUserError(error)
}
