import type { TraceEvent } from '../../model/events/trace.ts'
import { isMembershipRequest } from '../../model/input/client-request.ts'
import { shorten } from './storage-text.ts'

/** The longest key, value or reply text in a frame. Panels query the whole text. */
export const MAX_FRAME_TEXT = 256

/** Returns plain data with its long strings cut to end in an ellipsis. Parts without one keep their identity. */
export function abridge<T>(data: T): T {
  if (typeof data === 'string') return shorten(data, MAX_FRAME_TEXT) as T
  if (typeof data !== 'object' || data === null) return data
  let result: T = data
  for (const key in data) {
    const part = abridge(data[key])
    if (Object.is(part, data[key])) continue
    if (result === data) result = (Array.isArray(data) ? [...data] : { ...data }) as T
    result[key] = part
  }
  return result
}

/** Abridges the keys, values and reply texts of an event. */
export function abridgeEvent<E extends TraceEvent>(event: E): E {
  const known: TraceEvent = event
  switch (known.kind) {
    case 'input':
      return known.input.kind === 'client' ? abridge(event) : event
    case 'appended':
    case 'truncated':
    case 'applied':
    case 'read-served':
    case 'watch-notified':
      return abridge(event)
    default:
      // The page reads the member list in the reply to a membership request.
      return 'what' in known && !isMembershipRequest(known.what) ? abridge(event) : event
  }
}
