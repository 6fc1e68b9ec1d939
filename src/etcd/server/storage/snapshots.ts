import { defined } from '../../../base/assert.ts'
import { ok } from '../../../base/result.ts'
import type { Id64 } from '../../../base/id64.ts'
import type { ConfState, Message, Snapshot } from '../../../model/pb/raftpb.ts'
import { messageSize } from '../../../model/pb/raftpb-codec.ts'
import type { SimMicros } from '../../../model/position.ts'
import type { FileContent } from '../../disk/disk.ts'
import { purge } from '../../disk/purge.ts'
import { parseSegmentPath } from '../../wal/segment-name.ts'
import { DB_PATH, SNAP_DIR } from './backend.ts'
import { readBackend } from './backend-image.ts'
import { resumeCompaction } from './compaction.ts'
import { noSpace } from './no-space.ts'
import { scheduleCatchUp } from '../rpc/watch-turns.ts'
import type { ServerHost } from '../server-host.ts'
import { purgedLine, SNAPSHOT_LINES } from '../snapshot-log.ts'
import type { ServerState } from '../server-state.ts'
import { isSnapDb, isSnapFile, releaseSnapDbs, snapDbPath, snapPath, writeSnapFile } from './snap-dir.ts'
import type { SnapshotsUnderWay } from './snapshots-under-way.ts'
import { INVALID_DOWNGRADE, isNewer } from '../membership/known-cluster.ts'
import { takeStores, tellStore } from './stores.ts'
import { decodeV2Store, encodeV2Store } from './v2-store.ts'

/**
 * A server's snapshots: taken every `snapshotCount` entries, sent to whom the log no longer serves, received, restored, and old
 * files purged. As etcdserver's `triggerSnapshot`, `createMergedSnapshotMessage` and `applySnapshot`.
 */

/** How long the log is not compacted after a snapshot was sent, so that its receiver finds what follows it. */
const RELEASE_DELAY_MICROS: SimMicros = 30_000_000
const PURGE_EVERY_MICROS: SimMicros = 30_000_000

/** After every apply. The backend is committed at once, the file is written beside the loop. */
export function maybeTakeSnapshot(server: ServerState, host: ServerHost): void {
  const { applied, confState, node, disk } = server
  const { last: since, writing, forced } = server.snapshots
  const isDue = applied - since > server.options.config.snapshotCount
  if (!isDue && !forced) return maybeCutLog(server, host)
  note(server, { last: applied, cutAt: applied, forced: false })
  server.backend.forceCommit(server.stored, host)
  if (disk.full) return server.die(noSpace('panic: failed to save snapshot', SNAP_DIR), host)
  const snapshot = node.storage.createSnapshot(applied, confState, encodeV2Store(server))
  if (typeof snapshot === 'string') return
  const { index, term } = snapshot.metadata
  host.event({ kind: 'snapshot-taken', index, term, since, applied: index - since })
  host.log(SNAPSHOT_LINES.taken(applied, since, server.options.config.snapshotCount))
  writeSnapFile(disk, snapshot)
  note(server, { writing: [...writing, snapshot] })
  if (writing.length === 0) scheduleWritten(host)
}

/** Newer releases cut the log in memory long before a snapshot is due on the disk, and say nothing of it. */
function maybeCutLog(server: ServerState, host: ServerHost): void {
  const { applied, confState, node, options } = server
  const { memorySnapshotCount } = options.etcd
  if (memorySnapshotCount === null || applied - server.snapshots.cutAt <= memorySnapshotCount) return
  note(server, { cutAt: applied })
  node.storage.createSnapshot(applied, confState, encodeV2Store(server))
  compactLog(server, applied, host.now)
}

/** The `.snap` file is durable, then the WAL's record of it; then the log behind it may go. */
export function snapshotWritten(server: ServerState, host: ServerHost): void {
  const { disk, wal } = server
  const [snapshot, ...rest] = server.snapshots.writing
  const written = defined(snapshot, 'a snapshot was being written')
  const { index, term } = written.metadata
  note(server, { writing: rest })
  if (disk.has(snapPath(written))) disk.fsync(snapPath(written))
  wal.saveSnapshot(index, term, confStateFor(server, written))
  wal.sync()
  release(server, index)
  const compacted = compactLog(server, index, host.now)
  host.event({ kind: 'snapshot-saved', index, term, compacted })
  host.log(SNAPSHOT_LINES.saved(index))
  if (compacted > 0) host.log(SNAPSHOT_LINES.compacted(compacted))
  if (rest.length > 0) scheduleWritten(host)
}

/** A leader's MsgSnaps, as raft makes them of the last snapshot: the present state takes its place. */
export function sendSnapshots(server: ServerState, host: ServerHost): void {
  const { toMerge } = server.snapshots
  if (toMerge.length === 0) return
  note(server, { toMerge: [] })
  for (const m of toMerge) {
    const db = server.backend.copy(server.stored, host)
    const metadata = { index: server.applied, term: server.appliedTerm, confState: server.confState }
    const { index, term } = metadata
    note(server, { sending: [...server.snapshots.sending, { to: m.to, index, until: null }] })
    const { progress, lastIndex } = server.node.status()
    const isAhead = progress.some(({ id, match }) => id === m.to && match > lastIndex)
    const first = server.node.storage.firstIndex()
    host.event({ kind: 'snapshot-sent', to: m.to, index, term, first, ...(isAhead && { ahead: true }) })
    const snapshot = { metadata, data: encodeV2Store(server) }
    host.log(SNAPSHOT_LINES.sending(index, m.to, snapshot.data.length + server.backend.size.total))
    host.sendSnapshot({ ...m, snapshot }, db)
  }
}

/** The receiver's answer, or the end of the connection. */
export function snapshotArrived(server: ServerState, to: Id64, ok: boolean, host: ServerHost): void {
  const { sending } = server.snapshots
  const place = sending.findIndex((one) => one.to === to && one.until === null)
  const sent = sending[place]
  if (sent !== undefined) {
    host.log(ok ? SNAPSHOT_LINES.sent(sent.index, to) : SNAPSHOT_LINES.notSent(sent.index, to))
    const until = ok ? host.now + RELEASE_DELAY_MICROS : 0
    const after = sending.map((one, i) => (i === place ? { ...one, until } : one))
    note(server, { sending: stillSending(after, host.now) })
  }
  if (!ok) server.node.reportUnreachable(to)
  server.node.reportSnapshot(to, ok)
}

/** The key space comes first, as a file beside the own one; then raft hears of the snapshot. False on a full disk. */
export function keepReceivedDb(server: ServerState, m: Message, db: FileContent, host: ServerHost): boolean {
  const { disk } = server
  if (disk.full) return false
  // Own snapshots began earlier, so the WAL names them first: 3.7 starts from the last one that it names.
  while (server.snapshots.writing.length > 0) {
    host.unwake('snapshot-written')
    snapshotWritten(server, host)
  }
  const { index, term } = defined(m.snapshot, 'a MsgSnap carries a snapshot').metadata
  const path = snapDbPath(index)
  disk.replace(path, db)
  disk.fsync(path)
  host.event({ kind: 'snapshot-received', from: m.from, index, term })
  const [size, bytes] = [messageSize(m), disk.bytesOf(path)]
  host.log(SNAPSHOT_LINES.receiving(index, m.from, size))
  host.log(SNAPSHOT_LINES.dbSaved(bytes))
  host.log(SNAPSHOT_LINES.received(index, m.from, size, bytes))
  return true
}

/**
 * Before anything else of its Ready: the file must be durable before the WAL can name it or a commit that rests on it. Gives the
 * bytes that the WAL took.
 * DIFF(etcd): its fsync takes no time.
 */
export function saveSnapshot(server: ServerState, snapshot: Snapshot): number {
  const { disk, wal } = server
  const { index, term } = snapshot.metadata
  writeSnapFile(disk, snapshot)
  disk.fsync(snapPath(snapshot))
  return wal.saveSnapshot(index, term, confStateFor(server, snapshot)).bytes
}

/** What the WAL's record of a snapshot says of it beside its place. */
function confStateFor({ options }: ServerState, { metadata }: Snapshot): ConfState | null {
  return options.etcd.walKeepsConfState ? metadata.confState : null
}

/** It is durable: the received key space takes the place of the own one, and the members are those of the snapshot. */
export function restoreSnapshot(server: ServerState, snapshot: Snapshot, host: ServerHost): void {
  const { disk } = server
  const { index, term } = snapshot.metadata
  host.log(SNAPSHOT_LINES.applying(server.snapshots.last, server.applied, index, term))
  host.log(SNAPSHOT_LINES.restored(index))
  server.node.storage.applySnapshot(snapshot)
  disk.rename(snapDbPath(index), DB_PATH)
  disk.fsync(DB_PATH)
  const backend = readBackend(disk.read(DB_PATH))
  if (!backend.ok) return server.die(backend.error, host)
  const isInDb = server.options.etcd.members === 'backend'
  const known = isInDb ? ok(backend.value.known) : decodeV2Store(snapshot.data ?? new Uint8Array(0))
  if (!known.ok) return server.die('failed to recover from snapshot', host)
  if (isNewer(known.value.clusterVersion, server.options.etcd)) return server.die(INVALID_DOWNGRADE, host)
  takeStores(server, backend.value, known.value, snapshot.metadata)
  scheduleCatchUp(server, host)
  server.backend.replaced(backend.value.db, server.stored, host)
  resumeCompaction(server, host)
  note(server, { last: index, cutAt: index })
  release(server, index)
  const { consistentIndex: holds, kv } = server
  const db = server.backend.size
  host.event({ kind: 'snapshot-restored', index, term, holds, revision: kv.rev, db })
  tellStore(server, host)
  host.log(SNAPSHOT_LINES.finished(index, term))
}

/**
 * Files beyond the most that are kept, oldest first; a WAL segment only when no snapshot needs it. DIFF(etcd): a `.snap` file that
 * is still being written does not count, so that one that is durable always stays.
 */
export function purgeFiles(server: ServerState, host: ServerHost): void {
  const { disk, wal, snapshots, options } = server
  const { maxSnapshots, maxWals } = options.config
  const none = (): boolean => false
  const unfinished = new Set(snapshots.writing.map(snapPath))
  const isFinished = (path: string): boolean => isSnapFile(path) && !unfinished.has(path)
  const isSegment = (path: string): boolean => parseSegmentPath(path) !== null
  const isLocked = (path: string): boolean => wal.isLocked(path)
  const gone = [
    ...(maxSnapshots > 0 ? purge(disk, isSnapDb, maxSnapshots, none) : []),
    ...(maxSnapshots > 0 ? purge(disk, isFinished, maxSnapshots, none) : []),
    ...(maxWals > 0 ? purge(disk, isSegment, maxWals, isLocked) : []),
  ]
  for (const path of gone) {
    host.event({ kind: 'purged', path })
    host.log(purgedLine(options.name, path))
  }
  host.wake(host.now + PURGE_EVERY_MICROS, 'purge')
}

function note(server: ServerState, changed: Partial<SnapshotsUnderWay>): void {
  server.snapshots = { ...server.snapshots, ...changed }
}

function release({ wal, disk }: ServerState, index: number): void {
  wal.releaseLockTo(index)
  releaseSnapDbs(disk, index)
}

/** What the log lost up to and with; 0 when nothing went. Nothing goes while a snapshot is on its way. */
function compactLog(server: ServerState, index: number, now: SimMicros): number {
  const sending = stillSending(server.snapshots.sending, now)
  note(server, { sending })
  if (sending.length > 0) return 0
  const { snapshotCatchUpEntries } = server.options.config
  const to = index > snapshotCatchUpEntries ? index - snapshotCatchUpEntries : 1
  return server.node.storage.compact(to) === null ? to : 0
}

function stillSending(sending: SnapshotsUnderWay['sending'], now: SimMicros): SnapshotsUnderWay['sending'] {
  return sending.filter(({ until }) => until === null || until > now)
}

/** Two fsyncs: of the file, then of the WAL. */
function scheduleWritten(host: ServerHost): void {
  host.wake(host.now + 2 * host.fsyncMicros, 'snapshot-written')
}
