import { ok, err, type Result } from '../../base/result.ts'
import { gradeExerciseAttempt } from '../../sim/story/grade-run.ts'
import {
  makeAssignment,
  dropNoOpInputs,
  playAssignmentSolution,
  catchBudgetExceeded,
} from '../../sim/story/make-assignment.ts'
import { parseStory, playStory } from '../../sim/story/play-story.ts'
import { summarizeAssignmentAttempt } from '../../sim/story/summarize-attempt.ts'
import type { AuthoringQuery, AuthoringResponse } from '../../model/protocol/view/authoring.ts'
import type { AssignmentSolutionSummary } from '../../model/story/assignment.ts'
import { formatStoryError } from '../../model/story/page.ts'
import { recordingToStoryMarkdown } from '../../model/story/write-page.ts'

type RequestAbout<About> = Extract<AuthoringQuery, { readonly about: About }>

/** Handles a request to author, solve or grade an assignment. Independent of the current run. */
export function handleAssignmentRequest(request: AuthoringQuery): AuthoringResponse {
  const { about } = request
  switch (about) {
    case 'make-task':
      return { about, result: makeAssignment(request.options) }
    case 'captioned':
      return { about, result: catchBudgetExceeded(() => buildCaptionedPage(request)) }
    case 'solution':
      return { about, result: playAssignmentSolution(request.text, request.seed) }
    case 'way':
      return { about, result: catchBudgetExceeded(() => summarizeSubmission(request)) }
    case 'attempt':
      return { about, result: gradeExerciseAttempt(request.text, request.run) }
    case 'draft':
      return { about, result: playStory(request.text, { seed: 1, untrusted: true, verify: true }) }
  }
}

function buildCaptionedPage({ recording, title, captions }: RequestAbout<'captioned'>): Result<string> {
  const page = recordingToStoryMarkdown(dropNoOpInputs(recording), title, captions)
  if (!page.ok) return page
  const played = playStory(page.value, { seed: recording.seed })
  return played.ok ? page : err(played.error.text)
}

function summarizeSubmission({
  text,
  recording,
  given,
  begins,
  until,
}: RequestAbout<'way'>): Result<AssignmentSolutionSummary> {
  const opened = parseStory(text)
  if (!opened.ok) return err(formatStoryError(opened.error))
  return ok(summarizeAssignmentAttempt(opened.value.outline, recording, given, begins, until))
}
