import { type PacingSegment, PACING_HORIZON_MICROS } from '../../model/frames/episode.ts'
import { BURST_MICROS } from '../../model/input/burst.ts'
import { insertHolds, planHolds } from './holds.ts'
import { ActionList } from './action-list.ts'
import { giveFloor, type PacedSegment } from './floor.ts'
import { joinLateInputs } from './late-inputs.ts'
import { Practice } from './practice.ts'
import {
  truncateSpeedCurve,
  smoothPlaybackSpeeds,
  playbackMsIn,
  simTimeIn,
  speedIn,
  type SpeedCurvePiece,
} from './speed-curve.ts'
import { targetPlaybackSpeeds, type PacingReason, type EpisodeOrdinalsByTraceId } from './target-speed.ts'
import type { PlayheadTime } from '../../model/playhead-time.ts'
import type { SimMicros } from '../../model/position.ts'
import { partitionPoint } from '../../base/partition-point.ts'

/**
 * The automatic playback speed (docs/pacing.md): a strictly increasing, invertible mapping between simulated time and
 * playback time. It depends only on the run and the user's actions, never on what the user has watched.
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
  /** The segments with only what gets time, from which the captions come. */
  readonly segments: readonly PacedSegment[]
}

/**
 * Builds the pacing for consecutive segments that begin at the start of the run. Extending the last segment never
 * changes anything more than 1 s before the simulated time.
 * With `hasHolds`, playback also holds at key events, plays bursts of writes briskly, skips the waits of the
 * user's actions, and slows down for each heartbeat.
 */
export function buildPlaybackPacing(
  all: readonly PacingSegment[],
  hasHolds = false,
  actions = new ActionList([]),
): PlaybackPacing {
  const practice = new Practice()
  const segments = joinLateInputs(all, actions).map((segment) => {
    const paced = giveFloor(hasHolds ? speedUpBursts(segment) : withoutHeartbeats(segment), actions, hasHolds)
    return practice.shorten(paced, actions.ownerOf(segment.from))
  })
  return { ...integrate(allPieces(segments, hasHolds)), segments }
}

function integrate(pieces: readonly SpeedCurvePiece[]): Omit<PlaybackPacing, 'segments'> {
  const starts = cumulate(pieces)
  const indexAt = (at: PlayheadTime): number => Math.max(0, partitionPoint(pieces, ({ t0 }) => t0 <= at) - 1)
  return {
    pieces,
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

function allPieces(segments: readonly PacedSegment[], hasHolds: boolean): readonly SpeedCurvePiece[] {
  const pieces: SpeedCurvePiece[] = []
  const ordinals: EpisodeOrdinalsByTraceId = new Map()
  let anchor: number | null = null
  for (const [i, segment] of segments.entries()) {
    const to = i === segments.length - 1 ? Infinity : (segment.to?.at ?? Infinity)
    if (to <= segment.from.at) continue
    const plateaus = targetPlaybackSpeeds(segment, to + PACING_HORIZON_MICROS, to, ordinals)
    const curve = smoothPlaybackSpeeds(plateaus, anchor)
    const unheld = integrate(curve)
    const holds = hasHolds ? planHolds(segment.keyEvents, (at) => unheld.viewMs(at)) : []
    const used = truncateSpeedCurve(curve, to)
    anchor = used.at(-1)?.s1 ?? null
    pieces.push(...insertHolds(used, holds))
  }
  return pieces.length > 0 ? pieces : [{ t0: 0, t1: Infinity, s0: 0.5, s1: 0.5, reason: 'leaderless' }]
}

function withoutHeartbeats(segment: PacingSegment): PacingSegment {
  return { ...segment, episodes: segment.episodes.filter(({ kind }) => kind !== 'heartbeat') }
}

/** Gives each write that continues a planned burst 0.35 s of playback until the next one is due. Smoothing adds about 0.15 s. */
function speedUpBursts(segment: PacingSegment): PacingSegment {
  const episodes = segment.episodes.map((episode) =>
    episode.continuesBurst !== true
      ? episode
      : { ...episode, end: episode.start + BURST_MICROS, budget: 350_000 },
  )
  return { ...segment, episodes }
}

/** Returns the playback time in ms at the start of each piece. */
function cumulate(pieces: readonly SpeedCurvePiece[]): readonly number[] {
  const starts: number[] = []
  let sum = 0
  for (const piece of pieces) {
    starts.push(sum)
    if (piece.t1 < Infinity) sum += playbackMsIn(piece, piece.t1)
  }
  return starts
}
