import type { TraceEvent } from '../../../model/events/trace.ts'

/** New entries per real second above which a viewer can no longer follow individual ones. */
const BURST_ENTRIES_PER_SECOND = 30
const WINDOW_MS = 1000
/** Capacity of a moment's event buffer. If it holds fewer events, none have been dropped. */
const EVENT_BUFFER_SIZE = 500

/** Returns whether entries are being appended too fast to follow individually, judging by the events up to `at`. */
export function isWriteBurst(
  events: readonly TraceEvent[],
  at: number,
  time: { viewMs(at: number): number; atViewMs(ms: number): number },
): boolean {
  const now = time.viewMs(at)
  const since = time.atViewMs(now - WINDOW_MS)
  let appended = 0
  let span = WINDOW_MS
  for (let i = events.length - 1; i >= 0; i--) {
    const event = events[i]
    if (event === undefined || event.at < since) break
    if (event.kind === 'appended' && event.own) appended += event.last - event.first + 1
    if (i === 0 && events.length >= EVENT_BUFFER_SIZE) span = Math.max(1, now - time.viewMs(event.at))
  }
  return appended > BURST_ENTRIES_PER_SECOND / 3 && (appended * WINDOW_MS) / span > BURST_ENTRIES_PER_SECOND
}
