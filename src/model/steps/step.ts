import type { TraceEvent } from '../events/trace.ts'
import type { Name } from '../name.ts'
import type { PlayheadTime } from '../playhead-time.ts'
import type { Pos } from '../position.ts'
import type { CloseUp } from '../frames/storage.ts'
import type { Recording } from '../recording/recording.ts'
import type { StepCaption } from './captions.ts'
import type { Emphasis } from '../frames/emphasis.ts'

/**
 * A stretch of a run with one caption and one view. Stories, demos, planned actions and followed writes all
 * consist of steps, and the step player (web/session/steps) plays them. The `at` of a position is a `PlayheadTime`.
 */
export interface Step {
  /** The run to load, or null for the one on screen. */
  readonly recording: Recording | null
  readonly from: Pos
  /** The position at which the step rests. Equal to `from` if it is a still frame. */
  readonly to: Pos
  /** The motion from `from` to `to`, in order. The player stretches it until the caption can be read. */
  readonly beats: readonly Beat[]
  /** The caption that is shown during the motion. Null in a story, which has its own, and for live narration. */
  readonly caption: StepCaption | null
  /** Null keeps the current view. */
  readonly view: StepView | null
  /** The event whose why-card explains the step. */
  readonly explains?: TraceEvent | undefined
}

/** A part of a step that plays at a constant multiple of the automatic pace (docs/pacing.md). */
export interface Beat {
  /** The end. A beat starts where the previous one ends. */
  readonly until: PlayheadTime
  /** The range of real milliseconds that the beat may take. Within it, the pace is left as it is. */
  readonly minMs: number
  readonly maxMs: number
}

export const VOTE_MESSAGES = ['MsgPreVote', 'MsgPreVoteResp', 'MsgVote', 'MsgVoteResp'] as const

/** The view of a step, and what it emphasizes. */
export type StepView = Partial<
  Pick<Emphasis, 'parts' | 'messages' | 'subject' | 'entry' | 'upcomingRevisions' | 'preview'>
> &
  (
    | { readonly stage: 'cluster' | 'logs' }
    /** A member's overview or close-up. The revisions close-up always lists `key`. */
    | { readonly inside: Name; readonly focus: CloseUp | null; readonly key?: string }
  )
