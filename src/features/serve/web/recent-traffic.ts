import { isRemoteTraffic } from '../../../model/input/remote-traffic.ts'
import type { Cue } from '../../../playback/schedule.ts'
import type { SimMicros } from '../../../model/position.ts'
import type { RecordedInput } from '../../../model/recording/recording.ts'

const SECOND = 1_000_000
/** Traffic is sparse at a time if at most `requests` were sent within `micros` of it. */
const SPARSE = { requests: 6, micros: 4 * SECOND }
/** Traffic is heavy at a time if more than `requests` were sent within `micros` of it. */
const HEAVY = { requests: 30, micros: 2 * SECOND }
const KEPT_MICROS = 60 * SECOND
/** The requests that a client library sends by itself. */
const ROUTINE_VERBS: ReadonlySet<string> = new Set(['lease-keep-alive', 'watch-progress'])

/** The latest requests of remote clients, which decide whether there is time to slow down for a cue. */
export class RecentTraffic {
  private requests: { readonly at: SimMicros; readonly isRoutine: boolean }[] = []

  add(inputs: readonly RecordedInput[], until: SimMicros): void {
    for (const { pos, input } of inputs)
      if (input.kind === 'client' && isRemoteTraffic(input))
        this.requests.push({ at: pos.at, isRoutine: ROUTINE_VERBS.has(input.request.verb) })
    if ((this.requests[0]?.at ?? until) < until - 2 * KEPT_MICROS)
      this.requests = this.requests.filter(({ at }) => at >= until - KEPT_MICROS)
  }

  isHeavy(at: SimMicros): boolean {
    return this.near(at, HEAVY.micros).length > HEAVY.requests
  }

  /** Returns the first cue worth slow motion that starts at `since` or later, and has not ended before `at`. */
  findSlowCue(cues: readonly Cue[], at: SimMicros, since: SimMicros): Cue | undefined {
    return this.isHeavy(at)
      ? undefined
      : cues.find((cue) => cue.from >= since && cue.to >= at && this.isWorthSlowMotion(cue))
  }

  private isWorthSlowMotion({ activity, rank }: Cue): boolean {
    if (rank === 'background') return false
    // Failures and elections are rare, so they are worth falling behind steady traffic for.
    if (activity.kind !== 'request' && activity.kind !== 'storage') return true
    const near = this.near(activity.milestones[0].event.at, SPARSE.micros)
    return near.filter(({ isRoutine }) => !isRoutine).length <= SPARSE.requests
  }

  private near(time: SimMicros, micros: SimMicros) {
    return this.requests.filter(({ at }) => Math.abs(at - time) <= micros)
  }
}
