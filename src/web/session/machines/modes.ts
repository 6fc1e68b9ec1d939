import type { ActorRefFrom, SnapshotFrom } from 'xstate'

import { branchListRegion, formRegion, holdRegion, runChangeRegion, toolRegion } from './side-modes.ts'
import { modesSetup, type ArmedTool } from './mode-events.ts'
import { playbackRegion } from './playback.ts'

/**
 * Parallel state machine of the UI modes: playback, and what the user is busy with. It knows nothing of the playhead or
 * the worker.
 */
export const modesMachine = modesSetup.createMachine({
  id: 'modes',
  type: 'parallel',
  context: { tool: null, holds: 0, changes: 0 },
  states: {
    playback: playbackRegion,
    tool: toolRegion,
    form: formRegion,
    branch: branchListRegion,
    reader: holdRegion,
    run: runChangeRegion,
  },
})

export type ModesActor = ActorRefFrom<typeof modesMachine>
export type ModesSnapshot = SnapshotFrom<typeof modesMachine>

export type PlaybackMode = 'paused' | 'playing' | 'scrubbing' | 'halted'

/** Returns the playback mode as the UI shows it. The `idle` and `hidden` states count as paused. */
export function selectPlaybackMode(snapshot: ModesSnapshot): PlaybackMode {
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
export function isPlayheadAdvancing(snapshot: ModesSnapshot): boolean {
  return snapshot.value.playback === 'playing' && !snapshot.hasTag('held') && !snapshot.hasTag('changing')
}

/** Returns the tool that is waiting for a target, or null. */
export function selectArmedTool(snapshot: ModesSnapshot): ArmedTool | null {
  return snapshot.context.tool
}

/** Returns whether the stage toolbar is open on a phone. */
export function isToolbarOpen(snapshot: ModesSnapshot): boolean {
  return snapshot.value.tool === 'offered'
}
