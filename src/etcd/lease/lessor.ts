import { defined } from '../../base/assert.ts'
import { ID_NONE, type Id64 } from '../../base/id64.ts'

/** Simulated time in microseconds, from the host's clock. */
type Micros = number

export interface Lease {
  readonly id: Id64
  /** The granted TTL in seconds. */
  readonly ttl: number
  /** When the lease expires, or null if this member is not the primary. Leases expire only on the leader. */
  readonly expiry: Micros | null
  /** The attached keys, as byte strings with one UTF-16 code unit per byte. */
  readonly keys: ReadonlySet<string>
}

/** An expired lease. `isRetry` is true if its revocation was already proposed but has not been applied. */
export interface ExpiredLease {
  readonly lease: Lease
  readonly isRetry: boolean
}

export type LeaseError = 'ErrLeaseNotFound' | 'ErrLeaseExists' | 'ErrLeaseTTLTooLarge'

const MAX_TTL_SECONDS = 9_000_000_000
/** Maximum leases to revoke per pass of the expiry loop. etcd's limit is 1000 per second. */
const MAX_REVOKES_PER_PASS = 500
/** With this many leases or more, a new leader spreads their expiry times to at most 750 per second. */
const SMOOTHING_THRESHOLD = 1000
const SMOOTH_RATE = 750

/**
 * A member's leases (etcd's `lessor`). Every member tracks leases and their keys through the log, but only the leader
 * tracks expiry and proposes revocations. Lease checkpoints are not modeled; 3.4 disables them.
 * Invariant: a key is attached to at most one lease.
 */
export class Lessor {
  minTtl: number
  /** Leases by ID. Every change replaces the map instead of mutating it. */
  leases: ReadonlyMap<Id64, Lease> = new Map()
  private owners: ReadonlyMap<string, Id64> = new Map()
  /** When each lease's revocation was last proposed. */
  private revoking: ReadonlyMap<Id64, Micros> = new Map()
  private primary = false

  /** `minTtl` is in seconds. Shorter TTLs are raised to it. */
  constructor(minTtl: number) {
    this.minTtl = minTtl
  }

  /** Returns a copy that shares all its maps, which is safe because they are never mutated. */
  clone(): Lessor {
    const copy = new Lessor(this.minTtl)
    copy.leases = this.leases
    copy.owners = this.owners
    copy.revoking = this.revoking
    copy.primary = this.primary
    return copy
  }

  get size(): number {
    return this.leases.size
  }

  get isPrimary(): boolean {
    return this.primary
  }

  /** All leases, sorted by ID. */
  get all(): readonly Lease[] {
    return [...this.leases.values()].sort((a, b) => (a.id < b.id ? -1 : 1))
  }

  lookup(id: Id64): Lease | undefined {
    return this.leases.get(id)
  }

  /** Checks whether a lease has expired but has not been revoked yet. */
  isExpired(id: Id64, now: Micros): boolean {
    const expiry = this.leases.get(id)?.expiry ?? null
    return expiry !== null && expiry <= now
  }

  /** Returns the ID of the lease that a key is attached to, or ID_NONE. */
  leaseOfKey(key: string): Id64 {
    return this.owners.get(key) ?? ID_NONE
  }

  /** Replaces all state with the leases and key attachments from a backend. */
  restore(
    leases: readonly { readonly id: Id64; readonly ttl: number }[],
    owners: Iterable<readonly [key: string, owner: Id64]>,
  ): void {
    this.leases = new Map()
    this.revoking = new Map()
    for (const { id, ttl } of leases) this.grant(id, ttl, 0)
    const keys = new Map([...this.leases.keys()].map((id) => [id, new Set<string>()]))
    const known = new Map<string, Id64>()
    for (const [key, owner] of owners) {
      const own = keys.get(owner)
      if (own === undefined) continue
      own.add(key)
      known.set(key, owner)
    }
    this.owners = known
    this.leases = new Map(
      [...this.leases].map(([id, lease]) => [id, { ...lease, keys: keys.get(id) ?? lease.keys }]),
    )
  }

  grant(id: Id64, ttl: number, now: Micros): Lease | LeaseError {
    if (id === ID_NONE) return 'ErrLeaseNotFound'
    if (ttl > MAX_TTL_SECONDS) return 'ErrLeaseTTLTooLarge'
    if (this.leases.has(id)) return 'ErrLeaseExists'
    const seconds = Math.max(ttl, this.minTtl)
    const expiry = this.primary ? now + seconds * 1_000_000 : null
    const lease: Lease = { id, ttl: seconds, expiry, keys: new Set() }
    this.leases = new Map(this.leases).set(id, lease)
    return lease
  }

  /** Removes a lease and returns its keys, sorted, for the caller to delete. Returns null if there is no such lease. */
  revoke(id: Id64): readonly string[] | null {
    const lease = this.leases.get(id)
    if (lease === undefined) return null
    this.leases = without(this.leases, id)
    this.revoking = without(this.revoking, id)
    const owners = new Map(this.owners)
    for (const key of lease.keys) owners.delete(key)
    this.owners = owners
    return [...lease.keys].sort((a, b) => (a < b ? -1 : a > b ? 1 : 0))
  }

  /** Attaches a key to a lease, detaching it from any other. ID_NONE only detaches it. */
  attach(key: string, id: Id64): void {
    const before = this.leaseOfKey(key)
    if (before === id) return
    if (before !== ID_NONE) {
      const lease = defined(this.leases.get(before), 'an attached key’s lease exists')
      this.leases = new Map(this.leases).set(before, { ...lease, keys: withoutKey(lease.keys, key) })
      this.owners = without(this.owners, key)
    }
    const lease = this.leases.get(id)
    if (id === ID_NONE || lease === undefined) return
    this.leases = new Map(this.leases).set(id, { ...lease, keys: new Set(lease.keys).add(key) })
    this.owners = new Map(this.owners).set(key, id)
  }

  /**
   * Resets a lease to its full TTL and returns that in seconds, or null if there is no such lease. Call it only on the
   * primary.
   */
  renew(id: Id64, now: Micros): number | null {
    const lease = this.leases.get(id)
    if (lease === undefined) return null
    this.leases = new Map(this.leases).set(id, { ...lease, expiry: now + lease.ttl * 1_000_000 })
    this.revoking = without(this.revoking, id)
    return lease.ttl
  }

  /**
   * Makes this lessor the primary. Every lease gets its full TTL plus `extend`, which covers renewals that only the old
   * leader saw.
   */
  promote(now: Micros, extend: Micros): void {
    this.primary = true
    const leases = new Map<Id64, Lease>()
    const byTtl = this.all.toSorted((a, b) => a.ttl - b.ttl)
    // This matches the rate of etcd's smoothing, but not its one-second windows.
    const spread = byTtl.length >= SMOOTHING_THRESHOLD ? Math.floor(1_000_000 / SMOOTH_RATE) : 0
    for (const [i, lease] of byTtl.entries()) {
      leases.set(lease.id, { ...lease, expiry: now + extend + lease.ttl * 1_000_000 + i * spread })
    }
    this.leases = leases
  }

  demote(): void {
    this.primary = false
    this.revoking = new Map()
    this.leases = new Map([...this.leases].map(([id, lease]) => [id, { ...lease, expiry: null }]))
  }

  /**
   * Returns up to `limit` expired leases to revoke, earliest first. A lease is not returned again until `retry` has
   * passed.
   */
  takeExpired(now: Micros, limit: number, retry: Micros): readonly ExpiredLease[] {
    if (!this.primary || limit <= 0) return []
    const expired = this.all
      .filter(({ id, expiry }) => {
        const again = (this.revoking.get(id) ?? -retry) + retry
        return expiry !== null && expiry <= now && again <= now
      })
      .sort((a, b) => (a.expiry ?? 0) - (b.expiry ?? 0))
      .slice(0, Math.min(limit, MAX_REVOKES_PER_PASS))
      .map((lease) => ({ lease, isRetry: this.revoking.has(lease.id) }))
    const revoking = new Map(this.revoking)
    for (const { lease } of expired) revoking.set(lease.id, now)
    if (expired.length > 0) this.revoking = revoking
    return expired
  }
}

/** Returns a lease's remaining TTL in whole seconds, as etcd reports it. */
export function leaseRemainingSeconds(lease: Lease, now: Micros): number {
  return lease.expiry === null ? lease.ttl : Math.trunc((lease.expiry - now) / 1_000_000)
}

function without<K, V>(map: ReadonlyMap<K, V>, key: K): ReadonlyMap<K, V> {
  const rest = new Map(map)
  rest.delete(key)
  return rest
}

function withoutKey(keys: ReadonlySet<string>, key: string): ReadonlySet<string> {
  const rest = new Set(keys)
  rest.delete(key)
  return rest
}
