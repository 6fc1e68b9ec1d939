import type { EntrySummary, TraceEvent } from '../../../model/events/trace.ts'
import { getStoryMoment, type StoryMachineContext } from '../../session/machines/story-state.ts'

/**
 * Returns the simulated time of the previous caption, or Infinity if there is none. Truncations after it are shown as
 * new.
 */
export function previousCaptionTime(context: StoryMachineContext): number {
  return (context.story === null ? null : getStoryMoment(context).from)?.at ?? Infinity
}

/** Returns the entries at a log index that were truncated after `since`, by member name. */
export function findTruncatedEntries(
  events: readonly TraceEvent[],
  since: number,
  index: number,
): ReadonlyMap<string, EntrySummary> {
  return new Map(
    events.flatMap((event) => {
      if (event.kind !== 'truncated' || event.at <= since) return []
      const entry = event.entries.find((one) => one.index === index)
      return entry === undefined ? [] : [[event.member, entry] as const]
    }),
  )
}
