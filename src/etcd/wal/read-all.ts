import { Column } from '../../base/column.ts'
import { equalBytes, NO_BYTES } from '../../base/bytes.ts'
import { ok, refuse, type Result } from '../../base/result.ts'
import { EMPTY_HARD_STATE, type Entry, type HardState } from '../../model/pb/raftpb.ts'
import { chainOf, type Segment } from './segments.ts'
import type { WalLog } from './wal-log.ts'

/** The snapshot to read from: entries up to its index are passed over. */
export interface WalStart {
  readonly index: number
  readonly term: number
}

/** `at`: which step of opening refused; the server words it. */
export interface WalRefusal {
  readonly at: 'open' | 'read'
  readonly error: string
}

export interface WalContents {
  /** The segments that hold it. */
  readonly chain: readonly Segment[]
  readonly metadata: Uint8Array | null
  /** The last one. */
  readonly hardState: HardState
  /** Record numbers of the entries from the start's index + 1 on; an index that was written again has its later entry. */
  readonly rows: Column
  /** Index of the last entry or snapshot that was written. */
  readonly lastIndex: number
}

/** What of a log a start reads, as etcd's `ReadAll` does for a log that will be appended to. */
export function readAll(log: WalLog, start: WalStart): Result<WalContents, WalRefusal> {
  const chain = chainOf(log.segments, start.index)
  const [first] = chain
  if (first === undefined) return refuse({ at: 'open', error: 'wal: file not found' })
  const firstRow = log.files.find(({ path }) => path === first.path)?.firstRow ?? log.length
  const reader = new RecordReader(log, start)
  const error = reader.read(firstRow) ?? log.corrupt?.message
  if (error !== undefined) return refuse({ at: 'read', error })
  const { metadata, rows, lastIndex } = reader
  return ok({ chain, metadata, hardState: log.hardState ?? EMPTY_HARD_STATE, rows, lastIndex })
}

export function entriesAt(log: WalLog, rows: Column): readonly Entry[] {
  const entries: Entry[] = []
  for (let i = 0; i < rows.length; i++) {
    const entry = log.entry(rows.at(i))
    if (entry !== null) entries.push(entry)
  }
  return entries
}

class RecordReader {
  metadata: Uint8Array | null = null
  readonly rows = new Column('u32')
  lastIndex = 0

  constructor(
    private readonly log: WalLog,
    private readonly start: WalStart,
  ) {}

  /** Why the log cannot be read; undefined when it can. */
  read(firstRow: number): string | undefined {
    const { log } = this
    for (let row = firstRow; row < log.length; row++) {
      const error = log.oddities.get(row) ?? this.take(row)
      if (error !== undefined) return error
    }
    return undefined
  }

  private take(row: number): string | undefined {
    const { log } = this
    switch (log.type(row)) {
      case 'entry':
        return this.takeEntry(row, log.index(row))
      case 'snapshot':
        return this.takeSnapshot(log.index(row), log.term(row))
      case 'metadata':
        return this.takeMetadata(log.record(row)?.data ?? NO_BYTES)
      default:
        return undefined
    }
  }

  private takeEntry(row: number, index: number): string | undefined {
    const { rows, start } = this
    this.lastIndex = index
    const before = index - start.index - 1
    if (before < 0) return undefined
    if (before > rows.length) return 'wal: slice bounds out of range'
    rows.length = before
    rows.push(row)
    return undefined
  }

  private takeSnapshot(index: number, term: number): string | undefined {
    if (index === this.start.index && term !== this.start.term) return 'wal: snapshot mismatch'
    this.lastIndex = Math.max(this.lastIndex, index)
    return undefined
  }

  private takeMetadata(data: Uint8Array): string | undefined {
    if (this.metadata !== null && !equalBytes(this.metadata, data)) return 'wal: conflicting metadata found'
    this.metadata = data
    return undefined
  }
}
