import { ok, refuse, type Result } from '../../../base/result.ts'
import { EMPTY_HARD_STATE, type Entry, type HardState, type Snapshot } from '../../../model/pb/raftpb.ts'
import type { ReleaseFacts } from '../../../model/releases/releases.ts'
import type { Mended } from '../../../model/events/trace.ts'
import type { Disk } from '../../disk/disk.ts'
import { KvStore } from '../../mvcc/kv-store.ts'
import { entriesAt, readAll, type WalStart } from '../../wal/read-all.ts'
import { allSegments } from '../../wal/segments.ts'
import { validSnapshots } from '../../wal/valid-snapshots.ts'
import { Wal } from '../../wal/wal.ts'
import { WalLog } from '../../wal/wal-log.ts'
import { type ServerLogLine, warn } from '../server-log-line.ts'
import { NO_API_ROWS } from '../storage/api-rows.ts'
import { NO_CLUSTER_ROWS } from '../storage/cluster-rows.ts'
import { DB_PATH } from '../storage/backend.ts'
import { createdDb } from '../storage/backend-changes.ts'
import { type BackendRead, readBackend } from '../storage/backend-image.ts'
import { isSnapFile, newestSnapshot } from '../storage/snap-dir.ts'
import type { KnownCluster } from '../membership/known-cluster.ts'
import { findState, raftPanic } from './find-state.ts'

/** What a process finds on its disk. */
export interface Recovered {
  readonly wal: Wal
  readonly hardState: HardState
  /** null: the log is read from its start. */
  readonly snapshot: Snapshot | null
  /** Behind the snapshot. */
  readonly entries: readonly Entry[]
  readonly backend: BackendRead
  /** As the snapshot has it. */
  readonly known: KnownCluster
  /** What the process logs on the way. */
  readonly lines: readonly ServerLogLine[]
  readonly mended: readonly Mended[]
}

export function hasWal(disk: Disk): boolean {
  return allSegments(disk).length > 0
}

/**
 * What a start finds, and does to the disk on the way: a broken snapshot is renamed, a received key space takes its place, what is torn
 * is cut off. Refuses with the line that the process dies with.
 */
export function recover(disk: Disk, etcd: ReleaseFacts, segmentBytes: number): Result<Recovered> {
  const lines: ServerLogLine[] = []
  const log = new WalLog(disk)
  const { broken, state } = findState(etcd, disk, log, (path) =>
    readBackend(disk.read(path), etcd.has('forgets-compacted-revision')),
  )
  for (const { path, error } of broken) {
    lines.push(
      warn(`failed to read a snap file ${path}: ${error}`, 'failed to read a snap file', [
        ['path', path],
        ['error', error],
      ]),
    )
    disk.rename(path, `${path}.broken`)
    disk.fsync(`${path}.broken`)
  }
  if (!state.ok) return state
  const { snapshot, known, db, received, contents } = state.value
  if (received !== null) {
    disk.rename(received, DB_PATH)
    disk.fsync(DB_PATH)
  }
  const { wal, hardState, entries, repaired } = Wal.reopened(disk, log, contents, segmentBytes)
  const panic = raftPanic(state.value, log)
  if (panic !== null) return refuse(panic)
  if (repaired !== null)
    lines.push(warn('repaired WAL: unexpected EOF', 'repaired WAL', [['error', 'unexpected EOF']]))
  const mended: readonly Mended[] = [
    ...(repaired === null ? [] : (['log'] as const)),
    ...(broken.length === 0 ? [] : (['snapshot'] as const)),
  ]
  return ok({ wal, hardState, snapshot, entries, backend: db ?? emptyBackend(), known, lines, mended })
}

function emptyBackend(): BackendRead {
  return { ...NO_API_ROWS, ...NO_CLUSTER_ROWS, db: createdDb(), kv: new KvStore(), consistentIndex: 0 }
}

/** The snapshot that a start would begin from, as etcd chooses it; null for the log's beginning, or when the log cannot be read. */
export function startPoint(disk: Disk, log?: WalLog): WalStart | null {
  if (!disk.paths().some(isSnapFile)) return null
  const named = validSnapshots(log ?? new WalLog(disk))
  const { snapshot } = newestSnapshot(disk, named.ok ? named.value : [])
  return snapshot === null ? null : { index: snapshot.metadata.index, term: snapshot.metadata.term }
}

/** What the log of a member that is down still holds. */
export interface KeptState {
  readonly hardState: HardState
  /** Where the entries begin; index 0: at the start. */
  readonly snapshot: { readonly index: number; readonly term: number }
  readonly entries: readonly Entry[]
}

/** Looks at a disk as the next start will. A log that cannot be read holds nothing. */
export function readKept(disk: Disk): KeptState {
  const log = new WalLog(disk)
  const snapshot = startPoint(disk, log) ?? LOG_START
  const contents = readAll(log, snapshot)
  if (!contents.ok) return { hardState: EMPTY_HARD_STATE, snapshot: LOG_START, entries: [] }
  const { hardState, rows } = contents.value
  return { hardState, snapshot, entries: entriesAt(log, rows) }
}

const LOG_START: WalStart = { index: 0, term: 0 }
