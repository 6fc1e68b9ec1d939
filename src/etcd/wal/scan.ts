import { assert } from '../../base/assert.ts'
import { type ByteSource, byteSourceFromArray } from '../../base/byte-source.ts'
import { crc32c } from '../../base/crc32c.ts'
import { decodeWalRecord, type WalRecord } from '../pb/walpb.ts'
import { decodeWalFrameSize, isWalFrameTooLarge, WAL_LENGTH_FIELD_BYTES } from './frame.ts'

const SECTOR_BYTES = 512

export interface ScannedWalRecord {
  /** File offset of the record's length field. */
  readonly offset: number
  /** Size of the frame in bytes, including the length field and padding. */
  readonly bytes: number
  readonly record: WalRecord
}

export type WalSegmentEndStatus =
  /** The scan reached the end of the file or a zero length field. */
  | { readonly kind: 'clean' }
  /** The last write only partly reached the disk. etcd repairs this in the last segment. */
  | { readonly kind: 'torn' }
  | { readonly kind: 'corrupt'; readonly error: string }

export interface WalSegmentScan {
  readonly records: readonly ScannedWalRecord[]
  readonly end: WalSegmentEndStatus
  /** File offset of the end of the last valid record. */
  readonly validBytes: number
  /** The running CRC after the last valid record. */
  readonly crc: number
}

/**
 * Reads the valid records of a WAL segment, starting at the record at offset `from`. `crc` is the running CRC up to
 * there, or 0 if it is unknown. A bad record counts as a torn write only in the last segment, and only if one of its
 * sectors is all zeros.
 */
export function scanWalSegment(bytes: Uint8Array, crc: number, isLast: boolean, from = 0): WalSegmentScan {
  const records: ScannedWalRecord[] = []
  const ended = visitWalSegmentRecords(
    byteSourceFromArray(bytes),
    crc,
    isLast,
    (record) => records.push(record),
    from,
  )
  return { ...ended, records }
}

/**
 * Like `scanWalSegment`, but reads the file in chunks and calls `visit` for each valid record. The callback may keep the
 * record's data.
 */
export function visitWalSegmentRecords(
  source: ByteSource,
  crc: number,
  isLast: boolean,
  visit: (record: ScannedWalRecord) => void,
  from = 0,
): Omit<WalSegmentScan, 'records'> {
  let running = crc
  let offset = from
  let base = from
  let bytes = source.read(from, from + WINDOW_BYTES)
  for (;;) {
    let step = readFrame(bytes, base, offset, source.size, running, isLast)
    if (typeof step === 'number') {
      base = offset
      bytes = source.read(base, base + Math.max(WINDOW_BYTES, step))
      step = readFrame(bytes, base, offset, source.size, running, isLast)
    }
    assert(typeof step !== 'number', 'the enlarged window holds the whole frame')
    if ('kind' in step) return { end: step, validBytes: offset, crc: running }
    visit({ offset, bytes: step.bytes, record: step.record })
    running = step.record.crc
    offset += step.bytes
  }
}

/** Bytes to read at a time. A larger record is read in one piece. */
const WINDOW_BYTES = 1024 * 1024

interface Frame {
  readonly bytes: number
  readonly record: WalRecord
}

/**
 * Decodes the frame at `offset` in a file of `size` bytes, given the window `bytes` that starts at `base`. Returns the
 * number of bytes needed if the window is too short.
 */
function readFrame(
  bytes: Uint8Array,
  base: number,
  offset: number,
  size: number,
  running: number,
  isLast: boolean,
): Frame | WalSegmentEndStatus | number {
  if (offset === size) return { kind: 'clean' }
  if (offset + WAL_LENGTH_FIELD_BYTES > size) return { kind: 'torn' }
  const at = offset - base
  if (at + WAL_LENGTH_FIELD_BYTES > bytes.length) return WAL_LENGTH_FIELD_BYTES
  const frame = decodeWalFrameSize(
    new DataView(bytes.buffer, bytes.byteOffset + at, WAL_LENGTH_FIELD_BYTES),
    0,
  )
  if (frame === null) return { kind: 'clean' }
  if (isWalFrameTooLarge(frame)) return { kind: 'corrupt', error: 'wal: max entry size limit exceeded' }
  const frameBytes = WAL_LENGTH_FIELD_BYTES + frame.recordBytes + frame.padBytes
  if (offset + frameBytes > size) return { kind: 'torn' }
  if (at + frameBytes > bytes.length) return frameBytes
  const start = at + WAL_LENGTH_FIELD_BYTES
  const bad = (error: string): WalSegmentEndStatus =>
    isLast && hasZeroSector(bytes, base, start, at + frameBytes)
      ? { kind: 'torn' }
      : { kind: 'corrupt', error }
  const decoded = decodeWalRecord(bytes.subarray(start, start + frame.recordBytes))
  if (!decoded.ok) return bad(decoded.error)
  const record = decoded.value
  if (record.type === 'crc') {
    if (running !== 0 && running !== record.crc) return { kind: 'corrupt', error: 'wal: crc mismatch' }
  } else if (crc32c(record.data ?? EMPTY, running) !== record.crc) {
    return bad('walpb: crc mismatch')
  }
  return { bytes: frameBytes, record }
}

const EMPTY = new Uint8Array(0)

/**
 * Checks whether the range from `start` to `end` of `bytes` is all zeros within any one disk sector. `base` is the file
 * offset of `bytes`.
 */
function hasZeroSector(bytes: Uint8Array, base: number, start: number, end: number): boolean {
  for (let from = start; from < end;) {
    const to = Math.min(end, from + SECTOR_BYTES - ((base + from) % SECTOR_BYTES))
    if (bytes.subarray(from, to).every((byte) => byte === 0)) return true
    from = to
  }
  return false
}
