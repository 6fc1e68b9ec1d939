import type { Pos, SimMicros } from '../../../model/position.ts'
import type { UndoPoint } from '../../../model/protocol/messages.ts'
import type { Recording } from '../../../model/recording/recording.ts'
import type { StoryUrlRef } from '../../../story/story-ref.ts'
import type { View } from '../../../model/view.ts'
import type { StageDetailLevel } from '../../../model/frames/layers.ts'
import type { StoryPosition } from '../story/story-position.ts'

/** The reader's place in an embed, from which another session with the same URL can continue. */
export interface SavedEmbed {
  /** The story that was opened last. A script of the host page may have replaced the one in the URL. */
  readonly story: StoryUrlRef | null
  readonly sliderIndex: number | null
  readonly isPlaying: boolean
  /** The story's caption on screen, or its bookmark. */
  readonly position: StoryPosition
  /** The progress on the control bar's slider. */
  readonly progress: number
  /** The reader's own run. Null while a story plays. */
  readonly run: {
    readonly recording: Recording
    readonly at: Pos
    readonly undo: readonly UndoPoint[]
    readonly view: View
    readonly detail: StageDetailLevel
    readonly takenOverAt: SimMicros | null
    /** Whether the story is still open, and so decides which layers are drawn. */
    readonly hasStory: boolean
  } | null
}
