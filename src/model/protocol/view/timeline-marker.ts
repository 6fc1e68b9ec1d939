import type { RaftRole } from '../../pb/raft-state.ts'
import type { SafetyRule } from '../../recording/config.ts'
import type { Input, Name } from '../../input/input.ts'
import type { TimelineMarkerEventKind } from '../../events/event-specs.ts'
import type { TraceEventOf } from '../../events/trace.ts'
import type { SimMicros } from '../../position.ts'

/**
 * A marker on the overview timeline of a run. Markers are in trace order and stay few and small, however long the run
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
  | { readonly kind: 'commit'; readonly member: Name; readonly index: number; readonly byUser: boolean }
  /** A notable event that the user did not cause. */
  | { readonly kind: 'notable'; readonly event: TraceEventOf<TimelineMarkerEventKind> }
  | { readonly kind: 'violation'; readonly invariant: string }
  /** The safety rules that are disabled for the whole run. */
  | { readonly kind: 'rules-off'; readonly rules: readonly SafetyRule[] }
)
