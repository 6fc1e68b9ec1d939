import { isSaid } from '../../model/events/telling.ts'
import type { Pos } from '../../model/position.ts'
import type { Condition } from '../../model/story/condition.ts'
import type { StoryNow } from '../../model/story/now.ts'
import type { ReadPlace } from '../../model/story/places.ts'
import type { Simulation } from '../cluster/simulation.ts'

/**
 * How long the sentence of a stop can be trusted while time goes on. Nobody can read its words, so it errs on the safe side: it holds while
 * its conditions are true, its places say the same, nobody does anything, and nothing happens that has a sentence of its own.
 */
export class Standing {
  /** The first moment at which it may be false; null while it holds. */
  fades: Pos | null = null
  private readonly conditions: readonly Condition[]
  private readonly facts: string
  private traced: number

  /** `asked`: what was waited for or checked on the way to the stop. What is no longer true there is nothing that it speaks of. */
  constructor(
    sim: Simulation,
    now: StoryNow,
    asked: readonly Condition[],
    private readonly places: readonly ReadPlace[],
  ) {
    this.conditions = asked.filter((condition) => condition.test(now))
    this.facts = this.read(now)
    this.traced = sim.trace.length
  }

  /** After every step. */
  look(sim: Simulation, now: StoryNow): void {
    if (this.fades !== null) return
    const events = sim.trace.range(this.traced, sim.trace.length)
    this.traced = sim.trace.length
    const holds =
      !events.some((event) => event.kind === 'input' || isSaid(event)) &&
      this.conditions.every((condition) => condition.test(now)) &&
      this.read(now) === this.facts
    if (!holds) this.fades = sim.pos
  }

  private read(now: StoryNow): string {
    return JSON.stringify(this.places.map((read) => read(now)))
  }
}
