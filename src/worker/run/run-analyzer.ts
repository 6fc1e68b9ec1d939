import { InvariantCheckerSet } from '../../sim/cluster/checkers/checker-set.ts'
import type { InvariantDefinition, InvariantViolation } from '../../sim/cluster/checkers/checker.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import { SlowMotionEpisodeBuilder } from '../../playback/episodes/episodes.ts'
import { START_POS, type Pos } from '../../model/position.ts'
import type { Recording } from '../../model/recording/recording.ts'

/**
 * Feeds every step of a run exactly once, in order, to the invariant checkers and the episode builder. `pos` and
 * `traced` mark its progress.
 */
export class RunAnalyzer {
  pos: Pos = START_POS
  /** Number of trace events processed. */
  traced = 0
  readonly episodes: SlowMotionEpisodeBuilder
  private readonly checkers: InvariantCheckerSet

  private constructor(episodes: SlowMotionEpisodeBuilder, checkers: InvariantCheckerSet) {
    this.episodes = episodes
    this.checkers = checkers
  }

  static start(recording: Recording, invariants: readonly InvariantDefinition[]): RunAnalyzer {
    return new RunAnalyzer(new SlowMotionEpisodeBuilder(recording.config), InvariantCheckerSet.of(invariants))
  }

  get checkerCount(): number {
    return this.checkers.size
  }

  clone(): RunAnalyzer {
    const copy = new RunAnalyzer(this.episodes.clone(), this.checkers.clone())
    copy.pos = this.pos
    copy.traced = this.traced
    return copy
  }

  /** Processes the step that `sim` just executed, and returns the violations found. */
  observe(sim: Simulation): readonly InvariantViolation[] {
    const events = sim.trace.since(this.traced)
    for (const event of events) this.episodes.observe(event)
    const found = this.checkers.observe(events, sim)
    this.pos = sim.pos
    this.traced = sim.trace.length
    return found
  }
}
