import { toBinaryString, fromBinaryString, EMPTY_BYTES, encodeUint64BE } from '../../../base/bytes.ts'
import { defined } from '../../../base/assert.ts'
import { idToHex } from '../../../base/id64.ts'
import { ok, type Result } from '../../../base/result.ts'
import { computeClusterId, encodeMember, type Member } from '../../pb/membership.ts'
import type { Snapshot } from '../../pb/raftpb.ts'
import { encodeWalMetadata } from '../../pb/walpb.ts'
import type { DataDirFileBytes } from '../../../model/recording/data-dirs.ts'
import type { InitialMember } from '../../../model/recording/initial-cluster.ts'
import type { ReleaseBehavior } from '../../../model/releases/releases.ts'
import { BoltDb } from '../../backend/bolt-db.ts'
import { openBolt } from '../../backend/bolt-reader.ts'
import { decodeRevisionBytes } from '../../backend/key-rows.ts'
import { Disk } from '../../disk/disk.ts'
import { EMPTY_CONF_STATE } from '../../raft/storage.ts'
import { revisionToBytes } from '../../mvcc/revision.ts'
import { Wal } from '../../wal/wal.ts'
import { bootstrapEntries, membersFromInitialCluster } from '../initial-members.ts'
import { Membership } from '../membership/membership.ts'
import { applyStartupBoltCommits } from '../storage/backend-changes.ts'
import { DB_PATH } from '../storage/backend.ts'
import { snapPath, writeSnapFile } from '../storage/snap-dir.ts'
import { encodeV2Store } from '../storage/v2-store.ts'
import { splitBackupHash } from './db-file.ts'

export interface RestoreOptions {
  /** Name of the member whose data directory is created. */
  readonly name: string
  /** All initial members of the new cluster. */
  readonly members: readonly InitialMember[]
  readonly token: string
  /** Amount to add to the latest revision, marking all earlier ones as compacted. 0 does neither. */
  readonly bump: number
  readonly etcd: ReleaseBehavior
  readonly segmentBytes: number
}

/** Builds the data directory for a member of a new cluster from a backup, like `snapshot restore`. */
export function restoreDataDir(
  backup: Uint8Array,
  options: RestoreOptions,
): Result<readonly DataDirFileBytes[]> {
  const { db: bytes } = splitBackupHash(backup)
  const file = openBolt(bytes)
  if (!file.ok) return file
  const members = membersFromInitialCluster(options.members, options.token)
  const disk = new Disk()
  const commit = members.length
  writeWalAndSnapshot(disk, members, options)
  const db = rewriteDb(applyStartupBoltCommits(BoltDb.open(bytes, file.value)), members, commit, options)
  disk.create(DB_PATH)
  disk.append(DB_PATH, db.bytes())
  const paths = disk.paths().filter((path) => !path.endsWith('.tmp'))
  return ok(paths.map((path) => ({ path, bytes: disk.read(path) })))
}

/** Writes a WAL that adds the initial members, followed by a snapshot that covers those entries. */
function writeWalAndSnapshot(
  disk: Disk,
  members: readonly Member[],
  { name, etcd, segmentBytes }: RestoreOptions,
): void {
  const ids = members.map(({ id }) => id)
  const own = defined(
    members.find((member) => member.name === name),
    'the member is in the initial cluster',
  )
  const wal = Wal.create(
    disk,
    encodeWalMetadata({ nodeId: own.id, clusterId: computeClusterId(ids) }),
    segmentBytes,
  )
  const entries = bootstrapEntries(members)
  const commit = entries.length
  wal.save({ term: 1, vote: defined(ids[0], 'a cluster has members'), commit }, entries)
  const confState = { ...EMPTY_CONF_STATE, voters: ids }
  const membership = Membership.of(members, [])
  const snapshot: Snapshot = {
    metadata: { index: commit, term: 1, confState },
    data: encodeV2Store({ membership, clusterVersion: null }),
  }
  writeSnapFile(disk, snapshot)
  disk.fsync(snapPath(snapshot))
  wal.saveSnapshot(commit, 1, etcd.walKeepsConfState ? confState : null)
  wal.sync()
}

/**
 * Rewrites a backup's db for the new cluster: replaces the members, resets the consistent index and bumps the revision
 * if requested.
 */
function rewriteDb(
  db: BoltDb,
  members: readonly Member[],
  commit: number,
  { bump, etcd }: RestoreOptions,
): BoltDb {
  const txn = db.begin()
  for (const bucket of ['members', 'members_removed']) {
    for (const key of db.keys(bucket)) txn.delete(bucket, key)
  }
  for (const member of members) txn.put('members', idToHex(member.id), encodeMember(member))
  txn.put('meta', 'consistent_index', encodeUint64BE(commit))
  if (etcd.backendKeepsRaft) txn.put('meta', 'term', encodeUint64BE(1))
  if (bump > 0) {
    const newest = db.keys('key').at(-1)
    const last = newest === undefined ? 1 : (decodeRevisionBytes(fromBinaryString(newest))?.main ?? 1)
    const revision = revisionToBytes({ main: last + bump, sub: 0 }, false)
    txn.put('key', toBinaryString(revision), EMPTY_BYTES)
    txn.put('meta', 'scheduledCompactRev', revision)
  }
  return txn.commit()
}
