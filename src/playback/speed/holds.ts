import { afterHold } from '../../model/playhead-time.ts'
import type { SimMicros } from '../../model/position.ts'
import type { KeyEvent } from '../../model/frames/episode.ts'
import { groupByInstant } from '../episodes/key-events.ts'
import { speedIn, type SpeedCurvePiece } from './speed-curve.ts'

/** A pause of `ms` of playback time, during which the playhead crosses the single microsecond that starts at `at`. */
export interface PlaybackHold {
  readonly at: SimMicros
  readonly ms: number
}

/** A shorter hold would look like a dropped frame, so it is left out. */
const MIN_HOLD_MS = 150
/** The time after the last vote at which all replies are between the members, at the default latency. */
const REPLY_REST_MICROS: SimMicros = 6000

/** Returns the holds for key events, in order. `viewMs` converts simulated time to playback ms without any holds. */
export function planHolds(
  keyEvents: readonly KeyEvent[],
  viewMs: (at: SimMicros) => number,
): readonly PlaybackHold[] {
  const instants = groupByInstant(keyEvents)
  return instants.flatMap((keys, i) => {
    const { at } = keys[0].event
    const next = instants[i + 1]?.[0].event.at
    const gapMs = next === undefined ? Infinity : viewMs(next) - viewMs(at)
    const ms = Math.round(Math.max(...keys.map(({ holdMs, readMs }) => Math.max(holdMs, readMs - gapMs))))
    // A request sets off at once, and rests on arrival for the remainder of its reading time. So does a restart,
    // because the next click would end a hold, and cut its replay short.
    const restsLater =
      keys.some(({ event }) => event.kind === 'client-sent' || event.kind === 'started') &&
      keys.every(({ holdMs }) => holdMs === 0)
    // The rejections of a campaign rest on their way back.
    const isReply = keys.every(({ event, count }) => event.kind === 'vote' && count !== undefined)
    const restsAt = restsLater ? (next ?? Infinity) : isReply ? at + REPLY_REST_MICROS : at
    return ms < MIN_HOLD_MS ? [] : [{ at: next === undefined ? at : Math.min(restsAt, next - 1), ms }]
  })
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
