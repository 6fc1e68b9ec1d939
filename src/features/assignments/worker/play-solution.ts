import { ok, err, type Result } from '../../../base/result.ts'
import type { Recording } from '../../../model/recording/recording.ts'
import { formatStoryError } from '../../../story/page.ts'
import { StoryWorkBudget, catchBudgetExceeded } from '../../../sim/story/budget.ts'
import { parseStory } from '../../../sim/story/play-story.ts'
import { runStoryPlaythrough } from '../../../sim/story/run-playthrough.ts'
import type { AssignmentSolutionSummary } from '../model/solution-summary.ts'
import { summarizeAssignmentAttempt } from './summarize-attempt.ts'

/** Plays a page's first solution and returns its recording and summary, or null if the page has none. */
export function playAssignmentSolution(
  text: string,
  seed: number,
): Result<{ readonly recording: Recording; readonly summary: AssignmentSolutionSummary } | null> {
  const opened = parseStory(text)
  if (!opened.ok) return err(formatStoryError(opened.error))
  const { outline } = opened.value
  const route = outline.routes.find(({ role }) => role === 'solution')
  if (route === undefined) return ok(null)
  return catchBudgetExceeded(() => {
    const playOptions = { seed: outline.seed ?? seed, budget: new StoryWorkBudget() }
    const { recording, begun, ends } = runStoryPlaythrough(outline, route, playOptions)
    // The recording already includes the scheduled `after` actions, at its own times.
    return ok({
      recording,
      summary: summarizeAssignmentAttempt(
        { ...outline, later: [] },
        recording,
        begun.inputs,
        begun.pos,
        ends,
      ),
    })
  })
}
