import { assert } from '../../base/assert.ts'
import { isRemoteTraffic } from '../../model/input/remote-traffic.ts'
import type { PacingSegment } from '../../model/frames/episode.ts'
import { insertHolds, planHolds } from './holds.ts'
import {
  truncateSpeedCurve,
  smoothPlaybackSpeeds,
  playbackMsIn,
  simTimeIn,
  speedIn,
  type SpeedCurveSegment,
} from './speed-curve.ts'
import { targetPlaybackSpeeds, type PacingReason, type EpisodeOrdinalsByTraceId } from './target-speed.ts'
import type { SimMicros, PlayheadTime } from '../../model/position.ts'
import type { Recording } from '../../model/recording/recording.ts'

/**
 * The automatic playback speed (docs/pacing.md): a strictly increasing, invertible mapping between simulated time and
 * playback time. It depends only on the recording and its run, never on what the user has watched.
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
  readonly pieces: readonly SpeedCurveSegment[]
}

/** How far past its end a segment's episodes are used, to slow down in advance. */
const LOOK_AHEAD: SimMicros = 1_000_000

/**
 * Builds the pacing for consecutive segments that begin at the start of the run. Extending the last segment never
 * changes anything more than 1 s before the simulated time. `tempo` (¼ to 4) is the playback controls' speed multiplier.
 * With `hasHolds`, playback also holds at key events, and plays bursts of writes briskly.
 */
export function buildPlaybackPacing(
  segments: readonly PacingSegment[],
  recording: Recording,
  tempo: number,
  hasHolds = false,
): PlaybackPacing {
  assert(tempo > 0, 'the tempo is above 0')
  return pacingOf(allPieces(segments, recording, hasHolds), tempo)
}

function pacingOf(pieces: readonly SpeedCurveSegment[], tempo: number): PlaybackPacing {
  const starts = cumulate(pieces)
  return {
    pieces,
    viewMs(at) {
      const i = lastAtOrBefore(pieces.length, (k) => (pieces[k] as SpeedCurveSegment).t0, at)
      return ((starts[i] ?? 0) + playbackMsIn(pieces[i] as SpeedCurveSegment, Math.max(0, at))) / tempo
    },
    atViewMs(ms) {
      const wanted = Math.max(0, ms * tempo)
      const i = lastAtOrBefore(starts.length, (k) => starts[k] ?? 0, wanted)
      return simTimeIn(pieces[i] as SpeedCurveSegment, wanted - (starts[i] ?? 0))
    },
    speedAt(at) {
      const piece = pieces[
        lastAtOrBefore(pieces.length, (k) => (pieces[k] as SpeedCurveSegment).t0, at)
      ] as SpeedCurveSegment
      return { speed: speedIn(piece, Math.max(0, at)) * tempo, reason: piece.reason }
    },
  }
}

function allPieces(
  segments: readonly PacingSegment[],
  recording: Recording,
  hasHolds: boolean,
): readonly SpeedCurveSegment[] {
  const pieces: SpeedCurveSegment[] = []
  const ordinals: EpisodeOrdinalsByTraceId = new Map()
  let anchor: number | null = null
  for (const [i, segment] of segments.entries()) {
    const to = i === segments.length - 1 ? Infinity : (segment.to?.at ?? Infinity)
    if (to <= segment.from.at) continue
    const plateaus = targetPlaybackSpeeds(
      hasHolds ? speedUpBursts(segment) : segment,
      to + LOOK_AHEAD,
      to,
      lastAction(recording, segment.from.at),
      ordinals,
    )
    const curve = smoothPlaybackSpeeds(plateaus, anchor)
    const unheld = pacingOf(curve, 1)
    const holds = hasHolds ? planHolds(segment.keyEvents, (at) => unheld.viewMs(at)) : []
    const used = truncateSpeedCurve(curve, to)
    anchor = used.at(-1)?.s1 ?? null
    pieces.push(...insertHolds(used, holds))
  }
  return pieces.length > 0 ? pieces : [{ t0: 0, t1: Infinity, s0: 0.5, s1: 0.5, reason: 'leaderless' }]
}

/** Gives each write that continues a burst 0.35 s of playback until the next one is due. Smoothing adds about 0.15 s. */
function speedUpBursts(segment: PacingSegment): PacingSegment {
  const episodes = segment.episodes.map((episode) =>
    episode.burstGap === undefined || episode.burstGap === 0
      ? episode
      : { ...episode, end: episode.start + episode.burstGap, budget: 350_000 },
  )
  return { ...segment, episodes }
}

function lastAction(recording: Recording, at: SimMicros): SimMicros | null {
  let last: SimMicros | null = null
  for (const { pos, input } of recording.inputs) {
    if (pos.at > at) break
    if (!isRemoteTraffic(input)) last = pos.at
  }
  return last
}

/** Returns the playback time in ms at the start of each piece. */
function cumulate(pieces: readonly SpeedCurveSegment[]): readonly number[] {
  const starts: number[] = []
  let sum = 0
  for (const piece of pieces) {
    starts.push(sum)
    if (piece.t1 < Infinity) sum += playbackMsIn(piece, piece.t1)
  }
  return starts
}

/** Returns the index of the last of `count` ascending keys that is at most `wanted`, or 0 if there is none. */
function lastAtOrBefore(count: number, keyAt: (index: number) => number, wanted: number): number {
  let low = 0
  let high = count - 1
  while (low < high) {
    const middle = (low + high + 1) >> 1
    if (keyAt(middle) <= wanted) low = middle
    else high = middle - 1
  }
  return low
}
