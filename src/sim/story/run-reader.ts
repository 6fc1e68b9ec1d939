import { breaksPromises } from '../../model/releases/bugs.ts'
import type { SimMicros } from '../../model/position.ts'
import type { GuideMoment } from '../../model/story/moment.ts'
import { CheckerSet } from '../cluster/checkers/checker-set.ts'
import { CHECKERS } from '../cluster/checkers/index.ts'
import type { Simulation } from '../cluster/simulation.ts'
import { SimMoment } from './sim-moment.ts'
import { TraceIndex } from './trace-index.ts'

/** Follows a run that somebody else steps, and says what may be asked of it. */
export class RunReader {
  /** How long nobody led, the last time that somebody led again; null while that has not happened. */
  leaderless: SimMicros | null = null
  private lost: SimMicros | null = null
  private readonly told: TraceIndex
  private readonly checkers: CheckerSet
  private readonly broken: string[] = []
  private seen: number

  /** `from`: the trace id of the first event that claims may know of. `isDoubted`: a story says that this run keeps all promises. */
  constructor(sim: Simulation, from = 0, isDoubted = false) {
    this.told = new TraceIndex(from)
    this.seen = from
    // With every rule on, and a release without such bugs, no promise breaks; the swarm sees to that.
    const { rulesOff, release } = sim.config
    const watched = isDoubted || rulesOff.length > 0 || breaksPromises(release) ? CHECKERS : []
    this.checkers = CheckerSet.of(watched)
  }

  /** The run as it is now. To be called after every step, with the same simulation. */
  read(sim: Simulation): GuideMoment {
    this.told.observe(sim)
    if (this.checkers.size > 0 && sim.trace.length > this.seen) {
      const events = sim.trace.range(this.seen, sim.trace.length)
      for (const { claim } of this.checkers.observe(events, sim))
        if (!this.broken.includes(claim)) this.broken.push(claim)
    }
    this.seen = sim.trace.length
    if (sim.leader() === null) this.lost ??= sim.pos.at
    else if (this.lost !== null) {
      this.leaderless = sim.pos.at - this.lost
      this.lost = null
    }
    return new SimMoment(sim, this.told, this.broken)
  }
}
