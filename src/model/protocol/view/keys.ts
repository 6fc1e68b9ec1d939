import type { WatchRequest } from '../../input/client-request.ts'
import type { Name } from '../../input/input.ts'
import type { SimMicros } from '../../position.ts'
import type { ReplyStatus } from '../../events/trace.ts'

/**
 * A query for a window of one member's key space: a range of keys as rows, and a range of revisions as columns. Keys
 * are binary strings (one UTF-16 code unit per byte), so they can hold any bytes and sort correctly.
 */
export interface KeysPanelQuery {
  readonly about: 'keys'
  readonly member: Name
  /** Only keys with this prefix are included. */
  readonly prefix: string
  /** The 0-based index of the first key to return; `rows` is the number of keys. */
  readonly first: number
  readonly rows: number
  /** The number of columns that fit on screen. */
  readonly columns: number
  /** Revisions per column, or 0 to fit all revisions. */
  readonly per: number
  /** The revision of the first column, or null to put the newest revision in the last column. */
  readonly from: number | null
  /** The revision at which to read every key, or 0 for the current one. */
  readonly read: number
  /** The selected key, which is returned even if it is outside the requested rows. */
  readonly key: string | null
}

export interface KeysPanelResponse {
  /** The key space, or null if the member is down and so has no in-memory index. */
  readonly space: KeySpaceView | null
}

export interface KeySpaceView {
  readonly revision: number
  /** The compact revision, below which reads fail. -1 before the first compaction. */
  readonly compactRevision: number
  /** The number of keys with the prefix, including deleted keys whose history is not yet compacted. */
  readonly keys: number
  /** The index of the first of `rows` among all matching keys. */
  readonly first: number
  readonly rows: readonly KeyHistoryLane[]
  readonly columns: RevisionColumnScale
  /** The revision at which keys were read, and etcd's error if that read fails. */
  readonly read: { readonly revision: number; readonly error: string | null }
  readonly selected: { readonly rank: number; readonly lane: KeyHistoryLane } | null
  readonly leases: readonly LeaseView[]
  /** The number of leases that are not listed. */
  readonly moreLeases: number
  /** Whether this member tracks lease expiry, which only the leader does. */
  readonly countsLeases: boolean
  /** The watchers on all members, since revisions are the same on each. */
  readonly watchers: readonly WatcherView[]
}

/** Equal-width columns of revisions: column c covers `per` revisions starting at `from + c * per`. */
export interface RevisionColumnScale {
  readonly from: number
  readonly per: number
  readonly count: number
  /** For each column, the term of the entry that created its last revision, or 0 if unknown. */
  readonly terms: readonly number[]
}

export interface KeyHistoryLane {
  readonly key: string
  /** The key's generations that overlap the window, oldest first. */
  readonly generations: readonly KeyGenerationView[]
  /** The key's changes in column order, with at most one marker per column. */
  readonly markers: readonly KeyChangeMarker[]
  /** The key's value at the read revision. Null if it did not exist then or the read failed. */
  readonly read: KeyValueView | null
}

/**
 * One lifetime of a key, from its creation to its tombstone (`ended` is null while it exists). Not clipped to the
 * window.
 */
export interface KeyGenerationView {
  readonly created: number
  readonly ended: number | null
  /** The number of early versions removed by compaction. */
  readonly compacted: number
}

export type KeyChangeMarker =
  | ({ readonly kind: 'put'; readonly column: number } & KeyChangeView & KeyValueView)
  | ({ readonly kind: 'delete'; readonly column: number } & KeyChangeView)
  /** Several changes that share a column, merged into one marker. */
  | {
      readonly kind: 'fold'
      readonly column: number
      readonly first: number
      readonly last: number
      readonly puts: number
      readonly deletes: number
      readonly term: number
    }

interface KeyChangeView {
  readonly revision: number
  readonly sub: number
  /** The index of the log entry that made the change, or 0 if unknown. */
  readonly index: number
  readonly term: number
}

export interface KeyValueView {
  /** The first 256 bytes of the value, at most. */
  readonly value: Uint8Array
  readonly valueBytes: number
  readonly create: number
  readonly mod: number
  readonly version: number
  /** The attached lease's ID in hex, or '0' for none. */
  readonly lease: string
}

export interface LeaseView {
  /** The lease ID in hex. */
  readonly id: string
  /** The granted TTL in seconds. */
  readonly ttl: number
  /** The simulated time at which the lease expires, or null on a member that does not track expiry. */
  readonly expiry: SimMicros | null
  /** Up to 8 of the keys attached to the lease. */
  readonly keys: readonly string[]
  readonly keyCount: number
}

export interface WatcherView {
  readonly request: number
  readonly client: Name
  readonly member: Name
  readonly what: WatchRequest
  /** The next revision to send to the watcher, or null if it is not registered on any member. */
  readonly next: number | null
  readonly synced: boolean
  /** The number of responses that the client has received. */
  readonly responseCount: number
  /** The most recent events received, oldest first, such as `PUT color red` or `DELETE color`. */
  readonly changes: readonly string[]
  readonly state: 'waiting' | ReplyStatus
  /** The compact revision that canceled the watch, or 0 if compaction did not cancel it. */
  readonly compactRevision: number
  readonly text: string
}
