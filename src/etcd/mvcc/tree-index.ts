import { defined } from '../../base/assert.ts'
import type { KeyValue } from '../pb/mvccpb.ts'
import { KeyIndex, type KeyVersion } from './key-index.ts'
import { OrderedMap } from './ordered-map.ts'
import { type Revision, revisionToString } from './revision.ts'
import { toBinaryString } from '../../base/bytes.ts'

/**
 * A key as a string with one UTF-16 code unit per byte, so that `<` matches etcd's byte order and it can be a Map key.
 */
export type MvccKeyString = string

/** The half-open key range [start, end). A null `end` means no upper bound. */
export interface KeyRange {
  readonly start: MvccKeyString
  readonly end: MvccKeyString | null
}

/** The in-memory index from each key to its revisions, in key order (etcd's mvcc `treeIndex`). */
export class TreeIndex {
  private readonly tree: OrderedMap<MvccKeyString, KeyIndex>

  private constructor(tree: OrderedMap<MvccKeyString, KeyIndex>) {
    this.tree = tree
  }

  static empty(): TreeIndex {
    return new TreeIndex(new OrderedMap(compareText))
  }

  clone(): TreeIndex {
    return new TreeIndex(this.tree.clone())
  }

  /** Number of keys, including deleted ones. */
  get size(): number {
    return this.tree.size
  }

  put(key: MvccKeyString, revision: Revision): void {
    this.tree.set(key, this.history(key).put(revision))
  }

  tombstone(key: MvccKeyString, revision: Revision): void {
    this.tree.set(key, defined(this.tree.get(key), 'a deleted key is in the index').tombstone(revision))
  }

  /**
   * Adds a backend row to the index. Rows must come in revision order. A tombstone (null `kv`) for a key that is not
   * live is ignored.
   */
  restore(key: MvccKeyString, revision: Revision, kv: KeyValue | null): void {
    const known = this.tree.get(key)
    if (kv === null) {
      if (known !== undefined && known.open !== null) this.tree.set(key, known.tombstone(revision))
    } else if (known === undefined) {
      this.tree.set(key, KeyIndex.restored(revision, kv.createRevision, kv.version))
    } else this.tree.set(key, known.put(revision))
  }

  /** Returns a key's history, which is empty if the key is unknown. */
  history(key: MvccKeyString): KeyIndex {
    return this.tree.get(key) ?? KeyIndex.EMPTY
  }

  get(key: MvccKeyString, main: number): KeyVersion | null {
    return this.tree.get(key)?.get(main) ?? null
  }

  /** Iterates in order over the keys in the range that were live at revision `main`. */
  *range(range: KeyRange, main: number): Iterable<readonly [MvccKeyString, KeyVersion]> {
    for (const [key, index] of this.tree.entries(range.start)) {
      if (range.end !== null && key >= range.end) return
      const version = index.get(main)
      if (version !== null) yield [key, version]
    }
  }

  /**
   * Drops the revisions that no read at `main` or later needs. With `keepsTombstones`, tombstones at exactly `main`
   * stay.
   */
  compact(main: number, keepsTombstones = false): void {
    for (const [key, index] of this.tree.clone().entries()) {
      const left = index.compact(main, keepsTombstones)
      if (left === null) this.tree.delete(key)
      else this.tree.set(key, left)
    }
  }

  /** Returns the revisions of the rows that are visible at revision `main`. */
  keep(main: number): ReadonlySet<string> {
    const rows = new Set<string>()
    for (const index of this.tree.values()) {
      const version = index.get(main)
      if (version !== null) rows.add(revisionToString(version.modified))
    }
    return rows
  }

  entries(from?: MvccKeyString): Iterable<[MvccKeyString, KeyIndex]> {
    return this.tree.entries(from)
  }
}

function compareText(a: MvccKeyString, b: MvccKeyString): number {
  return a < b ? -1 : a > b ? 1 : 0
}

/**
 * Converts etcd's `key` and `range_end` to a key range. An empty end means the single key, and `\0` means all keys from
 * `key` on.
 */
export function toKeyRange(key: Uint8Array, rangeEnd: Uint8Array | null): KeyRange {
  const start = toBinaryString(key)
  if (rangeEnd === null || rangeEnd.length === 0) return { start, end: `${start}\0` }
  return { start, end: rangeEnd.length === 1 && rangeEnd[0] === 0 ? null : toBinaryString(rangeEnd) }
}
