import type { Name } from '../name.ts'
import type { SimMicros } from '../position.ts'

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
  /** The most recent events received, oldest first, such as `PUT city oslo` or `DELETE city`. */
  readonly changes: readonly string[]
}
