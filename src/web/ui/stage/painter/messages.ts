import type { Lang } from '../../../../base/lang.ts'
import type { PlayheadClock } from '../../../session/playback/clock.ts'
import type { Flight } from '../../../../model/protocol/view/world.ts'
import type { PacingSegment } from '../../../../model/pacing/episode.ts'
import type { SimMicros } from '../../../../model/position.ts'
import type { Recording } from '../../../../model/recording/recording.ts'
import type { CaptionHighlights } from '../../../scene/highlights.ts'
import type { SelectableStageItem } from '../../../scene/selection.ts'
import type { MovingSceneWorld, StageLayoutPlan } from '../../../scene/stage-scene.ts'

/**
 * Everything that the paint worker needs apart from flights and the clock. It changes only with events and user
 * actions.
 */
export interface PaintWorkerScene extends Required<MovingSceneWorld> {
  readonly plan: StageLayoutPlan
  readonly electionMicros: SimMicros
  readonly selection: SelectableStageItem | null
  readonly hover: SelectableStageItem | null
  readonly light: CaptionHighlights | null
  readonly lang: Lang
  readonly ratio: number
  readonly colors: SerializedPalette
  readonly segments: readonly PacingSegment[]
  readonly recording: Recording | null
}

/** The current values of the color and font tokens, as plain data that can be sent to a worker. */
export interface SerializedPalette {
  readonly byToken: Readonly<Record<string, string>>
  readonly ui: string
  readonly mono: string
}

/** A font that the paint worker must load itself, since it does not share the page's fonts. */
export interface FontSource {
  readonly family: string
  readonly src: string
  readonly weight: string
}

/** A message to the paint worker. Each field that is present is an update, and absent fields keep their value. */
export interface PaintWorkerRequest {
  readonly canvas?: OffscreenCanvas
  readonly fonts?: readonly FontSource[]
  readonly scene?: Partial<PaintWorkerScene>
  /** Whether to discard the flights received so far, because they belong to a different history. */
  readonly resetFlights?: boolean
  readonly flights?: readonly Flight[]
  readonly clock?: PlayheadClock
  /** If set, the worker acknowledges with this id once the update is on screen. */
  readonly ackId?: number
}

/** A message from the paint worker: first whether it can paint, then acknowledgments of painted updates. */
export type PaintWorkerResponse =
  | { readonly kind: 'ready' }
  | { readonly kind: 'unfit' }
  | { readonly kind: 'shown'; readonly ackId: number }
