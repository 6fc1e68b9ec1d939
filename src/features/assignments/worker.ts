import type { AssignmentSolutionSummary } from './model/solution-summary.ts'
import type { Pos } from '../../model/position.ts'
import type { SubmissionGrade, SubmittedRun } from '../../story/exercise.ts'
import type { PlayedStory } from '../../story/story.ts'
import type { Result } from '../../base/result.ts'
import type { FailedRun, StoryErrorInfo } from '../../story/page/page.ts'
import type { WorkerFeature } from '../../worker/query-handler.ts'
import type { Recording } from '../../model/recording/recording.ts'

declare module '../../model/protocol/queries.ts' {
  interface WorkerQueries {
    /** Plays the model solution of a page. The response is null if it has none. */
    'play-solution': {
      request: { text: string; seed: number }
      response: { recording: Recording; summary: AssignmentSolutionSummary } | null
    }
    /** Summarizes how a user worked through an assignment. `given` is the number of inputs that belong to its setup. */
    'summarize-attempt': {
      request: { text: string; recording: Recording; given: number; begins: Pos; until: Pos }
      response: AssignmentSolutionSummary
    }
    /** Grades an attempt, like the `grade-run` query, and compares it with its fingerprint. */
    'grade-attempt': {
      request: { text: string; run: SubmittedRun | null }
      response: SubmissionGrade
    }
    /** Plays a draft page and runs all of its checks. The response is the story, or its first error and the run in which that occurred. */
    'check-draft': {
      request: { text: string }
      response: Result<PlayedStory, StoryErrorInfo & { failedAt?: FailedRun | undefined }>
    }
  }
}

export const assignments: WorkerFeature = {
  'play-solution': async () => (await import('./worker/assignment-queries.ts')).handlePlaySolution,
  'summarize-attempt': async () => (await import('./worker/assignment-queries.ts')).handleSummarizeAttempt,
  'grade-attempt': async () => (await import('./worker/assignment-queries.ts')).handleGradeAttempt,
  'check-draft': async () => (await import('./worker/assignment-queries.ts')).handleCheckDraft,
}
