import { INVARIANT_CHECKERS } from './index.ts'
import { InvariantCheckerSet, type ExplainedViolation } from './checker-set.ts'
import type { TraceEvent } from '../../../model/events/trace.ts'
import type { Simulation } from '../simulation.ts'

const KEPT_EVENTS = 4096

/** Runs all invariant checkers on a simulation as it advances. Records only the first violation of each invariant. */
export class InvariantMonitor {
  private readonly evictTrace: boolean
  /** Also receives every event, before it is evicted. */
  private readonly history: { observe(events: readonly TraceEvent[], sim: Simulation): void } | null
  readonly violations: ExplainedViolation[] = []
  readonly checkers = InvariantCheckerSet.of(INVARIANT_CHECKERS)
  private seen: number

  /** Set `evictTrace` to drop old trace events, for runs that never look back. */
  constructor(
    sim: Simulation,
    evictTrace = false,
    history: { observe(events: readonly TraceEvent[], sim: Simulation): void } | null = null,
  ) {
    this.evictTrace = evictTrace
    this.history = history
    this.seen = sim.trace.firstRetainedId
  }

  readonly observe = (sim: Simulation): void => {
    const { length } = sim.trace
    if (length === this.seen) return
    const events = sim.trace.range(this.seen, length)
    this.seen = length
    this.history?.observe(events, sim)
    for (const violation of this.checkers.observe(events, sim)) {
      const { invariant } = violation
      if (!this.violations.some((other) => other.invariant === invariant)) this.violations.push(violation)
    }
    if (this.evictTrace && length - sim.trace.firstRetainedId > 2 * KEPT_EVENTS)
      sim.trace.dropBefore(length - KEPT_EVENTS)
  }
}
