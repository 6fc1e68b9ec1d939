import { EMPTY_BYTES } from '../../base/bytes.ts'
import { crc32c } from '../../base/crc32c.ts'
import { decodeWalFrameSize, WAL_LENGTH_FIELD_BYTES } from '../../etcd/wal/frame.ts'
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
import {
  MAX_RECORD_DETAIL_BYTES,
  type ProtoFieldView,
  type WalRecordDetails,
  type WalRecordSummary,
} from '../../model/panels/bytes.ts'
import { formatCrc, decodeWalRecordAt } from './record-item.ts'

/**
 * Builds the byte-level details of a WAL record. `bytes` is the whole segment file and `crcBefore` the running CRC
 * before the record.
 */
export function buildWalRecordDetails(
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
