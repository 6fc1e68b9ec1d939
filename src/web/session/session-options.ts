import type { Pos } from '../../model/position.ts'
import type { Recording } from '../../model/recording/recording.ts'
import type { Session } from './session.ts'
import type { PlaybackSpeed } from '../../playback/playhead.ts'
import type { UiViewState } from './store/app-state.ts'
import type { UndoPoint } from '../../model/protocol/messages.ts'
import type { TourState } from './tour.ts'

export interface SessionOptions {
  readonly spawn: () => Promise<Worker>
  readonly recording: Recording
  readonly at: Pos | null
  /** The user actions in `recording` that can be undone. */
  readonly undo?: readonly UndoPoint[]
  readonly view: Partial<UiViewState>
  readonly tour?: Partial<TourState>
  /** If true, `recording` is not opened. A feature opens the run with `session.live`. */
  readonly isLive?: boolean
  readonly play: boolean
  readonly speed?: PlaybackSpeed
  /** Main session that this one runs side by side with. This one follows its playhead and shares its playback state. */
  readonly mainSession?: Session
  /** Page URL without the hash, used for links. Defaults to the document's URL. */
  readonly pageUrl?: string
}
