import type { StoryCondition } from '../../story/conditions/parse-condition.ts'
import type { StoryEvalContext } from '../../story/conditions/moment.ts'
import type { StoryOutline } from '../../story/page/outline.ts'

/** Tracks an exercise's goals, which must be reached in order. A goal is reached when it changes from false to true. */
export class ExerciseGoalTracker {
  /**
   * The status of every goal part: true for reached goals, the current value for the next goal, and false for later
   * ones.
   */
  parts: readonly boolean[] = []
  /** Whether each part of every goal was already true at the first update. */
  private initialParts?: readonly boolean[]
  private readonly goals: readonly StoryCondition[]
  private done = 0
  private armed = false

  constructor(outline: Pick<StoryOutline, 'goals'>) {
    this.goals = goalConditions(outline)
  }

  /** The number of goals reached so far. */
  get reached(): number {
    return this.done
  }

  get areReached(): boolean {
    return this.done === this.goals.length
  }

  /** Returns `parts`, less those that were true from the start and whose goal has not been reached. */
  get earnedParts(): readonly boolean[] {
    const reachedCount = this.goals.slice(0, this.done).flatMap(splitGoalConjuncts).length
    return this.parts.map((holds, i) => holds && (i < reachedCount || this.initialParts?.[i] !== true))
  }

  /** Re-evaluates the next goal. Call it after every simulation step from the point where the user takes over. */
  update(context: StoryEvalContext): void {
    const goal = this.goals[this.done]
    if (goal === undefined) return
    this.initialParts ??= this.goals.flatMap(splitGoalConjuncts).map((part) => part.test(context))
    const current = splitGoalConjuncts(goal).map((part) => part.test(context))
    this.parts = this.goals.flatMap((one, i) =>
      i === this.done ? current : splitGoalConjuncts(one).map(() => i < this.done),
    )
    if (!current.every(Boolean)) this.armed = true
    else if (this.armed) {
      this.done++
      this.armed = this.goals[this.done]?.test(context) === false
    }
  }
}

export function goalConditions({ goals }: Pick<StoryOutline, 'goals'>): readonly StoryCondition[] {
  return goals.flatMap(({ action }) => (action.kind === 'goal' ? [action.condition] : []))
}

/** Returns the conditions that must all hold at once for a goal to be reached. */
export function splitGoalConjuncts(goal: StoryCondition): readonly StoryCondition[] {
  return goal.parts ?? [goal]
}
