import { uiModesMachineSetup } from './mode-events.ts'

/** Playback pauses after this many milliseconds without user activity. */
export const PAUSE_WHEN_IDLE_MS = 180_000

/**
 * Playback region of the modes machine. A hidden tab resumes when visible again, an idle one stays paused, and
 * scrubbing returns to the state it interrupted. `halted` means the worker crashed and needs a restart.
 */
export const playbackStateNode = uiModesMachineSetup.createStateConfig({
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
