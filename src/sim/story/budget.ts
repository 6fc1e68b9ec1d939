import type { Simulation } from '../cluster/simulation.ts'

/** What one story may cost, in all of its runs together: the same everywhere, so a story that plays here plays there. */
export interface Costs {
  /** Steps of the simulation and the events that they tell; a new cluster and a line of the script count as several. */
  readonly steps: number
  /** On the disks of one run's members. */
  readonly bytes: number
}

export const STORY_COSTS: Costs = { steps: 600_000, bytes: 50_000_000 }

/** To prove a story, its runs are played several times. */
const PROOFS = 8

/** Disks are looked at after so many steps. */
const LOOK_EVERY = 20_000
/** As many steps as it takes to make a member, and to read so many bytes: any line may make a member read all that it has. */
const A_MEMBER = 500
const BYTES_A_STEP = 4000

/** Thrown when a story's runs would cost more than they may. */
export class BudgetSpent extends Error {}

/** Counts what a story's runs cost. */
export class Budget {
  private steps = 0
  private isOver = false
  private looked = 0
  /** The run that was stepped last, and how much it had told. */
  private last: { readonly sim: Simulation; traced: number } | null = null

  constructor(private readonly most: Costs = STORY_COSTS) {}

  /** What it may cost to prove the same story. */
  static ofProof({ most: { steps, bytes } }: Budget): Budget {
    return new Budget({ steps: steps * PROOFS, bytes })
  }

  get isSpent(): boolean {
    return this.isOver
  }

  /** How much of it is used: 1 is all. */
  get used(): number {
    return this.steps / this.most.steps
  }

  /** Before every line of a script that does something. `besides`: steps that it costs elsewhere. Throws `BudgetSpent`. */
  spendLine(sim: Simulation, besides = 0): void {
    this.steps += besides + Math.ceil(bytesOf(sim) / BYTES_A_STEP)
    this.spend(sim)
  }

  /** After every step of any run. Throws `BudgetSpent`. */
  spend(sim: Simulation): void {
    if (this.last?.sim !== sim) {
      this.last = { sim, traced: sim.trace.length }
      this.steps += A_MEMBER * sim.members.length
    }
    this.steps += 1 + sim.trace.length - this.last.traced
    this.last.traced = sim.trace.length
    if (this.steps > this.most.steps)
      this.refuse(
        'this takes more work than a story may: fewer members, fewer writes a second or less time will do',
      )
    if (this.steps < this.looked + LOOK_EVERY) return
    this.looked = this.steps
    if (bytesOf(sim) > this.most.bytes)
      this.refuse('this writes more to the disks than a story may: fewer or smaller values will do')
  }

  private refuse(why: string): never {
    this.isOver = true
    throw new BudgetSpent(why)
  }
}

function bytesOf({ members }: Simulation): number {
  return members.reduce((sum, { disk }) => sum + disk.list().reduce((all, file) => all + file.bytes, 0), 0)
}
