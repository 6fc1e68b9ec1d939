import type { Result } from '../../../base/result.ts'
import type { Pos } from '../../position.ts'
import type { Recording } from '../../recording/recording.ts'
import type { AssignmentDraft, AssignmentOptions, AssignmentSolutionSummary } from '../../story/assignment.ts'
import type { StoryErrorInfo } from '../../story/page.ts'
import type { ExerciseGrade, PlayedStory } from '../../story/story.ts'
import type { UserCaption } from '../../story/write-page.ts'

/** The worker queries for authoring or reviewing an assignment or story. Their errors are in English. */
export interface AssignmentQueries {
  'make-assignment': { request: { options: AssignmentOptions }; response: AssignmentDraft }
  /** Builds a story page from a run and its captions, after checking that it plays. */
  'write-story': {
    request: { recording: Recording; title: string; captions: readonly UserCaption[] }
    response: string
  }
  /** Plays the model solution of a page. The response is null if it has none. */
  'play-solution': {
    request: { text: string; seed: number }
    response: { recording: Recording; way: AssignmentSolutionSummary } | null
  }
  /** Summarizes how a user worked through an assignment. `given` is the number of inputs that belong to its setup. */
  'summarize-attempt': {
    request: { text: string; recording: Recording; given: number; begins: Pos; until: Pos }
    response: AssignmentSolutionSummary
  }
  /** Grades an attempt, like the `grade-run` query. */
  'grade-attempt': {
    request: { text: string; run: { recording: Recording; until: Pos } | null }
    response: ExerciseGrade
  }
  /** Plays a draft page and runs all of its checks. The response is the story, or its first error. */
  'check-draft': { request: { text: string }; response: Result<PlayedStory, StoryErrorInfo> }
}
