import type { ClaimEventKind } from '../../../src/model/claims/claim.ts'
import type { TraceEvent, TraceEventOf } from '../../../src/model/events/trace.ts'
import type { ClaimCheckEvidence } from './run-observer.ts'

/**
 * For each event kind, a function that verifies the event's captions against the simulation right after the event's
 * step.
 */
export type ClaimCheckers<K extends ClaimEventKind = ClaimEventKind> = {
  readonly [L in K]: (claim: TraceEventOf<L>, seen: ClaimCheckEvidence) => boolean
}

/**
 * Returns the events of one step that can still be verified afterward: the last of each kind and subject, except those
 * of a process that exited later in the step.
 */
export function verifiableEvents(events: readonly TraceEvent[]): readonly TraceEvent[] {
  const last = new Map(events.map((event) => [eventKey(event), event]))
  const ends = new Map(events.filter(isProcessExit).map(({ member, id }) => [member, id]))
  return events.filter(
    (event) =>
      last.get(eventKey(event)) === event &&
      !('member' in event && event.id < (ends.get(event.member) ?? 0) && event.kind !== 'started'),
  )
}

function isProcessExit(event: TraceEvent): event is TraceEventOf<'stopped' | 'crashed'> {
  return event.kind === 'stopped' || event.kind === 'crashed'
}

function eventKey(event: TraceEvent): string {
  const peer = 'peer' in event ? event.peer : 'path' in event ? event.path : ''
  const request = 'request' in event ? event.request : ''
  return `${event.kind} ${'member' in event ? event.member : ''} ${peer} ${request}`
}
