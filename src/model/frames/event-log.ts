import { isRemoteClientName } from '../input/client-name.ts'
import { isKeyRequest, isMembershipRequest } from '../input/client-request.ts'
import type { Name } from '../name.ts'
import type { TraceEvent } from '../events/trace.ts'
import type { RaftRole } from '../raft-state.ts'
import type { Input } from '../input/input.ts'
import type { SimMicros } from '../position.ts'

/**
 * An event that is kept for the whole run, however old: a server log line, or a membership request and its result.
 */
export type EventLogEntry = Extract<
  TraceEvent,
  { readonly kind: 'log-line' | 'member-change-rejected' | 'client-sent' | 'client-done' }
>

export function belongsInEventLog(event: TraceEvent): event is EventLogEntry {
  switch (event.kind) {
    case 'log-line':
    case 'member-change-rejected':
      return true
    case 'client-sent':
    case 'client-done':
      // A remote client's txns and keep-alives would evict the membership requests.
      return isRemoteClientName(event.client) ? isMembershipRequest(event.what) : !isKeyRequest(event.what)
    default:
      return false
  }
}

/** The number of log lines kept per member, and of all other events combined. */
const MAX_PER_SOURCE = 600

/**
 * Keeps the newest events per member, so that a noisy server cannot evict other members' lines or membership requests.
 */
export function trimEventLog(events: readonly EventLogEntry[]): readonly EventLogEntry[] {
  const counts = new Map<Name | null, number>()
  const isKept = (event: EventLogEntry): boolean => {
    const source = event.kind === 'log-line' ? event.member : null
    const count = (counts.get(source) ?? 0) + 1
    counts.set(source, count)
    return count <= MAX_PER_SOURCE
  }
  return events.toReversed().filter(isKept).reverse()
}

/**
 * A marker on the timeline of a run. Markers are in trace order and stay few and small, however long the run
 * is.
 */
export type TimelineMarker = { readonly id: number; readonly at: SimMicros; readonly seq: number } & (
  | {
      readonly kind: 'lane'
      readonly member: Name
      readonly role: RaftRole
      readonly term: number
      readonly status: 'running' | 'paused' | 'down'
    }
  | { readonly kind: 'elected'; readonly member: Name; readonly term: number }
  | { readonly kind: 'action'; readonly input: Input }
  /** The cluster lost its quorum, or regained it. */
  | { readonly kind: 'quorum'; readonly isLost: boolean }
  /** Members rotated their WAL or saved a snapshot. One marker stands for all that do so at about the same time. */
  | { readonly kind: 'wal-file' }
  /** A member exited with a fatal error. `text` is its last log line. */
  | { readonly kind: 'fatal-exit'; readonly member: Name; readonly text: string }
)
