import type { SimMicros } from '../../model/position.ts'
import type { RequestAtMoment, RunMoment } from '../../story/conditions/moment.ts'
import { InvariantCheckerSet } from '../cluster/checkers/checker-set.ts'
import { INVARIANT_CHECKERS } from '../cluster/checkers/index.ts'
import type { Simulation } from '../cluster/simulation.ts'
import { SimMoment } from './sim-moment.ts'
import { TraceIndex } from './trace-index.ts'
import type { InvariantName } from '../../model/invariants.ts'

/** Observes a simulation that the caller steps, and provides the view of it that story conditions query. */
export class StoryRunObserver {
  /** Duration of the last completed period without a leader, or null if there has been none. */
  leaderless: SimMicros | null = null
  private leaderLostAt: SimMicros | null = null
  private readonly index: TraceIndex
  private readonly checkers = InvariantCheckerSet.of(INVARIANT_CHECKERS)
  private readonly violated: InvariantName[] = []
  private seen: number

  /** `from` is the trace ID of the first event to index. */
  constructor(from = 0) {
    this.index = new TraceIndex(from)
    this.seen = from
  }

  /** Returns a request by its number, as of the last `read`. */
  findRequest(request: number): RequestAtMoment | null {
    return this.index.findRequest(request)
  }

  /** Returns a view of the run's current state. Call it after every step, with the same simulation. */
  read(sim: Simulation): RunMoment {
    this.index.observe(sim)
    if (sim.trace.length > this.seen) {
      const events = sim.trace.range(this.seen, sim.trace.length)
      for (const { invariant } of this.checkers.observe(events, sim))
        if (!this.violated.includes(invariant)) this.violated.push(invariant)
    }
    this.seen = sim.trace.length
    if (sim.leader() === null) this.leaderLostAt ??= sim.pos.at
    else if (this.leaderLostAt !== null) {
      this.leaderless = sim.pos.at - this.leaderLostAt
      this.leaderLostAt = null
    }
    return new SimMoment(sim, this.index, this.violated)
  }
}
