import { afterHold } from '../../model/playhead-time.ts'
import type { SimMicros } from '../../model/position.ts'
import { speedIn, type SpeedCurvePiece } from './speed-curve.ts'

/** A pause of `ms` of playback time, during which the playhead crosses the single microsecond that starts at `at`. */
export interface PlaybackHold {
  readonly at: SimMicros
  readonly ms: number
}

/** Replaces the microsecond of each hold with a piece that lasts as long as the hold. The rest keeps its speed. */
export function insertHolds(
  pieces: readonly SpeedCurvePiece[],
  holds: readonly PlaybackHold[],
): readonly SpeedCurvePiece[] {
  const out: SpeedCurvePiece[] = []
  let next = 0
  let from = pieces[0]?.t0 ?? 0
  for (const piece of pieces) {
    while (from < piece.t1) {
      const hold = holds[next]
      if (hold !== undefined && hold.at <= from) {
        const speed = 1 / (hold.ms * 1000)
        from = afterHold(hold.at)
        out.push({ t0: hold.at, t1: from, s0: speed, s1: speed, reason: 'event-hold' })
        next++
      } else {
        const to = Math.min(piece.t1, hold?.at ?? Infinity)
        out.push({ ...piece, t0: from, t1: to, s0: speedIn(piece, from), s1: speedIn(piece, to) })
        from = to
      }
    }
  }
  return out
}
