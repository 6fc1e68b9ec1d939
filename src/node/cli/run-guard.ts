import { formatDuration, type SimMicros } from '../../model/position.ts'
import { RECORDING_LIMITS } from '../../model/recording/recording.ts'
import { formatSeconds } from '../../base/text.ts'
import { estimateMemoryBytes } from '../../sim/cluster/keyframes.ts'
import type { RecordingPlayer } from '../../sim/cluster/player.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import { measureWork } from '../../sim/story/budget.ts'
import { RUN_LIMITS } from '../../worker/run/run-limits.ts'

/** The limits of a run on the command line. They are the same on every machine. */
export interface CliRunLimits {
  /** Simulation steps plus other work, as in `WorkLimits`. */
  readonly steps: number
  /** The estimated size of the cluster's data. */
  readonly clusterBytes: number
}

/** Five times the work of a link. */
export const CLI_RUN_LIMITS: CliRunLimits = { steps: 20_000_000, clusterBytes: RUN_LIMITS.clusterBytes }

/** A longer run could not be saved as a recording. */
export const TOO_LONG_ERROR = `a run lasts at most 24 hours (${RECORDING_LIMITS.micros / 60_000_000}m)`

const CHECK_INTERVAL_STEPS = 64
/** The rate of work counts as steady once a run has gone without an input for this much of the budget, and this long. */
const STEADY = { budgetFraction: 1 / 100, micros: 10_000_000 }

/** Thrown when a run exceeds a limit. The message is for the user. */
export class RunLimitError extends Error {}

/** Reports the progress of a run on the command line, and stops it at a limit or as soon as it is bound to reach one. */
export class RunGuard {
  private readonly player: RecordingPlayer
  private readonly end: SimMicros | null
  private readonly progress: ((text: string) => void) | undefined
  private readonly limits
  private lastInput = { count: 0, at: 0, work: 0 }

  /** @param end The time at which the run ends, or null if a script decides. */
  constructor(
    player: RecordingPlayer,
    end: SimMicros | null,
    progress?: (text: string) => void,
    limits = CLI_RUN_LIMITS,
  ) {
    this.player = player
    this.end = end
    this.progress = progress
    this.limits = limits
  }

  /** Call it after every step. Throws `RunLimitError`. */
  check(sim: Simulation): void {
    if (sim.steps % CHECK_INTERVAL_STEPS !== 0) return
    const { at } = sim.pos
    const { player, end, limits } = this
    const work = sim.steps + measureWork(sim)
    const total = end === null ? '' : ` of ${formatSeconds(end, 0)} s`
    this.progress?.(`Simulated ${formatSeconds(at, 0)} s${total}`)
    if (at > RECORDING_LIMITS.micros) throw new RunLimitError(TOO_LONG_ERROR)
    if (work > limits.steps) throw this.createWorkError(at)
    if (estimateMemoryBytes(sim) > limits.clusterBytes)
      throw new RunLimitError(
        `the cluster's data reaches the limit of ${limits.clusterBytes / 1e6} MB at ${formatWholeSeconds(at)}: stop sooner, write less, or compact`,
      )

    if (player.inputsDone !== this.lastInput.count) this.lastInput = { count: player.inputsDone, at, work }
    const [steadyMicros, steadyWork] = [at - this.lastInput.at, work - this.lastInput.work]
    if (end === null || steadyMicros < STEADY.micros || steadyWork < limits.steps * STEADY.budgetFraction)
      return
    const exhaustedAt = at + ((limits.steps - work) * steadyMicros) / steadyWork
    const nextInputAt = player.recording.inputs[player.inputsDone]?.pos.at ?? end
    if (exhaustedAt < Math.min(nextInputAt, end)) throw this.createWorkError(exhaustedAt)
  }

  private createWorkError(at: SimMicros): RunLimitError {
    return new RunLimitError(
      `this run takes more than the limit of ${this.limits.steps.toLocaleString('en')} steps, which last about ${formatWholeSeconds(at)}: stop sooner, or use fewer members or writes per second`,
    )
  }
}

function formatWholeSeconds(micros: SimMicros): string {
  return formatDuration(Math.floor(micros / 1_000_000) * 1_000_000)
}
