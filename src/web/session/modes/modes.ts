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

const PLAY = { target: 'playing', actions: 'recordPlay' } as const
const PAUSE = { target: 'paused', actions: 'recordPause' } as const

/** Playback pauses after this many milliseconds without user interaction. */
export const PAUSE_WHEN_IDLE_MS = 180_000

/**
 * Playback region of the modes machine. A hidden tab resumes when visible again, an idle one stays paused, and
 * scrubbing returns to the state it interrupted. `halted` means the worker crashed and needs a restart.
 */
const playbackStateNode = uiModesMachineSetup.createStateConfig({
  initial: 'paused',
  on: {
    HALT: '.halted',
    PLAY: { actions: 'recordPlay' },
    PAUSE: { actions: 'recordPause' },
    FORGET_PAUSE: { actions: 'forgetPause' },
  },
  states: {
    paused: {
      on: { PLAY, SCRUB_START: 'scrubbing' },
    },
    playing: {
      after: { [PAUSE_WHEN_IDLE_MS]: 'idle' },
      on: {
        PAUSE,
        SCRUB_START: 'scrubbingWhilePlaying',
        HIDE: 'hidden',
        INTERACTION: { target: 'playing', reenter: true },
      },
    },
    idle: {
      on: { INTERACTION: 'paused', PLAY, SCRUB_START: 'scrubbing' },
    },
    hidden: {
      on: { SHOW: 'playing', PLAY, PAUSE },
    },
    scrubbing: {
      on: { SCRUB_END: 'paused', PLAY: { ...PLAY, target: 'scrubbingWhilePlaying' } },
    },
    scrubbingWhilePlaying: {
      on: { SCRUB_END: 'playing', PAUSE: { ...PAUSE, target: 'scrubbing' } },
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
  context: { holds: 0, playsOnlyFor: null, isPausedByUser: false },
  states: {
    playback: playbackStateNode,
    form: clientFormStateNode,
    hold: playbackHoldStateNode,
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

/** Returns whether playback is running, or will resume when the hidden tab is shown again. */
export function isPlayingOrHidden({ value: { playback } }: UiModesSnapshot): boolean {
  return playback === 'playing' || playback === 'hidden'
}

/** Returns whether playback is running and not held. The playhead also waits for pending commands. */
export function isPlayheadAdvancing(snapshot: UiModesSnapshot): boolean {
  return snapshot.value.playback === 'playing' && !snapshot.hasTag('held')
}
