import { byteSourceFromArray } from '../../base/byte-source.ts'
import { EMPTY_BYTES } from '../../base/bytes.ts'
import { readDb } from '../../etcd/datadir/parsed-member.ts'
import { decodeSnapFile, readSnapFileCrc } from '../../etcd/snap/snap-file.ts'
import { BACKUP_FILE } from '../../model/input/client-request.ts'
import { SCRIPT_CLIENT_NAME } from '../../model/input/client-name.ts'
import { idToHex } from '../../base/id64.ts'
import { isSnapFile } from '../../etcd/server/storage/snap-dir.ts'
import type { SimMember } from '../../sim/cluster/member.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import type {
  DiskFilesView,
  DiskPanelQuery,
  DiskFileDetails,
  DiskPanelSelection,
  DbFileDetails,
  SnapFileDetails,
  DiskFileInfo,
  DataDirFileRole,
} from '../../model/panels/disk.ts'
import { type MemberIdToName, formatCrc } from './record-item.ts'
import { buildSegmentRecords } from './segment-records.ts'
import { type ScannedWalSegment, getCommitAndAppliedIndex, scanWal } from './wal-chain.ts'
import { findStartSnapshot } from '../../etcd/server/start/recover.ts'
import { findWalSegmentsFromIndex, parseWalSegmentPath } from '../../etcd/wal/segments.ts'

/** Builds the disk panel's view of a member's data dir, whether or not the member is running. */
export function buildDiskView(sim: Simulation, member: SimMember, query: DiskPanelQuery): DiskFilesView {
  const { disk, server } = member
  const nameOf: MemberIdToName = (id) => sim.memberById(id)?.name ?? idToHex(id)
  const chain = scanWal(disk)
  const chosen = query.selected
  const location = chosen === null ? null : locateRecord(chain, chosen)
  const segment = location?.segment ?? chain.at(-1)
  const wal =
    segment &&
    buildSegmentRecords(segment, location?.offset ?? null, getCommitAndAppliedIndex(member), nameOf)
  const { walSegmentBytes, snapshotCount, maxWals } = sim.config
  return {
    files: listDataDirFileInfos(sim, member),
    segment: wal?.list ?? null,
    card: wal?.selected ? { kind: 'record', record: wal.selected } : fileCard(member, chosen, nameOf),
    limits: { walSegmentBytes, snapshotCount, maxWals },
    fsyncMicros: member.fsyncMicros,
    copies: sim.dataDirCopies(member.name),
    backup: sim.readFile(SCRIPT_CLIENT_NAME, BACKUP_FILE) !== null,
    fatalError: server === null ? lastFatalExit(sim, member) : null,
  }
}

interface RecordLocation {
  readonly segment: ScannedWalSegment
  readonly offset: number | null
}

/** Finds a WAL record by its file and offset, or by its entry's index and term. */
function locateRecord(
  chain: readonly ScannedWalSegment[],
  chosen: DiskPanelSelection,
): RecordLocation | null {
  if ('path' in chosen) {
    const segment = chain.find(({ path }) => path === chosen.path)
    return segment === undefined ? null : { segment, offset: chosen.offset }
  }
  for (const segment of [...chain].reverse()) {
    const record = segment.scan.records.findLast(
      ({ type, index, term }) =>
        // A URL does not include the term, so term 0 matches any.
        type === 'entry' && index === chosen.index && (chosen.term === 0 || term === chosen.term),
    )
    if (record !== undefined) return { segment, offset: record.offset }
  }
  return null
}

/** Describes the selected file, if it is a snapshot or a db. */
function fileCard(
  member: SimMember,
  chosen: DiskPanelSelection | null,
  nameOf: MemberIdToName,
): DiskFileDetails | null {
  const { disk } = member
  if (chosen === null || !('path' in chosen) || !disk.has(chosen.path)) return null
  const { path } = chosen
  if (isSnapFile(path)) return { kind: 'snap', path, snap: snapCard(disk.read(path), nameOf) }
  const isDb = path.endsWith('/db') || path.endsWith('.snap.db')
  return isDb ? { kind: 'db', path, db: dbCard(disk.read(path), member) } : null
}

/** Returns the fatal error that ended a member's last process, or null if it ended otherwise. */
function lastFatalExit(sim: Simulation, { name, startedAt }: SimMember): DiskFilesView['fatalError'] {
  const exit = sim.trace.findLast(
    (event) =>
      event.at < startedAt ||
      ((event.kind === 'crashed' || event.kind === 'stopped') && event.member === name),
  )
  const isFatal = exit?.kind === 'stopped' && exit.at >= startedAt && exit.why === 'fatal'
  return isFatal ? { text: exit.text, event: exit.id } : null
}

const HEAD_BYTES = 96

/** Describes a `.snap` file: its CRC, index, term and members. */
function snapCard(bytes: Uint8Array, nameOf: MemberIdToName): SnapFileDetails {
  const read = decodeSnapFile(bytes)
  const metadata = read.ok ? read.value.metadata : null
  return {
    bytes: bytes.length,
    crc: formatCrc(readSnapFileCrc(bytes)),
    error: read.ok ? null : read.error,
    at: { index: metadata?.index ?? 0, term: metadata?.term ?? 0 },
    voters: (metadata?.confState.voters ?? []).map(nameOf),
    learners: (metadata?.confState.learners ?? []).map(nameOf),
    dataBytes: (read.ok ? (read.value.data ?? EMPTY_BYTES) : EMPTY_BYTES).length,
    head: bytes.slice(0, HEAD_BYTES),
  }
}

/** Describes a backend db file: its pages, buckets and consistent index. */
function dbCard(bytes: Uint8Array, { server }: SimMember): DbFileDetails {
  const db = readDb(byteSourceFromArray(bytes))
  const file = db.ok ? db.value.bolt : null
  return {
    bytes: bytes.length,
    error: db.ok ? null : db.error,
    pageSize: file?.pageSize ?? 0,
    txid: file?.txid ?? 0,
    pages: file?.pages ?? { highWater: 0, used: 0, free: 0 },
    consistentIndex: db.ok ? (db.value.consistentIndex ?? 0) : 0,
    applied: server?.applied ?? null,
    revision: db.ok ? db.value.currentRevision : 0,
    buckets: [...(file?.buckets ?? [])]
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([name, rows]) => ({ name, rows })),
  }
}

/** Lists the files in a member's data dir, each with the reason it exists. */
function listDataDirFileInfos(sim: Simulation, member: SimMember): readonly DiskFileInfo[] {
  const files = member.disk.list()
  const reasonOf = reasons(sim, member, files)
  return files.map((file) => ({ ...file, why: reasonOf(file) }))
}

type File = Omit<DiskFileInfo, 'why'>

function reasons(
  sim: Simulation,
  member: SimMember,
  files: readonly File[],
): (file: File) => DataDirFileRole {
  const segmentOf = segmentReasons(sim, member, files)
  const ready = preallocatedSegments(member)
  const snaps = files.filter(({ path }) => isSnapFile(path))
  const finished = snaps.filter(({ durableBytes }) => durableBytes > 0).map(({ path }) => path)
  const { maxSnapshots: maxFiles } = sim.config
  const surplus = maxFiles === 0 ? [] : finished.slice(0, Math.max(0, finished.length - maxFiles))
  const purgeAt = member.server === null ? null : sim.timerDueAt(member.name, 'purge')
  return (file) => {
    const { path } = file
    if (path.endsWith('.broken')) return { kind: 'broken' }
    if (parseWalSegmentPath(path) !== null) return segmentOf(file)
    if (path.endsWith('.tmp')) {
      return ready.has(path) ? { kind: 'ready', seq: ready.get(path) ?? 0 } : { kind: 'other' }
    }
    if (isSnapFile(path)) {
      const at = snapPoint(path)
      if (file.durableBytes === 0) return { kind: 'saving', at }
      if (path === finished.at(-1)) return { kind: 'snapshot', at }
      return { kind: 'old-snapshot', at, willBePurged: surplus.includes(path), purgeAt, maxFiles }
    }
    if (path.endsWith('/db')) return { kind: 'db' }
    const received = /\/([0-9a-f]{16})\.snap\.db$/.exec(path)
    return received === null ? { kind: 'other' } : { kind: 'received', index: Number(`0x${received[1]}`) }
  }
}

function segmentReasons(
  sim: Simulation,
  { name, disk, server }: SimMember,
  files: readonly File[],
): (file: File) => DataDirFileRole {
  if (server === null) {
    const read = new Set(
      findWalSegmentsFromIndex(disk, findStartSnapshot(disk)?.index ?? 0).map(({ path }) => path),
    )
    return ({ path }) => ({ kind: read.has(path) ? 'read' : 'unread' })
  }
  const segments = files.filter(({ path }) => parseWalSegmentPath(path) !== null)
  const { maxWals: maxFiles } = sim.config
  const surplus = new Set(maxFiles === 0 ? [] : segments.slice(0, Math.max(0, segments.length - maxFiles)))
  const since = findStartSnapshot(disk)?.index ?? 0
  const purgeAt = sim.timerDueAt(name, 'purge')
  return (file) => {
    if (file.path === server.wal.tailPath()) return { kind: 'tail' }
    if (server.wal.isLocked(file.path)) return { kind: 'needed', since }
    return { kind: 'released', willBePurged: surplus.has(file), purgeAt, maxFiles }
  }
}

/** Maps the preallocated `.tmp` file to the sequence number of the WAL segment it will become. */
function preallocatedSegments({ disk, server }: SimMember): ReadonlyMap<string, number> {
  const tail = server === null ? null : parseWalSegmentPath(server.wal.tailPath())
  const ready = disk.paths().filter((path) => path.endsWith('.tmp'))
  return new Map(tail === null ? [] : ready.map((path) => [path, tail.seq + 1]))
}

function snapPoint(path: string): { readonly term: number; readonly index: number } {
  const [, term, index] = /([0-9a-f]{16})-([0-9a-f]{16})\.snap$/.exec(path) ?? []
  return { term: Number(`0x${term ?? '0'}`), index: Number(`0x${index ?? '0'}`) }
}
