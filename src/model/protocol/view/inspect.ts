import type { ClusterConfig } from '../../recording/config.ts'
import type { RecordCard } from './bytes.ts'
import type { DirWarning } from '../../data-dirs/dir-warning.ts'
import type { RecordedInput } from '../../recording/recording.ts'
import type { RecoveryPlan } from '../../data-dirs/recovery-plan.ts'
import type { Minor, Release, ReleaseName } from '../../releases/releases.ts'

/**
 * What the Inspect lens asks its own worker about files that the reader opened. They are private: nothing of this enters a link or a
 * message, nor a recording but the one that the reader makes of them. Keys and values are text where they are printable, else `0x…`; ids are hex as etcd prints them.
 */
export type InspectQuestion =
  | { readonly about: 'open'; readonly files: readonly PrivateFile[] }
  | {
      readonly about: 'records'
      readonly member: number
      readonly filter: RecordFilter
      readonly from: number
      readonly count: number
    }
  | { readonly about: 'record'; readonly member: number; readonly row: number }
  | { readonly about: 'key'; readonly member: number; readonly key: string }
  /** All of the value of one revision: what is in a Secret is shown to nobody who does not ask for it. */
  | { readonly about: 'value'; readonly member: number; readonly main: number; readonly sub: number }
  /** `depth`: how many parts of a key count together; 0: as Kubernetes names its resources, else one. */
  | { readonly about: 'space'; readonly member: number; readonly depth: number }
  | ({ readonly about: 'replay' } & ReplayPlan)
  /** How their cluster comes back. */
  | { readonly about: 'recovery' }

export type InspectView =
  | { readonly about: 'open'; readonly opened: OpenedView }
  | { readonly about: 'records'; readonly records: RecordsView }
  | { readonly about: 'record'; readonly card: RecordCard }
  | { readonly about: 'key'; readonly history: KeyHistoryView }
  | { readonly about: 'value'; readonly text: string }
  | { readonly about: 'space'; readonly space: SpaceView }
  | {
      readonly about: 'replay'
      readonly config: ClusterConfig
      readonly inputs: readonly RecordedInput[]
    }
  /** null where there is nothing to recover from. */
  | { readonly about: 'recovery'; readonly recovery: RecoveryView | null }

/** A way back to a whole cluster that was played before anybody is told of it. */
export interface RecoveryView {
  readonly plan: RecoveryPlan
  readonly tried: TriedRecovery | { readonly problem: string }
}

export interface TriedRecovery {
  /** The run that begins with these files, and what is done to it. */
  readonly config: ClusterConfig
  readonly inputs: readonly RecordedInput[]
  /** How it ends. */
  readonly members: number
  readonly revision: number
  readonly keys: number
}

/** A run that begins with the data dirs that are open. */
export interface ReplayPlan {
  /** The one that starts alone, by its place; null for all as they are. */
  readonly member: number | null
  /** What they start with; null: the release that the data belongs to. */
  readonly release: Minor | null
  /** Then one after the other is upgraded to it, minor by minor; null: nobody. */
  readonly upgradeTo: ReleaseName | null
  /** Each writes a snapshot to its disk before it is upgraded. */
  readonly snapshotFirst: boolean
}

/** The view that answers a question. */
export type InspectViewOf<Q extends InspectQuestion> = Extract<InspectView, { readonly about: Q['about'] }>

/** `blob`: a `File` or `Blob`, by reference: its bytes stay where they are until a slice is read. */
export interface PrivateFile {
  readonly path: string
  readonly blob: object
}

export interface OpenedView {
  readonly members: readonly InspectedMember[]
  readonly verdict: VerdictView | null
  /** A lone file is not what its name says; etcd's words. */
  readonly problem: string | null
  readonly compared: ComparedView | null
  /** null where it is no lone db. */
  readonly backup: BackupView | null
}

export interface VerdictView {
  /** Whose verdict it is: the release that the data belongs to. */
  readonly release: Minor
  readonly byRelease: Readonly<Record<Minor, StartView>>
  readonly boots: boolean
  /** Enough of the voters go on to elect a leader. */
  readonly serves: boolean
  readonly warnings: readonly DirWarning[]
  readonly repaired: boolean
  /** The line that etcd ends with. */
  readonly fatal: string | null
  readonly noLeader: boolean
  /** There is no WAL; `index`: entries of a new log that the kept db takes for applied. */
  readonly noWal: { readonly index: number } | null
  readonly after: {
    readonly revision: number
    readonly compactRevision: number
    readonly hashKv: number
    readonly keys: number
    readonly leases: number
  } | null
}

export interface StartView {
  readonly boots: boolean
  /** The line that it ends with. */
  readonly fatal: string | null
  /** The entry of the log that it dies of; null when it is something else. */
  readonly stopsAt: number | null
  /** What clients hear once it has started. `reads`: writes time out, or are refused. */
  readonly answers: 'all' | 'reads' | 'nothing'
  /** The last patch that dies, where later ones start; null when all do alike. */
  readonly diesUpTo: Release | null
}

/** A saved snapshot, or a db that was copied from a data dir. */
export interface BackupView {
  /** `opened`: nothing in it has changed, but its hash fits no more, as after `etcdutl hashkv`. */
  readonly state: 'whole' | 'opened' | 'changed' | 'cut' | 'no-hash'
  readonly file: string
  /** What `snapshot restore` ends with, unless it is told to skip the hash. */
  readonly refused: string | null
  readonly revision: number
  readonly keys: number
  /** How long the file is, and how long its db says that it is. */
  readonly bytes: number
  readonly told: number
}

export interface InspectedMember {
  /** Of its directory. */
  readonly dir: string
  readonly name: string | null
  readonly memberId: string
  readonly clusterId: string
  readonly wal: WalView | null
  readonly snaps: readonly SnapView[]
  readonly otherSnapFiles: readonly string[]
  readonly db: DbView | { readonly problem: string } | null
  readonly members: readonly ClusterMemberView[]
  readonly removed: readonly string[]
  readonly checks: readonly CheckView[]
}

export interface WalView {
  readonly term: number
  readonly vote: string
  readonly commit: number
  readonly entries: number
  readonly firstIndex: number
  readonly lastIndex: number
  readonly lastTerm: number
  readonly overwritten: number
  readonly records: number
  readonly kinds: readonly { readonly kind: string; readonly count: number }[]
  /** Terms of the entries, ascending, the last 100, each with its first entry here. */
  readonly terms: readonly { readonly term: number; readonly from: number }[]
  readonly files: readonly WalFileView[]
}

export interface WalFileView {
  readonly name: string
  readonly size: number
  readonly used: number
  readonly records: number
}

export interface SnapView {
  readonly name: string
  readonly size: number
  readonly index: number
  readonly term: number
  /** Why etcd passes over it; null when it is good. */
  readonly refused: string | null
  /** A record of the WAL names it. */
  readonly named: boolean
}

export interface DbView {
  readonly fileSize: number
  readonly inUse: number
  readonly pageSize: number
  readonly freePages: number
  readonly consistentIndex: number | null
  readonly revision: number
  readonly compactRevision: number
  readonly hashKv: number
  readonly clusterVersion: string | null
  readonly keys: number
  readonly rows: number
  readonly leases: number
  readonly alarms: readonly string[]
  readonly authEnabled: boolean
}

export interface ClusterMemberView {
  readonly id: string
  readonly name: string
  readonly peerUrls: readonly string[]
  readonly clientUrls: readonly string[]
  readonly isLearner: boolean
}

/** One thing that must fit together, and whether it does. */
export type CheckView = { readonly ok: boolean } & (
  | { readonly kind: 'crc-chain'; readonly records: number; readonly files: number }
  | { readonly kind: 'broken'; readonly file: string; readonly offset: number; readonly message: string }
  | { readonly kind: 'torn'; readonly file: string; readonly offset: number }
  | { readonly kind: 'rest-not-zero'; readonly file: string; readonly offset: number }
  | { readonly kind: 'missing-segment'; readonly after: string }
  | { readonly kind: 'commit'; readonly commit: number; readonly last: number }
  | { readonly kind: 'snapshot-lost'; readonly index: number; readonly term: number }
  | { readonly kind: 'snapshot-broken'; readonly file: string; readonly message: string }
  | { readonly kind: 'snapshot'; readonly file: string; readonly index: number }
  | { readonly kind: 'db-behind'; readonly applied: number; readonly last: number; readonly again: number }
  | { readonly kind: 'db-ahead'; readonly applied: number; readonly last: number }
  | { readonly kind: 'db-level'; readonly applied: number }
  | { readonly kind: 'db-unreadable'; readonly message: string }
)

/** Members side by side. */
export interface ComparedView {
  /** All files are of one cluster. */
  readonly oneCluster: boolean
  /** Directories with the longest log of the newest term. */
  readonly ahead: readonly string[]
  /** The first index that two logs disagree about. */
  readonly divergent: {
    readonly index: number
    readonly terms: readonly { readonly dir: string; readonly term: number | null }[]
  } | null
  readonly voters: number
  readonly quorum: number
  /** Up to here the log that is ahead is held by a quorum of the voters; null when fewer than a quorum are here. */
  readonly quorumHolds: number | null
  /** Dbs at one revision whose hashes differ. */
  readonly hashesDiffer: boolean
}

export interface RecordFilter {
  /** A record type, an entry kind (`v3:put`), or '' for all. */
  readonly kind: string
  /** Part of a key, a value or a path; '' for all. */
  readonly text: string
  readonly term: number | null
}

export interface RecordsView {
  readonly total: number
  readonly from: number
  readonly rows: readonly RecordRow[]
}

export interface RecordRow {
  readonly row: number
  readonly file: number
  readonly offset: number
  readonly bytes: number
  /** A record type, or of an entry its kind. */
  readonly kind: string
  readonly index: number | null
  readonly term: number | null
  /** What it says, at most 120 characters. */
  readonly text: string
  /** A later record of the same index took its place. */
  readonly replaced: boolean
}

export interface KeyHistoryView {
  readonly key: string
  /** Oldest first, the last 500. */
  readonly revisions: readonly KeyRevision[]
  /** Entries of the WAL that name the key, the last 500; a txn may not have done what it says. */
  readonly entries: readonly KeyEntry[]
  /** Keys that begin like what was asked for, at most 20. */
  readonly near: readonly string[]
  readonly compactRevision: number
}

export interface KeyRevision {
  readonly main: number
  readonly sub: number
  readonly deleted: boolean
  readonly value: string
  readonly valueBytes: number
  readonly version: number
  readonly create: number
  readonly lease: string
}

export interface KeyEntry {
  readonly row: number
  readonly index: number
  readonly term: number
  readonly kind: string
  readonly text: string
  /** Above the db's consistent index: applied at the next start. */
  readonly pending: boolean
}

export interface SpaceView {
  readonly prefixes: readonly SpaceRow[]
  /** How many prefixes were left out, the smallest. */
  readonly more: number
  /** Keys with the most bytes, all their revisions together. */
  readonly largest: readonly { readonly key: string; readonly revisions: number; readonly bytes: number }[]
  /** Keys and values as they are stored: all revisions, and the newest alone. */
  readonly bytes: number
  readonly livingBytes: number
  /** As `endpoint status` tells it and the quota counts it; the file itself is larger. */
  readonly size: number
  /** Of it: pages that nothing uses. */
  readonly freeBytes: number
  /** What it would be after a compaction to the newest revision and a defragmentation, more or less. */
  readonly leastSize: number
  readonly revision: number
}

/** Bytes of keys and values as they are stored. */
export interface SpaceRow {
  readonly prefix: string
  readonly keys: number
  readonly revisions: number
  readonly bytes: number
  /** Of the newest revision of each key that is there. */
  readonly livingBytes: number
}
