import type { StoryCondition } from '../../story/conditions/parse-condition.ts'
import type { StoryEvalContext } from '../../story/conditions/moment.ts'
import type { StoryOutline } from '../../story/page/outline.ts'

/** Tracks an exercise's goals, which must be reached in order. A goal is reached when it changes from false to true. */
export class ExerciseGoalTracker {
  private readonly outline: Pick<StoryOutline, 'goals' | 'deadEnds'>
  /**
   * The status of every goal part: true for reached goals, the current value for the next goal, and false for later
   * ones. A goal that already held when its turn came counts as false, since it has to be reached again.
   */
  parts: readonly boolean[] = []
  /** For each part of every goal, whether it earns nothing by itself. Set by the first update. */
  private isFree?: readonly boolean[]
  /** The index of the first dead end whose condition holds, or null. */
  deadEnd: number | null = null
  private readonly goals: readonly StoryCondition[]
  private done = 0
  private armed = false

  constructor(outline: Pick<StoryOutline, 'goals' | 'deadEnds'>) {
    this.outline = outline
    this.goals = goalConditions(outline)
  }

  /** The number of goals reached so far. */
  get reached(): number {
    return this.done
  }

  get areReached(): boolean {
    return this.done === this.goals.length
  }

  /**
   * Returns `parts`, less those that earn nothing until their goal is reached: the ones that were true from the start,
   * and a limit on the elections.
   */
  get earnedParts(): readonly boolean[] {
    const reachedCount = this.goals.slice(0, this.done).flatMap(splitGoalConjuncts).length
    return this.parts.map((holds, i) => holds && (i < reachedCount || this.isFree?.[i] !== true))
  }

  /** Re-evaluates the next goal. Call it after every simulation step from the point where the user takes over. */
  update(context: StoryEvalContext): void {
    const goal = this.goals[this.done]
    if (goal === undefined) return
    this.isFree ??= this.goals
      .flatMap(splitGoalConjuncts)
      .map((part) => part.test(context) || limitsElections(part))
    const current = splitGoalConjuncts(goal).map((part) => part.test(context))
    const holds = current.every(Boolean)
    if (!holds) this.armed = true
    this.parts = this.goals.flatMap((one, i) =>
      i === this.done && this.armed ? current : splitGoalConjuncts(one).map(() => i < this.done),
    )
    if (holds && this.armed) {
      this.done++
      this.armed = this.goals[this.done]?.test(context) === false
    }
    const deadEnd = this.outline.deadEnds.findIndex(({ condition }) => condition.test(context))
    this.deadEnd = deadEnd < 0 || this.areReached ? null : deadEnd
  }
}

function goalConditions({ goals }: Pick<StoryOutline, 'goals'>): readonly StoryCondition[] {
  return goals.flatMap(({ action }) => (action.kind === 'goal' ? [action.condition] : []))
}

/** Returns whether a condition fixes or caps the leader's term or the number of elections. Any won election satisfies it, so it is a rule and not an achievement. */
function limitsElections({ syntax }: StoryCondition): boolean {
  if (syntax.kind !== 'comparison' || syntax.operator.startsWith('>')) return false
  return syntax.left.kind === 'metric' && ['term', 'elections so far'].includes(syntax.left.pattern)
}

/** Returns the conditions that must all hold at once for a goal to be reached. */
export function splitGoalConjuncts(goal: StoryCondition): readonly StoryCondition[] {
  return goal.parts ?? [goal]
}
