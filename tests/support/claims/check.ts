import type { ClaimedKind } from '../../../src/model/claims/claim.ts'
import type { TraceEvent, TraceOf } from '../../../src/model/events/trace.ts'
import type { Seen } from './witness.ts'

/** Whether what the sentences about an event say is true of the run, right after the event's step. */
export type Holds<K extends ClaimedKind = ClaimedKind> = {
  readonly [L in K]: (claim: TraceOf<L>, seen: Seen) => boolean
}

/**
 * The last events of their kind and subject in one step: what a later one overtook cannot be looked at, nor what a process did
 * that ended in the same step.
 */
export function standing(events: readonly TraceEvent[]): readonly TraceEvent[] {
  const last = new Map(events.map((event) => [subjectOf(event), event]))
  const ends = new Map(events.filter(isEnd).map(({ member, id }) => [member, id]))
  return events.filter(
    (event) =>
      last.get(subjectOf(event)) === event &&
      !('member' in event && event.id < (ends.get(event.member) ?? 0) && event.kind !== 'started'),
  )
}

function isEnd(event: TraceEvent): event is TraceOf<'stopped' | 'crashed'> {
  return event.kind === 'stopped' || event.kind === 'crashed'
}

function subjectOf(event: TraceEvent): string {
  const peer = 'peer' in event ? event.peer : 'path' in event ? event.path : ''
  const request = 'request' in event ? event.request : ''
  return `${event.kind} ${'member' in event ? event.member : ''} ${peer} ${request}`
}
