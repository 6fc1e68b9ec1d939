import type { SimMicros } from '../model/position.ts'
import type { HoldKinds, PlaybackSpeed } from './playhead.ts'

/**
 * Snapshot of the playhead's position and motion at one frame, from which another thread can extrapolate it for a
 * while.
 */
export interface PlayheadClock {
  /** Playhead position in simulated microseconds, including the fraction, which is the phase of a hold. */
  readonly at: number
  /** Time of the animation frame, in milliseconds since the epoch. */
  readonly frameMs: number
  /** Whether playback is running and not held. */
  readonly isAdvancing: boolean
  readonly speed: PlaybackSpeed
  readonly tempo: number
  /** End of the simulated time or of the step that is playing, which the playhead does not pass. */
  readonly limit: SimMicros
  readonly holds: HoldKinds
  /**
   * The instant at which the playhead last stood paused with zero phase, or null. It stays set until the next jump.
   * That instant is drawn in its settled state, and resuming from it skips its hold.
   */
  readonly restedAt: SimMicros | null
}
