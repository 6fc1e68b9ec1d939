import { hasCaption } from '../../model/events/event-display.ts'
import type { Pos } from '../../model/position.ts'
import type { StoryCondition } from './condition.ts'
import type { StoryEvalContext } from '../../story/eval-context.ts'
import type { CaptionPlaceholderEvaluator } from './placeholders.ts'
import type { Simulation } from '../cluster/simulation.ts'

/**
 * Tracks how long a story step's caption stays accurate as time passes. Conservative: it expires once a condition turns
 * false, a placeholder's value changes, an input occurs, or an event with its own caption happens.
 */
export class CaptionExpiryTracker {
  /** The first position at which the caption may be wrong, or null while it is still valid. */
  expiresAt: Pos | null = null
  private readonly conditions: readonly StoryCondition[]
  private readonly facts: string
  private traced: number

  /**
   * `reached` lists the conditions waited for or checked before the step. Those no longer true at the step are ignored.
   */
  constructor(
    sim: Simulation,
    now: StoryEvalContext,
    reached: readonly StoryCondition[],
    private readonly placeholders: readonly CaptionPlaceholderEvaluator[],
  ) {
    this.conditions = reached.filter((condition) => condition.test(now))
    this.facts = this.read(now)
    this.traced = sim.trace.length
  }

  /** Checks whether the caption has expired. Call it after every simulation step. */
  update(sim: Simulation, now: StoryEvalContext): void {
    if (this.expiresAt !== null) return
    const events = sim.trace.range(this.traced, sim.trace.length)
    this.traced = sim.trace.length
    const holds =
      !events.some((event) => event.kind === 'input' || hasCaption(event)) &&
      this.conditions.every((condition) => condition.test(now)) &&
      this.read(now) === this.facts
    if (!holds) this.expiresAt = sim.pos
  }

  private read(now: StoryEvalContext): string {
    return JSON.stringify(this.placeholders.map((read) => read(now)))
  }
}
