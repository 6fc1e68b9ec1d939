import type { TermAndIndex } from '../../pb/raft-state.ts'
import type { Name } from '../../input/input.ts'
import type { Pos, SimMicros } from '../../position.ts'
import type { WalRecordDetails, WalStripRecord, WalStripView } from './bytes.ts'

/** The Disk panel's query: a member's data dir, its newest WAL segments, and one selected record. */
export interface DiskPanelQuery {
  readonly about: 'disk'
  readonly member: Name
  /** How many of the newest segments to return. */
  readonly segments: number
  /** How many bytes of each segment to return, by default from its end. */
  readonly windowBytes: number
  /** Records smaller than this many bytes are merged into groups. */
  readonly foldBytes: number
  /** The start offset for each segment that the user has scrolled. */
  readonly scrolled: readonly { readonly path: string; readonly from: number }[]
  /** The selected record or file, or null. */
  readonly selected: DiskPanelSelection | null
}

export type DiskPanelSelection =
  | { readonly path: string; readonly offset: number | null }
  /** Selects the last WAL record for the given entry. */
  | { readonly index: number; readonly term: number }

export interface DiskFilesView {
  /** The name of the data dir, as in `etcd --data-dir`. */
  readonly dir: string
  readonly running: boolean
  /** The files, sorted by path. Only the newest WAL segments are included. */
  readonly files: readonly DiskFileInfo[]
  /** The number of older segments that are not included. */
  readonly olderSegments: number
  /** One strip per included segment, oldest first. */
  readonly strips: readonly WalStripView[]
  readonly card: DiskFileDetails | null
  /** Whether a WAL rotation is waiting for its fsync. */
  readonly cutting: boolean
  readonly fsyncMicros: SimMicros
  readonly full: boolean
  /** Whether fsync returns without persisting anything. */
  readonly fsyncLies: boolean
  /** Whether the next write will be torn. */
  readonly tearsNextWrite: boolean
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

/** A what-if query: what would happen if a member lost power now and then restarted. */
export interface PowerLossQuery {
  readonly about: 'power'
  readonly member: Name
}

export interface PowerLossPrediction {
  /** Whether the member is running and would first lose power. If not, it is only started. */
  readonly running: boolean
  /** The number of WAL records (and, in `lostBytes`, bytes) that are not yet fsynced. */
  readonly lostRecords: number
  readonly lostBytes: number
  /** The range of entries that would be lost, or null if there are none. */
  readonly lost: { readonly first: number; readonly last: number } | null
  /** The outcome of the restart. */
  readonly start: StartupOutcome | null
  /** The last index that the member acknowledged to its leader, or counted for itself as leader. 0 for none. */
  readonly ackedIndex: number
  /** The first acknowledged entry that would be lost, or null if all of them survive. */
  readonly firstLostAckedIndex: number | null
  /**
   * The last lost entry that is committed, and how many voters would still have it on disk. Null if no lost entry is
   * committed.
   */
  readonly committed: { readonly index: number; readonly copies: number; readonly quorum: number } | null
}

export type StartupOutcome =
  | {
      readonly kind: 'runs'
      readonly term: number
      readonly last: TermAndIndex
      readonly commit: number
      /** The index of the snapshot that startup begins from, or 0 if it replays the whole WAL. */
      readonly snapshot: number
      /** The sequence numbers of the WAL segments that startup reads. */
      readonly segments: readonly number[]
      readonly repaired: boolean
      /** Whether the data dir is empty, so that the member starts as a new one. */
      readonly fresh: boolean
    }
  | { readonly kind: 'dies'; readonly text: string }

/** A query for the record-by-record WAL replay of a member's last start, or of its next one. */
export interface WalReplayQuery {
  readonly about: 'replay'
  readonly member: Name
  readonly from: number
  readonly count: number
}

export interface WalReplayView {
  /** The position just before the start, or null if the start has not happened yet. */
  readonly before: Pos | null
  readonly total: number
  readonly from: number
  readonly steps: readonly WalReplayStep[]
  readonly end: StartupOutcome
}

export interface WalReplayStep {
  readonly path: string
  readonly item: WalStripRecord
  readonly effect: WalReplayEffect
  /** With `vote`, `commit` and `last`, the state recovered after this record. */
  readonly term: number
  readonly vote: Name | null
  readonly commit: number
  readonly last: TermAndIndex
}

export type WalReplayEffect =
  /** The record identifies the member and its cluster. */
  | { readonly kind: 'identity' }
  /** The record seeds the rolling CRC for this segment. */
  | { readonly kind: 'chain' }
  | { readonly kind: 'append' }
  /** The entry overwrites existing entries from its index on. */
  | { readonly kind: 'replace'; readonly entries: number }
  /** The entry is skipped because the snapshot already covers it. */
  | { readonly kind: 'passed' }
  | { readonly kind: 'state' }
  /** A snapshot record. `used` marks the snapshot that startup begins from. */
  | { readonly kind: 'snapshot'; readonly used: boolean }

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
}
