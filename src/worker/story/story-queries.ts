import { ok, err, type Result } from '../../base/result.ts'
import { WorkBudget, catchBudgetExceeded } from '../../sim/story/budget.ts'
import { playUserStory } from '../../sim/story/check-story.ts'
import { ExerciseGoalReplayer } from '../../sim/story/goal-replayer.ts'
import { gradeExerciseRun } from '../../sim/story/grade-run.ts'
import { parseStory, playStory } from '../../sim/story/play-story.ts'
import type { GoalCheckQuery, GoalCheckResult } from '../../story/queries.ts'
import { ExerciseGoalTracker } from '../../sim/story/goal-tracker.ts'
import { NO_CAPTION_ERROR, formatStoryError } from '../../story/page/page.ts'
import { buildStoryStillFrames } from './stills.ts'
import type { QueryHandler } from '../query-handler.ts'
import type { SeekableRun } from '../run/seekable-run.ts'

export const handlePlayStory: QueryHandler<'play-story'> = (query) => {
  const played = (query.findsMistakes === true ? playUserStory : playStory)(query.text, {
    ...query,
    readSession: () => query.session,
    resolveLink: (href) => resolveWebUrl(href, query.linkBase),
  })
  if (!played.ok) return err(formatStoryError(played.error))
  return played.value.steps.length === 0 ? err(formatStoryError(NO_CAPTION_ERROR)) : played
}

/** Returns null without a `base`, and for a URL that is malformed or has a scheme such as `javascript:`. */
function resolveWebUrl(href: string, base: string | undefined): string | null {
  if (base === undefined) return null
  try {
    const url = new URL(href, base)
    return /^https?:$/.test(url.protocol) ? url.href : null
  } catch {
    return null
  }
}

export const handleGradeRun: QueryHandler<'grade-run'> = ({ text, recording, until }) =>
  gradeExerciseRun(text, recording, until)

export const handleStoryStills: QueryHandler<'story-stills'> = ({ story }) => ok(buildStoryStillFrames(story))

export const handleCheckGoal: QueryHandler<'check-goal'> = (query, run) =>
  catchBudgetExceeded(() => checkGoal(query, run))

/** The last exercise that was checked on each run, so that the next request can continue it. A page's figures share this module. */
const trackedGoals = new WeakMap<
  SeekableRun,
  { readonly text: string; readonly goals: ExerciseGoalTracker; readonly watch: ExerciseGoalReplayer }
>()

function checkGoal(
  { text, recording, begins, until }: GoalCheckQuery,
  run: SeekableRun | null,
): Result<GoalCheckResult> {
  let tracked = run === null ? undefined : trackedGoals.get(run)
  if (tracked?.text !== text || !tracked.watch.switchRecording(recording)) {
    const opened = parseStory(text)
    if (!opened.ok) return err(formatStoryError(opened.error))
    const { outline } = opened.value
    // Use the larger budget, because a user may take a long time.
    const budget = WorkBudget.forVerification(new WorkBudget())
    const goals = new ExerciseGoalTracker(outline)
    tracked = { text, goals, watch: new ExerciseGoalReplayer(recording, begins, goals, outline, budget) }
    if (run !== null) trackedGoals.set(run, tracked)
  }
  const { watch, goals } = tracked
  const solved = watch.solvedAt(until)
  return ok({
    solved,
    solvedFingerprint: solved && watch.solvedFingerprint,
    goalsReached: watch.parts,
    deadEnd: goals.deadEnd,
    captionValues: watch.facts,
    due: watch.missing,
  })
}
