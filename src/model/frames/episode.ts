import type { Name } from '../name.ts'
import type { Pos, SimMicros } from '../position.ts'
import type { TraceEvent } from '../events/trace.ts'
import type { CloseUp } from '../view.ts'

/**
 * How far ahead pacing looks, to slow down in advance. The pacing at a time is final once the run has been simulated this
 * far beyond it.
 */
export const PACING_HORIZON_MICROS: SimMicros = 1_000_000

/**
 * After this long, a request's row counts its seconds, and playback skips its wait for a leader. A healthy request is done
 * sooner, in slow motion, in which a clock would crawl.
 */
export const STUCK_REQUEST_MICROS: SimMicros = 200_000

export type SlowMotionEpisodeKind =
  | 'election'
  | 'rejection'
  | 'write'
  | 'truncation'
  | 'step-down'
  | 'fault'
  | 'replay'
  | 'handover'
  | 'snapshot'

/**
 * An interval of simulated time in which something noteworthy happens, so that playback slows down for it
 * (docs/pacing.md).
 */
export interface SlowMotionEpisode {
  /** A `heartbeat` is the flight of one round of heartbeats, which only shapes the idle speed. */
  readonly kind: SlowMotionEpisodeKind | 'heartbeat'
  readonly start: SimMicros
  /** The end time, or null while unknown, in which case it counts as 1 s after the start. */
  readonly end: SimMicros | null
  /** The trace ID of the episode's first event. */
  readonly id: number
  /** The trace ID of the root of its causal chain. Episodes with the same root can nest. */
  readonly root: number
  readonly member: Name | null
  /** Whether this is the run's first election. */
  readonly first: boolean
  /** Whether it belongs to a request of the user's or of a script's. */
  readonly isForeground: boolean
  /** Set for a write of a planned burst that comes later than the previous one. */
  readonly continuesBurst?: true
  /** Playback microseconds that replace the budget for the episode's kind. It then does not count as a repeat. */
  readonly budget?: number
  /** The factor by which pacing has shortened its playback time, if any. */
  readonly share?: number
  /** Set once an election has ended without a winner. */
  readonly failed?: true
  /** The position of the input that it follows from. Unset if only a timer has caused it. */
  readonly owner?: Pos
}

/** Returns the time at which an episode ends for pacing. It lasts at least a microsecond, and at most the pacing horizon. */
export function endOfEpisode({ start, end }: SlowMotionEpisode): SimMicros {
  return Math.max(start + 1, Math.min(end ?? Infinity, start + PACING_HORIZON_MICROS))
}

/**
 * The data that pacing may use while the playhead is in [from, to): the episodes of the run with only the inputs up to
 * `from`, simulated at least 1 s ahead of the part in use.
 */
export interface PacingSegment {
  readonly from: Pos
  /** The position of the next input, or null for the last segment. */
  readonly to: Pos | null
  readonly episodes: readonly SlowMotionEpisode[]
  /** The key events from the instant of `from` on, in trace order. */
  readonly keyEvents: readonly KeyEvent[]
  /** Intervals [from, to) in which a leader hears from a quorum and no timeout is due. The last may be open-ended (`to` is null). */
  readonly leaderIntervals: readonly { readonly from: SimMicros; readonly to: SimMicros | null }[]
  /** The user's requests that are open at `from`. Playback skips the wait for those that are stuck. */
  readonly waits?: readonly RequestWait[]
}

/** Returns whether a leader hears from a quorum at a time. At the instant of its win, it does not yet. */
export function hasLeaderAt({ leaderIntervals }: PacingSegment, at: SimMicros): boolean {
  return leaderIntervals.some(({ from, to }) => from < at && at < (to ?? Infinity))
}

/** `id` is the trace ID of the request's `client-sent` event. While it is open, its `end` is its deadline. */
export interface RequestWait {
  readonly id: number
  readonly request: number
  /** The position of the input that has sent it. */
  readonly owner: Pos
  readonly end: SimMicros
  readonly deadline: SimMicros
}

/** An event that is captioned during playback, and for which playback may hold (docs/pacing.md). */
export interface KeyEvent {
  readonly event: TraceEvent
  /** Playback ms to hold at the event's instant while its callout is read. 0 if the event is not a decision. */
  readonly holdMs: number
  /** The minimum playback ms between this event and the next key event. The hold is extended to reach it. */
  readonly readMs: number
  /** Set if the event is the latest of several that share one caption: quick writes, or the rejections of one campaign. */
  readonly count?: number
  /** Of `count` rejections, those from voters whose log ends in a later term than the candidate's. The others' is only longer. */
  readonly laterTerms?: number
  /** As in an episode. */
  readonly owner?: Pos
  /**
   * Set if this is a key event only inside `member`. `request` is the user's request that the event serves, if any.
   */
  readonly inside?: Omit<StorageTiming, 'holdMs'>
}

/** How an event is shown while its member is open. */
export interface StorageTiming {
  readonly holdMs: number
  /** Null if it is shown inside every member. */
  readonly member: Name | null
  /** The user's request that the event serves, if any. */
  readonly request?: number
  /** Set if only these close-ups can show the event. */
  readonly onlyIn?: readonly CloseUp[]
}
