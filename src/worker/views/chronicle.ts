import { newestOfEach, type ChronicleEvent } from '../../model/protocol/view/chronicle.ts'
import { isKeyRequest } from '../../model/input/client-request.ts'
import { comparePos, type Pos } from '../../model/position.ts'
import type { TraceEvent } from '../../model/events/trace.ts'

export function isChronicled(event: TraceEvent): event is ChronicleEvent {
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

/** The newest of them up to `pos`. */
export function chronicleUpTo(events: readonly ChronicleEvent[], pos: Pos): readonly ChronicleEvent[] {
  let end = events.length
  while (end > 0 && comparePos(events[end - 1] as ChronicleEvent, pos) > 0) end--
  return newestOfEach(events.slice(0, end))
}
