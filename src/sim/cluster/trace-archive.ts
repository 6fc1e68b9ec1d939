import type { TraceEvent } from '../../model/events/trace.ts'
import { belongsInEventLog, trimEventLog, type EventLogEntry } from '../../model/frames/event-log.ts'

/**
 * Selects the evicted events that a trace keeps, by ID in ascending order: the `sent` event of each message that had not
 * ended, the event log, and the latest event of each topic. `archive` is the selection from before `chunks`.
 */
export function archiveEvents(
  archive: ReadonlyMap<number, TraceEvent>,
  chunks: readonly (readonly TraceEvent[])[],
): ReadonlyMap<number, TraceEvent> {
  const inFlight = new Map<number, TraceEvent>()
  const latest = new Map<string, TraceEvent>()
  const logged: EventLogEntry[] = []
  for (const events of [[...archive.values()], ...chunks])
    for (const event of events) {
      if (event.kind === 'sent') inFlight.set(event.id, event)
      else if (event.kind === 'received' || event.kind === 'dropped') inFlight.delete(event.sent)
      else if (belongsInEventLog(event)) logged.push(event)
      else {
        const topic = topicOf(event)
        if (topic !== null) latest.set(topic, event)
      }
    }
  const kept = [...inFlight.values(), ...trimEventLog(logged), ...latest.values()]
  return new Map(kept.sort((a, b) => a.id - b.id).map((event) => [event.id, event]))
}

/** Names the events that a search for "the previous election" or "the last exit of n2" cannot tell apart. */
function topicOf(event: TraceEvent): string | null {
  switch (event.kind) {
    case 'input':
      return `input ${event.input.kind} ${'member' in event.input ? event.input.member : ''}`
    case 'election':
      return event.result === 'won' && !event.pre ? event.kind : null
    case 'vote':
      return event.granted ? null : event.kind
    case 'committed':
      return event.leads ? event.kind : null
    case 'crashed':
    case 'stopped':
      return `exit ${event.member}`
    default:
      return null
  }
}
