import type { FileSet } from '../../../base/file-set.ts'
import { NO_BYTES } from '../../../base/bytes.ts'
import { hexOf, ID_NONE } from '../../../base/id64.ts'
import { ok, refuse, type Result } from '../../../base/result.ts'
import type { Snapshot } from '../../../model/pb/raftpb.ts'
import { decodeMetadata, type WalSnapshot } from '../../../model/pb/walpb.ts'
import { EMPTY_CONF_STATE } from '../../raft/storage.ts'
import { factsOf, minorOf, MINORS, type ReleaseFacts } from '../../../model/releases/releases.ts'
import { readAll, type WalContents, type WalRefusal, type WalStart } from '../../wal/read-all.ts'
import { validSnapshots } from '../../wal/valid-snapshots.ts'
import type { WalLog } from '../../wal/wal-log.ts'
import type { ClusterRows } from '../storage/cluster-rows.ts'
import { DB_PATH } from '../storage/backend.ts'
import { type BrokenSnap, newestSnapshot, snapDbPath } from '../storage/snap-dir.ts'
import { UNREADABLE_V2 } from '../membership/foreign-entry.ts'
import { INVALID_DOWNGRADE, isNewer, type KnownCluster, NOTHING_KNOWN } from '../membership/known-cluster.ts'
import { LEARNERS_MOST } from '../membership/membership.ts'
import { decodeV2Store } from '../storage/v2-store.ts'

/** What a process finds on its disk. `Db`: the backend, as whoever asks reads it. */
export interface FoundState<Db> {
  readonly contents: WalContents
  /** null: the log is read from its start. */
  readonly snapshot: Snapshot | null
  /** What is known of the cluster before the log is replayed. */
  readonly known: KnownCluster
  /** null: there is none yet. */
  readonly db: Db | null
  /** A key space that came with the snapshot, and that takes the place of the own one. */
  readonly received: string | null
}

export interface Finding<Db> {
  /** Passed over on the way, also when the process then dies. */
  readonly broken: readonly BrokenSnap[]
  /** Refuses with the line that the process dies with. */
  readonly state: Result<FoundState<Db>>
}

/**
 * etcd's steps at a start with a WAL, in its order: the backend is opened, the newest snapshot that the WAL names is loaded, then
 * the WAL is read from there. Only looks: the server does to its disk what follows from it, and whoever inspects a data dir leaves
 * it as it is. `openDb` refuses with the line that the process dies with.
 */
export function findState<Db extends ClusterRows & { readonly consistentIndex: number | null }>(
  etcd: ReleaseFacts,
  files: FileSet,
  log: WalLog,
  openDb: (path: string) => Result<Db>,
): Finding<Db> {
  const dies = (error: string, broken: readonly BrokenSnap[] = []): Finding<Db> => {
    return { broken, state: refuse(error) }
  }
  const has = (path: string): boolean => files.paths().includes(path)
  const isThere = has(DB_PATH) && files.source(DB_PATH).size > 0
  let db: Result<Db | null> = isThere ? openDb(DB_PATH) : ok(null)
  if (!db.ok) return dies(db.error)
  const named = validSnapshots(log)
  if (!named.ok) return dies(`discovery failed: ${named.error}`)
  const { snapshot, broken } = etcd.readsSnapFiles
    ? newestSnapshot(files, named.value)
    : { snapshot: ofRecord(named.value.at(-1)), broken: [] }
  const store = snapshot?.data == null ? ok(NOTHING_KNOWN) : decodeV2Store(snapshot.data)
  if (!store.ok) return dies('failed to recover from snapshot', broken)
  const start: WalStart = snapshot?.metadata ?? { index: 0, term: 0 }
  // A backend older than the snapshot is one whose successor came from the leader and was not put in place yet.
  const received = (db.value?.consistentIndex ?? 0) < start.index ? snapDbPath(start.index) : null
  if (received !== null) {
    if (!has(received)) return dies(NO_SNAPSHOT_DB, broken)
    db = openDb(received)
    if (!db.ok) return dies(db.error, broken)
  }
  const layout = db.value?.storageVersion ?? null
  if (etcd.marksStorage && layout !== null && minorOf(layout) > minorOf(etcd.version))
    return dies(`discovery failed: version "${layout}" ${NOT_SUPPORTED}`, broken)
  const contents = readAll(log, start)
  if (!contents.ok) return dies(walError(contents.error), broken)
  const kept = etcd.members === 'backend' ? (db.value?.known ?? NOTHING_KNOWN) : store.value
  const known = etcd.mendsPromotions
    ? { ...kept, membership: kept.membership.promotedAs(store.value.membership) }
    : kept
  const { enabled, target } = db.value?.downgrade ?? NO_DOWNGRADE
  if (etcd.checksDowngradeTarget && enabled) {
    if (minorOf(target) !== minorOf(etcd.version)) return dies(NOT_THE_TARGET, broken)
  } else if (isNewer(known.clusterVersion, etcd)) return dies(INVALID_DOWNGRADE, broken)
  // Who reads its members from the db finds there what older releases forgot to write: promotions.
  const learners = known.membership.members.filter(({ isLearner }) => isLearner).length
  if (etcd.members === 'backend' && learners > LEARNERS_MOST) return dies(TOO_MANY_LEARNERS, broken)
  return { broken, state: ok({ contents: contents.value, snapshot, known, db: db.value, received }) }
}

/** It dies because another release has written what it finds: whoever started it chose that. */
export function isOfRelease(text: string): boolean {
  const ends = MINORS.flatMap((release) => Object.values(factsOf(release).diesOf))
  return [NOT_SUPPORTED, INVALID_DOWNGRADE, NOT_THE_TARGET, TOO_MANY_LEARNERS, UNREADABLE_V2, ...ends].some(
    (end) => end !== null && text.endsWith(end),
  )
}

const TOO_MANY_LEARNERS = 'discovery failed: membership: too many learner members in cluster'
const NOT_SUPPORTED = 'is not supported'

const NO_SNAPSHOT_DB =
  "failed to recover v3 backend from snapshot: failed to find database snapshot file (snap: snapshot file doesn't exist)"

const NO_DOWNGRADE = { enabled: false, target: '' }
const NOT_THE_TARGET = 'invalid downgrade; server version is not allowed to join when downgrade is enabled'

/** The snapshot that a record of the WAL stands for. Its data is in the backend. */
function ofRecord(record: WalSnapshot | undefined): Snapshot | null {
  if (record === undefined || record.index === 0) return null
  const { index, term, confState } = record
  return { data: null, metadata: { index, term, confState: confState ?? EMPTY_CONF_STATE } }
}

function walError({ at, error }: WalRefusal): string {
  return `${at === 'open' ? 'failed to open WAL' : 'failed to read WAL, cannot be repaired'}: ${error}`
}

/** How raft dies of what was found; null when it runs. */
export function raftPanic({ contents, snapshot }: FoundState<unknown>, log: WalLog): string | null {
  const { metadata, hardState, rows } = contents
  const ids = decodeMetadata(metadata ?? NO_BYTES)
  const id = ids.ok ? ids.value.nodeId : ID_NONE
  if (id === ID_NONE) return 'panic: cannot use none as id'
  const first = snapshot?.metadata.index ?? 0
  const last = rows.length === 0 ? first : log.index(rows.at(rows.length - 1))
  const { commit, term } = hardState
  if (term === 0 || (commit >= first && commit <= last)) return null
  return `panic: ${hexOf(id)} state.commit ${commit} is out of range [${first}, ${last}]`
}
