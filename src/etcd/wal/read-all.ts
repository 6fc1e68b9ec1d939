import { NumericColumn } from '../../base/numeric-column.ts'
import { equalBytes, EMPTY_BYTES } from '../../base/bytes.ts'
import { ok, err, type Result } from '../../base/result.ts'
import { EMPTY_HARD_STATE, type Entry, type HardState } from '../pb/raftpb.ts'
import { selectWalSegmentsFromIndex, type WalSegment, listWalSegments } from './segments.ts'
import type { WalRecordIndex } from './record-index.ts'
import { type WalSnapshot, decodeWalMetadata, type WalMetadata } from '../pb/walpb.ts'
import type { FileSet } from '../../base/byte-source.ts'
import { ResurrectedEntryCounter } from './resurrected.ts'
import { scanWalSegment } from './scan.ts'

/** The snapshot position from which to read a WAL. Entries up to its index are skipped. */
export interface WalStartSnapshot {
  readonly index: number
  readonly term: number
}

/** An error from opening a WAL. `at` is the step that failed, from which the server builds its log line. */
export interface WalError {
  readonly at: 'open' | 'read'
  readonly error: string
}

export interface WalContents {
  /** The consecutive segments that hold these contents. */
  readonly chain: readonly WalSegment[]
  readonly metadata: Uint8Array | null
  /** The last hard state in the WAL. */
  readonly hardState: HardState
  /** Record numbers of the entries after the start index. If an index was overwritten, the later record is used. */
  readonly rows: NumericColumn
  /** How many of the first `rows` Raft had discarded. See `ResurrectedEntryCounter`. */
  readonly resurrected: number
  /** Index of the last entry or snapshot that was written. */
  readonly lastIndex: number
}

/** Reads a WAL from a snapshot position on, like etcd's `ReadAll` in write mode. */
export function readWalContents(log: WalRecordIndex, start: WalStartSnapshot): Result<WalContents, WalError> {
  const chain = selectWalSegmentsFromIndex(log.segments, start.index)
  const [first] = chain
  if (first === undefined) return err({ at: 'open', error: 'wal: file not found' })
  const firstRow = log.files.find(({ path }) => path === first.path)?.firstRow ?? log.length
  const reader = new RecordReader(log, start)
  const error = reader.read(firstRow) ?? log.corrupt?.message
  if (error !== undefined) return err({ at: 'read', error })
  const { metadata, rows, lastIndex } = reader
  const hardState = log.hardState ?? EMPTY_HARD_STATE
  return ok({ chain, metadata, hardState, rows, resurrected: reader.resurrected.count, lastIndex })
}

export function readWalEntriesAtRows(log: WalRecordIndex, rows: NumericColumn): readonly Entry[] {
  const entries: Entry[] = []
  for (let i = 0; i < rows.length; i++) {
    const entry = log.entry(rows.at(i))
    if (entry !== null) entries.push(entry)
  }
  return entries
}

class RecordReader {
  private readonly log: WalRecordIndex
  private readonly start: WalStartSnapshot
  metadata: Uint8Array | null = null
  readonly rows = new NumericColumn('u32')
  readonly resurrected: ResurrectedEntryCounter
  lastIndex = 0

  constructor(log: WalRecordIndex, start: WalStartSnapshot) {
    this.log = log
    this.start = start
    this.resurrected = new ResurrectedEntryCounter(start)
  }

  /** Reads the records from `firstRow` on. Returns the first error, or undefined on success. */
  read(firstRow: number): string | undefined {
    const { log } = this
    for (let row = firstRow; row < log.length; row++) {
      const error = log.recordErrors.get(row) ?? this.readRecord(row)
      if (error !== undefined) return error
    }
    return undefined
  }

  private readRecord(row: number): string | undefined {
    const { log } = this
    switch (log.type(row)) {
      case 'entry':
        return this.readEntry(row, log.index(row))
      case 'snapshot':
        return this.readSnapshot(log.index(row), log.term(row))
      case 'metadata':
        return this.readMetadata(log.record(row)?.data ?? EMPTY_BYTES)
      default:
        return undefined
    }
  }

  private readEntry(row: number, index: number): string | undefined {
    const { rows, start } = this
    this.lastIndex = index
    this.resurrected.addEntry(index, this.log.term(row))
    const before = index - start.index - 1
    // This also skips the truncation that the entry implies, as etcd does.
    if (before < 0) return undefined
    if (before > rows.length) return 'wal: slice bounds out of range'
    rows.length = before
    rows.push(row)
    return undefined
  }

  private readSnapshot(index: number, term: number): string | undefined {
    if (index === this.start.index && term !== this.start.term) return 'wal: snapshot mismatch'
    this.resurrected.addSnapshot(index, term)
    this.lastIndex = Math.max(this.lastIndex, index)
    return undefined
  }

  private readMetadata(data: Uint8Array): string | undefined {
    if (this.metadata !== null && !equalBytes(this.metadata, data)) return 'wal: conflicting metadata found'
    this.metadata = data
    return undefined
  }
}

/**
 * Returns the WAL's snapshot records that its last hard state has committed (etcd's `ValidSnapshotEntries`). Reading
 * starts at the oldest segment, stops at a torn tail and fails on a corrupt record.
 */
export function validSnapshotEntries(log: WalRecordIndex): Result<readonly WalSnapshot[]> {
  if (log.segments.length === 0) return err('wal: file not found')
  if (log.end.kind === 'corrupt') return err(log.end.error)
  const commit = log.hardState?.commit ?? 0
  return ok(log.snapshots.filter(({ index }) => index <= commit))
}

/** Bytes to read from the start of a segment, enough to include its metadata record. */
const HEAD_BYTES = 512

/** Reads the member and cluster ID from a WAL. Returns null if they are unreadable. */
export function readWalIds(files: FileSet): WalMetadata | null {
  const last = listWalSegments(files).at(-1)
  if (last === undefined) return null
  const { records } = scanWalSegment(files.source(last.path).read(0, HEAD_BYTES), 0, true)
  const metadata = records.find(({ record }) => record.type === 'metadata')
  const ids = decodeWalMetadata(metadata?.record.data ?? EMPTY_BYTES)
  return metadata !== undefined && ids.ok ? ids.value : null
}
