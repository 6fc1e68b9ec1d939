import { isRemoteTraffic } from '../../../model/input/remote-traffic.ts'
import type { PacingSegment, SlowMotionEpisode } from '../../../model/frames/episode.ts'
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

/** A part of the run to play in slow motion. */
export interface SlowSpan {
  readonly from: SimMicros
  readonly to: SimMicros
}

/** The latest requests of remote clients, which decide whether there is time to slow down for an episode. */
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

  /** Returns the first episode worth slow motion that starts at `since` or later, and has not ended before `at`. */
  findSlowSpan(segments: readonly PacingSegment[], at: SimMicros, since: SimMicros): SlowSpan | null {
    if (this.isHeavy(at)) return null
    let first: SlowSpan | null = null
    for (const { to: segmentEnd, episodes } of segments) {
      if (segmentEnd !== null && segmentEnd.at < at) continue
      for (const episode of episodes) {
        const span = { from: episode.start, to: episode.end ?? episode.start + SECOND }
        const isEarlier = span.from >= since && span.to >= at && span.from < (first?.from ?? Infinity)
        if (isEarlier && this.isWorthSlowMotion(episode)) first = span
      }
    }
    return first
  }

  private isWorthSlowMotion({ kind, start, isForeground }: SlowMotionEpisode): boolean {
    // Heartbeats never end, so slowing down for them would leave the playhead ever further behind.
    if (kind === 'heartbeat') return false
    // Failures and elections are rare, so they are worth falling behind steady traffic for.
    if (kind !== 'write') return true
    const near = this.near(start, SPARSE.micros)
    if (near.filter(({ isRoutine }) => !isRoutine).length > SPARSE.requests) return false
    const request = near.find(({ at }) => at === start)
    return request === undefined ? isForeground : !request.isRoutine
  }

  private near(time: SimMicros, micros: SimMicros) {
    return this.requests.filter(({ at }) => Math.abs(at - time) <= micros)
  }
}
