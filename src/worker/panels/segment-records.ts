import { decodeWalFrameSize, isWalFrameTooLarge, WAL_LENGTH_FIELD_BYTES } from '../../etcd/wal/frame.ts'
import type { IndexedWalRecord } from '../../etcd/wal/segment-index.ts'
import type { WalDamage, WalRecordDetails, WalSegmentRecords } from '../../model/panels/bytes.ts'
import { buildWalRecordDetails } from './record-card.ts'
import { type MemberIdToName, buildWalRecordSummary } from './record-item.ts'
import { type ScannedWalSegment, type CommitAndAppliedIndex, createWalRecordClassifier } from './wal-chain.ts'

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
