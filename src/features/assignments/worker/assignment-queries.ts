import { ok, err, type Result } from '../../../base/result.ts'
import { gradeExerciseAttempt } from '../../../sim/story/grade-run.ts'
import { playAssignmentSolution } from './play-solution.ts'
import { parseStory, playStory } from '../../../sim/story/play-story.ts'
import { summarizeAssignmentAttempt } from './summarize-attempt.ts'
import type { AssignmentSolutionSummary } from '../model/solution-summary.ts'
import { formatStoryError } from '../../../story/page.ts'
import type { QueryHandler } from '../../../worker/query-handler.ts'
import type { WorkerQuery } from '../../../model/protocol/queries.ts'
import { catchBudgetExceeded } from '../../../sim/story/budget.ts'

export const handlePlaySolution: QueryHandler<'play-solution'> = ({ text, seed }) =>
  playAssignmentSolution(text, seed)

export const handleSummarizeAttempt: QueryHandler<'summarize-attempt'> = (query) =>
  catchBudgetExceeded(() => summarizeSubmission(query))

export const handleGradeAttempt: QueryHandler<'grade-attempt'> = ({ text, run }) =>
  gradeExerciseAttempt(text, run)

export const handleCheckDraft: QueryHandler<'check-draft'> = ({ text }) =>
  ok(playStory(text, { seed: 1, untrusted: true, verify: true }))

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
