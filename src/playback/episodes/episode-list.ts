import { assert } from '../../base/assert.ts'
import type { SlowMotionEpisode, SlowMotionEpisodeKind } from '../../model/frames/episode.ts'
import type { Name } from '../../model/input/input.ts'
import type { SimMicros } from '../../model/position.ts'
import type { TraceEvent } from '../../model/events/trace.ts'
import { RepeatLimit } from './repeat-limit.ts'

/** The index of an episode that was left out. */
export const OMITTED_EPISODE = -1

/** A list of episodes ordered by first event. Episodes are immutable, so clones can share them. */
export class SlowMotionEpisodeList {
  private list: SlowMotionEpisode[] = []
  private electionSeen = false
  repeats = new RepeatLimit()

  /** Starts an episode at `event` and returns its index, for use with `close`. Leaves out endless repeats. */
  open(
    kind: SlowMotionEpisodeKind,
    event: TraceEvent,
    root: number,
    member: Name | null,
    {
      byUser = false,
      burstGap = null,
      budget,
    }: { readonly byUser?: boolean; readonly burstGap?: SimMicros | null; readonly budget?: number } = {},
  ): number {
    if (!byUser && !this.repeats.admit(kind)) return OMITTED_EPISODE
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
      byUser,
      ...(burstGap !== null && { burstGap }),
      ...(budget !== undefined && { budget }),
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
