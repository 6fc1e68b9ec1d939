import type { Input } from '../input/input.ts'
import type { Name } from '../name.ts'
import type { SimMicros } from '../position.ts'
import type { RaftRole } from '../raft-state.ts'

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
