import type { ActivityLog } from '../../model/activities/activity.ts'
import { ActionList } from '../action-list.ts'
import { buildSchedule, type Cue, type FinalCues, type ScheduleOptions } from '../schedule.ts'
import { insertHolds } from './holds.ts'
import {
  smoothPlaybackSpeeds,
  playbackMsIn,
  simTimeIn,
  speedIn,
  type SpeedCurvePiece,
} from './speed-curve.ts'
import { listTargetSpeeds, measureCueHold, type PacingReason } from './target-speed.ts'
import type { PlayheadTime } from '../../model/playhead-time.ts'
import type { SimMicros } from '../../model/position.ts'
import { partitionPoint } from '../../base/partition-point.ts'

/**
 * The automatic playback speed (docs/pacing.md): a strictly increasing, invertible mapping between simulated time and
 * playback time.
 */
export interface PlaybackPacing {
  /** Converts a time to milliseconds of playback since the start of the run. */
  viewMs(at: PlayheadTime): number
  /**
   * Converts playback milliseconds to simulated time. The result keeps its phase, because rounding the playhead every
   * frame would make it drift or stall.
   */
  atViewMs(ms: number): PlayheadTime
  /** Returns the playback speed at `at`, in simulated seconds per real second, and the reason for it. */
  speedAt(at: SimMicros): { readonly speed: number; readonly reason: PacingReason }
  /** The linear pieces of the speed curve, in order and without gaps. The last is infinite. */
  readonly pieces: readonly SpeedCurvePiece[]
  /** The playback time at the start of each piece. */
  readonly startsMs: readonly number[]
  readonly cues: readonly Cue[]
}

/** All that the pacing depends on, besides the run. */
export interface PacingOptions extends ScheduleOptions {
  /** Whether playback holds at decisions, and slows down for each heartbeat. */
  readonly hasHolds: boolean
  /** The factor on the length of every cue, except a motion inside a member. */
  readonly cueTimeFactor: number
}

export const FREE_PLAY_PACING: PacingOptions = {
  opened: null,
  actions: new ActionList([]),
  hasHolds: true,
  cueTimeFactor: 1,
}

/** A shorter hold would look like a dropped frame, so it is left out. */
const MIN_HOLD_MS = 150

/** The start of a pacing, which stays as it is while the rest is built again. */
export interface FinalPacing extends FinalCues {
  readonly pieces: readonly SpeedCurvePiece[]
  readonly startsMs: readonly number[]
  /** The speed with which it ends, apart from holds. */
  readonly speed: number
}

const NOTHING_FINAL: FinalPacing = { until: 0, cues: [], pieces: [], startsMs: [], speed: Infinity }

/**
 * Builds the pacing of a run, after the part that is final. A longer run has the same pacing, except within the pacing
 * horizon of this one's end.
 */
export function buildPlaybackPacing(
  log: ActivityLog,
  given: Partial<PacingOptions> = {},
  final = NOTHING_FINAL,
): PlaybackPacing {
  const options = { ...FREE_PLAY_PACING, ...given }
  const { hasHolds, cueTimeFactor } = options
  const { cues: full, waits } = buildSchedule(log, options, final)
  const cues = full.map((cue) =>
    cue.rank === 'motion'
      ? cue
      : { ...cue, holdMs: cueTimeFactor * cue.holdMs, motionMs: cueTimeFactor * cue.motionMs },
  )
  const pulses = hasHolds ? log.pulses : log.pulses.filter(({ kind }) => kind !== 'heartbeat')
  const curve = smoothPlaybackSpeeds(listTargetSpeeds(cues, waits, pulses, final.until), final.speed)
  const holds = cues
    .map((cue) => ({ at: cue.from, ms: Math.round(measureCueHold(cue)) }))
    .filter(({ ms }) => hasHolds && ms >= MIN_HOLD_MS)
  const pieces = final.pieces.concat(insertHolds(curve, holds))
  return { ...integrate(pieces, final.startsMs), cues: final.cues.concat(cues) }
}

/** Returns what a pacing has before `until`. A cue that is playing then ends there, and keeps the speed that it had. */
export function cutPacing({ cues, pieces, startsMs }: PlaybackPacing, until: SimMicros): FinalPacing {
  const count = partitionPoint(pieces, ({ t0 }) => t0 < until)
  const last = pieces[count - 1]
  if (last === undefined) return NOTHING_FINAL
  const moving = pieces.find(({ t1, reason }) => t1 > until && reason !== 'event-hold') as SpeedCurvePiece
  return {
    until,
    cues: cues
      .slice(
        0,
        partitionPoint(cues, ({ from }) => from < until),
      )
      .map((cue) => (cue.to > until ? { ...cue, to: until, plannedTo: until } : cue)),
    pieces: pieces.slice(0, count).with(-1, { ...last, t1: until, s1: speedIn(last, until) }),
    startsMs: startsMs.slice(0, count),
    speed: speedIn(moving, Math.max(until, moving.t0)),
  }
}

function integrate(
  pieces: readonly SpeedCurvePiece[],
  known: readonly number[],
): Omit<PlaybackPacing, 'cues'> {
  const starts = cumulate(pieces, known)
  const indexAt = (at: PlayheadTime): number => Math.max(0, partitionPoint(pieces, ({ t0 }) => t0 <= at) - 1)
  return {
    pieces,
    startsMs: starts,
    viewMs(at) {
      const i = indexAt(at)
      return (starts[i] ?? 0) + playbackMsIn(pieces[i] as SpeedCurvePiece, Math.max(0, at))
    },
    atViewMs(ms) {
      const wanted = Math.max(0, ms)
      const i = Math.max(0, partitionPoint(starts, (start) => start <= wanted) - 1)
      return simTimeIn(pieces[i] as SpeedCurvePiece, wanted - (starts[i] ?? 0))
    },
    speedAt(at) {
      const piece = pieces[indexAt(at)] as SpeedCurvePiece
      return { speed: speedIn(piece, Math.max(0, at)), reason: piece.reason }
    },
  }
}

/** Returns the playback time in ms at the start of each piece, given that of the first few. */
function cumulate(pieces: readonly SpeedCurvePiece[], known: readonly number[]): readonly number[] {
  const starts = known.length === 0 ? [0] : [...known]
  for (let i = starts.length - 1; i < pieces.length - 1; i++) {
    const piece = pieces[i] as SpeedCurvePiece
    starts.push((starts[i] as number) + playbackMsIn(piece, piece.t1))
  }
  return starts
}
