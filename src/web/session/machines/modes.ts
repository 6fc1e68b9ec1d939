import type { ActorRefFrom, SnapshotFrom } from 'xstate'

import {
  clientFormStateNode,
  playbackHoldStateNode,
  pendingRunChangeStateNode,
  stageToolStateNode,
} from './side-modes.ts'
import { uiModesMachineSetup, type ArmedStageTool } from './mode-events.ts'
import { playbackStateNode } from './playback.ts'

/**
 * Parallel state machine of the UI modes: playback, and what the user is busy with. It knows nothing of the playhead or
 * the worker.
 */
export const uiModesMachine = uiModesMachineSetup.createMachine({
  id: 'modes',
  type: 'parallel',
  context: { tool: null, holds: 0, changes: 0 },
  states: {
    playback: playbackStateNode,
    tool: stageToolStateNode,
    form: clientFormStateNode,
    hold: playbackHoldStateNode,
    run: pendingRunChangeStateNode,
  },
})

export type UiModesActor = ActorRefFrom<typeof uiModesMachine>
export type UiModesSnapshot = SnapshotFrom<typeof uiModesMachine>

export type PlaybackMode = 'paused' | 'playing' | 'scrubbing' | 'halted'

/** Returns the playback mode as the UI shows it. The `idle` and `hidden` states count as paused. */
export function selectPlaybackMode(snapshot: UiModesSnapshot): PlaybackMode {
  switch (snapshot.value.playback) {
    case 'playing':
    case 'halted':
      return snapshot.value.playback
    case 'scrubbing':
    case 'scrubbingWhilePlaying':
      return 'scrubbing'
    case 'paused':
    case 'idle':
    case 'hidden':
      return 'paused'
  }
}

/** Returns whether the playhead is advancing: playing, and neither held nor waiting for a run change. */
export function isPlayheadAdvancing(snapshot: UiModesSnapshot): boolean {
  return snapshot.value.playback === 'playing' && !snapshot.hasTag('held') && !snapshot.hasTag('changing')
}

/** Returns the tool that is waiting for a target, or null. */
export function selectArmedTool(snapshot: UiModesSnapshot): ArmedStageTool | null {
  return snapshot.context.tool
}
