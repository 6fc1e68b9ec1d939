import type { Pos } from '../../../model/position.ts'
import type { UndoPoint } from '../../../model/protocol/messages.ts'
import type { Recording } from '../../../model/recording/recording.ts'
import type { StoryUrlRef } from '../../../story/story-ref.ts'
import type { View } from '../../../model/view.ts'

/** The reader's place in an embed, from which another session with the same URL can continue. */
export interface SavedEmbed {
  /** The story that was opened last. A script of the host page may have replaced the one in the URL. */
  readonly story: StoryUrlRef | null
  readonly sliderIndex: number | null
  readonly isPlaying: boolean
  /** The progress in the story, or the one at which the reader left it. */
  readonly progress: number
  /** The index of the first step on the slider, which tells a what-if from the story itself. */
  readonly track: number
  /** The reader's own run. Null while a story plays. */
  readonly run: {
    readonly recording: Recording
    readonly at: Pos
    readonly undo: readonly UndoPoint[]
    readonly view: View
    /** The simulated time at which the slider starts. */
    readonly since: number
    readonly isTakenOver: boolean
  } | null
}
