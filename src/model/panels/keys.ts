import type { WatchRequest } from '../input/client-request.ts'
import type { Name } from '../name.ts'
import type { TermAndIndex } from '../raft-state.ts'
import type { SimMicros, Pos } from '../position.ts'
import type { ReplyStatus } from '../events/clients.ts'
import type { ObjectRevision } from '../application.ts'

/**
 * A query for the first keys with a prefix on one member. Keys are binary strings (one UTF-16 code unit per byte), so
 * they can hold any bytes and sort correctly.
 */
export interface KeysPanelQuery {
  readonly about: 'keys'
  readonly member: Name
  /** Only keys with this prefix are included. */
  readonly prefix: string
  /** The revision at which to read every key, or 0 for the current one. */
  readonly read: number
  /** The selected key, which is returned even if it is not among the rows. */
  readonly key: string | null
  /** Whether to list an application's background keys. */
  readonly showsBackground?: boolean
  /** Whether to return the bytes of the selected key's value even if it is masked, as a Secret is. */
  readonly isRaw?: boolean
}

export interface KeysPanelResponse {
  /** The key space, or null if the member is down and so has no in-memory index. */
  readonly space: KeySpaceView | null
}

export interface KeySpaceView {
  readonly revision: number
  /** The number of keys with the prefix, including deleted keys whose history is not yet compacted. */
  readonly keys: number
  /** The number of background keys with the prefix. `keys` includes them only if they are listed. */
  readonly background: number
  /** The name of the application that uses the store. */
  readonly application?: string | undefined
  readonly rows: readonly KeyRow[]
  /** The revision at which keys were read, and etcd's error if that read fails. */
  readonly read: { readonly revision: number; readonly error: string | null }
  readonly selected: KeyRow | null
  readonly leases: readonly LeaseView[]
  /** The number of leases that are not listed. */
  readonly moreLeases: number
  /** The watchers on all members, since revisions are the same on each. */
  readonly watchers: readonly WatcherView[]
}

/** The leases of each running member, by name, and the watchers on all members. */
export interface LeasesAndWatchers {
  readonly leases: Readonly<Partial<Record<Name, readonly LeaseView[]>>>
  readonly watchers: readonly WatcherView[]
}

export interface KeyRow {
  readonly key: string
  /** The key's value at the read revision. Null if it did not exist then or the read failed. */
  readonly read: KeyValueView | null
  /** The revision of the key's last tombstone up to the read revision, or null. */
  readonly deletedAt: number | null
}

export interface KeyValueView {
  /** The start of the value. Empty if it is masked, unless the query is raw. */
  readonly value: Uint8Array
  /** Set for a stored object (`maskStoredValue`). `object` describes it, if a codec knows its key. */
  readonly isMasked?: true
  readonly object?: ObjectRevision | undefined
  readonly valueBytes: number
  readonly create: number
  readonly mod: number
  readonly version: number
  /** The attached lease's ID in hex, or '0' for none. */
  readonly lease: string
  /** The log entry that wrote the value. Its index is 0 if it is unknown. */
  readonly entry: TermAndIndex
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
