import { ok, err, type Result } from '../../base/result.ts'
import { RunComparison } from '../../sim/compare/compare-runs.ts'
import { StoryWorkBudget } from '../../sim/story/budget.ts'
import { ExerciseGoalReplayer } from '../../sim/story/goal-tracker.ts'
import { gradeExerciseRun } from '../../sim/story/grade-run.ts'
import { catchBudgetExceeded } from '../../sim/story/make-assignment.ts'
import { measureFailovers } from '../../sim/story/outages.ts'
import { parseStory, playStory } from '../../sim/story/play-story.ts'
import type {
  CompareRunsQuery,
  GoalCheckQuery,
  GuideWorkerQuery,
  AnyGuideResponse,
  PlayStoryQuery,
} from '../../model/protocol/view/guide.ts'
import type { RunComparisonResult } from '../../model/claims/run-comparison.ts'
import { decideLogTable } from '../../model/raft-logs/decide.ts'
import { formatLogTableError, parseLogTable } from '../../model/raft-logs/table.ts'
import { ExerciseGoalTracker } from '../../model/story/goals.ts'
import { formatStoryError } from '../../model/story/page.ts'
import { handleAssignmentRequest } from './handle-assignment-request.ts'
import { buildStoryStillFrames } from './stills.ts'

/**
 * Handles a guide request, such as playing a story or grading a run. Independent of the current run. Errors are in
 * English.
 */
export function handleGuideRequest(request: GuideWorkerQuery): Result<AnyGuideResponse> {
  switch (request.about) {
    case 'story':
      return playRequestedStory(request)
    case 'goal':
      return catchBudgetExceeded(() => checkGoal(request))
    case 'grade': {
      const grade = gradeExerciseRun(request.text, request.recording, request.until)
      return grade.ok ? ok({ about: 'grade', grade: grade.value }) : grade
    }
    case 'two-runs':
      return ok({ about: 'two-runs', runs: compareRuns(request) })
    case 'outages':
      return ok({ about: 'outages', outages: measureFailovers(request.settings, request) })
    case 'logs': {
      const table = parseLogTable(request.text)
      return table.ok
        ? ok({ about: 'logs', verdict: decideLogTable(table.value) })
        : err(formatLogTableError(table.error))
    }
    case 'stills':
      return ok({ about: 'stills', stills: buildStoryStillFrames(request.story) })
    default:
      return ok(handleAssignmentRequest(request))
  }
}

function playRequestedStory(request: PlayStoryQuery): Result<AnyGuideResponse> {
  const played = playStory(request.text, request)
  if (!played.ok) return err(formatStoryError(played.error))
  return played.value.steps.length === 0
    ? err('line 1: the story has no caption: write a paragraph after a block that begins with ```lab')
    : ok({ about: 'story', story: played.value })
}

/** The last requested comparison, cached so that the next request can continue it. */
let comparison: RunComparison | null = null

function compareRuns({ a, b, until }: CompareRunsQuery): RunComparisonResult {
  if (comparison?.matches(a, b) !== true) comparison = new RunComparison(a, b)
  return comparison.upTo(until)
}

/** The last requested exercise, cached so that the next request can continue it. */
let trackedGoal: { readonly text: string; readonly watch: ExerciseGoalReplayer } | null = null

function checkGoal({ text, recording, begins, until }: GoalCheckQuery): Result<AnyGuideResponse> {
  if (trackedGoal?.text !== text || !trackedGoal.watch.switchRecording(recording)) {
    const opened = parseStory(text)
    if (!opened.ok) return err(formatStoryError(opened.error))
    const { outline } = opened.value
    // Use the larger budget, because a user may take a long time.
    const budget = StoryWorkBudget.forVerification(new StoryWorkBudget())
    trackedGoal = {
      text,
      watch: new ExerciseGoalReplayer(recording, begins, new ExerciseGoalTracker(outline), outline, budget),
    }
  }
  const { watch } = trackedGoal
  return ok({
    about: 'goal',
    solved: watch.solvedAt(until),
    goalsReached: watch.parts,
    captionValues: watch.facts,
    due: watch.missing,
  })
}
