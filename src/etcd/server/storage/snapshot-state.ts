import type { Id64 } from '../../../base/id64.ts'
import type { Message, Snapshot } from '../../pb/raftpb.ts'
import type { SimMicros } from '../../../model/position.ts'

/**
 * A snapshot being sent to a member. It blocks log compaction until `until`, which is null while the transfer is in
 * progress.
 */
interface OutgoingSnapshot {
  readonly to: Id64
  readonly index: number
  readonly until: SimMicros | null
}

/** A server's snapshot bookkeeping: the last snapshot, and those being written or sent. */
export interface SnapshotBookkeeping {
  /** Index of the last snapshot that was taken or restored. */
  readonly last: number
  /** The applied index at the last compaction of the in-memory log. */
  readonly compactedAt: number
  /** True if the next snapshot must be taken immediately. */
  readonly forced: boolean
  /**
   * Snapshots whose files are being written, oldest first. Each becomes durable when the `snapshot-written` timer
   * fires.
   */
  readonly writing: readonly Snapshot[]
  readonly sending: readonly OutgoingSnapshot[]
  /** Outgoing MsgSnap messages waiting to be merged with the applied state. */
  readonly toMerge: readonly Message[]
}

export function initialSnapshotBookkeeping(last: number): SnapshotBookkeeping {
  return { last, compactedAt: last, forced: false, writing: [], sending: [], toMerge: [] }
}

/** The state of a member's auto-compactor. */
export interface CompactorState {
  /** In periodic mode, the store's revision at each check, oldest first. */
  readonly revisions: readonly number[]
  readonly lastSuccess: SimMicros
  /** True once the first full retention period has passed. */
  readonly firstPeriodElapsed: boolean
  /** In revision mode, the last revision that was compacted. */
  readonly lastCompactedRevision: number
  /** The request ID and revision of the compaction in flight, or null. */
  readonly inFlight: { readonly id: Id64; readonly revision: number } | null
}

export const INITIAL_COMPACTOR_STATE: CompactorState = {
  revisions: [],
  lastSuccess: 0,
  firstPeriodElapsed: false,
  lastCompactedRevision: 0,
  inFlight: null,
}
