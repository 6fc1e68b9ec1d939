import type { EntrySummary } from '../events/entry-summary.ts'
import type { TraceEventKind } from '../events/trace.ts'
import type { ClientRequest } from '../input/client-request.ts'
import type { Name } from '../name.ts'
import type { Pos, SimMicros } from '../position.ts'
import type { RevisionsCursor, RevisionsView } from './revisions.ts'
import type { CloseUpView, View } from '../view.ts'

/** The four structures of a member. `log` and `index` are in memory, and `wal` and `db` on disk. */
export type StoragePart = 'log' | 'wal' | 'index' | 'db'

/** A member that the stage shows from the inside, and its close-up. */
export interface OpenedMember extends Pick<CloseUpView, 'kind' | 'member'> {
  readonly cursor?: RevisionsCursor
}

/** Returns the member that a view opens, or null for a view of the cluster. */
export function getOpenedMemberOfView(view: View): OpenedMember | null {
  return view.member === null ? null : view
}

/** The most items of each kind that a `StorageView` lists. Each list holds the newest, and the rest are only counted. */
export const STORAGE_LIMITS = {
  entries: 12,
  segments: 6,
  records: 24,
  rows: 16,
  text: 24,
  key: 256,
} as const

/** Returns whether a request can name a key by its text in a `StorageView`. That of a long or unprintable key is only a label. */
export function isKeyComplete(text: string): boolean {
  return !/\uFFFD|…#[\da-f]{8}$/.test(text)
}

/** The opened member's storage right after a simulation step that changed it. */
export interface StorageStep {
  readonly pos: Pos
  /** The kinds of the member's trace events in that step. */
  readonly causes: readonly TraceEventKind[]
  readonly view: StorageView
}

/**
 * One member's memory and disk, for the inside view. Its size does not depend on the amount of data. Values are printable
 * text of at most `STORAGE_LIMITS.text` characters. Keys are complete, so that a request can name them, unless they are
 * unprintable or longer than `STORAGE_LIMITS.key`. Keys that differ stay different.
 */
export interface StorageView {
  readonly member: Name
  /** Null while the member is down. */
  readonly memory: MemoryView | null
  /** `recent` while the member is down and for a few seconds after it restarts, and `past` from then on. */
  readonly restart: 'none' | 'recent' | 'past'
  /** The last index that the member knows to be committed or, while it is down, knew when it stopped. */
  readonly commit: number
  /** Whether fsync reports success without writing, so that a crash can lose more than is marked as not synced. */
  readonly ignoresFsync: boolean
  readonly wal: WalView
  /** Null if the member has no readable db file. */
  readonly db: DbView | null
  /** The key history, for the revisions close-up. Null if the member is down and has no readable db file. */
  readonly revisions: RevisionsView | null
  /** The newest `.snap` file, or null if there is none. */
  readonly snapshot: { readonly name: string; readonly index: number } | null
}

export interface MemoryView {
  /** The last entries that the Raft log holds in memory, oldest first. */
  readonly entries: readonly EntrySummary[]
  /** The index and term of the first entry in memory. Earlier ones were dropped after a snapshot. */
  readonly firstIndex: number
  readonly firstTerm: number
  readonly lastIndex: number
  readonly durable: number
  readonly applied: number
  readonly revision: number
  /** The index of the entry after which the member takes its next snapshot. */
  readonly snapshotDue: number
  /** The time of the next purge, if one is scheduled. */
  readonly purgeAt: SimMicros | null
  /** The number of keys in the key index, including deleted ones that are not compacted yet. */
  readonly keys: number
  /** The user's latest request, if it is a recent read of one key that this member has served. */
  readonly read: StorageRead | null
}

export interface StorageRead {
  readonly request: number
  readonly key: string
  /** The revision that was read. */
  readonly revision: number
  /** The key's last change up to `revision`, which may be a tombstone. Null if there is none. It is among the listed rows. */
  readonly found: { readonly main: number; readonly sub: number } | null
}

export interface WalView {
  /** The newest segments, oldest first. */
  readonly segments: readonly WalSegmentView[]
  readonly olderSegments: number
  /** The number of the oldest segments, listed or not, that the next purge deletes: those that are released, except the newest `maxSegments`. */
  readonly purgeable: number
  /** The size in bytes at which the open segment is cut. */
  readonly segmentBytes: number
  /** `--max-wals`: the number of segments that a purge keeps, or 0 for all. */
  readonly maxSegments: number
  /** The snapshot at which a restart would begin, with the name of its file. A file counts once the WAL has recorded it. */
  readonly snapshot: { readonly name: string; readonly index: number; readonly term: number } | null
  /** The last index that a restart would read back after a crash now. Null if the WAL cannot be read. */
  readonly replayEnd: number | null
}

export interface WalSegmentView {
  /** The file name, without directories. */
  readonly name: string
  readonly seq: number
  readonly index: number
  /** A `released` segment ends before the newest snapshot, so a restart does not need it and a purge may delete it. */
  readonly state: 'open' | 'closed' | 'released'
  /** The bytes written so far, synced or not. The record that fills a segment may overshoot its size. */
  readonly bytes: number
  /** The bytes that would survive a crash now. 0 until the file's name is durable. */
  readonly syncedBytes: number
  /** All of its entries in file order, of which the oldest may be folded, and any damage. */
  readonly records: readonly WalRecordView[]
}

export interface WalRecordView {
  /**
   * - `fold`: several entries in a row.
   * - `vote`: the HardState record that last changed the term or the vote, until the term has more than its first entry.
   * - `torn` and `corrupt`: unreadable bytes. A restart repairs only a torn write.
   */
  readonly type: 'entry' | 'fold' | 'vote' | 'torn' | 'corrupt'
  /** The position in its file, in bytes. */
  readonly offset: number
  /** The lowest and the last index of its entries, and their number. All are 0 if it has none. */
  readonly firstIndex: number
  readonly index: number
  readonly count: number
  /** Of a fold, its last entry's term, and whether it has others too. */
  readonly term: number
  readonly hasSeveralTerms?: boolean
  /** The contents of an `entry`, unless they cannot be decoded. Of a long key, only the end. */
  readonly entry?: Pick<EntrySummary, 'kind' | 'key' | 'value' | 'subject' | 'bytes'>
  /** The member that a `vote` is for, or null. */
  readonly vote?: Name | null
  /** Whether the record would survive a crash now. */
  readonly isSynced: boolean
  /** Whether a later record has the same or a lower index, so that a replay discards this entry. */
  readonly isOverwritten: boolean
  /** Set, in place of `isOverwritten`, if Raft has discarded this entry but a replay brings it back (etcd issue 22442). */
  readonly isResurrected?: true
}

export interface DbView {
  /** The newest rows of the `key` bucket in revision order, preceded by the row of `StorageRead.found` if it is older. */
  readonly rows: readonly DbRowView[]
  /** The number of all rows, including those that are not committed yet. */
  readonly rowCount: number
  /** The compaction revision, or 0. Earlier revisions cannot be read. */
  readonly compacted: number
  /** The index of the last entry whose effects are in the file: etcd's consistent index as of the last backend commit. */
  readonly consistentIndex: number
  /** The levels of the `key` bucket's B+tree in the file, 1 for a single leaf, and its number of leaves. */
  readonly depth: number
  readonly leafCount: number
  /** The size in bytes, as `etcdctl endpoint status` reports it. */
  readonly bytes: number
  readonly pages: DbPagesView
  readonly quota: QuotaView
}

/** etcd refuses a write if `DbView.bytes`, which includes the free pages, plus the write's cost reaches the quota. */
export interface QuotaView {
  /** `--quota-backend-bytes`, or 0 for none. */
  readonly bytes: number
  /** Whether the NOSPACE alarm is raised, for any member. */
  readonly hasAlarm: boolean
  /** The user's latest write to any member, if it was refused for lack of space, or is a put that this member has applied while the quota is near. */
  readonly write: QuotaWrite | null
}

export interface QuotaWrite {
  readonly what: ClientRequest
  /** etcd's message, or null if the write succeeded. */
  readonly error: string | null
  /** For a put that was sent to this member, the bytes that the quota charges for it. */
  readonly costBytes: number | null
}

/** A quota of up to 64 pages is near however small the file is, and a larger one once the file has a third of it. */
const NEAR_QUOTA = { bytes: 64 * 4096, files: 3 }

/** Returns whether there is a quota that can be drawn on the same scale as a file of `fileBytes`. */
export function isQuotaNear(quotaBytes: number, fileBytes: number): boolean {
  return quotaBytes > 0 && quotaBytes <= Math.max(NEAR_QUOTA.bytes, NEAR_QUOTA.files * fileBytes)
}

export interface DbRowView {
  readonly main: number
  readonly sub: number
  readonly key: string
  /** Null for a tombstone. */
  readonly value: string | null
  /** The key's version, which is 1 at the start of a generation, and 0 for a tombstone. */
  readonly version: number
  /** The log entry that made the revision. Both are 0 if it is unknown. */
  readonly index: number
  readonly term: number
  /** The row's position in the bucket, from 0. */
  readonly position: number
  /** Whether the row is in the file and synced, and not only in the backend's open transaction. */
  readonly isCommitted: boolean
  /** Whether the key index has this revision. False while the member is down, and between the two stages of a compaction. */
  readonly isIndexed: boolean
}

/** The most leaves and cells that a `DbPagesView` lists, and the most rows of a leaf that each get a slice of their own. */
export const DB_PAGE_LIMITS = { leaves: 6, cells: 64, rows: 24 } as const

/** The pages of a member's db file as of its last backend commit. Its size does not depend on the amount of data. */
export interface DbPagesView {
  /** The ID of the last transaction. Its parity says which of the two meta pages is current. */
  readonly txid: number
  /** The ID of the page that the current meta page points to: the root bucket, which lists the other buckets. */
  readonly rootPage: number
  readonly pageBytes: number
  /** The number of pages, and of those that are free or were freed by the last commit. */
  readonly count: number
  readonly freeCount: number
  /** The file in order. Each cell stands for `pagesPerCell` pages, and has their most common use. */
  readonly cells: readonly DbPageUse[]
  readonly pagesPerCell: number
  /** The rows in each cell. */
  readonly cellRows: readonly RowBytes[]
  /** The newest leaves of the `key` bucket, the leaf that a read has found, and their ancestors, in preorder. */
  readonly tree: readonly DbPageView[]
  /** The number of rows that a compaction has deleted, but that are in the file until the next commit. */
  readonly deletedRows: number
  /** The positions in `cells` whose leaves have only such rows. */
  readonly emptiedCells: readonly number[]
  /** The rows that wait in the backend's open transaction. */
  readonly pending: readonly DbSliceView[]
}

/** The bytes that rows of the `key` bucket take in the file. */
export interface RowBytes {
  /** Of each key's last row in the file, unless that is a tombstone. */
  readonly current: number
  /** Of all other rows, which a compaction can delete. */
  readonly old: number
}

/** `branch` and `leaf` pages belong to the `key` bucket, `root` pages to the root bucket, and `other` pages to the rest. */
export type DbPageUse = 'meta' | 'root' | 'branch' | 'leaf' | 'other' | 'free'

/** A page of the `key` bucket's B+tree. */
export interface DbPageView {
  /** The page ID, or 0 for an inline bucket, which is stored in the root bucket's page. */
  readonly id: number
  /** The number of file pages that it takes: 0 if it is inline, and more than 1 if it has overflow pages. */
  readonly span: number
  /** The distance from the bucket's root page. */
  readonly level: number
  /** The key under which its parent lists it, or null for the root. */
  readonly separator: RowRevision | null
  /** The leaves under it: the position of the first among all leaves, and their number. A leaf counts itself. */
  readonly firstLeaf: number
  readonly leafCount: number
  /** The bytes in use, including the page header. */
  readonly bytes: number
  /** A leaf's rows in order. Null for a branch. */
  readonly slices: readonly DbSliceView[] | null
}

export interface RowRevision {
  readonly main: number
  readonly sub: number
}

/** One row, or in a crowded leaf several small neighbors. The revision, key and value are those of the first. */
export interface DbSliceView extends RowRevision {
  /** A long key is shortened from the left. */
  readonly key: string
  /** Set if `key` is the label of a stored object, which is shortened from the right. */
  readonly isObject?: true
  /** Null for a tombstone. */
  readonly value: string | null
  readonly lastMain: number
  readonly rows: number
  readonly bytes: number
  /** Whether a compaction has deleted the rows, and the backend has not committed that yet. */
  readonly isDeleted: boolean
}
