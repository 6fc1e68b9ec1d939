import { decodeWalFrameSize, isWalFrameTooLarge, WAL_LENGTH_FIELD_BYTES } from '../../etcd/wal/frame.ts'
import type { IndexedWalRecord } from '../../etcd/wal/segment-index.ts'
import {
  type WalDamage,
  type WalRecordDetails,
  type WalSegmentRecords,
  MAX_RECORD_DETAIL_BYTES,
  type ProtoFieldView,
  type WalRecordSummary,
} from '../../model/panels/bytes.ts'
import { type MemberIdToName, buildWalRecordSummary, formatCrc, decodeWalRecordAt } from './record-item.ts'
import { type ScannedWalSegment, type CommitAndAppliedIndex, createWalRecordClassifier } from './wal-chain.ts'
import { EMPTY_BYTES } from '../../base/bytes.ts'
import { crc32c } from '../../base/crc32c.ts'
import { dissectProtoMessage, withPayload } from '../../etcd/pb/byte-fields.ts'
import {
  decodeEntryPayload,
  INTERNAL_RAFT_REQUEST_SCHEMA,
  V2_REQUEST_SCHEMA,
} from '../../etcd/pb/etcdserverpb-codec.ts'
import {
  CONF_CHANGE_SCHEMA,
  decodeEntry,
  ENTRY_SCHEMA,
  HARD_STATE_SCHEMA,
} from '../../etcd/pb/raftpb-codec.ts'
import type { Layout } from '../../etcd/pb/schema.ts'
import {
  WAL_METADATA_SCHEMA,
  WAL_RECORD_SCHEMA,
  WAL_SNAPSHOT_SCHEMA,
  type WalRecord,
} from '../../etcd/pb/walpb.ts'

/** The number of records that are listed on each side of the selected one. */
const NEIGHBORS = 50

/**
 * Lists a segment's records around the one that contains the byte at `offset`, and decodes that one. Without such a record,
 * lists the newest. A corrupt record at which reading stopped is the last.
 */
export function buildSegmentRecords(
  segment: ScannedWalSegment,
  offset: number | null,
  progress: CommitAndAppliedIndex,
  nameOf: MemberIdToName,
): { readonly list: WalSegmentRecords; readonly selected: WalRecordDetails | null } {
  const { path, seq, scan } = segment
  const file = scan.file.read()
  const broken = findWalSegmentDamage(segment)
  const damaged = broken === null ? null : findCorruptWalFrame(file, broken.offset)
  const all = damaged === null ? scan.records : [...scan.records, damaged]
  const chosen =
    offset === null ? -1 : all.findIndex((one) => one.offset <= offset && offset < one.offset + one.bytes)
  const center = chosen < 0 ? all.length : chosen
  const first = Math.max(0, center - NEIGHBORS)
  const classify = createWalRecordClassifier(segment, progress)
  const records = all
    .slice(first, center + NEIGHBORS + 1)
    .map((record, i) => buildWalRecordSummary(file, record, classify(record, first + i), nameOf))
  const item = chosen < 0 ? undefined : records[chosen - first]
  const crcBefore = all[chosen - 1]?.crc ?? scan.initialCrc
  return {
    list: { path, seq, count: all.length, records, broken },
    selected: item === undefined ? null : buildWalRecordDetails(path, file, item, crcBefore),
  }
}

function findWalSegmentDamage({ scan }: ScannedWalSegment): WalDamage | null {
  const { end, validBytes } = scan
  if (end.kind === 'clean') return null
  const message = end.kind === 'torn' ? 'unexpected EOF' : end.error
  return { offset: validBytes, kind: end.kind, message }
}

/** Returns the extent of the corrupt frame at which reading stopped, using its length field if that is plausible. */
function findCorruptWalFrame(file: Uint8Array, offset: number): IndexedWalRecord | null {
  const left = file.length - offset
  if (left <= 0) return null
  const view = new DataView(file.buffer, file.byteOffset, file.length)
  const size = left < WAL_LENGTH_FIELD_BYTES ? null : decodeWalFrameSize(view, offset)
  const frameBytes =
    size === null || isWalFrameTooLarge(size)
      ? left
      : WAL_LENGTH_FIELD_BYTES + size.recordBytes + size.padBytes
  return { offset, bytes: Math.min(left, frameBytes), type: 0, crc: 0, index: 0, term: 0 }
}

/**
 * Builds the byte-level details of a WAL record. `bytes` is the whole segment file and `crcBefore` the running CRC
 * before the record.
 */
function buildWalRecordDetails(
  path: string,
  bytes: Uint8Array,
  item: WalRecordSummary,
  crcBefore: number,
): WalRecordDetails {
  const { offset } = item
  const frame = bytes.subarray(offset, offset + item.bytes)
  const size = sizeOf(frame)
  const record = decodeWalRecordAt(bytes, offset)
  return {
    path,
    item,
    recordBytes: size.recordBytes,
    padBytes: size.padBytes,
    bytes: frame.slice(0, MAX_RECORD_DETAIL_BYTES),
    fields: frameFields(frame, size, record),
    crcBefore: formatCrc(crcBefore),
    crcValid: record !== null && isCrcValid(record, crcBefore),
  }
}

/**
 * Verifies a record's CRC. A crc record starts a segment and must repeat the running CRC, unless reading starts there.
 */
function isCrcValid({ type, crc, data }: WalRecord, before: number): boolean {
  if (type === 'crc') return before === 0 || crc === before
  return crc32c(data ?? EMPTY_BYTES, before) === crc
}

function sizeOf(frame: Uint8Array): { readonly recordBytes: number; readonly padBytes: number } {
  const view = new DataView(frame.buffer, frame.byteOffset, frame.length)
  const size = frame.length < WAL_LENGTH_FIELD_BYTES ? null : decodeWalFrameSize(view, 0)
  return size ?? { recordBytes: Math.max(0, frame.length - WAL_LENGTH_FIELD_BYTES), padBytes: 0 }
}

function frameFields(
  frame: Uint8Array,
  { recordBytes, padBytes }: { readonly recordBytes: number; readonly padBytes: number },
  record: WalRecord | null,
): readonly ProtoFieldView[] {
  const end = Math.min(frame.length, WAL_LENGTH_FIELD_BYTES + recordBytes)
  const length: ProtoFieldView = {
    from: 0,
    to: WAL_LENGTH_FIELD_BYTES,
    depth: 0,
    name: 'length',
    value: `${recordBytes} B`,
  }
  const inner = dissectProtoMessage(
    frame.subarray(WAL_LENGTH_FIELD_BYTES, end),
    withPayload(WAL_RECORD_SCHEMA, 'data', dataFields(record)),
    WAL_LENGTH_FIELD_BYTES,
  )
  const pad: ProtoFieldView = { from: end, to: frame.length, depth: 0, name: 'pad', value: `${padBytes} B` }
  return [length, ...inner, ...(end < frame.length ? [pad] : [])]
}

/** Returns the protobuf field layout of a record's data, or null if it is opaque. */
function dataFields(record: WalRecord | null): Layout | null {
  switch (record?.type) {
    case 'metadata':
      return WAL_METADATA_SCHEMA
    case 'state':
      return HARD_STATE_SCHEMA
    case 'snapshot':
      return WAL_SNAPSHOT_SCHEMA
    case 'entry':
      return withPayload(ENTRY_SCHEMA, 'Data', payloadFields(record.data ?? EMPTY_BYTES))
    default:
      return null
  }
}

function payloadFields(data: Uint8Array): Layout | null {
  const entry = decodeEntry(data)
  if (!entry.ok) return null
  if (entry.value.type === 'EntryConfChange') return CONF_CHANGE_SCHEMA
  if (entry.value.type !== 'EntryNormal') return null
  const payload = decodeEntryPayload(entry.value.data)
  if (!payload.ok || payload.value.kind === 'empty') return null
  return payload.value.kind === 'v3' ? INTERNAL_RAFT_REQUEST_SCHEMA : V2_REQUEST_SCHEMA
}
