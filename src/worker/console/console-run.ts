import { SCRIPT_CLIENT } from '../../model/input/client-name.ts'
import type { Input } from '../../model/input/input.ts'
import { comparePos, type Pos } from '../../model/position.ts'
import type { RecordedInput, Typed } from '../../model/recording/recording.ts'
import { refusesInWords } from '../../sim/script/refuses-in-words.ts'
import { Terminal, type TerminalLine } from '../../sim/script/terminal.ts'
import type { Player } from '../../sim/cluster/player.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import { sameValue } from '../../base/same-value.ts'

const NOT_IN_RUN = 'this run does not go on with it'

/**
 * A terminal on a simulation of its own, for a stretch of the run in which it is never idle. First it follows a recording: what its
 * lines ask is found among the recorded Inputs. After `goLive` it makes Inputs.
 */
export class ConsoleRun {
  /** Inputs that it made. */
  readonly made: RecordedInput[] = []
  private readonly terminal: Terminal
  private readonly sim: Simulation
  private live = false

  /** `player` is stepped in place. `first`: the number of its first line; `typedFrom`: place in the recording's list. */
  constructor(
    private readonly player: Player,
    readonly first: number,
    readonly typedFrom: number,
  ) {
    this.sim = player.sim
    this.terminal = new Terminal(this.sim, (input) => this.attempt(input), first)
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

  goLive(): void {
    this.live = true
  }

  type({ text, apart, client = SCRIPT_CLIENT }: Typed): void {
    this.terminal.type(text, client, apart === true)
  }

  /** An Input of somebody else. Only when live. */
  act(input: Input): void {
    this.attempt(input)
    this.terminal.settle()
  }

  /** Up to and with `to`, and no further than `goesOn`. */
  runTo(to: Pos, goesOn: () => boolean = () => true): void {
    while (goesOn()) {
      const own = nextOf(this.sim)
      const next = this.live ? own : this.player.nextPos()
      const due = this.terminal.nextDue()
      // A recorded Input of that very moment is what a line asks for now: it must not be played before the line has its turn.
      const isTurn = due !== null && (own === null || own.at > due) && this.sim.pos.at < due
      if (due !== null && due <= to.at && (next === null || next.at > due || (isTurn && next.at === due)))
        this.sim.advanceTo(due)
      else if (next === null || comparePos(next, to) > 0) {
        if (to.at > this.sim.pos.at) this.sim.advanceTo(to.at)
        return
      } else if (this.live) this.sim.step()
      else this.player.step()
      this.terminal.settle()
    }
  }

  private attempt(input: Input): string | null {
    if (this.live) {
      const refusal = refusesInWords(this.sim, input)
      if (refusal !== null) return refusal
      this.made.push({ pos: this.sim.pos, input })
      this.sim.apply(input)
      return null
    }
    const next = this.player.recording.inputs[this.player.inputsDone]
    if (next !== undefined && comparePos(next.pos, this.sim.pos) === 0 && sameValue(next.input, input)) {
      this.player.step()
      return null
    }
    return refusesInWords(this.sim, input) ?? NOT_IN_RUN
  }
}

function nextOf(sim: Simulation): Pos | null {
  const next = sim.nextAt()
  const { at, seq } = sim.pos
  if (next === null) return null
  return next === at ? { at, seq: seq + 1 } : { at: next, seq: 1 }
}
