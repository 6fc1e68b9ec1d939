import type { Result } from '../../base/result.ts'
import type { Name } from '../../model/name.ts'
import type { Input } from '../../model/input/input.ts'
import { parseLabLine, type LabScriptLine } from '../../story/script/lab-script.ts'
import { parseTerminalLine } from '../../story/script/terminal-line.ts'
import type { Pos, SimMicros } from '../../model/position.ts'
import { CTRL_D, CTRL_C, CTRL_Z } from '../../model/panels/console.ts'
import type { Simulation } from '../cluster/simulation.ts'
import type { RequestSendRecord, TerminalChunk } from './etcdctl-jobs.ts'
import {
  LabLineExecutor,
  getLineTimeLimit,
  type RunningCommandPhase,
  type StartedLabLine,
} from './lab-line-executor.ts'

const EXIT_BAD_LINE = 2

/** A command line as displayed in the terminal. */
export interface TerminalLine {
  readonly text: string
  readonly typedAt: Pos
  /** True if a page script submitted the line, so it runs outside the foreground queue. */
  readonly apart: boolean
  /** Position at which the line started, or null while it is queued behind another. */
  readonly startedAt: Pos | null
  readonly endedAt: Pos | null
  readonly exit: number
  readonly pieces: readonly TerminalChunk[]
  readonly requests: readonly number[]
  readonly asked: readonly RequestSendRecord[]
  /** The states that the line has gone through. Empty until it starts. */
  readonly phases: readonly RunningCommandPhase[]
  /** True if the line ends with `&` and runs in the background. */
  readonly ampersand: boolean
  /** Position from which the line runs in the background, or null while it blocks later lines. */
  readonly backgroundSince: Pos | null
  /** Position at which the foreground command consumed this line as stdin, or null if it did not. */
  readonly readAt: Pos | null
}

interface TypedEntry {
  readonly text: string
  /** The text to parse if the shell reads the line. */
  readonly command: string
  readonly typedAt: Pos
  readonly apart: boolean
  readonly client: Name
  /** The line's ID in the executor, or null until it starts. */
  lineId: number | null
  /** For a line that failed to parse: the error and the position at which it would have started. */
  parseError: { readonly pos: Pos; readonly reason: string } | null
  ampersand: boolean
  backgroundSince: Pos | null
  readAt: Pos | null
}

/**
 * The user's terminal, with one foreground command at a time. Typed lines go to that command if it reads stdin;
 * otherwise they queue for the next reader, the shell or a command. Call `settle` after every simulation step.
 */
export class SimTerminal {
  private readonly sim: Simulation
  private readonly first: number
  private readonly typed: TypedEntry[] = []
  private readonly lines: LabLineExecutor
  private foreground: TypedEntry | null = null

  /** `attempt` applies an input now, or returns the reason it is invalid. `first` is the number of the first line. */
  constructor(sim: Simulation, attempt: (input: Input) => string | null, first = 0) {
    this.sim = sim
    this.first = first
    this.lines = new LabLineExecutor(sim, attempt)
  }

  get all(): readonly TerminalLine[] {
    return this.typed.map((one) => this.toTerminalLine(one))
  }

  line(index: number): TerminalLine | undefined {
    const one = this.typed[index]
    return one === undefined ? undefined : this.toTerminalLine(one)
  }

  /** Submits a line or a control character on behalf of `client`. The shell reads `command`, and a running program `text`. */
  type(text: string, client: Name, apart: boolean, command = text): void {
    const { pos } = this.sim
    if (text.startsWith(CTRL_C)) this.interrupt(text.slice(1))
    else if (text === CTRL_D) {
      if (this.foreground !== null && this.started(this.foreground)?.reads === true) {
        this.lines.endInput(this.foreground.lineId ?? 0)
      }
    } else if (text === CTRL_Z) {
      if (this.foreground !== null) this.foreground.backgroundSince = pos
      this.foreground = null
    } else if (!apart && this.foreground !== null && this.isReading()) {
      this.lines.writeStdin(this.foreground.lineId ?? 0, `${text}\n`)
    } else if (!isBlank(text) || this.foreground !== null) {
      const one: TypedEntry = {
        text,
        command,
        typedAt: pos,
        apart,
        client,
        lineId: null,
        parseError: null,
        ampersand: false,
        backgroundSince: null,
        readAt: null,
      }
      this.typed.push(one)
      if (apart) this.start(one, parseLabLine(command, 1))
    }
    this.settle()
  }

  settle(): void {
    this.lines.settle()
    while (this.advanceQueue()) this.lines.settle()
  }

  /** Returns the earliest time at which a wait or timeout ends, or null. */
  nextDue(): SimMicros | null {
    return this.lines.nextDue()
  }

  /** Returns true if no line is running or queued. */
  isIdle(): boolean {
    return this.typed.every((one) => one.readAt !== null || this.toTerminalLine(one).endedAt !== null)
  }

  /** Returns true if some line will progress by itself. Streams and lines waiting for user input do not count. */
  isBusy(): boolean {
    const foreground = this.foreground === null ? null : this.started(this.foreground)
    const isBlocked = foreground !== null && (foreground?.streaming || foreground?.reads)
    return this.typed.some((one) => {
      if (one.readAt !== null || one.parseError !== null) return false
      const started = this.started(one)
      if (started === null) return !isBlocked
      return started.endedAt === null && !started.streaming && !started.reads
    })
  }

  /**
   * Returns whether the console, or else a script, has a command in the foreground. A script has no Ctrl-C, so its
   * streams and its lines that have timed out do not count.
   */
  hasForeground(isConsole: boolean): boolean {
    if (isConsole) return this.foreground !== null
    return this.typed.some((one) => {
      const line = one.apart && !one.ampersand ? this.started(one) : null
      return this.isInTime(line) && line?.streaming === false
    })
  }

  /** Returns true while a caller or a queued line waits for a line that has not timed out. */
  isHoldingUp(): boolean {
    const foreground =
      this.foreground === null || this.next() === undefined ? null : this.started(this.foreground)
    return this.hasForeground(false) || this.isInTime(foreground)
  }

  private isInTime(line: StartedLabLine | null): boolean {
    if (line?.endedAt !== null) return false
    const { action } = line.line
    return action.kind !== 'etcdctl' || this.sim.pos.at < line.startedAt.at + getLineTimeLimit(action)
  }

  private isReading(): boolean {
    return (
      this.foreground !== null && this.started(this.foreground)?.reads === true && this.next() === undefined
    )
  }

  private next(): TypedEntry | undefined {
    return this.typed.find(
      ({ lineId: index, parseError, readAt }) => index === null && parseError === null && readAt === null,
    )
  }

  /** Hands the next queued line to the shell or the foreground command. Returns false if nothing can proceed. */
  private advanceQueue(): boolean {
    const { foreground } = this
    const open = foreground === null ? null : this.started(foreground)
    if (foreground !== null && open?.endedAt !== null) {
      this.foreground = null
      return true
    }
    const next = this.next()
    if (next === undefined) return false
    if (open === null) {
      if (isBlank(next.text)) next.readAt = this.sim.pos
      else this.start(next, parseTerminalLine(next.command))
      return true
    }
    if (!open.reads) return false
    next.readAt = this.sim.pos
    this.lines.writeStdin(foreground?.lineId ?? 0, `${next.text}\n`)
    return true
  }

  private start(one: TypedEntry, line: Result<LabScriptLine>): void {
    if (!line.ok) {
      one.parseError = { pos: this.sim.pos, reason: line.error }
      return
    }
    const { action } = line.value
    one.ampersand = action.kind === 'etcdctl' && action.background
    const isBackground = one.apart || one.ampersand
    if (isBackground) one.backgroundSince = this.sim.pos
    else this.foreground = one
    one.lineId = this.lines.start(line.value, one.client, !isBackground)
  }

  private interrupt(which: string): void {
    const one =
      which === ''
        ? (this.foreground ?? this.typed.findLast((each) => this.isOpen(each)))
        : this.typed[Number(which) - this.first]
    if (one === undefined || !this.isOpen(one)) return
    this.lines.interrupt(one.lineId ?? 0)
  }

  private isOpen(one: TypedEntry): boolean {
    return this.started(one)?.endedAt === null
  }

  private started({ lineId: index }: TypedEntry): StartedLabLine | null {
    return index === null ? null : this.lines.line(index)
  }

  private toTerminalLine(one: TypedEntry): TerminalLine {
    const { text, typedAt, apart, ampersand, backgroundSince, readAt, parseError } = one
    const typed = { text, typedAt, apart, ampersand, backgroundSince, readAt }
    const none = { pieces: [], requests: [], asked: [], phases: [] }
    if (parseError !== null) {
      const { pos, reason } = parseError
      const pieces = [{ pos, to: 'err', text: `${reason}\n` } as const]
      return { ...typed, startedAt: pos, endedAt: pos, exit: EXIT_BAD_LINE, ...none, pieces }
    }
    const started = this.started(one)
    if (started === null) {
      return { ...typed, startedAt: null, endedAt: null, exit: 0, ...none }
    }
    const { startedAt, endedAt, exit, pieces, requests, asked, phases } = started
    const own = { pieces: [...pieces], requests: [...requests], asked: [...asked], phases }
    return { ...typed, startedAt, endedAt, exit, ...own }
  }
}

function isBlank(text: string): boolean {
  return text.trim() === ''
}
