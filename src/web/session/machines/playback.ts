import { modes } from './mode-events.ts'

/** Without a sign of the reader for so long, a playing page pauses. */
export const IDLE_AFTER_MS = 180_000

/**
 * Whether time goes on. A hidden page stands still and plays on when it is seen again; after three idle minutes it stays
 * paused. A drag of the tape ends in what it interrupted. `halted`: the worker died, only a new one leads on.
 */
export const playback = modes.createStateConfig({
  initial: 'paused',
  on: { HALT: '.halted' },
  states: {
    paused: {
      on: { PLAY: 'playing', TOGGLE: 'playing', SCRUB_START: 'scrubbing' },
    },
    playing: {
      after: { [IDLE_AFTER_MS]: 'idle' },
      on: {
        PAUSE: 'paused',
        TOGGLE: 'paused',
        SCRUB_START: 'scrubbingWhilePlaying',
        HIDE: 'hidden',
        SIGN: { target: 'playing', reenter: true },
      },
    },
    idle: {
      on: { SIGN: 'paused', PLAY: 'playing', TOGGLE: 'playing', SCRUB_START: 'scrubbing' },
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
    halted: { on: { REVIVE: 'paused' } },
  },
})
