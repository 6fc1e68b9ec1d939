import type { EntryFacts, TraceEvent } from '../../../model/events/trace.ts'
import { stopOf, type StoryContext } from '../../session/machines/story-state.ts'

/** When the sentence before this one was said: what was struck since then is news. */
export function newsFrom(context: StoryContext): number {
  return (context.story === null ? null : stopOf(context).from)?.at ?? Infinity
}

/** What members had at an index and have lost `since`, by their names. */
export function struckAt(
  events: readonly TraceEvent[],
  since: number,
  index: number,
): ReadonlyMap<string, EntryFacts> {
  return new Map(
    events.flatMap((event) => {
      if (event.kind !== 'truncated' || event.at <= since) return []
      const entry = event.entries.find((one) => one.index === index)
      return entry === undefined ? [] : [[event.member, entry] as const]
    }),
  )
}
