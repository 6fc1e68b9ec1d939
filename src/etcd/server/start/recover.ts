import type { Id64 } from '../../../base/id64.ts'
import { ok, err, type Result } from '../../../base/result.ts'
import { EMPTY_HARD_STATE, type Entry, type HardState, type Snapshot } from '../../pb/raftpb.ts'
import type { ReleaseBehavior } from '../../../model/releases/releases.ts'
import type { ForcedStart, StartupRepair } from '../../../model/events/processes.ts'
import type { Disk } from '../../disk/disk.ts'
import { KvStore } from '../../mvcc/kv-store.ts'
import {
  readWalEntriesAtRows,
  readWalContents,
  type WalStartSnapshot,
  validSnapshotEntries,
} from '../../wal/read-all.ts'
import { listWalSegments } from '../../wal/segments.ts'
import { Wal } from '../../wal/wal.ts'
import { WalRecordIndex } from '../../wal/record-index.ts'
import { type ServerLogLine, warnLogLine } from '../server-log-line.ts'
import { EMPTY_LEASE_ALARM_AUTH_ROWS } from '../storage/api-rows.ts'
import { EMPTY_BACKEND_CLUSTER_METADATA } from '../storage/cluster-rows.ts'
import { DB_PATH } from '../storage/backend.ts'
import { createInitialBoltDb } from '../storage/backend-changes.ts'
import { type LoadedBackend, readBackend } from '../storage/backend-image.ts'
import { isSnapFile, loadNewestSnapshot } from '../storage/snap-dir.ts'
import type { RecoveredClusterInfo } from '../membership/membership.ts'
import { readBootState, findRaftStartPanic } from './read-boot-state.ts'

/** The state that a starting process recovered from its disk: open WAL, snapshot, entries and backend. */
export interface RecoveredState {
  readonly wal: Wal
  readonly hardState: HardState
  /** The snapshot to start from, or null if the WAL is read from its beginning. */
  readonly snapshot: Snapshot | null
  /** The log entries after the snapshot. */
  readonly entries: readonly Entry[]
  /** How many of the first `entries` Raft had discarded (etcd issue 22442). */
  readonly resurrected: number
  readonly backend: LoadedBackend
  /** The membership and cluster version before the WAL is replayed. */
  readonly known: RecoveredClusterInfo
  /** The log lines produced during recovery. */
  readonly lines: readonly ServerLogLine[]
  readonly repairs: readonly StartupRepair[]
  readonly forced?: ForcedStart<Id64>
}

export function hasWal(disk: Disk): boolean {
  return listWalSegments(disk).length > 0
}

/**
 * Recovers a member's state and repairs its disk: renames corrupt snapshots, moves a received db into place and
 * truncates a torn WAL tail. Fails with etcd's fatal log line.
 */
export function recoverFromDisk(
  disk: Disk,
  etcd: ReleaseBehavior,
  segmentBytes: number,
): Result<RecoveredState> {
  const lines: ServerLogLine[] = []
  const log = new WalRecordIndex(disk)
  const { broken, state } = readBootState(etcd, disk, log, (path) =>
    readBackend(disk.read(path), etcd.has('forgets-compacted-revision')),
  )
  for (const { path, error } of broken) {
    lines.push(
      warnLogLine(`failed to read a snap file ${path}: ${error}`, 'failed to read a snap file', [
        ['path', path],
        ['error', error],
      ]),
    )
    disk.rename(path, `${path}.broken`)
    disk.fsync(`${path}.broken`)
  }
  if (!state.ok) return state
  const { snapshot, known, db, receivedDbPath, contents } = state.value
  if (receivedDbPath !== null) {
    disk.rename(receivedDbPath, DB_PATH)
    disk.fsync(DB_PATH)
  }
  const { wal, hardState, entries, repaired } = Wal.resume(disk, log, contents, segmentBytes)
  const panic = findRaftStartPanic(state.value, log, etcd)
  if (panic !== null) return err(panic)
  if (repaired !== null)
    lines.push(warnLogLine('repaired WAL: unexpected EOF', 'repaired WAL', [['error', 'unexpected EOF']]))
  const repairs: readonly StartupRepair[] = [
    ...(repaired === null ? [] : (['log'] as const)),
    ...(broken.length === 0 ? [] : (['snapshot'] as const)),
  ]
  const [{ resurrected }, backend] = [contents, db ?? emptyBackend()]
  return ok({ wal, hardState, snapshot, entries, resurrected, backend, known, lines, repairs })
}

function emptyBackend(): LoadedBackend {
  return {
    ...EMPTY_LEASE_ALARM_AUTH_ROWS,
    ...EMPTY_BACKEND_CLUSTER_METADATA,
    db: createInitialBoltDb(),
    kv: new KvStore(),
    consistentIndex: 0,
  }
}

/**
 * Returns the position of the snapshot that etcd would start from, or null if there is none or the WAL is unreadable.
 */
export function findStartSnapshot(disk: Disk, log?: WalRecordIndex): WalStartSnapshot | null {
  if (!disk.paths().some(isSnapFile)) return null
  const walSnapshots = validSnapshotEntries(log ?? new WalRecordIndex(disk))
  const recorded = walSnapshots.ok ? walSnapshots.value : []
  // Once the first segment is purged, only 3.7 can start without the `.snap` file, from the WAL's record.
  const isPurged = (listWalSegments(disk)[0]?.index ?? 0) > 0
  const start =
    loadNewestSnapshot(disk, recorded).snapshot?.metadata ?? (isPurged ? recorded.at(-1) : undefined)
  return start === undefined ? null : { index: start.index, term: start.term }
}

/** The Raft state that survives on the disk of a member that is down. */
export interface PersistedRaftState {
  readonly hardState: HardState
  /** The position after which `entries` begin. Index 0 means the start of the log. */
  readonly snapshot: { readonly index: number; readonly term: number }
  readonly entries: readonly Entry[]
  /** Set if the WAL ends in a partial record, which the next start removes. */
  readonly isTorn?: true
}

/** Reads the Raft state that a member's next start would find. An unreadable WAL yields an empty state. */
export function readPersistedRaftState(disk: Disk): PersistedRaftState {
  const log = new WalRecordIndex(disk)
  const snapshot = findStartSnapshot(disk, log) ?? LOG_START
  const contents = readWalContents(log, snapshot)
  if (!contents.ok) return { hardState: EMPTY_HARD_STATE, snapshot: LOG_START, entries: [] }
  const { hardState, rows } = contents.value
  return {
    hardState,
    snapshot,
    entries: readWalEntriesAtRows(log, rows),
    ...(log.torn !== null && { isTorn: true }),
  }
}

const LOG_START: WalStartSnapshot = { index: 0, term: 0 }
