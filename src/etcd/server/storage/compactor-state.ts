import type { Id64 } from '../../../base/id64.ts'
import type { SimMicros } from '../../../model/position.ts'

/** Where a process stands with the compactions that it asks for by itself. */
export interface CompactorState {
  /** Periodic: the revision at each turn, oldest first. */
  readonly revisions: readonly number[]
  readonly lastSuccess: SimMicros
  /** The whole first period has passed. */
  readonly begun: boolean
  /** Revision: the last one that was compacted. */
  readonly previous: number
  /** Under way: the entry's id and the revision. */
  readonly asked: { readonly id: Id64; readonly revision: number } | null
}

export const NO_COMPACTOR: CompactorState = {
  revisions: [],
  lastSuccess: 0,
  begun: false,
  previous: 0,
  asked: null,
}
