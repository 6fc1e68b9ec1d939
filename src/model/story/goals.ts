import type { Condition } from './condition.ts'
import type { StoryNow } from './now.ts'
import type { Outline } from './outline.ts'

/** Goals of an exercise: reached one after the other, each when it comes true and was not before. */
export class Goals {
  /** One for each of `partsOf`: all of a goal that is reached, those of the next one that are true now. */
  parts: readonly boolean[] = []
  private readonly goals: readonly Condition[]
  private done = 0
  private armed = false

  constructor(outline: Pick<Outline, 'goals'>) {
    this.goals = goalsOf(outline)
  }

  /** How many are reached. */
  get reached(): number {
    return this.done
  }

  get areReached(): boolean {
    return this.done === this.goals.length
  }

  /** To be called after every step, from where the reader begins. */
  look(now: StoryNow): void {
    const goal = this.goals[this.done]
    if (goal === undefined) return
    const own = partsOf(goal).map((part) => part.test(now))
    this.parts = this.goals.flatMap((one, i) =>
      i === this.done ? own : partsOf(one).map(() => i < this.done),
    )
    if (!own.every(Boolean)) this.armed = true
    else if (this.armed) {
      this.done++
      this.armed = this.goals[this.done]?.test(now) === false
    }
  }
}

export function goalsOf({ goals }: Pick<Outline, 'goals'>): readonly Condition[] {
  return goals.flatMap(({ action }) => (action.does === 'goal' ? [action.condition] : []))
}

/** What has to be true at one moment. */
export function partsOf(goal: Condition): readonly Condition[] {
  return goal.parts ?? [goal]
}
