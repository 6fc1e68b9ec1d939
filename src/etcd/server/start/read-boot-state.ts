import type { FileSet } from '../../../base/byte-source.ts'
import { EMPTY_BYTES } from '../../../base/bytes.ts'
import { idToHex, ID_NONE } from '../../../base/id64.ts'
import { ok, err, type Result } from '../../../base/result.ts'
import type { Snapshot } from '../../pb/raftpb.ts'
import { decodeWalMetadata, type WalSnapshot } from '../../pb/walpb.ts'
import { EMPTY_CONF_STATE } from '../../raft/storage.ts'
import { minorNumberOf, type ReleaseBehavior } from '../../../model/releases/releases.ts'
import {
  readWalContents,
  type WalContents,
  type WalError,
  type WalStartSnapshot,
  validSnapshotEntries,
} from '../../wal/read-all.ts'
import type { WalRecordIndex } from '../../wal/record-index.ts'
import type { LoadedBackend } from '../storage/backend-image.ts'
import { DB_PATH } from '../storage/backend.ts'
import { type BrokenSnapFile, loadNewestSnapshot, snapDbPath } from '../storage/snap-dir.ts'
import {
  INVALID_DOWNGRADE_ERROR,
  isClusterVersionNewer,
  type RecoveredClusterInfo,
  EMPTY_CLUSTER_INFO,
  MAX_LEARNERS,
} from '../membership/membership.ts'
import { decodeV2Store } from '../storage/v2-store.ts'

/** The state that a starting process finds on its disk. */
export interface DiskStateAtBoot {
  readonly contents: WalContents
  /** The snapshot to start from, or null if the WAL is read from its beginning. */
  readonly snapshot: Snapshot | null
  /** The membership and cluster version before the WAL is replayed. */
  readonly known: RecoveredClusterInfo
  /** The opened backend, or null if there is no db file yet. */
  readonly db: LoadedBackend | null
  /** Path of a `.snap.db` file received from the leader that must replace the member's db, or null. */
  readonly receivedDbPath: string | null
}

export interface BootStateResult {
  /** Corrupt snapshot files that were skipped. They are reported even if the boot then fails. */
  readonly broken: readonly BrokenSnapFile[]
  /** The recovered state, or etcd's fatal log line. */
  readonly state: Result<DiskStateAtBoot>
}

/**
 * Follows etcd's startup order for an existing WAL: opens the backend, loads the newest snapshot that the WAL lists,
 * and reads the WAL from there. It never modifies the files. `openDb` must
 * fail with etcd's fatal log line.
 */
export function readBootState(
  etcd: ReleaseBehavior,
  files: FileSet,
  log: WalRecordIndex,
  openDb: (path: string) => Result<LoadedBackend>,
): BootStateResult {
  const fail = (error: string, broken: readonly BrokenSnapFile[] = []): BootStateResult => {
    return { broken, state: err(error) }
  }
  const has = (path: string): boolean => files.paths().includes(path)
  const hasDb = has(DB_PATH) && files.source(DB_PATH).size > 0
  let db: Result<LoadedBackend | null> = hasDb ? openDb(DB_PATH) : ok(null)
  if (!db.ok) return fail(db.error)
  const oversized = etcd.has('rejects-torn-record') ? log.describeOversizedTail() : null
  if (oversized !== null) return fail(`discovery failed: ${oversized}`)
  const walSnapshots = validSnapshotEntries(log)
  if (!walSnapshots.ok) return fail(`discovery failed: ${walSnapshots.error}`)
  const { snapshot, broken } = etcd.readsSnapFiles
    ? loadNewestSnapshot(files, walSnapshots.value)
    : { snapshot: snapshotFromRecord(walSnapshots.value.at(-1)), broken: [] }
  const store = snapshot?.data == null ? ok(EMPTY_CLUSTER_INFO) : decodeV2Store(snapshot.data)
  if (!store.ok) return fail('failed to recover from snapshot', broken)
  const start: WalStartSnapshot = snapshot?.metadata ?? { index: 0, term: 0 }
  // If the backend is older than the snapshot, the db received from the leader has not been renamed into place yet.
  const receivedDbPath = (db.value?.consistentIndex ?? 0) < start.index ? snapDbPath(start.index) : null
  if (receivedDbPath !== null) {
    if (!has(receivedDbPath)) return fail(NO_SNAPSHOT_DB, broken)
    db = openDb(receivedDbPath)
    if (!db.ok) return fail(db.error, broken)
  }
  const storageVersion = db.value?.storageVersion ?? null
  if (
    etcd.recordsStorageVersion &&
    storageVersion !== null &&
    minorNumberOf(storageVersion) > minorNumberOf(etcd.version)
  )
    return fail(`discovery failed: version "${storageVersion}" is not supported`, broken)
  const contents = readWalContents(log, start)
  if (!contents.ok) return fail(walError(contents.error), broken)
  const kept = etcd.members === 'backend' ? (db.value?.known ?? EMPTY_CLUSTER_INFO) : store.value
  const known = etcd.repairsPromotions
    ? { ...kept, membership: kept.membership.withPromotionsFrom(store.value.membership) }
    : kept
  const { enabled, target } = db.value?.downgrade ?? NO_DOWNGRADE
  if (etcd.checksDowngradeTarget && enabled) {
    if (minorNumberOf(target) !== minorNumberOf(etcd.version)) return fail(NOT_DOWNGRADE_TARGET, broken)
  } else if (isClusterVersionNewer(known.clusterVersion, etcd)) return fail(INVALID_DOWNGRADE_ERROR, broken)
  // Older releases did not write promotions to the db, so a release that loads members from it may see too many
  // learners.
  const learners = known.membership.members.filter(({ isLearner }) => isLearner).length
  if (etcd.members === 'backend' && learners > MAX_LEARNERS) return fail(TOO_MANY_LEARNERS, broken)
  return { broken, state: ok({ contents: contents.value, snapshot, known, db: db.value, receivedDbPath }) }
}

export const TOO_MANY_LEARNERS = 'discovery failed: membership: too many learner members in cluster'
const NIL_POINTER_PANIC = 'panic: runtime error: invalid memory address or nil pointer dereference'

const NO_SNAPSHOT_DB =
  "failed to recover v3 backend from snapshot: failed to find database snapshot file (snap: snapshot file doesn't exist)"

const NO_DOWNGRADE = { enabled: false, target: '' }
const NOT_DOWNGRADE_TARGET =
  'invalid downgrade; server version is not allowed to join when downgrade is enabled'

/** Builds a snapshot from a WAL snapshot record. It has no data, because that is in the backend. */
function snapshotFromRecord(record: WalSnapshot | undefined): Snapshot | null {
  if (record === undefined || record.index === 0) return null
  const { index, term, confState } = record
  return { data: null, metadata: { index, term, confState: confState ?? EMPTY_CONF_STATE } }
}

function walError({ at, error }: WalError): string {
  return `${at === 'open' ? 'failed to open WAL' : 'failed to read WAL, cannot be repaired'}: ${error}`
}

/** Returns the panic that raft would raise on starting from this state, or null if it starts. */
export function findRaftStartPanic(
  { contents, snapshot }: DiskStateAtBoot,
  log: WalRecordIndex,
  etcd: ReleaseBehavior,
): string | null {
  const { metadata, hardState, rows } = contents
  const ids = decodeWalMetadata(metadata ?? EMPTY_BYTES)
  const id = ids.ok ? ids.value.nodeId : ID_NONE
  // A release that starts from the WAL's snapshot records fails earlier, because an empty WAL has none.
  if (id === ID_NONE) return etcd.readsSnapFiles ? 'panic: cannot use none as id' : NIL_POINTER_PANIC
  const first = snapshot?.metadata.index ?? 0
  const last = rows.length === 0 ? first : log.index(rows.at(rows.length - 1))
  const { commit, term } = hardState
  if (term === 0 || (commit >= first && commit <= last)) return null
  return `panic: ${idToHex(id)} state.commit ${commit} is out of range [${first}, ${last}]`
}
