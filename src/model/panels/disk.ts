import type { TermAndIndex } from '../raft-state.ts'
import type { Name } from '../name.ts'
import type { StorageSetting } from '../recording/config.ts'
import type { SimMicros } from '../position.ts'
import type { WalRecordDetails, WalSegmentRecords } from './bytes.ts'

/** The Disk panel's query: a member's data dir, and one selected file or record. */
export interface DiskPanelQuery {
  readonly about: 'disk'
  readonly member: Name
  /** The selected record or file, or null. */
  readonly selected: DiskPanelSelection | null
}

export type DiskPanelSelection =
  | { readonly path: string; readonly offset: number | null }
  /** Selects the last WAL record for the given entry. */
  | { readonly index: number; readonly term: number }

export interface DiskFilesView {
  /** The files, sorted by path. */
  readonly files: readonly DiskFileInfo[]
  /** The selected WAL segment, or else the newest. Null if there is none. */
  readonly segment: WalSegmentRecords | null
  readonly card: DiskFileDetails | null
  /** The cluster's storage limits at this moment. */
  readonly limits: Readonly<Record<StorageSetting, number>>
  readonly fsyncMicros: SimMicros
  /** The names of the saved copies of this data dir. */
  readonly copies: readonly string[]
  /** Whether a backup exists to restore from. */
  readonly backup: boolean
  /** The fatal log line of the last process, if that is why the member is down. Otherwise null. */
  readonly fatalError: { readonly text: string; readonly event: number } | null
}

export interface DiskFileInfo {
  readonly path: string
  /** The number of bytes written. */
  readonly bytes: number
  /** The size that a directory listing shows, including preallocated space. */
  readonly size: number
  /** The number of bytes that would survive a power failure. */
  readonly durableBytes: number
  readonly why: DataDirFileRole
}

/** The role of a file in a data dir, which explains why it is kept. */
export type DataDirFileRole =
  /** The active WAL segment, which receives new writes. */
  | { readonly kind: 'tail' }
  /** A segment that holds entries after the last snapshot, at index `since` (0 if there is none). */
  | { readonly kind: 'needed'; readonly since: number }
  /**
   * A segment that is no longer needed. It is either removed at the next purge or retained as one of `maxFiles` (0
   * keeps all).
   */
  | {
      readonly kind: 'released'
      readonly willBePurged: boolean
      readonly purgeAt: SimMicros | null
      readonly maxFiles: number
    }
  /** For a member that is down, whether the next start will read this segment. */
  | { readonly kind: 'read' }
  | { readonly kind: 'unread' }
  /** A preallocated file that will become segment `seq`. */
  | { readonly kind: 'ready'; readonly seq: number }
  | { readonly kind: 'snapshot'; readonly at: TermAndIndex }
  /** An older snapshot. It is either removed at the next purge or retained as one of `maxFiles` (0 keeps all). */
  | {
      readonly kind: 'old-snapshot'
      readonly at: TermAndIndex
      readonly willBePurged: boolean
      readonly purgeAt: SimMicros | null
      readonly maxFiles: number
    }
  /** A snapshot that is being written and is not yet recorded in the WAL. */
  | { readonly kind: 'saving'; readonly at: TermAndIndex }
  | { readonly kind: 'db' }
  /** A db snapshot received from the leader and not yet applied. */
  | { readonly kind: 'received'; readonly index: number }
  /** A file left behind by a WAL repair or by an unreadable snapshot. */
  | { readonly kind: 'broken' }
  | { readonly kind: 'other' }

export type DiskFileDetails =
  | { readonly kind: 'record'; readonly record: WalRecordDetails }
  | { readonly kind: 'snap'; readonly path: string; readonly snap: SnapFileDetails }
  | { readonly kind: 'db'; readonly path: string; readonly db: DbFileDetails }

export interface SnapFileDetails {
  readonly bytes: number
  readonly crc: string
  /** The snapshotter's error for this file, or null if it is valid. */
  readonly error: string | null
  readonly at: TermAndIndex
  readonly voters: readonly Name[]
  readonly learners: readonly Name[]
  /** The size in bytes of the v2 store's JSON. */
  readonly dataBytes: number
  /** The first bytes of the file. */
  readonly head: Uint8Array
}

export interface DbFileDetails {
  readonly bytes: number
  /** bbolt's error on opening the file, or null if it opens. */
  readonly error: string | null
  readonly pageSize: number
  readonly txid: number
  readonly pages: { readonly highWater: number; readonly used: number; readonly free: number }
  readonly consistentIndex: number
  /** The applied index of the running process, or null if the member is down. */
  readonly applied: number | null
  readonly revision: number
  /** The row count of each bucket, sorted by name. */
  readonly buckets: readonly { readonly name: string; readonly rows: number }[]
}

/** A query that exports data dirs as a zip file that a real etcd can boot from. */
export interface DataDirExportQuery {
  readonly about: 'data-dir'
  /** The member to export, or null for all members. */
  readonly member: Name | null
}

export interface DataDirExportView {
  readonly zip: Uint8Array
  readonly name: string
  /** One start command per member, to run in the directory where the zip was extracted. */
  readonly commands: readonly string[]
  /** The members that the zip lacks, because they have no files. */
  readonly withoutFiles: readonly Name[]
}
