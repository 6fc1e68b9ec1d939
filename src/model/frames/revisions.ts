import { toBinaryString, encodeUtf8 } from '../../base/bytes.ts'
import type { Name } from '../name.ts'
import type { SimMicros } from '../position.ts'
import type { ObjectRequest, ObjectRevision } from '../application.ts'

/** The most items of each kind that a `RevisionsView` lists. */
export const REVISION_LIMITS = {
  columns: 16,
  rowsPerColumn: 3,
  lanes: 8,
  watches: 6,
  events: 4,
  background: 5,
} as const

/** The error with which etcd refuses a read or a watch before the compaction revision. */
export const COMPACTED_ERROR = 'etcdserver: mvcc: required revision has been compacted'

/** The part of the history that the user wants to see. Without one, a `RevisionsView` follows the newest writes. */
export interface RevisionsCursor {
  /** A key that must have a lane, as a binary string. */
  readonly key?: string | undefined
  /** A revision that must be among the columns. */
  readonly revision?: number | undefined
}

/** Returns the cursor that gives a lane to a key, which a story names as text. */
export function getKeyCursor(key: string | null): RevisionsCursor {
  return key === null ? {} : { key: toBinaryString(encodeUtf8(key)) }
}

/** A window on a member's key history, for the revisions close-up. Keys and values are formatted as in `StorageView`. */
export interface RevisionsView {
  /** The store's current revision, and the compaction revision or 0. */
  readonly revision: number
  readonly compacted: number
  /** Consecutive revisions of those that still have rows, oldest first. */
  readonly columns: readonly { readonly main: number; readonly rowCount: number }[]
  /** The number of rows before and after the columns. */
  readonly olderRows: number
  readonly newerRows: number
  /** In revision order: the first rows of each column, and every row that gives a lane a value within the columns. */
  readonly rows: readonly RevisionRow[]
  /** The keys that deserve a lane, the most important first. While the member is down, those that a restart will index. */
  readonly lanes: readonly KeyLane[]
  /** The number of keys, including deleted ones that are not compacted yet. */
  readonly keyCount: number
  readonly watches: readonly RevisionWatch[]
  readonly request: RevisionRequest | null
  /**
   * Set if an application uses the store. Then there are no `watches` and no `request`, and writes in the background
   * have no column: `rows` has the last few of them after each column.
   */
  readonly application?: ApplicationView
}

/** An application's traffic with any member, about objects that are not in the background. */
export interface ApplicationView {
  /** The name of its codec and its picture. */
  readonly name: string
  /** The last write that this member has applied, or the last response that `isResponseShown`. */
  readonly latest: Exchange | null
  /** The newest request that has no response yet. */
  readonly waiting: ObjectRequest | null
}

export interface Exchange {
  /** The ID and the time of its trace event. */
  readonly id: number
  readonly at: SimMicros
  /** The revision that it wrote, or 0. */
  readonly revision: number
  /** Null for a write that was not a guarded transaction. */
  readonly request: ObjectRequest | null
}

export interface RevisionRow {
  readonly main: number
  readonly sub: number
  readonly key: string
  /** Null for a tombstone, whose version and create revision are 0. */
  readonly value: string | null
  readonly version: number
  readonly createRevision: number
  /** The log entry that made the revision. Both are 0 if it is unknown. */
  readonly index: number
  readonly term: number
  /** Whether the row is in the file, and not only in the backend's open transaction. */
  readonly isCommitted: boolean
  /** False if a compaction has removed the revision from the key index, but has not reached its row yet. */
  readonly isIndexed: boolean
  /** Set for an application's object. */
  readonly object?: ObjectRevision | undefined
}

export interface KeyLane {
  readonly key: string
  /** The create revision of the key's oldest generation. */
  readonly since: number
  /** The lease of its current value. `expiresAt` is null except on the leader, which alone tracks expiry. */
  readonly lease: { readonly ttlMicros: SimMicros; readonly expiresAt: SimMicros | null } | null
}

/** The keys of a request: the first, as the client named it, and those of the lanes that are in its range. */
interface RequestedKeys {
  readonly request: number
  readonly client: Name
  readonly key: string
  readonly lanes: readonly string[]
}

export interface RevisionWatch extends RequestedKeys {
  /** The last revision that the watch has no more events for. */
  readonly position: number
  /** The last events that it was sent, oldest first. */
  readonly events: readonly Pick<RevisionRow, 'main' | 'key' | 'value'>[]
}

/** The user's latest request, if it is a read that this member has just served, or was refused for its revision. */
export interface RevisionRequest extends RequestedKeys {
  readonly verb: 'get' | 'watch' | 'compaction'
  readonly revision: number
  /** etcd's error message, or null. */
  readonly error: string | null
}

/** Returns whether a view has the values at a revision. */
export function isRevisionListed(
  { columns, olderRows, newerRows }: RevisionsView,
  revision: number,
): boolean {
  const [first, last] = [columns[0]?.main ?? 0, columns.at(-1)?.main ?? 0]
  return (olderRows === 0 || first <= revision) && (newerRows === 0 || revision <= last)
}
