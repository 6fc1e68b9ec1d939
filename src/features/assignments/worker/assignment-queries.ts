import { ok, err, type Result } from '../../../base/result.ts'
import { gradeExerciseAttempt } from '../../../sim/story/grade-run.ts'
import { parseStory, playParsedStory } from '../../../sim/story/play-story.ts'
import { summarizeAssignmentAttempt } from './summarize-attempt.ts'
import type { AssignmentSolutionSummary } from '../model/solution-summary.ts'
import { formatStoryError } from '../../../story/page/page.ts'
import type { QueryHandler } from '../../../worker/query-handler.ts'
import type { WorkerQuery } from '../../../model/protocol/queries.ts'
import { catchBudgetExceeded, WorkBudget } from '../../../sim/story/budget.ts'
import type { Recording } from '../../../model/recording/recording.ts'
import { runStoryPlaythrough } from '../../../sim/story/run-playthrough.ts'

export const handlePlaySolution: QueryHandler<'play-solution'> = ({ text, seed }) =>
  playAssignmentSolution(text, seed)

export const handleSummarizeAttempt: QueryHandler<'summarize-attempt'> = (query) =>
  catchBudgetExceeded(() => summarizeSubmission(query))

export const handleGradeAttempt: QueryHandler<'grade-attempt'> = ({ text, run }) =>
  gradeExerciseAttempt(text, run)

export const handleCheckDraft: QueryHandler<'check-draft'> = ({ text }) => {
  const parsed = parseStory(text, true)
  if (!parsed.ok) return ok(parsed)
  const played = playParsedStory(parsed.value, { seed: 1, untrusted: true, verify: true, checksText: true })
  return ok(played.ok ? played : err({ ...played.error.fault, failedAt: played.error.failedAt }))
}

function summarizeSubmission({
  text,
  recording,
  given,
  begins,
  until,
}: WorkerQuery<'summarize-attempt'>): Result<AssignmentSolutionSummary> {
  const opened = parseStory(text)
  if (!opened.ok) return err(formatStoryError(opened.error))
  return ok(summarizeAssignmentAttempt(opened.value.outline, recording, given, begins, until))
}

/** Plays a page's first solution and returns its recording and summary, or null if the page has none. */
export function playAssignmentSolution(
  text: string,
  seed: number,
): Result<{ readonly recording: Recording; readonly summary: AssignmentSolutionSummary } | null> {
  const opened = parseStory(text)
  if (!opened.ok) return err(formatStoryError(opened.error))
  const { outline } = opened.value
  const route = outline.playthroughs.find(({ role }) => role === 'solution')
  if (route === undefined) return ok(null)
  return catchBudgetExceeded(() => {
    const playOptions = { seed: outline.seed ?? seed, budget: new WorkBudget() }
    const { recording, begun, ends } = runStoryPlaythrough(outline, route, playOptions)
    // The recording already includes the scheduled `after` actions, at its own times.
    return ok({
      recording,
      summary: summarizeAssignmentAttempt(
        { ...outline, scheduledActions: [] },
        recording,
        begun.inputs,
        begun.pos,
        ends,
      ),
    })
  })
}
