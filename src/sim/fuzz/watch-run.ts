import { CHECKERS } from '../cluster/checkers/index.ts'
import { CheckerSet } from '../cluster/checkers/checker-set.ts'
import type { Violation } from '../cluster/checkers/checker.ts'
import type { Simulation } from '../cluster/simulation.ts'
import type { ClientHistory } from './client-history.ts'

const KEPT_EVENTS = 4096

/** Every checker, shown a run step by step. A promise that breaks again is told once. */
export class CheckerWatch {
  readonly violations: Violation[] = []
  private readonly checkers = CheckerSet.of(CHECKERS)
  private seen: number

  /** `forget`: lets go of the trace behind it, for runs that nobody looks back on. */
  constructor(
    sim: Simulation,
    private readonly forget = false,
    /** Gets to see everything, too. */
    private readonly history: ClientHistory | null = null,
  ) {
    this.seen = sim.trace.firstHeld
  }

  readonly observe = (sim: Simulation): void => {
    const { length } = sim.trace
    if (length === this.seen) return
    const events = sim.trace.range(this.seen, length)
    this.seen = length
    this.history?.observe(events, sim)
    for (const violation of this.checkers.observe(events, sim)) {
      const { claim } = violation
      if (!this.violations.some((other) => other.claim === claim)) this.violations.push(violation)
    }
    if (this.forget && length - sim.trace.firstHeld > 2 * KEPT_EVENTS)
      sim.trace.dropBefore(length - KEPT_EVENTS)
  }
}
