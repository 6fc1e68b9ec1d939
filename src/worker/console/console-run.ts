import { SCRIPT_CLIENT_NAME } from '../../model/input/client-name.ts'
import type { Input } from '../../model/input/input.ts'
import { comparePos, type Pos } from '../../model/position.ts'
import type { RecordedInput, TypedTerminalLine } from '../../model/recording/recording.ts'
import { inputErrorMessage } from '../../sim/script/lab-runner.ts'
import { SimTerminal, type TerminalLine } from '../../sim/script/terminal.ts'
import type { RecordingPlayer } from '../../sim/cluster/player.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import { deepEqual } from '../../base/deep-equal.ts'

const NOT_IN_RUN = 'the line does not continue in this run'

/** The trace events kept while a command runs, which may be for the rest of the run. */
const KEPT_EVENTS = 16_384

/**
 * A terminal on its own copy of the simulation, for one period of the run in which the terminal is active. It first
 * replays a recording, matching its commands' requests to the recorded inputs. After `goLive` it creates new inputs.
 */
export class TerminalSimulation {
  private readonly player: RecordingPlayer
  readonly first: number
  readonly typedFrom: number
  /** Inputs created since `goLive`. */
  readonly newInputs: RecordedInput[] = []
  private readonly terminal: SimTerminal
  readonly sim: Simulation
  private live = false

  /**
   * `player` is mutated. `first` is the number of the first line, and `typedFrom` its index in the recording's typed
   * lines.
   */
  constructor(player: RecordingPlayer, first: number, typedFrom: number) {
    this.player = player
    this.first = first
    this.typedFrom = typedFrom
    this.sim = player.sim
    this.terminal = new SimTerminal(this.sim, (input) => this.attempt(input), first)
  }

  get pos(): Pos {
    return this.sim.pos
  }

  get lines(): readonly TerminalLine[] {
    return this.terminal.all
  }

  isIdle(): boolean {
    return this.terminal.isIdle()
  }

  isBusy(): boolean {
    return this.terminal.isBusy()
  }

  /** Returns whether a command may yet create an input. One that holds a lease does when it gives up or gets its turn. */
  mayAct(): boolean {
    return this.terminal.isBusy() || this.terminal.nextDue() !== null
  }

  line(index: number): TerminalLine | null {
    return this.terminal.line(index) ?? null
  }

  hasForeground(isConsole: boolean): boolean {
    return this.terminal.hasForeground(isConsole)
  }

  isHoldingUp(): boolean {
    return this.terminal.isHoldingUp()
  }

  goLive(): void {
    this.live = true
  }

  type({ text, command, apart, client = SCRIPT_CLIENT_NAME }: TypedTerminalLine): void {
    this.terminal.type(text, client, apart === true, command)
  }

  /** Applies an input from outside the terminal. Only valid after `goLive`. */
  act(input: Input): void {
    this.attempt(input)
    this.terminal.settle()
  }

  /** Plays up to and including `to`, stopping early if `keepGoing` returns false. */
  runTo(to: Pos, keepGoing: () => boolean = () => true): void {
    while (keepGoing()) {
      const own = nextStepPos(this.sim)
      const next = this.live ? own : this.player.nextPos()
      const due = this.terminal.nextDue()
      // A recorded input at this exact instant comes from a waiting line, so let that line run before it is played.
      const isTurn = due !== null && (own === null || own.at > due) && this.sim.pos.at < due
      if (due !== null && due <= to.at && (next === null || next.at > due || (isTurn && next.at === due)))
        this.sim.advanceTo(due)
      else if (next === null || comparePos(next, to) > 0) {
        if (to.at > this.sim.pos.at) this.sim.advanceTo(to.at)
        return
      } else if (this.live) this.sim.step()
      else this.player.step()
      this.terminal.settle()
      dropOldEvents(this.sim)
    }
  }

  private attempt(input: Input): string | null {
    if (this.live) {
      const error = inputErrorMessage(this.sim, input)
      if (error !== null) return error
      this.newInputs.push({ pos: this.sim.pos, input })
      this.sim.apply(input)
      return null
    }
    const next = this.player.recording.inputs[this.player.inputsDone]
    if (next !== undefined && comparePos(next.pos, this.sim.pos) === 0 && deepEqual(next.input, input)) {
      this.player.step()
      return null
    }
    return inputErrorMessage(this.sim, input) ?? NOT_IN_RUN
  }
}

/** Bounds the trace of a simulation that only runs lines. */
export function dropOldEvents({ trace }: Simulation): void {
  if (trace.length - trace.firstRetainedId > 2 * KEPT_EVENTS) trace.dropBefore(trace.length - KEPT_EVENTS)
}

function nextStepPos(sim: Simulation): Pos | null {
  const next = sim.nextAt()
  const { at, seq } = sim.pos
  if (next === null) return null
  return next === at ? { at, seq: seq + 1 } : { at: next, seq: 1 }
}
