import type { ActivityLog } from '../model/activities/activity.ts'
import { GrowingPacing } from './growing-pacing.ts'
import type { Cue } from './schedule.ts'
import type { PacingOptions } from './speed/pacing.ts'
import { instantOf, afterHold, type PlayheadTime, atLastPhase, isMidInstant } from '../model/playhead-time.ts'
import { END_OF_INSTANT_SEQ, type Pos, type SimMicros } from '../model/position.ts'
import type { PacingReason } from './speed/target-speed.ts'

/** Simulated seconds per real second, or automatic pacing. */
export type PlaybackSpeed = 'auto' | number

export interface CurrentSpeed {
  /** Simulated seconds per real second. */
  readonly speed: number
  readonly reason: SpeedReason
}

/** The reason for the speed. `event-hold` is a hold at a milestone, and `user-hold` a pause while the user reads or points. */
type SpeedReason = PacingReason | 'user-hold' | 'fixed' | 'paused'

/** The range of the factor that the − and + playback controls apply to automatic pacing. */
const [MIN_FACTOR, MAX_FACTOR] = [0.25, 4]

/** The minimum progress in simulated microseconds per ms of playback, which is far slower than the longest hold. */
const MIN_PROGRESS = 1e-5

/**
 * The playback position in simulated time. It keeps the phase within a microsecond, so that slow motion accumulates.
 */
export class Playhead {
  private at: PlayheadTime = 0
  private seq = 0
  private readonly pacing = new GrowingPacing()
  private rested: SimMicros | null = null
  private userFactor = 1
  /** A temporary factor on the automatic speed, to reach an awaited position sooner. */
  temporaryFactor = 1

  /** The combined factor on the automatic speed. */
  get speedFactor(): number {
    return this.userFactor * this.temporaryFactor
  }

  /** See `PlayheadClock.restedAt`. */
  get restedAt(): SimMicros | null {
    return this.rested
  }

  /** Sets the user's factor on the automatic speed, clamped to between 0.25 and 4. */
  setSpeedFactor(factor: number): void {
    this.userFactor = Math.min(MAX_FACTOR, Math.max(MIN_FACTOR, factor))
  }

  micros(): SimMicros {
    return instantOf(this.at)
  }

  /** Returns the position up to which the playhead has passed every step. */
  pos(): Pos {
    return { at: instantOf(this.at), seq: this.seq }
  }

  /** Returns the time, including the phase. */
  exact(): PlayheadTime {
    return this.at
  }

  /** Moves to a time between two steps. */
  setTime(at: PlayheadTime): void {
    this.at = at
    this.seq = END_OF_INSTANT_SEQ
  }

  jump(pos: Pos): void {
    this.at = pos.at
    this.seq = pos.seq
    this.rested = null
  }

  /** Moves to `at` if the playhead is already at the start of that instant. */
  seekPhase(at: PlayheadTime): void {
    if (!isMidInstant(at) || this.at !== instantOf(at)) return
    this.setTime(at)
    this.rested = null
  }

  /** Records that playback is paused here. Has no effect within a hold, which then resumes where it stopped. */
  rest(): void {
    if (!isMidInstant(this.at)) this.rested = this.at
  }

  /** Advances by `ms` of real time, but not beyond `limit`. Skips the hold of an instant at which it has rested. */
  advance(ms: number, speed: PlaybackSpeed, limit: PlayheadTime): void {
    if (this.at === this.rested && this.at < limit && this.pacing.options.hasHolds)
      this.setTime(Math.min(atLastPhase(this.at), limit))
    const next = speed === 'auto' ? this.pacedTimeAfter(ms * this.speedFactor) : this.at + ms * 1000 * speed
    const to = Math.min(next, limit)
    if (to <= this.at) return
    this.setTime(to)
    this.pacing.markPlayed(to)
  }

  /** Returns the current speed. During a hold, that is the one at which playback will continue. */
  currentSpeed(speed: PlaybackSpeed): CurrentSpeed {
    if (speed !== 'auto') return { speed, reason: 'fixed' }
    const now = this.pacing.current.speedAt(this.micros())
    const moving = now.reason === 'event-hold' ? this.pacing.current.speedAt(afterHold(this.micros())) : now
    return { speed: moving.speed * this.speedFactor, reason: now.reason }
  }

  /** Updates the automatic pacing. Cheap if nothing has changed. */
  updatePacing(log: ActivityLog, options: PacingOptions): void {
    this.pacing.update(log, options)
  }

  cues(): readonly Cue[] {
    return this.pacing.current.cues
  }

  viewMs(at: PlayheadTime): number {
    return this.pacing.current.viewMs(at)
  }

  atViewMs(ms: number): PlayheadTime {
    return this.pacing.current.atViewMs(ms)
  }

  /** Returns the time after `ms` of automatic pacing, always making some progress despite rounding. */
  private pacedTimeAfter(ms: number): PlayheadTime {
    return Math.max(this.atViewMs(this.viewMs(this.at) + ms), this.at + ms * MIN_PROGRESS)
  }
}

/** The playhead's position and motion in one animation frame. */
export interface PlayheadClock {
  readonly at: PlayheadTime
  /** Whether playback is running and not held. */
  readonly isAdvancing: boolean
  readonly speed: PlaybackSpeed
  readonly speedFactor: number
  /** End of the simulated time or of the step that is playing, which the playhead does not pass. */
  readonly limit: PlayheadTime
  readonly hasHolds: boolean
  /**
   * The instant at which the playhead last stood paused with zero phase, or null. It stays set until the next jump.
   * All transitions up to that instant are drawn as finished, and resuming from it skips its hold.
   */
  readonly restedAt: SimMicros | null
}
