import { bytesSource } from '../../base/byte-source.ts'
import { NO_BYTES } from '../../base/bytes.ts'
import { readDb } from '../../etcd/datadir/db-file.ts'
import { decodeSnapFile, statedCrc } from '../../etcd/snap/snap-file.ts'
import { BACKUP_FILE, SCRIPT_CLIENT } from '../../model/input/client-name.ts'
import { hexOf } from '../../base/id64.ts'
import { isSnapFile } from '../../etcd/server/storage/snap-dir.ts'
import type { SimMember } from '../../sim/cluster/member.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import { parseSegmentPath } from '../../etcd/wal/segment-name.ts'
import type {
  DiskFilesView,
  DiskQuestion,
  FileCard,
  RecordPlace,
  DbCard,
  SnapCard,
} from '../../model/protocol/view/disk.ts'
import { fileViews } from './file-reasons.ts'
import { recordCard } from './record-card.ts'
import { type NameOfId, recordItem, crcText } from './record-item.ts'
import { brokenPlace, damagedFrame, stripView } from './strips.ts'
import { type ChainSegment, reachedBy, standings, walChain } from './wal-chain.ts'

/** A member's data dir as it is, its process running or not. */
export function diskView(sim: Simulation, member: SimMember, asked: DiskQuestion): DiskFilesView {
  const { disk, server } = member
  const nameOf: NameOfId = (id) => sim.memberById(id)?.name ?? hexOf(id)
  const chain = walChain(disk)
  const chosen = asked.chosen
  const place = chosen === null ? null : placeOf(chain, chosen)
  const shown = chain.filter(
    ({ path }, i) => i >= chain.length - asked.segments || path === place?.segment.path,
  )
  const told = new Set(shown.map(({ path }) => path))
  const reached = reachedBy(member)
  const tail = chain.at(-1)
  return {
    dir: `${member.name}.etcd`,
    running: server !== null,
    files: fileViews(sim, member).filter(({ path }) => parseSegmentPath(path) === null || told.has(path)),
    olderSegments: chain.length - shown.length,
    strips: shown.map((segment) => {
      const from = asked.scrolled.find(({ path }) => path === segment.path)?.from ?? null
      const { windowBytes: bytes, foldBytes } = asked
      return stripView(segment, { from, bytes, foldBytes }, reached, nameOf)
    }),
    card: chosen === null ? null : cardOf(member, chosen, place, nameOf),
    cutting: server !== null && tail !== undefined && tail.seq > 0 && tail.durableBytes === 0,
    fsyncMicros: member.fsyncMicros,
    full: disk.full,
    lies: disk.lies,
    tears: member.tearsNext,
    copies: sim.copiesOf(member.name),
    backup: sim.fileOf(SCRIPT_CLIENT, BACKUP_FILE) !== null,
    died: server === null ? diedOf(sim, member) : null,
  }
}

interface Found {
  readonly segment: ChainSegment
  readonly offset: number | null
}

/** Where a record lies that is meant by its place, or by its entry. */
function placeOf(chain: readonly ChainSegment[], chosen: RecordPlace): Found | null {
  if ('path' in chosen) {
    const segment = chain.find(({ path }) => path === chosen.path)
    return segment === undefined ? null : { segment, offset: chosen.offset }
  }
  for (const segment of [...chain].reverse()) {
    const record = segment.scan.records.findLast(
      ({ type, index, term }) =>
        // An address does not name the term: whichever the member has there.
        type === 'entry' && index === chosen.index && (chosen.term === 0 || term === chosen.term),
    )
    if (record !== undefined) return { segment, offset: record.offset }
  }
  return null
}

function cardOf(
  member: SimMember,
  chosen: RecordPlace,
  found: Found | null,
  nameOf: NameOfId,
): FileCard | null {
  if (found !== null) {
    const record = found.offset === null ? null : recordCardOf(member, found.segment, found.offset, nameOf)
    return record === null ? null : { kind: 'record', record }
  }
  const { disk } = member
  if (!('path' in chosen) || !disk.has(chosen.path)) return null
  const { path } = chosen
  if (isSnapFile(path)) return { kind: 'snap', path, snap: snapCard(disk.read(path), nameOf) }
  const isDb = path.endsWith('/db') || path.endsWith('.snap.db')
  return isDb ? { kind: 'db', path, db: dbCard(disk.read(path), member) } : null
}

/** The record that holds the byte at `offset`, the one at which reading ended included. */
function recordCardOf(member: SimMember, segment: ChainSegment, offset: number, nameOf: NameOfId) {
  const { records, file, before, crc } = segment.scan
  const bytes = file.read()
  const at = records.findIndex((record) => record.offset <= offset && offset < record.offset + record.bytes)
  const record = records[at]
  if (record !== undefined) {
    const standing = standings(segment, reachedBy(member))(record, at)
    const item = recordItem(bytes, record, standing, nameOf)
    return recordCard(segment.path, bytes, item, records[at - 1]?.crc ?? before)
  }
  const broken = brokenPlace(segment)
  const damaged = broken === null ? null : damagedFrame(bytes, broken.offset)
  if (damaged === null || offset < damaged.offset || offset >= damaged.offset + damaged.bytes) return null
  return recordCard(segment.path, bytes, recordItem(bytes, damaged, 'durable', nameOf), crc)
}

/** How its last process ended, when it died by itself. */
function diedOf(sim: Simulation, { name, startedAt }: SimMember): DiskFilesView['died'] {
  const { trace } = sim
  for (let id = trace.length - 1; id >= trace.firstHeld; id--) {
    const event = trace.at(id)
    if (event.at < startedAt) return null
    if (event.kind === 'crashed' && event.member === name) return null
    if (event.kind === 'stopped' && event.member === name)
      return event.why === 'fatal' ? { text: event.text, event: id } : null
  }
  return null
}

const HEAD_BYTES = 96

/** A `.snap` file: its CRC, where it stands, whom it holds as members. */
function snapCard(bytes: Uint8Array, nameOf: NameOfId): SnapCard {
  const read = decodeSnapFile(bytes)
  const metadata = read.ok ? read.value.metadata : null
  return {
    bytes: bytes.length,
    crc: crcText(statedCrc(bytes)),
    refused: read.ok ? null : read.error,
    at: { index: metadata?.index ?? 0, term: metadata?.term ?? 0 },
    voters: (metadata?.confState.voters ?? []).map(nameOf),
    learners: (metadata?.confState.learners ?? []).map(nameOf),
    dataBytes: (read.ok ? (read.value.data ?? NO_BYTES) : NO_BYTES).length,
    head: bytes.slice(0, HEAD_BYTES),
  }
}

/** The backend's file: pages, buckets, how far it follows the log. */
function dbCard(bytes: Uint8Array, { server }: SimMember): DbCard {
  const db = readDb(bytesSource(bytes))
  const file = db.ok ? db.value.bolt : null
  return {
    bytes: bytes.length,
    refused: db.ok ? null : db.error,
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
