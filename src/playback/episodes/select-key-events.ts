/** Adapts the key events of a run to the view on the stage. */
import type { KeyEvent } from '../../model/frames/episode.ts'
import type { OpenedMember } from '../../model/frames/storage.ts'
import type { TraceEvent } from '../../model/events/trace.ts'
import { adaptHoldToCloseUp } from './storage-key-events.ts'

/** Returns the key events for one view: the inside of a member, or with null the cluster. */
export function selectKeyEvents(all: readonly KeyEvent[], opened: OpenedMember | null): readonly KeyEvent[] {
  const own = all.filter(
    ({ inside }) =>
      inside === undefined ||
      (opened !== null &&
        (inside.member ?? opened.member) === opened.member &&
        (inside.onlyIn?.includes(opened.kind) ?? true)),
  )
  if (opened === null) return own
  const shown = new Set(own.map(({ inside }) => inside?.request))
  const distinct = own.filter(
    ({ event, inside }) => inside !== undefined || !isShownInside(event, opened, shown),
  )
  return distinct.flatMap((keyEvent) => {
    const { event, inside } = keyEvent
    // In the WAL, a write's record follows its request at once.
    if (opened.kind === 'wal' && event.kind === 'client-sent' && shown.has(event.request)) return []
    // A fatal exit holds in every view, so that the next write of a burst cannot cut it short.
    if (inside === undefined && event.kind === 'stopped') return keyEvent
    // A close-up has no callouts, so the cluster's decisions only need time to be read.
    if (inside === undefined)
      return { ...keyEvent, holdMs: 0, readMs: Math.max(keyEvent.readMs, keyEvent.holdMs) }
    const holdMs = adaptHoldToCloseUp(event, keyEvent.holdMs, opened.kind)
    return holdMs === null ? [] : { ...keyEvent, holdMs }
  })
}

/** Returns whether a member's storage events make a key event of the cluster redundant. They serve the requests `shown`. */
function isShownInside(
  event: TraceEvent,
  { member, kind: closeUp }: OpenedMember,
  shown: ReadonlySet<number | undefined>,
): boolean {
  switch (event.kind) {
    case 'committed':
    case 'compacted':
    case 'wal-cut':
    case 'snapshot-saved':
      return true
    case 'defragmented':
      return event.member === member
    case 'client-done':
      // A lookup does not show whether its result is current.
      if (event.what.verb === 'get' && (event.what.revision ?? 0) === 0) return false
      // The WAL shows that an entry is durable, but not what becomes of its request.
      return (
        closeUp !== 'wal' &&
        event.status === 'ok' &&
        (shown.has(event.request) || ['compaction', 'defragment'].includes(event.what.verb))
      )
    default:
      return false
  }
}
