import type { ClusterConfig } from '../../../model/recording/config.ts'
import type { WalRecordDetails } from '../../../model/protocol/view/bytes.ts'
import type { DataDirWarning } from './dir-warning.ts'
import type { RecordedInput } from '../../../model/recording/recording.ts'
import type { RecoveryPlan } from './recovery-plan.ts'
import type { MinorVersion, EtcdRelease, ReleaseName } from '../../../model/releases/releases.ts'
import type { KubeRevision } from '../../../model/kubernetes/revision.ts'

/**
 * A query from the Inspect page to its dedicated worker, about files that the user opened. The files are private: their
 * contents never enter a link, a message, or any recording other than one the user makes from them. Keys and values are
 * text if printable and `0x…` otherwise; IDs are hex, as etcd prints them.
 */
export type InspectQuery =
  | { readonly about: 'open'; readonly files: readonly UserOpenedFile[] }
  | {
      readonly about: 'records'
      readonly member: number
      readonly filter: WalRecordFilter
      readonly from: number
      readonly count: number
    }
  | { readonly about: 'record'; readonly member: number; readonly row: number }
  | { readonly about: 'key'; readonly member: number; readonly key: string }
  /**
   * Fetches the full value at one revision. It is a separate query so that a Secret's contents are shown only on
   * request.
   */
  | { readonly about: 'value'; readonly member: number; readonly main: number; readonly sub: number }
  /**
   * Groups space usage by the first `depth` key segments. 0 groups by Kubernetes resource, or by one segment for other
   * keys.
   */
  | { readonly about: 'space'; readonly member: number; readonly depth: number }
  | ({ readonly about: 'replay' } & DataDirRunOptions)
  /** Computes a plan for recovering the cluster from the open files. */
  | { readonly about: 'recovery' }

export type InspectResponse =
  | { readonly about: 'open'; readonly opened: InspectedFilesReport }
  | { readonly about: 'records'; readonly records: WalRecordPage }
  | { readonly about: 'record'; readonly card: WalRecordDetails }
  | { readonly about: 'key'; readonly history: KeyHistoryView }
  | { readonly about: 'value'; readonly text: string }
  | { readonly about: 'space'; readonly space: SpaceUsageView }
  | {
      readonly about: 'replay'
      readonly config: ClusterConfig
      readonly inputs: readonly RecordedInput[]
    }
  /** The recovery plan, or null if there is nothing to recover from. */
  | { readonly about: 'recovery'; readonly recovery: SimulatedRecoveryPlan | null }

/** A recovery plan and the result of simulating it, which happens before the plan is shown. */
export interface SimulatedRecoveryPlan {
  readonly plan: RecoveryPlan
  readonly trial: RecoverySimulationResult | { readonly problem: string }
}

export interface RecoverySimulationResult {
  /** With `inputs`, the simulated run that starts from these files and carries out the plan. */
  readonly config: ClusterConfig
  readonly inputs: readonly RecordedInput[]
  /** With `revision` and `keys`, the state of the cluster after recovery. */
  readonly members: number
  readonly revision: number
  readonly keys: number
}

/** Options for a simulated run that starts from the open data dirs. */
export interface DataDirRunOptions {
  /** The index of the member to start alone, or null to start all members unchanged. */
  readonly member: number | null
  /** The release to start with, or null for the one that wrote the data. */
  readonly release: MinorVersion | null
  /** The release to reach by rolling upgrades, one minor version at a time. Null for no upgrade. */
  readonly upgradeTo: ReleaseName | null
  /** Whether each member writes a snapshot before it is upgraded. */
  readonly snapshotFirst: boolean
}

/** The response type for a given inspect query. */
export type InspectResponseOf<Q extends InspectQuery> = Extract<
  InspectResponse,
  { readonly about: Q['about'] }
>

/**
 * A file that the user opened. `blob` is a `File` or `Blob` passed by reference, so its bytes are read only on demand.
 */
export interface UserOpenedFile {
  readonly path: string
  readonly blob: object
}

export interface InspectedFilesReport {
  readonly members: readonly InspectedMember[]
  readonly verdict: BootVerdictSummary | null
  /** etcd's error if a single opened file is not what its name suggests, otherwise null. */
  readonly problem: string | null
  readonly compared: DataDirComparisonResult | null
  /** Backup details if a single db file was opened, otherwise null. */
  readonly backup: BackupSummary | null
}

export interface BootVerdictSummary {
  /** The release that this verdict applies to: the one that wrote the data. */
  readonly release: MinorVersion
  /** The release that the user named, or null if it was detected. */
  readonly requested: EtcdRelease | MinorVersion | null
  readonly byRelease: Readonly<Record<MinorVersion, ReleaseBootSummary>>
  readonly boots: boolean
  /** Whether enough voters start to elect a leader. */
  readonly serves: boolean
  readonly warnings: readonly DataDirWarning[]
  readonly repaired: boolean
  /** The fatal log line that etcd exits with, or null. */
  readonly fatal: string | null
  readonly noLeader: boolean
  /** Set if there is no WAL. The db would treat a new log's entries up to `index` as already applied. */
  readonly noWal: { readonly index: number } | null
  readonly after: {
    readonly revision: number
    readonly compactRevision: number
    readonly hashKv: number
    readonly keys: number
    readonly leases: number
  } | null
}

interface ReleaseBootSummary {
  readonly boots: boolean
  /** The fatal log line that this release exits with, or null. */
  readonly fatal: string | null
  /** The index of the log entry that crashes the process, or null if no entry does. */
  readonly entryIndex: number | null
  /** Which requests succeed after startup. With `reads`, writes time out or are rejected. */
  readonly answers: 'all' | 'reads' | 'nothing'
  /** The last patch release that crashes if later ones start, or null if all patches behave alike. */
  readonly lastFailingPatch: EtcdRelease | null
}

/** The integrity and contents of a saved snapshot, or of a db copied from a data dir. */
export interface BackupSummary {
  /**
   * The backup's integrity. `opened` means that its data is unchanged but its hash no longer matches, as after
   * `etcdutl hashkv`.
   */
  readonly state: 'whole' | 'opened' | 'changed' | 'cut' | 'no-hash'
  readonly file: string
  /** The error from `snapshot restore` unless the hash check is skipped, or null if it succeeds. */
  readonly restoreError: string | null
  readonly revision: number
  readonly keys: number
  /** The actual file size in bytes; `declaredBytes` is the size that the db itself records. */
  readonly bytes: number
  readonly declaredBytes: number
}

export interface InspectedMember {
  /** The name of the member's data dir. */
  readonly dir: string
  readonly name: string | null
  readonly memberId: string
  readonly clusterId: string
  readonly wal: InspectedWalSummary | null
  readonly snaps: readonly SnapFileSummary[]
  readonly otherSnapFiles: readonly string[]
  readonly db: DbFileSummary | { readonly problem: string } | null
  readonly members: readonly InspectedMemberListItem[]
  readonly removed: readonly string[]
  readonly checks: readonly ConsistencyCheckResult[]
}

export interface InspectedWalSummary {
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
  /** The last 100 terms in the log, ascending, each with the index of its first entry. */
  readonly terms: readonly { readonly term: number; readonly from: number }[]
  readonly files: readonly WalFileSummary[]
}

interface WalFileSummary {
  readonly name: string
  readonly size: number
  readonly used: number
  readonly records: number
}

export interface SnapFileSummary {
  readonly name: string
  readonly size: number
  readonly index: number
  readonly term: number
  /** The reason that etcd skips this snapshot file, or null if it is valid. */
  readonly error: string | null
  /** Whether a WAL record refers to this snapshot. */
  readonly inWal: boolean
}

export interface DbFileSummary {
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

export interface InspectedMemberListItem {
  readonly id: string
  readonly name: string
  readonly peerUrls: readonly string[]
  readonly clientUrls: readonly string[]
  readonly isLearner: boolean
}

/** The result of one consistency check on a data dir. */
export type ConsistencyCheckResult = { readonly ok: boolean } & (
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

/** A comparison of several members' data dirs. */
export interface DataDirComparisonResult {
  /** Whether all files belong to the same cluster. */
  readonly oneCluster: boolean
  /** The directories with the most up-to-date log: the longest one in the latest term. */
  readonly ahead: readonly string[]
  /** The first index at which two logs disagree, or null if they all agree. */
  readonly divergent: {
    readonly index: number
    readonly terms: readonly { readonly dir: string; readonly term: number | null }[]
  } | null
  readonly voters: number
  readonly quorum: number
  /**
   * The highest index of the most up-to-date log that a quorum of voters has. Null if fewer than a quorum were opened.
   */
  readonly quorumHolds: number | null
  /** Whether two dbs at the same revision have different hashes. */
  readonly hashesDiffer: boolean
}

export interface WalRecordFilter {
  /** A record type, an entry kind such as `v3:put`, or '' to match all. */
  readonly kind: string
  /** A substring of a key, value or path, or '' to match all. */
  readonly text: string
  readonly term: number | null
}

export interface WalRecordPage {
  readonly total: number
  readonly from: number
  readonly rows: readonly WalRecordRow[]
}

export interface WalRecordRow {
  readonly row: number
  readonly file: number
  readonly offset: number
  readonly bytes: number
  /** The record type, or for an entry, the entry kind. */
  readonly kind: string
  readonly index: number | null
  readonly term: number | null
  /** A summary of the record, at most 120 characters. */
  readonly text: string
  /** Whether a later record with the same index overwrote this one. */
  readonly replaced: boolean
}

export interface KeyHistoryView {
  readonly key: string
  /** The key's last 500 revisions, oldest first. */
  readonly revisions: readonly KeyRevision[]
  /** The last 500 WAL entries that mention the key. A txn among them may not have taken that branch. */
  readonly entries: readonly KeyHistoryLogEntry[]
  /** Up to 20 keys that start with the queried text. */
  readonly similarKeys: readonly string[]
  /** Kubernetes' Events, Leases and built-in objects, which `similarKeys` omits: their number, and up to 20 of them. */
  readonly background: { readonly count: number; readonly keys: readonly string[] }
  readonly compactRevision: number
}

export interface KeyRevision {
  readonly main: number
  readonly sub: number
  readonly deleted: boolean
  readonly value: string
  /** Null unless the value is a Kubernetes object. */
  readonly object: KubeRevision | null
  readonly valueBytes: number
  readonly version: number
  readonly create: number
  readonly lease: string
}

export interface KeyHistoryLogEntry {
  readonly row: number
  readonly index: number
  readonly term: number
  readonly kind: string
  readonly text: string
  /** Whether the entry is above the db's consistent index, so that the next start will apply it. */
  readonly pending: boolean
}

export interface SpaceUsageView {
  readonly prefixes: readonly SpaceUsageRow[]
  /** The number of smaller prefixes that were omitted. */
  readonly more: number
  /** The keys that use the most bytes, summed over all their revisions. */
  readonly largest: readonly { readonly key: string; readonly revisions: number; readonly bytes: number }[]
  /** Stored bytes of keys and values over all revisions; `liveBytes` counts only current revisions. */
  readonly bytes: number
  readonly liveBytes: number
  /** The db size that `endpoint status` reports and the quota applies to. The file itself is larger. */
  readonly size: number
  /** The part of the db size taken up by free pages, in bytes. */
  readonly freeBytes: number
  /** The estimated db size after compacting to the latest revision and defragmenting. */
  readonly compactedSize: number
  readonly revision: number
}

/** The storage used by the keys and values under one prefix. */
interface SpaceUsageRow {
  readonly prefix: string
  readonly keys: number
  readonly revisions: number
  readonly bytes: number
  /** Bytes used by the current revision of each existing key. */
  readonly liveBytes: number
}
