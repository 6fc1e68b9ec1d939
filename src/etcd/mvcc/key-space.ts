import { ID_NONE, type Id64 } from '../../base/id64.ts'
import type { KeyValue } from '../pb/mvccpb.ts'
import { toKeyRange, type KeyRange } from './tree-index.ts'
import type { Revision } from './revision.ts'

/** The name of an etcd MVCC error. `MVCC_ERRORS` has the messages. */
export type MvccError = 'ErrCompacted' | 'ErrFutureRev'

export const MVCC_ERRORS: Readonly<Record<MvccError, string>> = {
  ErrCompacted: 'mvcc: required revision has been compacted',
  ErrFutureRev: 'mvcc: required revision is a future revision',
}

export interface RangeResult {
  readonly kvs: readonly KeyValue[]
  /** Total number of keys in the range, including those beyond the limit. */
  readonly count: number
  /** The store's current revision, regardless of the revision requested. */
  readonly revision: number
  readonly error: MvccError | null
}

export interface PutResult {
  readonly revision: number
  readonly prev: KeyValue | null
}

export interface DeleteResult {
  readonly revision: number
  readonly deleted: number
  /** The previous key-values of the deleted keys, in key order. */
  readonly prevKvs: readonly KeyValue[]
}

/** An MVCC write transaction, whose changes all share one main revision. Valid only inside `KeySpace.write`. */
export interface WriteTxn {
  put(key: Uint8Array, value: Uint8Array, lease?: Id64): PutResult
  deleteRange(key: Uint8Array, rangeEnd: Uint8Array | null): DeleteResult
  /** Reads a key range, including the transaction's own changes. */
  range(key: Uint8Array, rangeEnd: Uint8Array | null, atRevision?: number, limit?: number): RangeResult
}

/** The live key-values in a range, up to the limit, and their total count. */
export interface KvsInRange {
  readonly kvs: readonly KeyValue[]
  readonly count: number
}

/**
 * Base class for MVCC key-value stores, independent of where rows are stored. It starts at revision 1, and each write
 * transaction that changes something increments the revision.
 */
export abstract class KeySpace {
  /** Main revision of the latest write transaction. */
  rev = 1
  /** The compaction revision, below which reads fail with ErrCompacted. -1 before the first compaction. */
  compactRev = -1

  /** Returns the key-values in a range that were live at revision `main`. */
  protected abstract kvsAt(range: KeyRange, main: number, limit: number): KvsInRange
  /** Stores a put at `revision`. Returns the previous key-value, or null if the key is new. */
  protected abstract putAt(
    key: Uint8Array,
    value: Uint8Array,
    lease: Id64,
    revision: Revision,
  ): KeyValue | null
  /** Stores a tombstone at `revision`. The key must be live. */
  protected abstract deleteAt(key: Uint8Array, revision: Revision): void
  /** Discards, now or later, the rows that no read at `revision` or above needs. */
  protected abstract compactTo(revision: number): void

  put(key: Uint8Array, value: Uint8Array, lease: Id64 = ID_NONE): PutResult {
    return this.write((txn) => txn.put(key, value, lease))
  }

  /** Deletes a key range. A null or empty `rangeEnd` means the single key, and `\0` means all keys from `key` on. */
  deleteRange(key: Uint8Array, rangeEnd: Uint8Array | null = null): DeleteResult {
    return this.write((txn) => txn.deleteRange(key, rangeEnd))
  }

  /**
   * Reads a key range as of `atRevision`, or the current revision if that is 0 or less. A `limit` of 0 means no limit.
   */
  range(key: Uint8Array, rangeEnd: Uint8Array | null = null, atRevision = 0, limit = 0): RangeResult {
    return this.rangeAt(key, rangeEnd, atRevision, limit, this.rev)
  }

  /** Runs `body` as one write transaction. Results after its first change carry the new revision. */
  write<T>(body: (txn: WriteTxn) => T): T {
    const main = this.rev + 1
    let changes = 0
    const now = (): number => (changes === 0 ? main - 1 : main)
    const result = body({
      put: (key, value, lease = ID_NONE) => {
        const prev = this.putAt(key, value, lease, { main, sub: changes++ })
        return { revision: main, prev }
      },
      deleteRange: (key, rangeEnd) => {
        const { kvs } = this.rangeAt(key, rangeEnd, 0, 0, now())
        for (const kv of kvs) this.deleteAt(kv.key, { main, sub: changes++ })
        return { revision: now(), deleted: kvs.length, prevKvs: kvs }
      },
      range: (key, rangeEnd, atRevision = 0, limit = 0) =>
        this.rangeAt(key, rangeEnd, atRevision, limit, now()),
    })
    this.rev = now()
    return result
  }

  /** Schedules a compaction. Reads below `revision` fail from now on. */
  scheduleCompaction(revision: number): MvccError | null {
    if (revision <= this.compactRev) return 'ErrCompacted'
    if (revision > this.rev) return 'ErrFutureRev'
    this.compactRev = revision
    this.compactTo(revision)
    return null
  }

  private rangeAt(
    key: Uint8Array,
    rangeEnd: Uint8Array | null,
    atRevision: number,
    limit: number,
    currentRevision: number,
  ): RangeResult {
    if (atRevision > currentRevision)
      return { kvs: [], count: 0, revision: currentRevision, error: 'ErrFutureRev' }
    const main = atRevision <= 0 ? currentRevision : atRevision
    if (main < this.compactRev) return { kvs: [], count: 0, revision: currentRevision, error: 'ErrCompacted' }
    return { ...this.kvsAt(toKeyRange(key, rangeEnd), main, limit), revision: currentRevision, error: null }
  }
}
