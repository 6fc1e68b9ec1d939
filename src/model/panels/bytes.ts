import type { TermAndIndex } from '../raft-state.ts'
import type { Name } from '../name.ts'
import type { EntryKind } from '../events/entry-summary.ts'

/**
 * The type of a WAL record in views of a simulated member's or an imported WAL. Offsets in these views are bytes from
 * the start of the file.
 */

type WalRecordKind = 'metadata' | 'crc' | 'snapshot' | 'entry' | 'state' | 'unknown'

/**
 * The status of a WAL record: only in the page cache, on disk, known to be committed, applied, or overwritten by a
 * later record with the same index. Records other than entries are only ever `buffered` or `durable`.
 */
export type WalRecordStatus = 'buffered' | 'durable' | 'committed' | 'applied' | 'overwritten'

export interface WalRecordSummary {
  /** The file offset of the record's length field. */
  readonly offset: number
  /** The record's size in bytes, including its length field and padding. */
  readonly bytes: number
  readonly kind: WalRecordKind
  readonly status: WalRecordStatus
  /** The rolling CRC after this record, as 8 hex digits. */
  readonly crc: string
  readonly entry: LogEntryView | null
  readonly state: { readonly term: number; readonly vote: Name | null; readonly commit: number } | null
  readonly snapshot: TermAndIndex | null
}

/** A log entry in a WAL record, with its key and value truncated to 60 characters. */
export interface LogEntryView extends TermAndIndex {
  readonly kind: EntryKind
  readonly key: string
  readonly value: string
  readonly subject: string
}

/** Consecutive records of one WAL segment. */
export interface WalSegmentRecords {
  readonly path: string
  /** The segment's sequence number, starting at 0. */
  readonly seq: number
  /** The number of records in the whole segment. */
  readonly count: number
  /** The records around the selected one, or else the newest. */
  readonly records: readonly WalRecordSummary[]
  /** Where decoding fails before the end of the file, with etcd's error. Null if the segment is intact. */
  readonly broken: WalDamage | null
}

export interface WalDamage {
  readonly offset: number
  /** `torn` is an incomplete write at the end of the last segment, which etcd repairs. Anything else is `corrupt`. */
  readonly kind: 'torn' | 'corrupt'
  readonly message: string
}

/** The byte-level details of one WAL record. */
export interface WalRecordDetails {
  readonly path: string
  readonly item: WalRecordSummary
  /** The record size according to its length field. */
  readonly recordBytes: number
  readonly padBytes: number
  /** The raw bytes starting at the length field, at most `MAX_RECORD_DETAIL_BYTES`. */
  readonly bytes: Uint8Array
  /** The decoded fields, which cover the whole frame. Offsets are relative to the frame. */
  readonly fields: readonly ProtoFieldView[]
  /** The rolling CRC before this record. */
  readonly crcBefore: string
  /** Whether the record's stored CRC matches the rolling CRC. */
  readonly crcValid: boolean
}

export const MAX_RECORD_DETAIL_BYTES = 512

export interface ProtoFieldView {
  readonly from: number
  readonly to: number
  readonly depth: number
  /** The field name from the .proto file, `length` or `pad` for framing bytes, or '' for undecodable bytes. */
  readonly name: string
  readonly value: string
}
