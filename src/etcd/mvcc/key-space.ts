import { ID_NONE, type Id64 } from '../../base/id64.ts'
import type { KeyValue } from '../../model/pb/mvccpb.ts'
import { rangeOf } from './key-range.ts'
import type { Revision } from './revision.ts'
import type { KeyRange } from './tree-index.ts'

/** Texts in `MVCC_ERRORS`. */
export type MvccError = 'ErrCompacted' | 'ErrFutureRev'

export const MVCC_ERRORS: Readonly<Record<MvccError, string>> = {
  ErrCompacted: 'mvcc: required revision has been compacted',
  ErrFutureRev: 'mvcc: required revision is a future revision',
}

export interface RangeResult {
  readonly kvs: readonly KeyValue[]
  /** Keys in the range, also those beyond the limit. */
  readonly count: number
  /** The store's revision, whatever revision was asked for. */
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
  /** The deleted keys as they were, in key order. */
  readonly prevs: readonly KeyValue[]
}

/** A write transaction: all its changes share one main revision. Valid only inside `KeySpace.write`. */
export interface WriteTxn {
  put(key: Uint8Array, value: Uint8Array, lease?: Id64): PutResult
  deleteRange(key: Uint8Array, rangeEnd: Uint8Array | null): DeleteResult
  /** Sees the transaction's own changes. */
  range(key: Uint8Array, rangeEnd: Uint8Array | null, atRevision?: number, limit?: number): RangeResult
}

/** What lives in a range: at most as many keys as asked for, and how many there are. */
export interface RangeFound {
  readonly kvs: readonly KeyValue[]
  readonly count: number
}

/**
 * Keys and values that requests are applied to, wherever the rows are. Starts at revision 1; a write transaction that changes something
 * makes the next one, one that changes nothing makes none.
 */
export abstract class KeySpace {
  /** Main revision of the last write transaction. */
  rev = 1
  /** Reads below it are refused; -1 before the first compaction. */
  compactRev = -1

  /** Of the keys that lived when `main` was the newest revision. */
  protected abstract kvsAt(range: KeyRange, main: number, limit: number): RangeFound
  /** The key as it was before. */
  protected abstract putAt(
    key: Uint8Array,
    value: Uint8Array,
    lease: Id64,
    revision: Revision,
  ): KeyValue | null
  /** The key lives. */
  protected abstract deleteAt(key: Uint8Array, revision: Revision): void
  /** What no read at `revision` or later needs may go. */
  protected abstract compactTo(revision: number): void

  put(key: Uint8Array, value: Uint8Array, lease: Id64 = ID_NONE): PutResult {
    return this.write((txn) => txn.put(key, value, lease))
  }

  /** `rangeEnd` null or empty: the one key; `\0`: every key from `key` on. */
  deleteRange(key: Uint8Array, rangeEnd: Uint8Array | null = null): DeleteResult {
    return this.write((txn) => txn.deleteRange(key, rangeEnd))
  }

  /** As of `atRevision`; 0 or less is the present. `limit` 0 is none. */
  range(key: Uint8Array, rangeEnd: Uint8Array | null = null, atRevision = 0, limit = 0): RangeResult {
    return this.rangeAt(key, rangeEnd, atRevision, limit, this.rev)
  }

  /** Runs `body` as one transaction; the revisions in its results are those after the transaction. */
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
        return { revision: now(), deleted: kvs.length, prevs: kvs }
      },
      range: (key, rangeEnd, atRevision = 0, limit = 0) =>
        this.rangeAt(key, rangeEnd, atRevision, limit, now()),
    })
    this.rev = now()
    return result
  }

  /** Reads below `revision` are refused from now on. */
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
    newest: number,
  ): RangeResult {
    if (atRevision > newest) return { kvs: [], count: 0, revision: newest, error: 'ErrFutureRev' }
    const main = atRevision <= 0 ? newest : atRevision
    if (main < this.compactRev) return { kvs: [], count: 0, revision: newest, error: 'ErrCompacted' }
    return { ...this.kvsAt(rangeOf(key, rangeEnd), main, limit), revision: newest, error: null }
  }
}
