import { defined } from '../../base/assert.ts'
import type { Id64 } from '../../base/id64.ts'
import type { ClusterConfig } from './config.ts'
import type { Name } from '../name.ts'

/**
 * The initial disk contents of a run that starts from imported data dirs. `ClusterConfig.dataDirs` stores them as one
 * string: a protobuf message, deflated and base64url-encoded.
 */
export interface ImportedDataDirs {
  readonly clusterId: Id64
  /** Log index of the last membership change that `initialCluster` already reflects. */
  readonly confChangeIndex: number
  /** The member that starts alone with --force-new-cluster, or '' if every member with files starts normally. */
  readonly forceNewClusterMember: Name
  /** The members of `initialCluster`, in the same order. */
  readonly members: readonly DataDirMember[]
}

export const MEMBERSHIP_STATUSES = ['voter', 'learner', 'removed'] as const

export interface DataDirMember {
  readonly name: Name
  readonly id: Id64
  readonly membership: (typeof MEMBERSHIP_STATUSES)[number]
  /** Whether the member has never started, so that its first process joins the cluster. */
  readonly unstarted: boolean
  /** The member's files. If empty, its data dir was not imported and it is not started. */
  readonly files: readonly DataDirFileBytes[]
}

export interface DataDirFileBytes {
  /** Path relative to the data dir: `member/wal/…` or `member/snap/…`. */
  readonly path: string
  readonly bytes: Uint8Array
}

/**
 * Returns the parsed data dirs of a config, or null if the run starts with empty disks. Call `validateDataDirs` first.
 */
export function getDataDirs(config: ClusterConfig): ImportedDataDirs | null {
  if (config.dataDirs === undefined) return null
  return defined(PARSED.get(config), 'the data dirs of a recording were parsed when it was read')
}

/** Caches the parsed data dirs of a config. Only `parse-data-dirs.ts` should call this. */
export function cacheDataDirs(config: ClusterConfig, dirs: ImportedDataDirs): void {
  PARSED.set(config, dirs)
}

/** Parsed data dirs per (immutable) config, so that starting a run does not need the lazily loaded parser. */
const PARSED = new WeakMap<ClusterConfig, ImportedDataDirs>()

/** Why real files cannot be simulated. `src/i18n/en/dialogs.ts` has a sentence for each. */
export type DataDirProblem =
  | 'not-etcd'
  | 'no-wal'
  | 'too-large'
  | 'too-many-files'
  | 'too-many-members'
  | 'unsupported-archive'
  | 'bad-archive'
  | 'linked-folder'
  | 'bad-snapshot'
  | 'several-snapshots'
  | 'mixed-clusters'
  | 'duplicate-member'
  | 'unreadable'
