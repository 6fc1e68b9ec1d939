import type { RequestOf } from '../../base/request-client.ts'
import type { Pos, SimMicros } from '../position.ts'
import type { Recording } from '../recording/recording.ts'
import type { ExerciseGrade, PlayedStory } from '../../story/story.ts'
import type { OpenFilesResponse, UserFile } from './open-files.ts'
import type { GoalCheckQuery, GoalCheckResult, PlayStoryQuery, StillFrame } from '../../story/queries.ts'
import type { PanelQuery, PanelResponse } from '../panels/panel.ts'

/**
 * The requests that leave the displayed run unchanged, by kind. The page sends them with `session.query`, and
 * `src/worker/chunks.ts` lists their handlers. A feature adds its own with `declare module`.
 */
export interface WorkerQueries {
  /** Builds a panel's view of the run at position `at`. */
  panel: { request: { at: Pos; query: PanelQuery }; response: PanelResponse }
  /** Builds a cluster from real files. They may be malicious, so the page sends this to a worker of its own. */
  'open-files': { request: { files: readonly UserFile[] }; response: OpenFilesResponse }
  'play-story': { request: PlayStoryQuery; response: PlayedStory }
  'check-goal': { request: GoalCheckQuery; response: GoalCheckResult }
  /** Grades a user's run of an exercise. `text` is the exercise's page. */
  'grade-run': { request: { text: string; recording: Recording; until: Pos }; response: ExerciseGrade }
  /** Finds the time at which two runs diverge. The response is null if they do not by `until`. */
  'find-divergence': { request: { a: Recording; b: Recording; until: SimMicros }; response: SimMicros | null }
  /** Renders a still frame for each step of a played story, for printing. */
  'story-stills': { request: { story: PlayedStory }; response: readonly StillFrame[] }
}

/** A query of one of the kinds `K`. */
export type WorkerQuery<K extends keyof WorkerQueries = keyof WorkerQueries> = RequestOf<WorkerQueries, K>
