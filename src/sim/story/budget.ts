import type { Simulation } from '../cluster/simulation.ts'
import { type Result, err } from '../../base/result.ts'
import { StoryError, formatStoryError } from '../../story/page/page.ts'

/**
 * Limits on the total work of a story's runs, or of loading a link. Independent of the machine, so what plays on one
 * plays on all.
 */
export interface WorkLimits {
  /** Maximum simulation steps plus trace events. A new cluster and a script line each count as several. */
  readonly steps: number
  /** Maximum bytes on the members' disks in one run. */
  readonly bytes: number
}

export const STORY_WORK_LIMITS: WorkLimits = { steps: 600_000, bytes: 50_000_000 }

/** Budget multiplier for verifying a story, which plays its runs several times. */
const VERIFICATION_FACTOR = 8

/** Steps between two checks of disk usage. */
const DISK_CHECK_INTERVAL = 20_000
/**
 * Cost model: steps charged per member created, and bytes read per step. Any line may make a member read its whole
 * disk.
 */
const STEPS_PER_MEMBER = 500
const BYTES_PER_STEP = 4000
/** Reading this many trace events costs about as much as one simulation step. */
const EVENTS_PER_STEP = 50
/** Printing this many bytes of a response costs about as much as one step. */
const RESPONSE_BYTES_PER_STEP = 100
/** The steps that hashing a password costs. A real etcd's files can ask for 256 times the work of our own hashes. */
const STEPS_PER_PASSWORD = { simulated: 1000, real: 256 * 1000 }

/** Thrown when runs exceed their work budget. */
export class WorkBudgetExceededError extends Error {}

/** Tracks the work done by untrusted runs, a story's or a link's, and enforces its limits. */
export class WorkBudget {
  private readonly limits: WorkLimits
  private steps = 0
  private isOver = false
  private lastDiskCheck = 0
  /** The most recently stepped simulation, and its `measureWork` at that time. */
  private last: { readonly sim: Simulation; work: number } | null = null

  constructor(limits: WorkLimits = STORY_WORK_LIMITS) {
    this.limits = limits
  }

  /** Returns the larger budget for verifying the same story. */
  static forVerification({ limits: { steps, bytes } }: WorkBudget): WorkBudget {
    return new WorkBudget({ steps: steps * VERIFICATION_FACTOR, bytes })
  }

  get isExceeded(): boolean {
    return this.isOver
  }

  /** Fraction of the step budget used so far. */
  get used(): number {
    return this.steps / this.limits.steps
  }

  /** Charges for a script line, before it runs. `extraSteps` is work done elsewhere. Throws `WorkBudgetExceededError`. */
  spendLine(sim: Simulation, extraSteps = 0): void {
    this.steps += extraSteps + Math.ceil(totalDiskBytes(sim) / BYTES_PER_STEP)
    this.spend(sim)
  }

  /** Charges for a line that reads the whole trace. Throws `WorkBudgetExceededError`. */
  spendTraceScan(sim: Simulation): void {
    this.spendLine(sim, sim.trace.length / EVENTS_PER_STEP)
  }

  /** Charges for one step of any run, after it. Throws `WorkBudgetExceededError`. */
  spend(sim: Simulation): void {
    const work = measureWork(sim)
    if (this.last?.sim !== sim) {
      this.last = { sim, work }
      this.steps += STEPS_PER_MEMBER * sim.members.length
    }
    this.steps += 1 + work - this.last.work
    this.last.work = work
    if (this.steps > this.limits.steps)
      this.exceed(
        'this story takes too much work to simulate: use fewer members, fewer writes per second or less time',
      )
    if (this.steps < this.lastDiskCheck + DISK_CHECK_INTERVAL) return
    this.lastDiskCheck = this.steps
    if (totalDiskBytes(sim) > this.limits.bytes)
      this.exceed('this story writes too much data: use fewer or smaller values')
  }

  private exceed(why: string): never {
    this.isOver = true
    throw new WorkBudgetExceededError(why)
  }
}

/** Returns the cost, in steps, of all that a simulation has done besides stepping. */
export function measureWork({ trace, requestWork, config }: Simulation): number {
  const perPassword = STEPS_PER_PASSWORD[config.dataDirs === undefined ? 'simulated' : 'real']
  return (
    trace.length + requestWork.responseBytes / RESPONSE_BYTES_PER_STEP + requestWork.passwords * perPassword
  )
}

function totalDiskBytes({ members }: Simulation): number {
  return members.reduce((sum, { disk }) => sum + disk.list().reduce((all, file) => all + file.bytes, 0), 0)
}

/** Runs `work`, and returns an error instead of throwing if it exceeds its budget or throws a `StoryError`. */
export function catchBudgetExceeded<T>(work: () => Result<T>): Result<T> {
  try {
    return work()
  } catch (error) {
    if (error instanceof StoryError) return err(formatStoryError(error.info))
    if (error instanceof WorkBudgetExceededError) return err(error.message)
    throw error
  }
}
