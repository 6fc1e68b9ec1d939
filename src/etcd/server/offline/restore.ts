import { byteText, bytesOfText } from '../../../base/byte-text.ts'
import { NO_BYTES } from '../../../base/bytes.ts'
import { defined } from '../../../base/assert.ts'
import { hexOf } from '../../../base/id64.ts'
import { ok, type Result } from '../../../base/result.ts'
import { clusterId, encodeMember, type Member } from '../../../model/pb/membership.ts'
import type { Snapshot } from '../../../model/pb/raftpb.ts'
import { encodeMetadata } from '../../../model/pb/walpb.ts'
import type { DataDirFile } from '../../../model/data-dirs/data-dirs.ts'
import type { InitialMember } from '../../../model/recording/initial-cluster.ts'
import type { ReleaseFacts } from '../../../model/releases/releases.ts'
import { BoltDb } from '../../backend/bolt-db.ts'
import { openBolt } from '../../backend/bolt-reader.ts'
import { readRevision } from '../../backend/key-rows.ts'
import { Disk } from '../../disk/disk.ts'
import { EMPTY_CONF_STATE } from '../../raft/storage.ts'
import { revisionBytes } from '../../mvcc/revision.ts'
import { Wal } from '../../wal/wal.ts'
import { memberEntries, foundersByFlags } from '../initial-members.ts'
import { Membership } from '../membership/membership.ts'
import { reopenedDb } from '../storage/backend-changes.ts'
import { DB_PATH } from '../storage/backend.ts'
import { be64 } from '../../../base/be64.ts'
import { snapPath, writeSnapFile } from '../storage/snap-dir.ts'
import { encodeV2Store } from '../storage/v2-store.ts'
import { splitHash } from './db-file.ts'

export interface RestoreOptions {
  /** Whose data dir it becomes. */
  readonly name: string
  /** All that begin the new cluster with it. */
  readonly members: readonly InitialMember[]
  readonly token: string
  /** The newest revision rises by so many, and all before is compacted; 0: neither. */
  readonly bump: number
  readonly etcd: ReleaseFacts
  readonly segmentBytes: number
}

/** A member's data dir of a new cluster, made of a backup, as `snapshot restore` does it. */
export function restoredDir(backup: Uint8Array, options: RestoreOptions): Result<readonly DataDirFile[]> {
  const { db: bytes } = splitHash(backup)
  const file = openBolt(bytes)
  if (!file.ok) return file
  const members = foundersByFlags(options.members, options.token)
  const disk = new Disk()
  const commit = members.length
  writeLog(disk, members, options)
  const db = restoredDb(reopenedDb(BoltDb.opened(bytes, file.value)), members, commit, options)
  disk.create(DB_PATH)
  disk.append(DB_PATH, db.bytes())
  const paths = disk.paths().filter((path) => !path.endsWith('.tmp'))
  return ok(paths.map((path) => ({ path, bytes: disk.read(path) })))
}

/** The members are in the log, and a snapshot stands behind them: the restored keys are its data. */
function writeLog(
  disk: Disk,
  members: readonly Member[],
  { name, etcd, segmentBytes }: RestoreOptions,
): void {
  const ids = members.map(({ id }) => id)
  const own = defined(
    members.find((member) => member.name === name),
    'the member is one of its cluster',
  )
  const wal = Wal.create(disk, encodeMetadata({ nodeId: own.id, clusterId: clusterId(ids) }), segmentBytes)
  const entries = memberEntries(members)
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

/** Without the old cluster's members, and with its log's end where the new one begins. */
function restoredDb(
  db: BoltDb,
  members: readonly Member[],
  commit: number,
  { bump, etcd }: RestoreOptions,
): BoltDb {
  const txn = db.begin()
  for (const bucket of ['members', 'members_removed']) {
    for (const key of db.keys(bucket)) txn.delete(bucket, key)
  }
  for (const member of members) txn.put('members', hexOf(member.id), encodeMember(member))
  txn.put('meta', 'consistent_index', be64(commit))
  if (etcd.backendKeepsRaft) txn.put('meta', 'term', be64(1))
  if (bump > 0) {
    const newest = db.keys('key').at(-1)
    const last = newest === undefined ? 1 : (readRevision(bytesOfText(newest))?.main ?? 1)
    const revision = revisionBytes({ main: last + bump, sub: 0 }, false)
    txn.put('key', byteText(revision), NO_BYTES)
    txn.put('meta', 'scheduledCompactRev', revision)
  }
  return txn.commit()
}
