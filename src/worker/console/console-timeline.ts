import { assert, defined } from '../../base/assert.ts'
import type { TerminalLine } from '../../sim/script/terminal.ts'
import { CTRL_C } from '../../model/panels/console.ts'
import { USER_CLIENT_NAME } from '../../model/input/client-name.ts'
import type { Input } from '../../model/input/input.ts'
import {
  comparePos,
  MAX_RUN_MICROS,
  posAtEndOfInstant,
  type Pos,
  type SimMicros,
} from '../../model/position.ts'
import type { RecordedInput, Recording, TypedTerminalLine } from '../../model/recording/recording.ts'
import type { LineTask } from '../../model/protocol/messages.ts'
import { type Backlog, runWithoutTerminal, type TaskRunner } from '../actions/backlog.ts'
import type { SeekableRun } from '../run/seekable-run.ts'
import { createLoadBudget } from '../run/load-budget.ts'
import { TerminalSimulation } from './console-run.ts'
import { deepEqual } from '../../base/deep-equal.ts'

/** How far running commands are simulated beyond the last task or queued line. */
const MAX_LOOKAHEAD: SimMicros = 120_000_000
/** The steps after which that ends early, if the commands only listen. Nine members with traffic need 40,000. */
const MAX_LOOKAHEAD_STEPS = 100_000

export interface ConsoleContinueOptions {
  /** The task of the backlog whose outcome is wanted. */
  readonly task?: LineTask
  /** If set, waits this long for that line, and interrupts it if it has not finished. */
  readonly timeLimit?: SimMicros | undefined
}

export interface ConsoleContinueResult {
  readonly recording: Recording
  /** Position after the tasks that did not wait or, with `timeLimit`, after the line. */
  readonly pos: Pos
  /** The wanted line. If it was awaited, its state at that point; otherwise including its simulated future. */
  readonly line: TerminalLine | null
  /** True if the awaited line did not finish in time. */
  readonly timedOut?: boolean
  /** Whether a command has created an input. */
  readonly hasCommandInputs?: boolean
  /** The texts of the task's line and of those after it, except those that a command has read as its input. */
  readonly unread?: readonly string[]
}

/** A period of the run during which the terminal was active. */
interface ActivePeriod {
  /** Null once the period is over, to release the simulation. */
  run: TerminalSimulation | null
  /** Number of the period's first line. */
  readonly first: number
  /** Range of the period's entries in the recording's typed lines. */
  readonly typedFrom: number
  typedTo: number
  /** Position up to which the period has been simulated. If it is over, it ends there. */
  reached: Pos
  lines: readonly TerminalLine[]
}

type OpenPeriod = ActivePeriod & { readonly run: TerminalSimulation }

/** The part of a period that an action simulates anew. */
interface Future {
  /** How many inputs the period had created before. */
  readonly made: number
  /** Plays the period within a work budget. */
  readonly runTo: TaskRunner['runTo']
}

/**
 * The contents of the user's terminal over one run, computed lazily from the recording. Only periods with running
 * commands are re-simulated; the rest of the run is skipped. Continuing the run throws `WorkBudgetExceededError` if
 * its lines take more work than a script may.
 */
export class ConsoleTranscript {
  private readonly run: SeekableRun
  private recording: Recording
  private periods: ActivePeriod[] = []

  private constructor(run: SeekableRun) {
    this.run = run
    this.recording = run.recording
  }

  static of(run: SeekableRun): ConsoleTranscript {
    let timeline = TIMELINES.get(run)
    if (timeline === undefined) TIMELINES.set(run, (timeline = new ConsoleTranscript(run)))
    return timeline
  }

  /** Returns the lines typed up to `at`. Some may include output from later in the run. */
  linesUpTo(at: Pos): readonly TerminalLine[] {
    this.adopt(this.run.recording)
    this.runTo(at)
    return this.periods.flatMap(({ lines }) => lines)
  }

  /** Returns `prefix` continued from `at` with an optional input, and with the inputs of the lines still running. */
  continueWithInput(prefix: Recording, at: Pos, input: Input | null): Recording {
    const period = this.rewind(prefix, at)
    if (period === null) return withInputs(prefix, input === null ? [] : [{ pos: at, input }])
    const future = this.goLive(period, at)
    if (input !== null) period.run.act(input)
    return this.finish(period, prefix, future, prefix.typed ?? [])
  }

  /** Continues the run from `at`, where the recording is `prefix`, with a backlog and the lines still running. */
  continueWithBacklog(
    prefix: Recording,
    at: Pos,
    backlog: Backlog,
    { task, timeLimit }: ConsoleContinueOptions = {},
  ): ConsoleContinueResult {
    const toEnd = timeLimit !== undefined
    const typed: TypedTerminalLine[] = [...(prefix.typed ?? [])]
    const period = this.rewind(prefix, at) ?? (backlog.hasLines ? this.begin(at, typed.length) : null)
    if (period === null) {
      const { inputs, pos } = runWithoutTerminal(backlog, this.run.peek(at))
      return { recording: withInputs(prefix, inputs), pos, line: null }
    }
    const { run } = period
    const future = this.goLive(period, at)
    const type = (text: string, isConsole: boolean): void => {
      const line = {
        pos: run.pos,
        text,
        ...(isConsole ? { client: USER_CLIENT_NAME } : { apart: true as const }),
      }
      typed.push(line)
      run.type(line)
    }
    let [index, taskInputs] = [-1, 0]
    const runner: TaskRunner = {
      sim: run.sim,
      act: (input) => {
        taskInputs++
        run.act(input)
      },
      runTo: future.runTo,
      terminal: {
        isIdle: () => run.isIdle(),
        hasForeground: (isConsole) => run.hasForeground(isConsole),
        type: (next) => {
          if (next === task) index = run.lines.length
          type(next.line, next.queue === 'console')
        },
      },
    }
    const isAwaited = (): boolean => {
      const line = run.line(index)
      return toEnd && line?.endedAt === null && !line.ampersand
    }
    backlog.runReady(runner)
    if (toEnd) {
      backlog.run(runner, () => index < 0)
      const deadline = Math.min(run.pos.at + timeLimit, MAX_RUN_MICROS)
      backlog.run(runner, isAwaited, deadline)
      future.runTo(posAtEndOfInstant(deadline), isAwaited)
    }
    const timedOut = isAwaited()
    if (timedOut) type(`${CTRL_C}${period.first + index}`, false)
    const { pos } = run
    const awaited = run.line(index)
    backlog.run(runner)
    const recording = withInputs(this.finish(period, prefix, future, typed), backlog.unsimulated)
    const hasCommandInputs = run.newInputs.length > future.made + taskInputs
    const unread = run.lines.slice(index).flatMap(({ text, readAt }) => (readAt === null ? [text] : []))
    return { recording, pos, line: toEnd ? awaited : run.line(index), timedOut, hasCommandInputs, unread }
  }

  /** Goes to `at`, where the recording is `prefix`, and returns the period that is open there. */
  private rewind(prefix: Recording, at: Pos): OpenPeriod | null {
    this.adopt(prefix)
    this.periods = this.periods.filter(({ reached }) => comparePos(reached, at) <= 0)
    this.runTo(at)
    return this.open()
  }

  /** Makes the open period create new inputs from `at` on. It is set aside until `finish`, which a failure never reaches. */
  private goLive({ run }: OpenPeriod, at: Pos): Future {
    this.periods.pop()
    run.goLive()
    run.runTo({ at: at.at, seq: 0 })
    const budget = createLoadBudget(this.run.limits.lineSteps)
    return {
      made: run.newInputs.length,
      runTo: (to, keepGoing) =>
        run.runTo(to, () => {
          budget.spend(run.sim)
          return keepGoing()
        }),
    }
  }

  /** Lets the running commands end, and returns `prefix` with the inputs of the period's new future. */
  private finish(
    period: OpenPeriod,
    prefix: Recording,
    { made, runTo }: Future,
    typed: readonly TypedTerminalLine[],
  ): Recording {
    const { run } = period
    runTo(posAtEndOfInstant(MAX_RUN_MICROS), () => run.isHoldingUp())
    const lastStep = run.sim.steps + MAX_LOOKAHEAD_STEPS
    runTo(posAtEndOfInstant(run.pos.at + MAX_LOOKAHEAD), () =>
      run.sim.steps < lastStep ? run.mayAct() : run.isBusy(),
    )
    this.periods.push(period)
    period.typedTo = typed.length
    this.syncPeriod(period)
    this.recording = { ...withInputs(prefix, run.newInputs.slice(made)), ...(typed.length > 0 && { typed }) }
    return this.recording
  }

  private get count(): number {
    const last = this.periods.at(-1)
    return last === undefined ? 0 : last.first + last.lines.length
  }

  private open(): OpenPeriod | null {
    const last = this.periods.at(-1)
    return last === undefined || last.run === null ? null : (last as OpenPeriod)
  }

  /** Switches to another recording and discards the periods in which it differs. */
  private adopt(recording: Recording): void {
    const before = this.recording
    if (before === recording) return
    this.recording = recording
    const [typedBefore, typed] = [before.typed ?? [], recording.typed ?? []]
    const forks = [divergencePos(before.inputs, recording.inputs), divergencePos(typedBefore, typed)]
    const shared = commonPrefixLength(typedBefore, typed)
    this.periods = this.periods.filter(
      ({ typedTo, reached }) =>
        typedTo <= shared && forks.every((fork) => fork === null || comparePos(reached, fork) <= 0),
    )
  }

  private runTo(at: Pos): void {
    const typed = this.recording.typed ?? []
    for (;;) {
      const period = this.open()
      const index = this.periods.at(-1)?.typedTo ?? 0
      const next = typed[index]
      const isDue = next !== undefined && comparePos(next.pos, at) <= 0
      if (period === null) {
        if (!isDue) return
        this.typeIn(this.begin(next.pos, index), next)
        continue
      }
      // A period ends when its last line finishes.
      const { run } = period
      run.runTo(isDue ? next.pos : at, () => !run.isIdle())
      if (isDue && !run.isIdle()) this.typeIn(period, next)
      else this.syncPeriod(period)
      if (!isDue) return
    }
  }

  private begin(at: Pos, index: number): OpenPeriod {
    const player = this.run.player.fork(this.recording, at).withoutKeyframes()
    assert(comparePos(player.sim.pos, at) <= 0, 'a period begins at a typed line')
    const first = this.count
    const run = new TerminalSimulation(player, first, index)
    const period = {
      run,
      first,
      typedFrom: index,
      typedTo: index,
      reached: run.pos,
      lines: [],
    }
    this.periods.push(period)
    return period
  }

  private typeIn(period: OpenPeriod, typed: TypedTerminalLine): void {
    period.run.type(typed)
    period.typedTo++
    this.syncPeriod(period)
  }

  private syncPeriod(period: ActivePeriod): void {
    const run = defined(period.run, 'the period is open')
    period.lines = run.lines
    period.reached = run.pos
    if (run.isIdle()) period.run = null
  }
}

function withInputs(recording: Recording, more: readonly RecordedInput[]): Recording {
  return { ...recording, inputs: [...recording.inputs, ...more] }
}

const TIMELINES = new WeakMap<SeekableRun, ConsoleTranscript>()

/** Returns the length of two lists' common prefix. */
function commonPrefixLength<T>(one: readonly T[], other: readonly T[]): number {
  const differs = one.findIndex((item, i) => item !== other[i] && !deepEqual(item, other[i]))
  return differs < 0 ? Math.min(one.length, other.length) : differs
}

/** Returns the first position at which two lists differ, or null if they are equal. */
function divergencePos<T extends { readonly pos: Pos }>(one: readonly T[], other: readonly T[]): Pos | null {
  const shared = commonPrefixLength(one, other)
  const [a, b] = [one[shared]?.pos, other[shared]?.pos]
  if (a === undefined || b === undefined) return a ?? b ?? null
  return comparePos(a, b) < 0 ? a : b
}
