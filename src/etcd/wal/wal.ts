import { defined } from '../../base/assert.ts'
import { crc32c } from '../../base/crc32c.ts'
import { ok, type Result } from '../../base/result.ts'
import { encodeEntry, encodeHardState } from '../pb/raftpb-codec.ts'
import { EMPTY_HARD_STATE, type ConfState, type Entry, type HardState } from '../pb/raftpb.ts'
import { encodeWalSnapshot, type WalRecordType } from '../pb/walpb.ts'
import type { Disk } from '../disk/disk.ts'
import { encodeWalFrame, WAL_LENGTH_FIELD_BYTES } from './frame.ts'
import {
  readWalEntriesAtRows,
  readWalContents,
  type WalContents,
  type WalError,
  type WalStartSnapshot,
} from './read-all.ts'
import { walSegmentPath, WAL_DIR, findWalSegmentsFromIndex, type WalSegment } from './segments.ts'
import { WalRecordIndex } from './record-index.ts'

const PAGE_BYTES = 4096
const BUFFER_BYTES = 128 * 1024

/**
 * Models the buffering of etcd's `ioutil.PageWriter`: bytes wait in a 128 KiB buffer until a flush, or leave in whole
 * pages when it overflows. It only counts bytes; the data is already on the simulated disk.
 */
class WalPageBuffer {
  private offset: number
  private buffered = 0

  constructor(offset: number) {
    this.offset = offset
  }

  /** The file offset up to which bytes have been passed to the operating system. */
  get flushed(): number {
    return this.offset
  }

  write(bytes: number): void {
    if (this.buffered + bytes <= BUFFER_BYTES) {
      this.buffered += bytes
      return
    }
    const slack = (PAGE_BYTES - ((this.offset + this.buffered) % PAGE_BYTES)) % PAGE_BYTES
    if (slack > bytes) {
      this.buffered += bytes
      return
    }
    this.buffered += slack
    this.flush()
    const rest = bytes - slack
    const wholePages = rest > PAGE_BYTES ? rest - (rest % PAGE_BYTES) : 0
    this.offset += wholePages
    this.buffered = rest - wholePages
  }

  flush(): void {
    this.offset += this.buffered
    this.buffered = 0
  }

  clone(): WalPageBuffer {
    const copy = new WalPageBuffer(this.offset)
    copy.buffered = this.buffered
    return copy
  }
}

/**
 * Prepares the next WAL segment as a preallocated `0.tmp` or `1.tmp`, like etcd's file pipeline, and returns its path.
 * Any data left in it by a power loss is overwritten.
 */
function preallocateSegment(disk: Disk, count: number, segmentBytes: number): string {
  const path = tmpPath(count)
  if (!disk.has(path)) disk.create(path)
  else if (disk.fileLength(path) > 0) disk.truncate(path, 0)
  disk.allocate(path, segmentBytes)
  return path
}

/** Renames the preallocated file to the segment `path`, and preallocates the next one. */
function takePreallocatedSegment(disk: Disk, count: number, path: string, segmentBytes: number): void {
  disk.rename(preallocateSegment(disk, count, segmentBytes), path)
  preallocateSegment(disk, count + 1, segmentBytes)
}

function closeFilePipeline(disk: Disk): void {
  for (const count of [0, 1]) if (disk.has(tmpPath(count))) disk.remove(tmpPath(count))
}

function tmpPath(count: number): string {
  return `${WAL_DIR}/${count % 2}.tmp`
}

const DEFAULT_WAL_SEGMENT_BYTES = 64_000_000

export interface WalSaveResult {
  /** Bytes written by this save, including the header records of a new segment. */
  readonly bytes: number
  /**
   * True if the caller must `sync` before acting on the save, because it has entries, a new term or vote, or a segment
   * cut.
   */
  readonly mustSync: boolean
  /** True if the save started a new segment. */
  readonly cut: boolean
}

export interface OpenedWal {
  readonly wal: Wal
  /** The WAL's metadata record, or null if it has none. */
  readonly metadata: Uint8Array | null
  readonly hardState: HardState
  readonly entries: readonly Entry[]
  readonly repaired: WalRepair | null
}

const EMPTY = new Uint8Array(0)
const FROM_THE_START: WalStartSnapshot = { index: 0, term: 0 }

/**
 * A member's write-ahead log. Writes go to the disk's page cache and become durable only on `sync`.
 * Invariant: the tail segment contains only complete frames, and `crc` is that of the last record.
 */
export class Wal {
  private readonly disk: Disk
  private readonly metadata: Uint8Array
  private segmentBytes: number
  private tail: WalSegment
  private crc = 0
  private lastIndex = 0
  private state = EMPTY_HARD_STATE
  /** Path of the previous segment while the cut is not yet synced, otherwise null. */
  private unsyncedPrevious: string | null = null
  private pages = new WalPageBuffer(0)
  /** The locked segments in order, ending with the tail. Earlier segments may be purged. */
  private locks: readonly WalSegment[]
  /** Number of files taken from the file pipeline, which determines the next one's name. */
  private cuts = 0

  private constructor(disk: Disk, metadata: Uint8Array, segmentBytes: number, tail: WalSegment) {
    this.disk = disk
    this.metadata = metadata
    this.segmentBytes = segmentBytes
    this.tail = tail
    this.locks = [tail]
  }

  /** Creates and syncs a new WAL that starts with a CRC record, the metadata and an empty snapshot record. */
  static create(disk: Disk, metadata: Uint8Array, segmentBytes = DEFAULT_WAL_SEGMENT_BYTES): Wal {
    const wal = new Wal(disk, metadata, segmentBytes, segmentAt(0, 0))
    disk.create(wal.tail.path)
    disk.allocate(wal.tail.path, segmentBytes)
    preallocateSegment(disk, 0, segmentBytes)
    wal.write('crc', null)
    wal.write('metadata', metadata)
    wal.write('snapshot', encodeWalSnapshot({ ...FROM_THE_START, confState: null }))
    wal.sync()
    return wal
  }

  /**
   * Opens an existing WAL for appending, and repairs a torn tail as etcd does.
   * DIFF(etcd): like 3.4.23, it does not require a snapshot record for the start position.
   */
  static open(
    disk: Disk,
    start: WalStartSnapshot = FROM_THE_START,
    segmentBytes = DEFAULT_WAL_SEGMENT_BYTES,
  ): Result<OpenedWal, WalError> {
    const log = new WalRecordIndex(disk, findWalSegmentsFromIndex(disk, start.index))
    const read = readWalContents(log, start)
    return read.ok ? ok(Wal.resume(disk, log, read.value, segmentBytes)) : read
  }

  /** Opens a WAL that has already been read for appending, and repairs a torn tail. */
  static resume(disk: Disk, log: WalRecordIndex, contents: WalContents, segmentBytes: number): OpenedWal {
    const { metadata, hardState, chain, rows } = contents
    const tail = defined(chain.at(-1), 'a WAL that was read has a segment')
    const repaired = repairWalTail(disk, tail.path, log)
    disk.allocate(tail.path, segmentBytes)
    preallocateSegment(disk, 0, segmentBytes)
    const wal = new Wal(disk, metadata ?? EMPTY, segmentBytes, tail)
    wal.locks = chain
    wal.crc = log.crc
    wal.lastIndex = contents.lastIndex
    wal.state = hardState
    wal.pages = new WalPageBuffer(disk.fileLength(tail.path))
    return { wal, metadata, hardState, entries: readWalEntriesAtRows(log, rows), repaired }
  }

  /** Returns a copy of this WAL that uses `disk`, which must be a clone of its current disk. */
  clone(disk: Disk): Wal {
    const copy = new Wal(disk, this.metadata, this.segmentBytes, this.tail)
    copy.crc = this.crc
    copy.lastIndex = this.lastIndex
    copy.state = this.state
    copy.unsyncedPrevious = this.unsyncedPrevious
    copy.pages = this.pages.clone()
    copy.locks = this.locks
    copy.cuts = this.cuts
    return copy
  }

  /**
   * Writes a Ready's entries and then its hard state (null if unchanged), without an fsync. If `mustSync` is set, the
   * caller must sync before sending messages. Cuts the segment if the flushed bytes have reached the segment size.
   */
  save(hardState: HardState | null, entries: readonly Entry[]): WalSaveResult {
    const state = hardState === null || isEmpty(hardState) ? null : hardState
    if (state === null && entries.length === 0) return { bytes: 0, mustSync: false, cut: false }
    const { term, vote } = this.state
    const mustSync = entries.length > 0 || (state !== null && (state.term !== term || state.vote !== vote))
    let bytes = 0
    for (const entry of entries) {
      bytes += this.write('entry', encodeEntry(entry))
      this.lastIndex = entry.index
    }
    if (state !== null) bytes += this.writeState(state)
    if (this.pages.flushed < this.segmentBytes) return { bytes, mustSync, cut: false }
    return { bytes: bytes + this.cut(), mustSync: true, cut: true }
  }

  /** Writes a snapshot record, which the caller must sync. It never cuts the segment. */
  saveSnapshot(index: number, term: number, confState: ConfState | null = null): WalSaveResult {
    const bytes = this.write('snapshot', encodeWalSnapshot({ index, term, confState }))
    this.lastIndex = Math.max(this.lastIndex, index)
    return { bytes, mustSync: true, cut: false }
  }

  /** Makes everything written so far durable. Call it once the simulated fsync time has passed. */
  sync(): void {
    this.pages.flush()
    if (this.unsyncedPrevious !== null) this.disk.fsync(this.unsyncedPrevious)
    this.unsyncedPrevious = null
    this.disk.fsync(this.tail.path)
  }

  /** Changes the size in bytes at which the tail and later segments are cut. */
  resize(segmentBytes: number): void {
    this.segmentBytes = segmentBytes
    this.disk.allocate(this.tail.path, segmentBytes)
    preallocateSegment(this.disk, this.cuts, segmentBytes)
  }

  /** Unlocks the segments that are not needed for entries after `index`, so that they can be purged. */
  releaseLockTo(index: number): void {
    const beyond = this.locks.findIndex((segment) => segment.index >= index)
    const first = beyond < 0 ? this.locks.length - 1 : beyond - 1
    if (first > 0) this.locks = this.locks.slice(first)
  }

  /** True if a segment cut is due but the disk is too full for a new segment. */
  get isOutOfSpace(): boolean {
    return this.disk.full && this.pages.flushed >= this.segmentBytes
  }

  /** The running CRC after the last record, as an unsigned integer. */
  get runningCrc(): number {
    return this.crc
  }

  isLocked(path: string): boolean {
    return this.locks.some((segment) => segment.path === path)
  }

  /** Closes the WAL cleanly: syncs it and removes the preallocated file. */
  close(): void {
    this.sync()
    closeFilePipeline(this.disk)
    this.disk.fsyncDir()
  }

  tailPath(): string {
    return this.tail.path
  }

  /** Returns the total bytes written to all segments. */
  bytes(): number {
    return findWalSegmentsFromIndex(this.disk, 0).reduce(
      (sum, { path }) => sum + this.disk.fileLength(path),
      0,
    )
  }

  private writeState(state: HardState): number {
    this.state = state
    return this.write('state', encodeHardState(state))
  }

  private write(type: WalRecordType, data: Uint8Array | null): number {
    this.crc = crc32c(data ?? EMPTY, this.crc)
    const frame = encodeWalFrame({ type, crc: this.crc, data })
    this.disk.append(this.tail.path, frame)
    this.pages.write(WAL_LENGTH_FIELD_BYTES)
    this.pages.write(frame.length - WAL_LENGTH_FIELD_BYTES)
    return frame.length
  }

  /**
   * Starts the next segment with CRC, metadata and state records. It becomes durable with the next `sync`, which the
   * caller must do.
   * DIFF(etcd): etcd syncs the full segment first, and the new one before it gets its name. Here one fsync covers both.
   */
  private cut(): number {
    const { seq, path } = this.tail
    this.unsyncedPrevious ??= path
    const index = this.lastIndex + 1
    this.disk.allocate(path, 0)
    this.tail = segmentAt(seq + 1, index)
    takePreallocatedSegment(this.disk, this.cuts++, this.tail.path, this.segmentBytes)
    this.locks = [...this.locks, this.tail]
    this.pages = new WalPageBuffer(0)
    let bytes = this.write('crc', null) + this.write('metadata', this.metadata)
    if (!isEmpty(this.state)) bytes += this.writeState(this.state)
    this.pages.flush()
    return bytes
  }
}

function segmentAt(seq: number, index: number): WalSegment {
  const path = walSegmentPath(seq, index)
  return { path, name: path.slice(WAL_DIR.length + 1), seq, index }
}

function isEmpty({ term, vote, commit }: HardState): boolean {
  return term === 0 && vote === EMPTY_HARD_STATE.vote && commit === 0
}

/**
 * The result of repairing a torn WAL tail: `path` was shortened by `lostBytes`, and `<path>.broken` keeps the original.
 */
interface WalRepair {
  readonly path: string
  readonly lostBytes: number
}

/**
 * Truncates the last segment after its last valid record. If the tail was torn, syncs the file and keeps the original
 * as `.broken`; otherwise returns null.
 */
function repairWalTail(disk: Disk, path: string, log: WalRecordIndex): WalRepair | null {
  const validBytes = log.files.at(-1)?.validBytes ?? 0
  const bytes = disk.read(path)
  const lostBytes = bytes.length - validBytes
  disk.truncate(path, validBytes)
  if (log.torn === null) return null
  disk.fsync(path)
  const broken = `${path}.broken`
  if (disk.has(broken)) disk.remove(broken)
  disk.create(broken)
  disk.append(broken, bytes)
  disk.fsync(broken)
  return { path, lostBytes }
}
