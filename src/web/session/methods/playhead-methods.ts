import type { Cue } from '../../../playback/schedule.ts'
import type { PlayheadTime } from '../../../model/playhead-time.ts'
import type { Pos, SimMicros } from '../../../model/position.ts'
import type { PlayheadClock } from '../../../playback/playhead.ts'
import type { SessionParts } from '../session-parts.ts'

/** Session methods that read the playhead or adjust its speed. Only commands make it jump. */
export interface PlayheadMethods {
  /**
   * Returns the playhead's simulated time, which may be between steps. Read by the frame loop and the renderers; not
   * React state.
   */
  playhead(): SimMicros
  /** Returns the playhead's exact time, and how it is moving. */
  clock(): PlayheadClock
  /** Converts simulated time to playback milliseconds since the start of the run, under automatic pacing. */
  viewMs(at: PlayheadTime): number
  /** Converts playback milliseconds to simulated time. The inverse of `viewMs`. */
  atViewMs(ms: number): PlayheadTime
  /** Returns the run's cues in the current view. */
  cues(): readonly Cue[]

  /** Sets the user's factor on the automatic speed, clamped to between 0.25 and 4. */
  setSpeedFactor(factor: number): void
  /** Applies a temporary extra factor to the automatic speed, to shorten a wait. Pass 1 to reset. */
  hurry(factor: number): void
  /** Plays `ms` of real time at once, as far as the run has been simulated. */
  skipAhead(ms: number): void
  /** Suspends playback while the user reads something. Returns a function that releases the hold. */
  hold(): () => void
  /** Returns the position of the playhead, for a query about the displayed moment. */
  currentPos(): Pos
}

export function createPlayheadMethods({ frames, modes, player }: SessionParts): PlayheadMethods {
  return {
    playhead: () => frames.micros(),
    clock: () => frames.clock(),
    viewMs: (at) => frames.viewMs(at),
    atViewMs: (ms) => frames.atViewMs(ms),
    cues: () => frames.pacer.cues(),

    setSpeedFactor: (factor) => frames.pacer.setSpeedFactor(factor),
    hurry: (factor) => player.send({ type: 'HURRY', factor }),
    skipAhead: (ms) => frames.skipAhead(ms),
    hold: () => {
      let isHeld = true
      modes.send({ type: 'HOLD' })
      return () => {
        if (isHeld) modes.send({ type: 'LEAVE' })
        isHeld = false
      }
    },
    currentPos: () => frames.currentPos(),
  }
}
