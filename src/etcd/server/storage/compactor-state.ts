import type { Id64 } from '../../../base/id64.ts'
import type { SimMicros } from '../../../model/position.ts'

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
