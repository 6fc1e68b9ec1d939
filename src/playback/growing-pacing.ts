import { deepEqual } from '../base/deep-equal.ts'
import { diffList } from '../base/list-patch.ts'
import { type ActivityLog, EMPTY_ACTIVITY_LOG, PACING_HORIZON_MICROS } from '../model/activities/activity.ts'
import type { PlayheadTime } from '../model/playhead-time.ts'
import type { SimMicros } from '../model/position.ts'
import { buildPlaybackPacing, cutPacing, FREE_PLAY_PACING, type PacingOptions } from './speed/pacing.ts'

/** A change affects the cues of one horizon before it, and the ramps into those. */
const REACH_MICROS: SimMicros = 2 * PACING_HORIZON_MICROS

/** The pacing of a run that goes on. What has played is final, so that the pacing only changes at its end. */
export class GrowingPacing {
  current = buildPlaybackPacing(EMPTY_ACTIVITY_LOG)
  options = FREE_PLAY_PACING
  private log = EMPTY_ACTIVITY_LOG
  private playedUntil: SimMicros = 0

  /** Records that playback has come to `at`. A hold that has begun counts as played. */
  markPlayed(at: PlayheadTime): void {
    this.playedUntil = Math.max(this.playedUntil, Math.ceil(at))
  }

  /** Follows a change of the run or of the user's actions from where it begins. Any other option applies to the whole run. */
  update(log: ActivityLog, options: PacingOptions): void {
    const actedAt = options.actions.findDifference(this.options.actions)
    const isUndone = options.actions.waits.length < this.options.actions.waits.length
    const changedAt = isSameStyle(options, this.options) ? Math.min(actedAt, findLogChange(this.log, log)) : 0
    ;[this.log, this.options] = [log, options]
    if (changedAt === Infinity) return
    this.playedUntil = Math.min(this.playedUntil, changedAt)
    const until = Math.max(this.playedUntil, changedAt - REACH_MICROS)
    // An action ends the cue that is playing, and its undo brings that back. News from further ahead may still change it too.
    const last = this.current.cues.findLast(({ from }) => from < until)
    const isOpen = last !== undefined && (until < actedAt ? last.to > until : isUndone && last.to >= until)
    const final = cutPacing(this.current, isOpen ? last.from : until)
    this.current = buildPlaybackPacing(log, options, final)
  }
}

function findLogChange(a: ActivityLog, b: ActivityLog): SimMicros {
  return Math.min(
    findListChange(a.milestones, b.milestones, ({ event }) => event.at),
    findListChange(a.pulses, b.pulses, ({ at }) => at),
  )
}

function isSameStyle(a: PacingOptions, b: PacingOptions): boolean {
  const isSameView = a.opened?.kind === b.opened?.kind && a.opened?.member === b.opened?.member
  const hasSameCues = a.replayed === b.replayed && a.narrated === b.narrated
  return isSameView && hasSameCues && a.hasHolds === b.hasHolds && a.cueTimeFactor === b.cueTimeFactor
}

/** Returns the time of the first item that only one of two lists has, or Infinity if there is none. */
function findListChange<T>(a: readonly T[], b: readonly T[], timeOf: (item: T) => SimMicros): SimMicros {
  if (a === b) return Infinity
  // After a rewind, the worker may send the same items again.
  const { keep } = diffList(a, b, deepEqual)
  return Math.min(...[a[keep], b[keep]].map((item) => (item === undefined ? Infinity : timeOf(item))))
}
