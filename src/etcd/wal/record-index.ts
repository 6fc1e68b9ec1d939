import { type ByteSource, type FileSet, BlockCache } from '../../base/byte-source.ts'
import { EMPTY_BYTES } from '../../base/bytes.ts'
import { NumericColumn } from '../../base/numeric-column.ts'
import { decodeEntry, decodeHardState } from '../pb/raftpb-codec.ts'
import type { Entry, HardState } from '../pb/raftpb.ts'
import {
  decodeWalMetadata,
  decodeWalRecord,
  decodeWalSnapshot,
  type WalMetadata,
  WAL_RECORD_TYPES,
  type WalRecord,
  type WalRecordType,
  type WalSnapshot,
} from '../pb/walpb.ts'
import { decodeWalFrameSize, WAL_LENGTH_FIELD_BYTES } from './frame.ts'
import { type WalSegmentEndStatus, type ScannedWalRecord, visitWalSegmentRecords } from './scan.ts'
import { listWalSegments, type WalSegment } from './segments.ts'

export interface WalFile extends WalSegment {
  readonly size: number
  /** Record number of the segment's first record. `rows` is its record count. */
  readonly firstRow: number
  readonly rows: number
  /** File offset of the end of the last valid record. */
  readonly validBytes: number
}

export interface WalProblem {
  readonly file: string
  readonly offset: number
  readonly message: string
}

/**
 * A read-only index of a member's WAL: all valid records up to the first torn or corrupt one, numbered from 0 across
 * segments. It keeps about 40 bytes per record in memory, and reads record data on demand.
 */
export class WalRecordIndex {
  readonly segments: readonly WalSegment[]
  private readonly kindOf: (entry: Entry) => string
  readonly files: WalFile[] = []
  /** How the scan of the last segment that was read ended. */
  end: WalSegmentEndStatus = { kind: 'clean' }
  /** The running CRC after the last valid record. */
  crc = 0
  /** The location of a torn write in the last segment, which etcd truncates, or null. */
  torn: WalProblem | null = null
  corrupt: WalProblem | null = null
  metadata: WalMetadata | null = null
  /** The last hard state in the WAL, or null if there is none. */
  hardState: HardState | null = null
  readonly snapshots: WalSnapshot[] = []
  /** The errors that etcd would hit when decoding records, by record number. */
  readonly recordErrors = new Map<number, string>()
  /** The distinct entry kinds. `kindIds` holds indexes into this list. */
  private readonly kinds: string[] = []
  private readonly sources: ByteSource[] = []
  private readonly offsets = new NumericColumn('f64')
  private readonly frames = new NumericColumn('u32')
  private readonly types = new NumericColumn('u8')
  private readonly indexes = new NumericColumn('f64')
  private readonly terms = new NumericColumn('f64')
  private readonly kindIds = new NumericColumn('u8')
  /** Record numbers of the live entries, which excludes those overwritten by later records. */
  private readonly live = new NumericColumn('u32')

  /**
   * `segments` lists the segments to read, and may include some after a corrupt one. `kindOf` classifies entries for
   * `kind`.
   */
  constructor(
    files: FileSet,
    segments: readonly WalSegment[] = listWalSegments(files),
    kindOf: (entry: Entry) => string = () => '',
  ) {
    this.segments = segments
    this.kindOf = kindOf
    for (const [i, segment] of segments.entries()) {
      const source = files.source(segment.path)
      const isLast = i === segments.length - 1
      const firstRow = this.length
      const scan = visitWalSegmentRecords(source, this.crc, isLast, (record) => this.addRecord(record))
      const { end, validBytes } = scan
      this.end = end
      this.crc = scan.crc
      const rows = this.length - firstRow
      this.files.push({ ...segment, size: source.size, firstRow, rows, validBytes })
      this.sources.push(new BlockCache(source, 256 * 1024, 8))
      if (end.kind === 'clean') continue
      const message = end.kind === 'torn' ? 'unexpected EOF' : end.error
      const problem = { file: segment.name, offset: validBytes, message }
      if (isLast && end.kind === 'torn') this.torn = problem
      else this.corrupt = problem
      break
    }
  }

  /**
   * Returns the error of a release with the bug `rejects-torn-record`, or null unless the torn last record is longer
   * than the rest of its file. Like etcd, the limit ignores the length field.
   */
  describeOversizedTail(): string | null {
    const source = this.sources.at(-1)
    if (this.torn === null || source === undefined) return null
    const { offset } = this.torn
    const field = source.read(offset, offset + WAL_LENGTH_FIELD_BYTES)
    if (field.length < WAL_LENGTH_FIELD_BYTES) return null
    const frame = decodeWalFrameSize(new DataView(field.buffer, field.byteOffset, field.length), 0)
    if (frame === null) return null
    const { recordBytes, padBytes } = frame
    const limit = source.size - offset - padBytes
    return recordBytes > limit
      ? `wal: max entry size limit exceeded, recBytes: ${recordBytes}, fileSize(${source.size}) - offset(${offset}) - padBytes(${padBytes}) = entryLimit(${limit})`
      : null
  }

  /** Number of valid records. */
  get length(): number {
    return this.offsets.length
  }

  /** Returns a record's type, or null if etcd does not know it. */
  type(row: number): WalRecordType | null {
    return WAL_RECORD_TYPES[this.types.at(row) - 1] ?? null
  }

  /** Returns the Raft index of an entry or snapshot record, or the commit index of a state record. */
  index(row: number): number {
    return this.indexes.at(row)
  }

  term(row: number): number {
    return this.terms.at(row)
  }

  /** Returns an entry record's kind, or '' for other records. */
  kind(row: number): string {
    return this.types.at(row) === ENTRY ? (this.kinds[this.kindIds.at(row)] ?? '') : ''
  }

  /** Number of live entries, excluding overwritten ones. */
  get entries(): number {
    return this.live.length
  }

  /** Returns the record number of the i-th live entry. */
  entryRow(i: number): number {
    return this.live.at(i)
  }

  get lastIndex(): number {
    return this.live.length === 0 ? 0 : this.index(this.live.at(this.live.length - 1))
  }

  get lastTerm(): number {
    return this.live.length === 0 ? 0 : this.term(this.live.at(this.live.length - 1))
  }

  /** Returns a record's raw frame as stored in the file. */
  private frame(row: number): Uint8Array {
    const file = this.files.findLastIndex(({ firstRow }) => firstRow <= row)
    const at = this.offsets.at(row)
    return this.sources[file]?.read(at, at + this.frames.at(row)) ?? EMPTY_BYTES
  }

  record(row: number): WalRecord | null {
    const frame = this.frame(row)
    if (frame.length < WAL_LENGTH_FIELD_BYTES) return null
    const view = new DataView(frame.buffer, frame.byteOffset, frame.length)
    const record = decodeWalRecord(
      frame.subarray(WAL_LENGTH_FIELD_BYTES, WAL_LENGTH_FIELD_BYTES + view.getUint32(0, true)),
    )
    return record.ok ? record.value : null
  }

  /** Decodes an entry record. Returns null for any other record. */
  entry(row: number): Entry | null {
    if (this.types.at(row) !== ENTRY) return null
    const entry = decodeEntry(this.record(row)?.data ?? EMPTY_BYTES)
    return entry.ok ? entry.value : null
  }

  private addRecord({ offset, bytes, record }: ScannedWalRecord): void {
    const row = this.length
    const { type } = record
    const data = record.data ?? EMPTY_BYTES
    this.offsets.push(offset)
    this.frames.push(bytes)
    this.types.push(typeof type === 'number' ? 0 : WAL_RECORD_TYPES.indexOf(type) + 1)
    let [index, term, kind] = [0, 0, '']
    if (typeof type === 'number') this.recordErrors.set(row, `unexpected block type ${type}`)
    else if (type === 'entry') {
      const entry = decodeEntry(data)
      if (entry.ok) {
        ;({ index, term } = entry.value)
        kind = this.kindOf(entry.value)
        while (this.live.length > 0 && this.index(this.live.at(this.live.length - 1)) >= index)
          this.live.length--
        this.live.push(row)
      } else this.recordErrors.set(row, entry.error)
    } else if (type === 'state') {
      const state = decodeHardState(data)
      if (state.ok) {
        this.hardState = state.value
        ;[index, term] = [state.value.commit, state.value.term]
      } else this.recordErrors.set(row, state.error)
    } else if (type === 'snapshot') {
      const snapshot = decodeWalSnapshot(data)
      if (snapshot.ok) {
        this.snapshots.push(snapshot.value)
        ;({ index, term } = snapshot.value)
      } else this.recordErrors.set(row, snapshot.error)
    } else if (type === 'metadata') {
      const metadata = decodeWalMetadata(data)
      if (metadata.ok) this.metadata ??= metadata.value
    }
    this.indexes.push(index)
    this.terms.push(term)
    this.kindIds.push(kind === '' ? 0 : this.kindId(kind))
  }

  private kindId(kind: string): number {
    const known = this.kinds.indexOf(kind)
    // A v2 entry's method can be any string, so kinds beyond the limit are grouped as "unknown".
    if (known >= 0 || this.kinds.length >= MAX_KINDS) return known >= 0 ? known : MAX_KINDS - 1
    this.kinds.push(this.kinds.length === MAX_KINDS - 1 ? 'unknown' : kind)
    return this.kinds.length - 1
  }
}

const ENTRY = WAL_RECORD_TYPES.indexOf('entry') + 1
const MAX_KINDS = 100
