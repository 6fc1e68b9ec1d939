import { decodeWalFrameSize, isWalFrameTooLarge, WAL_LENGTH_FIELD_BYTES } from '../../etcd/wal/frame.ts'
import type { IndexedWalRecord } from '../../etcd/wal/segment-index.ts'
import type {
  WalDamage,
  WalRecordGroup,
  WalStripRecord,
  WalRecordStatus,
  WalStripItem,
  WalStripView,
} from '../../model/protocol/view/bytes.ts'
import { formatCrc, type MemberIdToName, buildWalStripRecord } from './record-item.ts'
import { type ScannedWalSegment, type CommitAndAppliedIndex, createWalRecordClassifier } from './wal-chain.ts'

/** Maximum number of items in a strip, regardless of the window's size. */
const MAX_ITEMS = 400

export interface WalStripByteRange {
  /** Start offset in bytes, or null to show the end of the segment. */
  readonly from: number | null
  readonly bytes: number
  /** Records smaller than this many bytes are merged with their neighbors. */
  readonly foldBytes: number
}

/** Builds the strip for a byte range of a WAL segment, merging records that are too small to draw at that scale. */
export function buildWalStrip(
  segment: ScannedWalSegment,
  window: WalStripByteRange,
  progress: CommitAndAppliedIndex,
  nameOf: MemberIdToName,
): WalStripView {
  const { path, seq, index, scan, durableBytes } = segment
  const file = scan.file.read()
  const from = Math.max(0, Math.floor(window.from ?? file.length - window.bytes))
  const to = Math.min(file.length, from + window.bytes)
  const broken = findWalSegmentDamage(segment)
  const classify = createWalRecordClassifier(segment, progress)
  const folds = new RecordFolder(
    Math.max(window.foldBytes, Math.ceil((to - from) / MAX_ITEMS)),
    (record, status) => buildWalStripRecord(file, record, status, nameOf),
  )
  const { records } = scan
  for (let i = firstAt(records, from); i < records.length; i++) {
    const record = records[i]
    if (record === undefined || record.offset >= to) break
    folds.add(record, classify(record, i))
  }
  if (broken !== null && broken.offset < to) {
    const damaged = findCorruptWalFrame(file, broken.offset)
    if (damaged !== null)
      folds.add(damaged, damaged.offset + damaged.bytes > durableBytes ? 'buffered' : 'durable')
  }
  return {
    path,
    seq,
    index,
    bytes: file.length,
    size: scan.file.size,
    durableBytes,
    records: records.length,
    from,
    to,
    items: folds.finish(),
    crcBefore: formatCrc(records[0]?.type === 'crc' ? records[0].crc : scan.initialCrc),
    crcAfter: formatCrc(scan.crc),
    broken,
  }
}

export function findWalSegmentDamage({ scan }: ScannedWalSegment): WalDamage | null {
  const { end, validBytes } = scan
  if (end.kind === 'clean') return null
  const message = end.kind === 'torn' ? 'unexpected EOF' : end.error
  return { offset: validBytes, kind: end.kind, message }
}

/** Returns the extent of the corrupt frame at which reading stopped, using its length field if that is plausible. */
export function findCorruptWalFrame(file: Uint8Array, offset: number): IndexedWalRecord | null {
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

/** Returns the index of the first record that ends after `offset`. */
function firstAt(records: readonly IndexedWalRecord[], offset: number): number {
  let low = 0
  let high = records.length
  while (low < high) {
    const middle = (low + high) >> 1
    const record = records[middle] as IndexedWalRecord
    if (record.offset + record.bytes <= offset) low = middle + 1
    else high = middle
  }
  return low
}

/**
 * Merges adjacent small records until they are wide enough to draw. Records with incompatible statuses stay separate.
 */
class RecordFolder {
  private readonly items: WalStripItem[] = []
  private open: { records: IndexedWalRecord[]; status: WalRecordStatus; bytes: number } | null = null

  constructor(
    private readonly foldBytes: number,
    private readonly toItem: (record: IndexedWalRecord, status: WalRecordStatus) => WalStripRecord,
  ) {}

  add(record: IndexedWalRecord, status: WalRecordStatus): void {
    if (record.bytes >= this.foldBytes) {
      this.close()
      this.items.push(this.toItem(record, status))
      return
    }
    if (this.open !== null && !canMerge(this.open.status, status)) this.close()
    this.open ??= { records: [], status, bytes: 0 }
    this.open.records.push(record)
    this.open.bytes += record.bytes
    if (rank(status) > rank(this.open.status)) this.open.status = status
    if (this.open.bytes >= this.foldBytes) this.close()
  }

  finish(): readonly WalStripItem[] {
    this.close()
    return this.items
  }

  private close(): void {
    const { open } = this
    this.open = null
    const [first, ...more] = open?.records ?? []
    if (open === null || first === undefined) return
    this.items.push(more.length === 0 ? this.toItem(first, open.status) : foldOf(open.records, open))
  }
}

function foldOf(
  records: readonly IndexedWalRecord[],
  { bytes, status: status }: { readonly bytes: number; readonly status: WalRecordStatus },
): WalRecordGroup {
  const entries = records.filter(({ type }) => type === 'entry')
  return {
    offset: records[0]?.offset ?? 0,
    bytes,
    records: records.length,
    first: entries[0]?.index ?? null,
    last: entries.at(-1)?.index ?? null,
    terms: [...new Set(entries.map(({ term }) => term))].sort((a, b) => a - b),
    status,
  }
}

/**
 * Returns true if two statuses can be merged. Non-entry records are only ever `durable`, so they merge with any live
 * synced record.
 */
function canMerge(a: WalRecordStatus, b: WalRecordStatus): boolean {
  return a === b || (rank(a) > 0 && rank(b) > 0)
}

function rank(status: WalRecordStatus): number {
  switch (status) {
    case 'overwritten':
    case 'buffered':
      return 0
    case 'durable':
      return 1
    case 'committed':
      return 2
    case 'applied':
      return 3
  }
}
