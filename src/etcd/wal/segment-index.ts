import { EMPTY_BYTES } from '../../base/bytes.ts'
import { decodeEntry, decodeHardState } from '../pb/raftpb-codec.ts'
import { decodeWalSnapshot, type WalRecordType } from '../pb/walpb.ts'
import type { DiskFile } from '../disk/disk-file.ts'
import { type WalSegmentEndStatus, type ScannedWalRecord, scanWalSegment } from './scan.ts'
import type { HardState } from '../pb/raftpb.ts'

/** The location and type of a WAL record, without its data. */
export interface IndexedWalRecord {
  /** File offset of the record's length field. */
  readonly offset: number
  /** Size of the frame in bytes, including the length field and padding. */
  readonly bytes: number
  readonly type: WalRecordType | number
  /** The running CRC after this record. */
  readonly crc: number
  /** The Raft index of an entry or snapshot record, or 0 for other types. */
  readonly index: number
  readonly term: number
  /** The contents of a state record. */
  readonly state?: HardState
}

export interface WalSegmentRecordIndex {
  readonly file: DiskFile
  /** The running CRC before the segment. */
  readonly initialCrc: number
  readonly records: readonly IndexedWalRecord[]
  readonly end: WalSegmentEndStatus
  readonly validBytes: number
  /** The running CRC after the last valid record. */
  readonly crc: number
}

/**
 * Indexes all records of a WAL segment. `previous` is an index of another version of it; their shared prefix is not
 * rescanned, so a growing log costs only what was appended.
 */
export function indexWalSegment(
  file: DiskFile,
  initialCrc: number,
  isLast: boolean,
  previous: WalSegmentRecordIndex | null,
): WalSegmentRecordIndex {
  const kept = previous?.initialCrc === initialCrc ? reusableRecords(previous, file) : []
  const last = kept.at(-1)
  const from = last === undefined ? 0 : last.offset + last.bytes
  const scan = scanWalSegment(file.read(), last?.crc ?? initialCrc, isLast, from)
  const records = scan.records.length === 0 ? kept : [...kept, ...scan.records.map(toIndexedRecord)]
  return { file, initialCrc, records, end: scan.end, validBytes: scan.validBytes, crc: scan.crc }
}

/** Returns the indexed records that lie entirely within the prefix that both files share. */
function reusableRecords(
  { file, records }: WalSegmentRecordIndex,
  other: DiskFile,
): readonly IndexedWalRecord[] {
  const shared = file.sharedPrefixLength(other)
  let kept = records.length
  while (kept > 0 && endOf(records[kept - 1]) > shared) kept--
  return kept === records.length ? records : records.slice(0, kept)
}

function endOf(record: IndexedWalRecord | undefined): number {
  return record === undefined ? 0 : record.offset + record.bytes
}

function toIndexedRecord({ offset, bytes, record }: ScannedWalRecord): IndexedWalRecord {
  const { type, crc } = record
  const data = record.data ?? EMPTY_BYTES
  const decoded = type === 'entry' ? decodeEntry(data) : type === 'snapshot' ? decodeWalSnapshot(data) : null
  const { index, term } = decoded?.ok === true ? decoded.value : { index: 0, term: 0 }
  const state = type === 'state' ? decodeHardState(data) : null
  return { offset, bytes, type, crc, index, term, ...(state?.ok === true && { state: state.value }) }
}
