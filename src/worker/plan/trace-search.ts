import type { TraceEvent, TraceEventKind, TraceEventOf } from '../../model/events/trace.ts'
import type { Name } from '../../model/name.ts'
import type { SimMicros } from '../../model/position.ts'
import type { Rehearsal } from './rehearsal.ts'

/** Returns the events of one kind so far, starting at the event with the ID `since`. */
export function listEvents<K extends TraceEventKind>(
  { sim }: Rehearsal,
  kind: K,
  since: number,
): readonly TraceEventOf<K>[] {
  return sim.trace.since(since).filter((event) => isOfKind(event, kind))
}

/** Runs until a matching event of one kind occurs and returns it, or returns null after `limit`. */
export function awaitEvent<K extends TraceEventKind>(
  rehearsal: Rehearsal,
  kind: K,
  limit: SimMicros,
  matches: (event: TraceEventOf<K>) => boolean = () => true,
): TraceEventOf<K> | null {
  const found = rehearsal.waitForEvent((event) => isOfKind(event, kind) && matches(event), limit)
  return found !== null && isOfKind(found, kind) ? found : null
}

/** Finds the first event of a kind. */
export type EventFinder = <K extends TraceEventKind>(
  kind: K,
  matches?: (event: TraceEventOf<K>) => boolean,
) => TraceEventOf<K> | undefined

/** Returns a function that searches the events of `member` that happen after this call. */
export function recordEvents(rehearsal: Rehearsal, member: Name): EventFinder {
  const since = rehearsal.sim.trace.length
  const isOwn = (event: TraceEvent): boolean => 'member' in event && event.member === member
  return (kind, matches) =>
    listEvents(rehearsal, kind, since).find((event) => isOwn(event) && (matches?.(event) ?? true))
}

function isOfKind<K extends TraceEventKind>(event: TraceEvent, kind: K): event is TraceEventOf<K> {
  return event.kind === kind
}
