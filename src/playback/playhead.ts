import type { PacingSegment } from '../model/frames/episode.ts'
import { buildPlaybackPacing, type PlaybackPacing } from './speed/pacing.ts'
import {
  END_OF_INSTANT_SEQ,
  type Pos,
  type SimMicros,
  instantOf,
  afterHold,
  type PlayheadTime,
} from '../model/position.ts'
import type { Recording } from '../model/recording/recording.ts'

/** Simulated seconds per real second, or automatic pacing. */
export type PlaybackSpeed = 'auto' | number

export interface PlaybackPace {
  /** Simulated seconds per real second. */
  readonly speed: number
  readonly reason: PlaybackPaceReason
}

export type PlaybackPaceReason =
  | 'election'
  | 'rejection'
  | 'write'
  | 'truncation'
  | 'step-down'
  | 'fault'
  | 'replay'
  | 'handover'
  | 'snapshot'
  | 'idle'
  | 'leaderless'
  | 'after-action'
  | 'holding'
  | 'held'
  | 'fixed'
  | 'paused'

/** The minimum progress in simulated microseconds per ms of playback, which is far slower than the longest hold. */
const MIN_PROGRESS = 1e-5

/** The holds that the pacing includes (docs/pacing.md). `motion` leaves out the time to read live captions. */
export type HoldKinds = 'none' | 'motion' | 'all'

/**
 * The playback position in simulated time. It keeps the phase within a microsecond, so that slow motion accumulates.
 */
export class Playhead {
  private at: PlayheadTime = 0
  private seq = 0
  private pacing: PlaybackPacing | null = null
  private pacedBy: readonly PacingSegment[] | null = null
  private pacedFor: Recording | null = null
  private holds: HoldKinds = 'none'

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
  }

  /** Advances by `ms` of real time, but not beyond `limit`. */
  advance(ms: number, speed: PlaybackSpeed, tempo: number, limit: PlayheadTime): void {
    const paced = this.pacing !== null && speed === 'auto'
    const next = paced
      ? this.pacedTimeAfter(ms * tempo)
      : this.at + ms * 1000 * (speed === 'auto' ? 0.1 * tempo : speed)
    const to = Math.min(next, limit)
    if (to > this.at) this.setTime(to)
  }

  /** Returns the current pace. During a hold, its speed is the one at which playback will continue. */
  pace(speed: PlaybackSpeed, tempo: number): PlaybackPace {
    if (speed !== 'auto') return { speed, reason: 'fixed' }
    if (this.pacing === null) return { speed: 0.1 * tempo, reason: 'idle' }
    const now = this.pacing.speedAt(this.micros())
    const moving = now.reason === 'holding' ? this.pacing.speedAt(afterHold(this.micros())) : now
    return { speed: moving.speed * tempo, reason: now.reason }
  }

  /** Updates the automatic pacing from new segments. Cheap if nothing has changed. */
  updatePacing(segments: readonly PacingSegment[], recording: Recording | null, holds: HoldKinds): void {
    const isSame = segments === this.pacedBy && recording === this.pacedFor && holds === this.holds
    if (recording === null || isSame) return
    this.holds = holds
    this.pacedBy = segments
    this.pacedFor = recording
    const paced = holds === 'motion' ? segments.map(withoutReadingTime) : segments
    this.pacing = segments.length === 0 ? null : buildPlaybackPacing(paced, recording, 1, holds !== 'none')
  }

  viewMs(at: PlayheadTime): number {
    return this.pacing === null ? at / 100 : this.pacing.viewMs(at)
  }

  atViewMs(ms: number): PlayheadTime {
    return this.pacing === null ? ms * 100 : this.pacing.atViewMs(ms)
  }

  /** Returns the time after `ms` of automatic pacing, always making some progress despite rounding. */
  private pacedTimeAfter(ms: number): PlayheadTime {
    return Math.max(this.atViewMs(this.viewMs(this.at) + ms), this.at + ms * MIN_PROGRESS)
  }
}

function withoutReadingTime(segment: PacingSegment): PacingSegment {
  return { ...segment, keyEvents: segment.keyEvents.map((keyEvent) => ({ ...keyEvent, readMs: 0 })) }
}

/** The playhead's position and motion in one animation frame. */
export interface PlayheadClock {
  readonly at: PlayheadTime
  /** Whether playback is running and not held. */
  readonly isAdvancing: boolean
  readonly speed: PlaybackSpeed
  readonly tempo: number
  /** End of the simulated time or of the step that is playing, which the playhead does not pass. */
  readonly limit: PlayheadTime
  readonly holds: HoldKinds
  /**
   * The instant at which the playhead last stood paused with zero phase, or null. It stays set until the next jump.
   * That instant is drawn in its settled state, and resuming from it skips its hold.
   */
  readonly restedAt: SimMicros | null
}
