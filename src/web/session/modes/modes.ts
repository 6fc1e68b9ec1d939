import type { ActorRefFrom, SnapshotFrom } from 'xstate'

import { uiModesMachineSetup } from './mode-events.ts'

/** State of the client form. Playback is held while it is open. */
const clientFormStateNode = uiModesMachineSetup.createStateConfig({
  initial: 'closed',
  states: {
    closed: { on: { OPEN_FORM: 'writing' } },
    writing: { tags: 'held', on: { CLOSE_FORM: 'closed' } },
  },
})

/** Counts open why-cards and dialogs, and holds playback while there are any. */
const playbackHoldStateNode = uiModesMachineSetup.createStateConfig({
  initial: 'watching',
  states: {
    watching: { on: { HOLD: { target: 'reading', actions: 'addReader' } } },
    reading: {
      tags: 'held',
      on: {
        HOLD: { actions: 'addReader' },
        LEAVE: [
          { guard: 'isLastReader', target: 'watching', actions: 'dropReader' },
          { actions: 'dropReader' },
        ],
      },
    },
  },
})

/** Counts pending changes to the run, and suspends playback while there are any. */
const pendingRunChangeStateNode = uiModesMachineSetup.createStateConfig({
  initial: 'standing',
  states: {
    standing: { on: { CHANGE: { target: 'changing', actions: 'addChange' } } },
    changing: {
      tags: 'changing',
      on: {
        CHANGE: { actions: 'addChange' },
        CHANGED: [
          { guard: 'isLastChange', target: 'standing', actions: 'dropChange' },
          { actions: 'dropChange' },
        ],
      },
    },
  },
})

/** Playback pauses after this many milliseconds without user activity. */
export const PAUSE_WHEN_IDLE_MS = 180_000

/**
 * Playback region of the modes machine. A hidden tab resumes when visible again, an idle one stays paused, and
 * scrubbing returns to the state it interrupted. `halted` means the worker crashed and needs a restart.
 */
const playbackStateNode = uiModesMachineSetup.createStateConfig({
  initial: 'paused',
  on: { HALT: '.halted' },
  states: {
    paused: {
      on: { PLAY: 'playing', TOGGLE: 'playing', SCRUB_START: 'scrubbing' },
    },
    playing: {
      after: { [PAUSE_WHEN_IDLE_MS]: 'idle' },
      on: {
        PAUSE: 'paused',
        TOGGLE: 'paused',
        SCRUB_START: 'scrubbingWhilePlaying',
        HIDE: 'hidden',
        ACTIVITY: { target: 'playing', reenter: true },
      },
    },
    idle: {
      on: { ACTIVITY: 'paused', PLAY: 'playing', TOGGLE: 'playing', SCRUB_START: 'scrubbing' },
    },
    hidden: {
      on: { SHOW: 'playing', PLAY: 'playing', TOGGLE: 'playing', PAUSE: 'paused' },
    },
    scrubbing: {
      on: { SCRUB_END: 'paused', PLAY: 'scrubbingWhilePlaying' },
    },
    scrubbingWhilePlaying: {
      on: { SCRUB_END: 'playing', PAUSE: 'scrubbing' },
    },
    halted: { on: { RESTART: 'paused' } },
  },
})

/**
 * Parallel state machine of the UI modes: playback, and what the user is busy with. It knows nothing of the playhead or
 * the worker.
 */
export const uiModesMachine = uiModesMachineSetup.createMachine({
  id: 'modes',
  type: 'parallel',
  context: { holds: 0, changes: 0 },
  states: {
    playback: playbackStateNode,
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
