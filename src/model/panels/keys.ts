import type { Name } from '../name.ts'
import type { TermAndIndex } from '../raft-state.ts'
import type { SimMicros, Pos } from '../position.ts'

/** The leases of each running member, by name, and the watchers on all members. */
export interface LeasesAndWatchers {
  readonly leases: Readonly<Partial<Record<Name, readonly LeaseView[]>>>
  readonly watchers: readonly WatcherView[]
}

export interface LeaseView {
  /** The granted TTL in seconds. */
  readonly ttl: number
  /** The simulated time at which the lease expires, or null on a member that does not track expiry. */
  readonly expiry: SimMicros | null
  /** Up to 8 of the keys attached to the lease. */
  readonly keys: readonly string[]
}

export interface WatcherView {
  readonly request: number
  /** The most recent events received, oldest first, such as `PUT color red` or `DELETE color`. */
  readonly changes: readonly string[]
}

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
