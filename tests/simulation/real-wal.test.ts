import { expect, test } from 'vitest'
import { readDataDirFixture, readExpectedDataDir } from '../support/datadir.ts'
import { equalBytes } from '../../src/base/bytes.ts'
import { idToHex } from '../../src/base/id64.ts'
import {
  decodeEntryPayload,
  encodeInternalRaftRequest,
  encodeV2Request,
} from '../../src/etcd/pb/etcdserverpb-codec.ts'
import { decodeMember, encodeMember } from '../../src/etcd/pb/membership.ts'
import {
  decodeConfChange,
  decodeEntry,
  decodeHardState,
  encodeConfChange,
  encodeEntry,
  encodeHardState,
} from '../../src/etcd/pb/raftpb-codec.ts'
import type { Entry } from '../../src/etcd/pb/raftpb.ts'
import {
  decodeWalMetadata,
  decodeWalSnapshot,
  encodeWalMetadata,
  type WalRecord,
} from '../../src/etcd/pb/walpb.ts'
import type { Result } from '../../src/base/result.ts'
import { Disk } from '../../src/etcd/disk/disk.ts'
import { listWalSegments, parseWalSegmentPath } from '../../src/etcd/wal/segments.ts'
import { encodeWalFrame } from '../../src/etcd/wal/frame.ts'
import { scanWalSegment, type WalSegmentScan } from '../../src/etcd/wal/scan.ts'
import { Wal } from '../../src/etcd/wal/wal.ts'

/** WALs from a real etcd 3.4.23. Decoding and re-encoding them must give identical bytes. */

const NAMES = ['a-single', 'b-three', 'c-snapshots', 'c2-two-segments']

interface RealSegment {
  readonly path: string
  /** The segment's bytes, without the zeros after the last record. */
  readonly bytes: Uint8Array
  readonly scan: WalSegmentScan
}

/** Returns each member's segments in order. */
function realLogs(name: string): Map<string, RealSegment[]> {
  const logs = new Map<string, RealSegment[]>()
  const files = [...readDataDirFixture(name)].sort(([a], [b]) => (a < b ? -1 : 1))
  for (const [fullPath, bytes] of files) {
    const member = fullPath.slice(0, fullPath.indexOf('/'))
    const path = fullPath.slice(member.length + 1)
    if (parseWalSegmentPath(path) === null) continue
    const before = logs.get(member) ?? []
    const scan = scanWalSegment(bytes, before.at(-1)?.scan.crc ?? 0, true)
    logs.set(member, [...before, { path, bytes: bytes.slice(0, scan.validBytes), scan }])
  }
  return logs
}

function value<T>(result: Result<T, unknown>): T {
  if (!result.ok) throw new Error(JSON.stringify(result.error))
  return result.value
}

function diskOf(segments: readonly RealSegment[]): Disk {
  const disk = new Disk()
  for (const { path, bytes } of segments) {
    disk.create(path)
    disk.append(path, bytes)
  }
  disk.fsyncDir()
  return disk
}

test.each(NAMES)('%s: opening the WAL yields the expected metadata, hard state and entries', (name) => {
  for (const [member, segments] of realLogs(name)) {
    const expected = readExpectedDataDir(name).dirs[member]!
    const { metadata, hardState, entries } = value(Wal.open(diskOf(segments)))
    const ids = value(decodeWalMetadata(metadata!))
    expect([idToHex(ids.nodeId), idToHex(ids.clusterId)]).toEqual([expected.member_id, expected.cluster_id])
    expect({ ...hardState, vote: idToHex(hardState.vote) }).toEqual(expected.hardstate)
    expect(entries.length).toBe(expected.entries.count)
    expect(entries.at(-1)?.index).toBe(expected.entries.last_index)
    expect(segments.map(({ bytes, scan }) => [scan.end.kind, scan.records.length, bytes.length])).toEqual(
      expected.wal.files.map(({ records, bytes_used }) => ['clean', records, bytes_used]),
    )
  }
})

test.each(NAMES)('%s: every record re-encodes to the same bytes', (name) => {
  for (const segments of realLogs(name).values()) {
    for (const { bytes, scan } of segments) {
      for (const { offset, bytes: size, record } of scan.records) {
        const again = encodeWalFrame({ ...record, data: reencodeRecord(record) })
        expect(equalBytes(again, bytes.subarray(offset, offset + size))).toBe(true)
      }
    }
  }
})

/** Decodes a record's data and encodes it again. */
function reencodeRecord({ type, data }: WalRecord): Uint8Array | null {
  if (data === null) return null
  if (type === 'entry') return encodeEntry(reencodeEntry(value(decodeEntry(data))))
  if (type === 'state') return encodeHardState(value(decodeHardState(data)))
  return type === 'metadata' ? encodeWalMetadata(value(decodeWalMetadata(data))) : data
}

function reencodeEntry(entry: Entry): Entry {
  if (entry.data === null) return entry
  if (entry.type === 'EntryConfChange') {
    const change = value(decodeConfChange(entry.data))
    const context = change.context === null ? null : encodeMember(value(decodeMember(change.context)))
    return { ...entry, data: encodeConfChange({ ...change, context }) }
  }
  const payload = value(decodeEntryPayload(entry.data))
  if (payload.kind === 'v3') return { ...entry, data: encodeInternalRaftRequest(payload.request) }
  return payload.kind === 'v2' ? { ...entry, data: encodeV2Request(payload.request) } : entry
}

test.each(NAMES)('%s: replaying the saves produces identical segments, cut at the same points', (name) => {
  for (const segments of realLogs(name).values()) {
    const records = segments.flatMap(({ scan }, i) => scan.records.slice(i === 0 ? 3 : headLength(scan)))
    const metadata = segments[0]!.scan.records[1]!.record.data!
    const disk = new Disk()
    const wal = Wal.create(disk, metadata)
    let entries: Entry[] = []
    for (const [i, { record }] of records.entries()) {
      const data = record.data!
      if (record.type === 'entry') entries.push(value(decodeEntry(data)))
      if (record.type === 'snapshot') {
        const { index, term } = value(decodeWalSnapshot(data))
        wal.saveSnapshot(index, term)
        wal.sync()
      }
      const next = records[i + 1]?.record.type
      const endsSave = record.type === 'state' || (record.type === 'entry' && next === 'snapshot')
      if (!endsSave) continue
      const state = record.type === 'state' ? value(decodeHardState(data)) : null
      if (wal.save(state, entries).mustSync) wal.sync()
      entries = []
    }
    expect(listWalSegments(disk).map(({ path }) => path)).toEqual(segments.map(({ path }) => path))
    for (const { path, bytes } of segments) expect(equalBytes(disk.read(path), bytes)).toBe(true)
  }
})

/** Counts the header records (CRC, metadata and possibly state) at the start of a non-initial segment. */
function headLength({ records }: WalSegmentScan): number {
  return records[2]?.record.type === 'state' ? 3 : 2
}
