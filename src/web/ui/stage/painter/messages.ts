import type { Lang } from '../../../../base/lang.ts'
import type { TraceEvent } from '../../../../model/events/trace.ts'
import type { PacingSegment } from '../../../../model/frames/episode.ts'
import type { Flight } from '../../../../model/frames/world.ts'
import type { Recording } from '../../../../model/recording/recording.ts'
import type { StageOptions } from '../../../../renderer/shared/input.ts'
import type { StageLayout } from '../../../../renderer/ring/layout/layout.ts'
import type { PlayheadClock } from '../../../../playback/clock.ts'
import type { PlaybackFrame } from '../../../session/store/app-state.ts'
import type { LogEntryStoreData } from '../../../session/store/entry-store.ts'
import type { StorageStep } from '../../../../model/frames/storage.ts'

/** The parts of the paint worker's state that rarely change. Each is sent only when it has. */
export interface PaintSettings extends LogEntryStoreData {
  readonly options: StageOptions
  /** The two parts of a `LayoutTween`. The layout is sent only once, because placements are cached by its identity. */
  readonly tweenFrom: StageLayout | null
  readonly tweenShare: number
  readonly lang: Lang
  readonly ratio: number
  readonly colors: SerializedPalette
  readonly segments: readonly PacingSegment[]
  readonly recording: Recording | null
}

/** A short stretch of the run, from the playhead on, that the paint worker plays by itself. */
export interface PaintClip {
  readonly clock: PlayheadClock
  /** The frames in ascending order, starting with the one at the playhead. Their own events are left out. */
  readonly frames: readonly Omit<PlaybackFrame, 'events' | 'hash'>[]
  /** The events that affect the picture, from shortly before the playhead to the last frame. */
  readonly events: readonly TraceEvent[]
  readonly flights: readonly Flight[]
  readonly storage: readonly StorageStep[]
}

/** Real milliseconds that a clip covers. Without a new one, the main thread is busy and its playhead stops too. */
export const CLIP_MS = 500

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
  readonly settings?: Partial<PaintSettings>
  /** The clip to play, or null to stop. */
  readonly clip?: PaintClip | null
  /** If set, the worker acknowledges with this id once the update is on screen. */
  readonly ackId?: number
}

/** A message from the paint worker: first whether it can paint, then acknowledgments of painted updates. */
export type PaintWorkerResponse =
  | { readonly kind: 'ready' }
  | { readonly kind: 'unsupported' }
  | { readonly kind: 'shown'; readonly ackId: number }
