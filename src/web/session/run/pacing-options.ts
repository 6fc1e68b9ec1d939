import { shallow } from 'zustand/shallow'

import { getOpenedMemberOfView } from '../../../model/frames/storage.ts'
import { ActionList } from '../../../playback/action-list.ts'
import type { Playhead } from '../../../playback/playhead.ts'
import type { Capabilities } from '../capabilities.ts'
import type { Step } from '../steps/step.ts'
import type { AppState, RunState } from '../store/app-state.ts'
import type { PlayheadTime } from '../../../model/playhead-time.ts'

/** The factor on the cues of a figure's task, whose reader is waiting for the outcome. */
const TASK_SCALE = 0.4

/** The limits within which the step player lets the playhead move. */
export interface PlaybackDirection {
  /** The time at which the playhead stops. */
  readonly until: PlayheadTime
  readonly hasHolds: boolean
  /** Whether the picture rests as if playback were paused. */
  readonly isResting: boolean
  readonly replayed?: Step['replayed']
}

/** Works out from the page's state which events the playhead slows down for. */
export class PacingOptions {
  /** How free play is paced. A task has no live captions to wait for, so its cues are shorter. */
  kind: Capabilities['pace'] = 'live'
  /** The user's actions as pacing takes them, and what that list was built from. */
  private actions: { readonly list: ActionList; readonly sources: readonly unknown[] } | null = null

  read(state: AppState, direction: PlaybackDirection | null): Parameters<Playhead['updatePacing']>[1] {
    return {
      opened: getOpenedMemberOfView(state.view.stage),
      actions: this.listActions(state.run, direction),
      hasHolds: hasHolds(state, direction),
      scale: this.kind === 'task' ? TASK_SCALE : 1,
      replayed: direction?.replayed,
    }
  }

  /** Returns the user's actions. The reader of a recording waits for its author's inputs in the same way. */
  private listActions({ userActions, recording }: RunState, direction: PlaybackDirection | null): ActionList {
    const recorded = this.kind === 'recording' && direction === null ? recording?.inputs : undefined
    const sources = [userActions, recorded]
    if (this.actions === null || !shallow(sources, this.actions.sources))
      this.actions = { list: new ActionList(userActions, recorded?.at(-1)?.pos.at), sources }
    return this.actions.list
  }
}

/** Returns whether playback stops briefly at milestones. */
export function hasHolds({ playback }: AppState, direction: PlaybackDirection | null): boolean {
  return playback.speed === 'auto' && direction?.hasHolds !== false
}
