import type { Result } from '../../../base/result.ts'
import type { Pos } from '../../position.ts'
import type { Recording } from '../../recording/recording.ts'
import type { AssignmentDraft, AssignmentOptions, AssignmentSolutionSummary } from '../../story/assignment.ts'
import type { StoryErrorInfo } from '../../story/page.ts'
import type { ExerciseGrade, PlayedStory } from '../../story/story.ts'
import type { UserCaption } from '../../story/write-page.ts'

/**
 * A worker query for authoring or reviewing an assignment or story. Every query gets a response, which may be an error
 * message in English.
 */
export type AuthoringQuery =
  | { readonly about: 'make-task'; readonly options: AssignmentOptions }
  /** Builds a story page from a run and its captions, after checking that it plays. */
  | {
      readonly about: 'captioned'
      readonly recording: Recording
      readonly title: string
      readonly captions: readonly UserCaption[]
    }
  /** Plays the model solution of a page. */
  | { readonly about: 'solution'; readonly text: string; readonly seed: number }
  /** Summarizes how a user worked through an assignment. `given` is the number of inputs that belong to its setup. */
  | {
      readonly about: 'way'
      readonly text: string
      readonly recording: Recording
      readonly given: number
      readonly begins: Pos
      readonly until: Pos
    }
  /** Grades an attempt, like the `grade` query. */
  | {
      readonly about: 'attempt'
      readonly text: string
      readonly run: { readonly recording: Recording; readonly until: Pos } | null
    }
  /** Plays a draft page and runs all of its checks. */
  | { readonly about: 'draft'; readonly text: string }

export type AuthoringResponse =
  | { readonly about: 'make-task'; readonly result: Result<AssignmentDraft> }
  | { readonly about: 'captioned'; readonly result: Result<string> }
  | {
      readonly about: 'solution'
      readonly result: Result<{
        readonly recording: Recording
        readonly way: AssignmentSolutionSummary
      } | null>
    }
  | { readonly about: 'way'; readonly result: Result<AssignmentSolutionSummary> }
  | { readonly about: 'attempt'; readonly result: Result<ExerciseGrade> }
  | { readonly about: 'draft'; readonly result: Result<PlayedStory, StoryErrorInfo> }
