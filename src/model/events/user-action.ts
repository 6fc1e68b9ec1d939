import { isRemoteTraffic } from '../input/remote-traffic.ts'
import type { TraceEvent, TraceEventOf } from './trace.ts'

/** Returns whether an event is an input other than a remote client's traffic. */
export function isUserAction(event: TraceEvent): event is TraceEventOf<'input'> {
  return event.kind === 'input' && !isRemoteTraffic(event.input)
}
