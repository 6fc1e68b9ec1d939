import type { PlayheadTime } from '../playhead-time.ts'
import type { Pos } from '../position.ts'
import type { StepCaption } from './captions.ts'
import type { CloseUpView } from '../view.ts'

/** The stretch of a run that a step covers. The `at` of its positions is a `PlayheadTime`. */
export interface StepSpan {
  readonly from: Pos
  /** The position at which the step rests. */
  readonly to: Pos
  /** The motion from `from` to `to`, in order. Empty for a still. */
  readonly beats: readonly Beat[]
}

/** A step of an action, as the worker plans it. */
export interface PlannedStep extends StepSpan {
  /** Null for live narration. */
  readonly caption: StepCaption | null
  /** The close-up to open. Null keeps the current view. */
  readonly view: CloseUpView | null
}

/** A part of a step that plays at a constant multiple of the automatic speed (docs/pacing.md). */
export interface Beat {
  /** The end. A beat starts where the previous one ends. */
  readonly until: PlayheadTime
  /** The range of real milliseconds that the beat may take. Within it, the speed is left as it is. */
  readonly minMs: number
  readonly maxMs: number
}
