import { shorten } from '../../base/text.ts'
import type { TraceEvent } from './trace.ts'
import { isMembershipRequest } from '../input/client-request.ts'
import { labelObjectKey, maskObjectOutput, maskObjectValue } from '../stored-objects.ts'

/** The longest key, value or reply text in a frame. Panels query the whole text. */
export const MAX_FRAME_TEXT = 256

/** Returns plain data with stored objects masked and long strings cut. Unchanged parts keep their identity. */
export function abridge<T>(data: T): T {
  if (typeof data === 'string') return shorten(data, MAX_FRAME_TEXT) as T
  if (typeof data !== 'object' || data === null) return data
  let result: T = maskObjectFields(data)
  for (const key in result) {
    const part = abridge(result[key])
    if (Object.is(part, result[key])) continue
    if (result === data) result = (Array.isArray(data) ? [...data] : { ...data }) as T
    result[key] = part
  }
  return result
}

/** Masks the stored object in a log entry, a request or a reply, but not in its parts. Other data is returned as is. */
export function maskObjectFields<T extends object>(data: T): T {
  const { kind, key, value, text } = data as Readonly<Record<string, unknown>>
  if (typeof text === 'string') {
    const masked = maskObjectOutput(text)
    if (masked === text) return data
    // A reply's value is that of the key on its first line.
    const first = typeof value === 'string' && { value: maskObjectValue(text.split('\n', 1).join(), value) }
    return { ...data, text: masked, ...first }
  }
  if (typeof key !== 'string' || typeof value !== 'string') return data
  // A compare of a number is not a stored value.
  if ('target' in data && data.target !== 'VALUE') return data
  const masked = kind === 'txn' ? labelObjectKey(value) : maskObjectValue(key, value)
  return masked === value ? data : { ...data, value: masked }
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
    case 'outage-ended':
    case 'read-served':
    case 'watch-notified':
      return abridge(event)
    default:
      // The page reads the member list in the reply to a membership request.
      return 'what' in known && !isMembershipRequest(known.what) ? abridge(event) : event
  }
}
