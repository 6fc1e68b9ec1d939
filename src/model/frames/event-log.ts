import type { Name } from '../name.ts'
import type { TraceEvent, TraceEventOf } from '../events/trace.ts'
import type { RaftRole } from '../raft-state.ts'
import type { Input } from '../input/input.ts'
import type { SimMicros } from '../position.ts'

/** An event that is kept for the whole run, however old: a server log line. */
export type EventLogEntry = TraceEventOf<'log-line'>

export function belongsInEventLog(event: TraceEvent): event is EventLogEntry {
  return event.kind === 'log-line'
}

const MAX_LINES_PER_MEMBER = 600

/** Keeps the newest lines per member, so that a noisy server cannot evict those of the others. */
export function trimEventLog(events: readonly EventLogEntry[]): readonly EventLogEntry[] {
  const counts = new Map<Name, number>()
  const isKept = ({ member }: EventLogEntry): boolean => {
    const count = (counts.get(member) ?? 0) + 1
    counts.set(member, count)
    return count <= MAX_LINES_PER_MEMBER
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
  | { readonly kind: 'action'; readonly input: Input }
  /** The cluster lost its quorum, or regained it. */
  | { readonly kind: 'quorum'; readonly isLost: boolean }
  /** A member exited with a fatal error. `text` is its last log line. */
  | { readonly kind: 'fatal-exit'; readonly member: Name; readonly text: string }
)
