import type { RuleCause, RuleDecidedEvent } from './own-rules.ts'
import type { SimMicros } from '../position.ts'
import type { RunLevelEvent } from './run-events.ts'
import type { ClientEvent } from './clients.ts'
import type { DiskEvent } from './disks.ts'
import type { StorageDetailEvent } from './storage.ts'
import type { ElectionEvent } from './elections.ts'
import type { KeySpaceEvent } from './key-space.ts'
import type { ReplicationEvent } from './replication.ts'
import type { MembershipEvent } from './membership.ts'
import type { NetworkEvent } from './network.ts'
import type { ProcessLifecycleEvent } from './processes.ts'

/**
 * One event in a run's trace. Captions, why-cards, animation, checkers and the trace hash all consume
 * these.
 */
export type TraceEvent = TraceEventHeader & TraceEventData

export interface TraceEventHeader extends RuleCause {
  /** The event's sequence number in the run, starting at 0, without gaps. */
  readonly id: number
  /** With `seq`, the position of the simulation step that emitted the event. All events of a step share it. */
  readonly at: SimMicros
  readonly seq: number
  /** The `id` of the event that caused this one, or -1 for none. Always less than `id`. */
  readonly cause: number
}

export type TraceEventData =
  | ProcessLifecycleEvent
  | NetworkEvent
  | ElectionEvent
  | ReplicationEvent
  | DiskEvent
  | StorageDetailEvent
  | KeySpaceEvent
  | MembershipEvent
  | ClientEvent
  | RuleDecidedEvent
  | RunLevelEvent

export type TraceEventKind = TraceEventData['kind']
export type TraceEventOf<K extends TraceEventKind> = Extract<TraceEvent, { readonly kind: K }>
