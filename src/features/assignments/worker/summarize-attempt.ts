import type { TraceEventOf } from '../../../model/events/trace.ts'
import { formatInputAsCommand } from '../../../model/input/input-line.ts'
import type { Pos, SimMicros } from '../../../model/position.ts'
import type { Recording } from '../../../model/recording/recording.ts'
import { ExerciseGoalTracker } from '../../../sim/story/goal-tracker.ts'
import type { StoryEvalContext } from '../../../story/conditions/moment.ts'
import type { StoryOutline } from '../../../story/page/outline.ts'
import { countTypedCommands, type AssignmentSolutionSummary } from '../model/solution-summary.ts'
import { areWritesSucceeding, isWriteRequest } from '../../../story/conditions/cluster-conditions.ts'
import { ExerciseGoalReplayer, type GoalEvaluator } from '../../../sim/story/goal-replayer.ts'

/**
 * Plays an attempt at an assignment until it reaches the goal or `until`, and summarizes its actions, outages and
 * failed or lost writes. `given` is the number of setup inputs. Throws `WorkBudgetExceededError`.
 */
export function summarizeAssignmentAttempt(
  outline: StoryOutline,
  recording: Recording,
  given: number,
  begins: Pos,
  until: Pos,
): AssignmentSolutionSummary {
  const service = recording.config.workload > 0 ? 'writes' : 'leader'
  const impact = new ImpactCounter(new ExerciseGoalTracker(outline), begins.at, service)
  const watch = new ExerciseGoalReplayer(recording, begins, impact, outline)
  const solved = watch.solvedAt(until)
  const ends = solved ?? until
  const took = Math.max(0, ends.at - begins.at)
  const actions = recording.inputs
    .slice(0, watch.inputsDone)
    .filter((_, index) => index >= given && !watch.scheduledActions.inputIndexes.has(index))
    .map(({ pos, input }) => ({ after: pos.at - begins.at, text: formatInputAsCommand(input) }))
  const outages = impact.outages.map(({ from, to }) => ({ from, to: to ?? took }))
  return {
    solved,
    solvedFingerprint: watch.solvedFingerprint,
    took,
    actions,
    lines: countTypedCommands(recording, begins, ends),
    service,
    outages,
    failed: impact.failed,
    lost: impact.lost,
  }
}

/** Evaluates the goals and also records the impact on clients along the way. */
class ImpactCounter implements GoalEvaluator {
  private readonly goals: ExerciseGoalTracker
  private readonly begins: SimMicros
  private readonly service: AssignmentSolutionSummary['service']
  readonly outages: { readonly from: SimMicros; to: SimMicros | null }[] = []
  failed = 0
  lost = 0
  /** Acknowledged puts that are not known to be lost. */
  private acknowledged: TraceEventOf<'client-done'>[] = []
  private seen: number | null = null

  constructor(goals: ExerciseGoalTracker, begins: SimMicros, service: AssignmentSolutionSummary['service']) {
    this.goals = goals
    this.begins = begins
    this.service = service
  }

  get areReached(): boolean {
    return this.goals.areReached
  }

  get parts(): readonly boolean[] {
    return this.goals.parts
  }

  update(now: StoryEvalContext): void {
    this.goals.update(now)
    const after = now.moment.at - this.begins
    const last = this.outages.at(-1)
    const isServed = this.service === 'writes' ? areWritesSucceeding(now.moment) : now.moment.leader !== null
    if (last?.to === null) last.to = isServed ? after : null
    else if (!isServed) this.outages.push({ from: after, to: null })
    const done = now.moment.events('client-done')
    const fresh = done.slice(this.seen ?? done.length)
    this.failed += fresh.filter(({ what, status }) => isWriteRequest(what) && status !== 'ok').length
    for (const end of done.slice(this.seen ?? 0))
      if (end.what.verb === 'put' && end.status === 'ok') this.confirm(end, now)
    this.seen = done.length
  }

  private confirm(put: TraceEventOf<'client-done'>, { moment }: StoryEvalContext): void {
    if (put.revision <= (this.acknowledged.at(-1)?.revision ?? 0)) {
      const sent = moment.events('client-sent').findLast(({ request }) => request === put.request)?.id ?? 0
      const kept = this.acknowledged.filter(({ id, revision }) => id > sent || revision < put.revision)
      if (this.seen !== null) this.lost += this.acknowledged.length - kept.length
      this.acknowledged = kept
    }
    this.acknowledged.push(put)
  }
}
