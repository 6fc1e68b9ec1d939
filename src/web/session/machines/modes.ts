import type { ActorRefFrom, SnapshotFrom } from 'xstate'

import { branch, form, reader, run, tool } from './side-modes.ts'
import { modes, type ArmedTool } from './mode-events.ts'
import { playback } from './playback.ts'

/** Every mode of the page, side by side: what time does, and what the reader is busy with. It knows no playhead and no worker. */
export const modesMachine = modes.createMachine({
  id: 'modes',
  type: 'parallel',
  context: { tool: null, readers: 0, changes: 0 },
  states: { playback, tool, form, branch, reader, run },
})

export type ModesActor = ActorRefFrom<typeof modesMachine>
export type Modes = SnapshotFrom<typeof modesMachine>

export type PlaybackMode = 'paused' | 'playing' | 'scrubbing' | 'halted'

/** What time does as the page shows it: one that nobody sees, or that nobody watched, is paused. */
export function playbackOf(now: Modes): PlaybackMode {
  switch (now.value.playback) {
    case 'playing':
    case 'halted':
      return now.value.playback
    case 'scrubbing':
    case 'scrubbingWhilePlaying':
      return 'scrubbing'
    case 'paused':
    case 'idle':
    case 'hidden':
      return 'paused'
  }
}

/** Whether the playhead moves by itself. */
export function moves(now: Modes): boolean {
  return now.value.playback === 'playing' && !now.hasTag('held') && !now.hasTag('changing')
}

/** The tool that waits for its target. */
export function armedTool(now: Modes): ArmedTool | null {
  return now.context.tool
}

/** A phone shows the stage's tools. */
export function areToolsOffered(now: Modes): boolean {
  return now.value.tool === 'offered'
}
