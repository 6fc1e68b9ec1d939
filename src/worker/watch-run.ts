import { CheckerSet } from '../sim/cluster/checkers/checker-set.ts'
import type { CheckerKind, Violation } from '../sim/cluster/checkers/checker.ts'
import type { Simulation } from '../sim/cluster/simulation.ts'
import { EpisodeBuilder } from '../model/pacing/episodes.ts'
import { START, type Pos } from '../model/position.ts'
import type { Recording } from '../model/recording/recording.ts'

/**
 * What looks at every step of a run exactly once, in order: the checkers and the finder of episodes.
 * `pos` and `traced` say how far it has looked.
 */
export class RunWatch {
  pos: Pos = START
  /** Trace events seen. */
  traced = 0
  readonly episodes: EpisodeBuilder
  private readonly checkers: CheckerSet

  private constructor(episodes: EpisodeBuilder, checkers: CheckerSet) {
    this.episodes = episodes
    this.checkers = checkers
  }

  static start(recording: Recording, promises: readonly CheckerKind[]): RunWatch {
    return new RunWatch(new EpisodeBuilder(recording.config), CheckerSet.of(promises))
  }

  get checkerCount(): number {
    return this.checkers.size
  }

  clone(): RunWatch {
    const copy = new RunWatch(this.episodes.clone(), this.checkers.clone())
    copy.pos = this.pos
    copy.traced = this.traced
    return copy
  }

  /** Looks at the step that `sim` just did; answers what was found broken. */
  observe(sim: Simulation): readonly Violation[] {
    const events = sim.trace.since(this.traced)
    for (const event of events) this.episodes.observe(event)
    const found = this.checkers.observe(events, sim)
    this.pos = sim.pos
    this.traced = sim.trace.length
    return found
  }
}
