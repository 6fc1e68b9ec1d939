import type { Name } from '../name.ts'
import type { TermAndIndex } from '../raft-state.ts'
import type { Pos } from '../position.ts'

/**
 * One stage in the life of a write. A write that does not reach a db ends with `unlogged` (no leader appended it),
 * `replaced` (another entry was committed at its index) or `pending` (neither happens without further inputs).
 */
export interface WriteStage {
  readonly stage:
    | 'sent'
    | 'appended'
    | 'synced'
    | 'acknowledged'
    | 'committed'
    | 'applied'
    | 'answered'
    | 'failed'
    | 'stored'
    | 'unlogged'
    | 'replaced'
    | 'pending'
  /** The step in which it happened. */
  readonly pos: Pos
  /** The member where it happened, or the one that the client sent the write to. */
  readonly member: Name
  /** The write's log entry, or null before there is one. */
  readonly entry: TermAndIndex | null
  /** For `applied`, the revision that the write created, if any. */
  readonly revision?: number
}
