import type { Pos } from '../../model/position.ts'
import type { Recording } from '../../model/recording/recording.ts'
import type { Session } from './session.ts'
import type { ViewState, SpeedChoice } from './store/app-state.ts'
import type { Act } from '../../model/protocol/messages.ts'

/** How a session begins. */
export interface SessionOptions {
  readonly spawn: () => Promise<Worker>
  readonly recording: Recording
  readonly at: Pos | null
  /** The user actions in `recording` that can be undone. */
  readonly undo?: readonly Act[]
  readonly view: Partial<ViewState>
  readonly play: boolean
  readonly speed?: SpeedChoice
  /** The session of the run beside this one: this one follows it through time, and is played and paused with it. */
  readonly beside?: Session
  /** Address of the page without its hash; default the document's own. */
  readonly page?: string
}
