import { EMPTY_BYTES } from '../../base/bytes.ts'
import { ID_NONE, type Id64 } from '../../base/id64.ts'
import { summarizeEntryPayload } from '../../etcd/server/payload.ts'
import { decodeEntry, decodeHardState } from '../../etcd/pb/raftpb-codec.ts'
import { decodeWalRecord, decodeWalSnapshot, type WalRecord } from '../../etcd/pb/walpb.ts'
import type { LogEntryView, WalRecordSummary, WalRecordStatus } from '../../model/panels/bytes.ts'
import { maskObjectFields } from '../../model/events/abridge.ts'

const MAX_TEXT_LENGTH = 60
/** Size of the length field that precedes each WAL record. */
const LENGTH_BYTES = 8

export type MemberIdToName = (id: Id64) => string

/**
 * Builds the display item for a WAL record. `bytes` is the whole segment file and `location` the record's frame in it.
 */
export function buildWalRecordSummary(
  bytes: Uint8Array,
  location: { readonly offset: number; readonly bytes: number; readonly crc: number },
  status: WalRecordStatus,
  nameOf: MemberIdToName,
): WalRecordSummary {
  const record = decodeWalRecordAt(bytes, location.offset)
  const data = record?.data ?? EMPTY_BYTES
  const state = record?.type === 'state' ? decodeHardState(data) : null
  const snapshot = record?.type === 'snapshot' ? decodeWalSnapshot(data) : null
  return {
    offset: location.offset,
    bytes: location.bytes,
    kind: record === null || typeof record.type === 'number' ? 'unknown' : record.type,
    status,
    crc: formatCrc(location.crc),
    entry: record?.type === 'entry' ? entryView(data, nameOf) : null,
    state: state?.ok === true ? { ...state.value, vote: voteName(state.value.vote, nameOf) } : null,
    snapshot: snapshot?.ok === true ? { index: snapshot.value.index, term: snapshot.value.term } : null,
  }
}

/**
 * Decodes the WAL record whose frame starts at `offset`, without verifying its CRC. Returns null if it cannot be
 * decoded.
 */
export function decodeWalRecordAt(bytes: Uint8Array, offset: number): WalRecord | null {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  if (offset + LENGTH_BYTES > bytes.length) return null
  const start = offset + LENGTH_BYTES
  const record = decodeWalRecord(bytes.subarray(start, start + view.getUint32(offset, true)))
  return record.ok ? record.value : null
}

export function formatCrc(crc: number): string {
  return crc.toString(16).padStart(8, '0')
}

function entryView(data: Uint8Array, nameOf: MemberIdToName): LogEntryView | null {
  const entry = decodeEntry(data)
  if (!entry.ok) return null
  const { index, term, kind, key, value, subject } = maskObjectFields(
    summarizeEntryPayload(entry.value, nameOf),
  )
  return { index, term, kind, key: truncate(key), value: truncate(value), subject: truncate(subject) }
}

function voteName(vote: Id64, nameOf: MemberIdToName): string | null {
  return vote === ID_NONE ? null : nameOf(vote)
}

/** Truncates text for display, because a key can be a megabyte long. Unlike `shorten`, counts code points. */
function truncate(text: string): string {
  const characters = Array.from(text.slice(0, 2 * MAX_TEXT_LENGTH))
  const short = characters.slice(0, MAX_TEXT_LENGTH).join('')
  return short.length === text.length ? text : `${short}…`
}
