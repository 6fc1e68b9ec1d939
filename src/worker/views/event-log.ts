import { trimEventLog, type EventLogEntry } from '../../model/protocol/view/event-log.ts'
import { isKeyRequest } from '../../model/input/client-request.ts'
import { comparePos, type Pos } from '../../model/position.ts'
import type { TraceEvent } from '../../model/events/trace.ts'

export function belongsInEventLog(event: TraceEvent): event is EventLogEntry {
  switch (event.kind) {
    case 'log-line':
    case 'member-refused':
      return true
    case 'client-sent':
    case 'client-done':
      return !isKeyRequest(event.what)
    default:
      return false
  }
}

/** Returns the most recent event-log entries up to `pos`. */
export function eventLogUpTo(events: readonly EventLogEntry[], pos: Pos): readonly EventLogEntry[] {
  let end = events.length
  while (end > 0 && comparePos(events[end - 1] as EventLogEntry, pos) > 0) end--
  return trimEventLog(events.slice(0, end))
}
