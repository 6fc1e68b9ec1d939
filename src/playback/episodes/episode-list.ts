import { assert } from '../../base/assert.ts'
import type { SlowMotionEpisode } from '../../model/frames/episode.ts'
import type { Name } from '../../model/name.ts'
import type { SimMicros } from '../../model/position.ts'
import type { TraceEvent } from '../../model/events/trace.ts'

/** The index of an episode that was left out. */
export const OMITTED_EPISODE = -1

/** A list of episodes ordered by first event. Episodes are immutable, so clones can share them. */
export class SlowMotionEpisodeList {
  private list: SlowMotionEpisode[] = []
  private electionSeen = false
  repeats = new RepeatLimit()

  /** Starts an episode at `event` and returns its index, for use with `close`. Leaves out endless repeats. */
  open(
    kind: SlowMotionEpisode['kind'],
    event: TraceEvent,
    root: number,
    member: Name | null,
    details: Partial<Pick<SlowMotionEpisode, 'isForeground' | 'continuesBurst' | 'budget' | 'owner'>> = {},
  ): number {
    if (details.isForeground !== true && !this.repeats.admit(kind)) return OMITTED_EPISODE
    const first = kind === 'election' && !this.electionSeen
    this.electionSeen ||= kind === 'election'
    this.list.push({
      kind,
      start: event.at,
      end: null,
      id: event.id,
      root,
      member,
      first,
      isForeground: false,
      ...details,
    })
    return this.list.length - 1
  }

  close(index: number, at: SimMicros, { failed = false }: { readonly failed?: boolean } = {}): void {
    if (index === OMITTED_EPISODE) return
    const episode = this.list[index]
    assert(episode !== undefined && at >= episode.start, 'an episode ends after its start')
    this.list[index] = { ...episode, end: at, ...(failed && { failed }) }
  }

  episodes(): readonly SlowMotionEpisode[] {
    return [...this.list]
  }

  clone(): SlowMotionEpisodeList {
    const copy = new SlowMotionEpisodeList()
    copy.list = [...this.list]
    copy.electionSeen = this.electionSeen
    copy.repeats = this.repeats.clone()
    return copy
  }
}

const MAX_REPEATS = 600
/** Once a run has had this many of a kind in all, each further action allows only `FEW_REPEATS`. */
const MANY = 3000
const FEW_REPEATS = 20

/**
 * Limits how often each kind of episode or key event recurs after a user action, so that the pacing of a long, busy run
 * stays small. Clones are independent.
 */
export class RepeatLimit {
  private totals = new Map<string, number>()
  private sinceAction = new Map<string, number>()

  /** Counts an occurrence and returns true, or returns false if its kind has reached the limit. */
  admit(kind: string): boolean {
    const [total = 0, repeats = 0] = [this.totals.get(kind), this.sinceAction.get(kind)]
    if (repeats >= (total < MANY ? MAX_REPEATS : FEW_REPEATS)) return false
    this.totals.set(kind, total + 1)
    this.sinceAction.set(kind, repeats + 1)
    return true
  }

  /** Starts counting again, after a user action. */
  reset(): void {
    this.sinceAction.clear()
  }

  clone(): RepeatLimit {
    const copy = new RepeatLimit()
    copy.totals = new Map(this.totals)
    copy.sinceAction = new Map(this.sinceAction)
    return copy
  }
}
