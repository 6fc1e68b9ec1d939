import { assert, defined } from '../../base/assert.ts'
import type { Id64 } from '../../base/id64.ts'
import type { KeyValue } from '../pb/mvccpb.ts'
import type { KeyIndex } from './key-index.ts'
import { toBinaryString } from '../../base/bytes.ts'
import { type KvsInRange, KeySpace, type MvccError } from './key-space.ts'
import { computeKvHash, type KvHash } from './kv-hash.ts'
import { OrderedMap } from './ordered-map.ts'
import { compareRevisions, type Revision, revisionToString, type MvccRevisionRow } from './revision.ts'
import { type KeyRange, type MvccKeyString, TreeIndex } from './tree-index.ts'

/** A row of the `key` bucket that compaction removed. */
export interface CompactedRow {
  readonly revision: Revision
  readonly tombstone: boolean
}

/** Number of recent compaction hashes that a member keeps. */
const MAX_STORED_HASHES = 10

/** Compaction behavior that differs between etcd releases. */
export interface ReleaseCompactionBehavior {
  /** True if a tombstone at exactly the compaction revision is kept until the next compaction. */
  readonly keepsLastTombstones: boolean
  /** True if the hash of the compacted range is stored and returned for HashKV requests at that revision. */
  readonly hashesCompactions: boolean
  /** True if a compaction is marked as finished one batch after its last rows are deleted. */
  readonly finishesInNextBatch?: boolean
}

const BEHAVIOR_3_4 = { keepsLastTombstones: false, hashesCompactions: false }

/**
 * A scheduled compaction. `keep` holds the surviving revisions, or null before it starts; `next` is where it resumes.
 */
interface Compaction {
  readonly revision: number
  /**
   * True if the previous compaction had finished when this one was scheduled, with no restart since. Only then is it
   * hashed.
   */
  readonly isHashable: boolean
  readonly keep: ReadonlySet<string> | null
  readonly next: Revision
}

/** A member's key space with its full revision history, held in memory (etcd's mvcc `store`). */
export class KvStore extends KeySpace {
  /** Revision of the last finished compaction, or -1 if there is none. */
  finishedCompactRev = -1
  /** Hashes of the most recent compactions, in revision order. */
  hashes: readonly KvHash[] = []
  private compactions: readonly Compaction[] = []
  private dropped: readonly CompactedRow[] = []
  private index = TreeIndex.empty()
  private liveKeyCount = 0
  private rows = new OrderedMap<Revision, MvccRevisionRow>(compareRevisions)

  /**
   * Rebuilds the store from a backend's rows in revision order (etcd's `restore`). `compactRev` is the last finished
   * compaction, or -1. A later `scheduled` compaction resumes, and the current revision is raised to it even if its row
   * is gone, unless `ignoresScheduledRev` is set.
   */
  static restored(
    rows: Iterable<readonly [Revision, MvccRevisionRow]>,
    compactRev: number,
    scheduled = compactRev,
    ignoresScheduledRev = false,
  ): KvStore {
    const store = new KvStore()
    store.compactRev = compactRev
    store.finishedCompactRev = compactRev
    store.rev = Math.max(store.rev, compactRev, ignoresScheduledRev ? 0 : scheduled)
    for (const [revision, row] of rows) {
      if (row.kind === 'put') store.index.restore(toBinaryString(row.kv.key), revision, row.kv)
      else store.index.restore(toBinaryString(row.key), revision, null)
      store.add(revision, row)
      store.rev = Math.max(store.rev, revision.main)
    }
    for (const [, index] of store.index.entries()) if (index.open !== null) store.liveKeyCount++
    if (scheduled > compactRev) store.scheduleCompaction(scheduled)
    store.compactions = store.compactions.map((compaction) => ({ ...compaction, isHashable: false }))
    return store
  }

  /** Returns a copy-on-write clone. */
  clone(): KvStore {
    const copy = new KvStore()
    copy.rev = this.rev
    copy.compactRev = this.compactRev
    copy.finishedCompactRev = this.finishedCompactRev
    copy.hashes = this.hashes
    copy.compactions = this.compactions
    copy.dropped = this.dropped
    copy.index = this.index.clone()
    copy.liveKeyCount = this.liveKeyCount
    copy.rows = this.rows.clone()
    return copy
  }

  /** Iterates over the changes in revisions `first` through `last`, in order. */
  *changes(first: number, last = this.rev): Iterable<readonly [Revision, MvccRevisionRow]> {
    for (const entry of this.rows.entries({ main: first, sub: 0 })) {
      if (entry[0].main > last) return
      yield entry
    }
  }

  /** Compacts the store at `revision` in one go. Creates no new revision. */
  compact(revision: number, behavior: ReleaseCompactionBehavior = BEHAVIOR_3_4): MvccError | null {
    const error = this.scheduleCompaction(revision)
    while (error === null && this.isCompacting) this.compactBatch(Infinity, behavior)
    return error
  }

  /** Queues the compaction. `compactBatch` deletes the rows. */
  protected compactTo(revision: number): void {
    const isHashable = !this.isCompacting
    this.compactions = [...this.compactions, { revision, isHashable, keep: null, next: { main: 0, sub: 0 } }]
  }

  /** True while a scheduled compaction has not finished. */
  get isCompacting(): boolean {
    return this.compactions.length > 0
  }

  /**
   * Processes the next `limit` rows of the oldest pending compaction. Returns its revision if it finished, otherwise
   * null.
   */
  compactBatch(limit = Infinity, behavior: ReleaseCompactionBehavior = BEHAVIOR_3_4): number | null {
    const [compaction, ...later] = this.compactions
    if (compaction === undefined) return null
    const { revision } = compaction
    const keep = compaction.keep ?? this.beginCompaction(compaction, behavior)
    const removed: CompactedRow[] = []
    let seen = 0
    for (const [at, row] of this.rows.clone().entries(compaction.next)) {
      if (at.main > revision) break
      if (++seen > limit) {
        this.compactions = [{ ...compaction, keep, next: at }, ...later]
        this.dropped = [...this.dropped, ...removed]
        return null
      }
      if (keep.has(revisionToString(at))) continue
      this.rows.delete(at)
      removed.push({ revision: at, tombstone: row.kind === 'delete' })
    }
    this.dropped = [...this.dropped, ...removed]
    if (behavior.finishesInNextBatch === true && removed.length > 0) {
      this.compactions = [{ ...compaction, keep, next: { main: revision + 1, sub: 0 } }, ...later]
      return null
    }
    this.compactions = later
    this.finishedCompactRev = revision
    return revision
  }

  /** Compacts the index and returns the revisions of the rows to keep. */
  private beginCompaction(
    { revision, isHashable }: Compaction,
    behavior: ReleaseCompactionBehavior,
  ): ReadonlySet<string> {
    const { keepsLastTombstones, hashesCompactions } = behavior
    this.index.compact(revision, keepsLastTombstones)
    const keep = new Set(this.index.keep(revision))
    if (keepsLastTombstones) {
      for (const [at, row] of this.changes(revision, revision)) {
        if (row.kind === 'delete') keep.add(revisionToString(at))
      }
    }
    if (hashesCompactions && isHashable) {
      // DIFF(etcd): etcd hashes the rows as it deletes them, and stores the hash at the end.
      const revisions = { revision, compactRevision: this.finishedCompactRev }
      this.hashes = [...this.hashes, computeKvHash(this.changes(0, revision), revisions, keep)].slice(
        -MAX_STORED_HASHES,
      )
    }
    return keep
  }

  /** Returns and clears the rows compacted since the last call, for the backend to delete. */
  takeDropped(): readonly CompactedRow[] {
    const { dropped } = this
    this.dropped = []
    return dropped
  }

  /**
   * Returns the hash that `etcdctl endpoint hashkv` reports: the stored compaction hash for that revision if there is
   * one, otherwise a fresh one.
   */
  hashByRev(atRevision: number): KvHash {
    return this.hashes.find(({ revision }) => revision === atRevision) ?? this.hashAt(atRevision)
  }

  /** Computes the KV hash at a revision. 0 means the current revision. */
  hashAt(atRevision = 0): KvHash {
    const revision = atRevision === 0 ? this.rev : atRevision
    const revisions = { revision, compactRevision: this.compactRev }
    return computeKvHash(this.changes(0, revision), revisions, this.index.keep(revision))
  }

  hashKv(atRevision = 0): number {
    return this.hashAt(atRevision).hash
  }

  /**
   * Iterates over the key indexes in key order, starting at `from`. Includes keys that are deleted but not yet
   * compacted.
   */
  keyIndexes(from: MvccKeyString = ''): Iterable<[MvccKeyString, KeyIndex]> {
    return this.index.entries(from)
  }

  /** Returns a key's index, which is empty if the key is unknown. */
  keyIndex(key: Uint8Array): KeyIndex {
    return this.index.history(toBinaryString(key))
  }

  /** Number of rows, including tombstones. */
  get rowCount(): number {
    return this.rows.size
  }

  /** Returns the number of rows before a revision, and the revision of the last of them. */
  rowsBefore(main: number): { readonly count: number; readonly last: Revision | undefined } {
    return this.rows.before({ main, sub: 0 })
  }

  /** Number of keys in the index, including deleted ones. */
  get keys(): number {
    return this.index.size
  }

  /** Returns the change made at a revision, or undefined if there was none or it was compacted. */
  rowAt(revision: Revision): MvccRevisionRow | undefined {
    return this.rows.get(revision)
  }

  /** Returns the number of live keys. */
  count(): number {
    return this.liveKeyCount
  }

  protected kvsAt(range: KeyRange, main: number, limit: number): KvsInRange {
    const kvs: KeyValue[] = []
    let count = 0
    for (const [, { modified }] of this.index.range(range, main)) {
      if (limit <= 0 || count < limit) kvs.push(this.keyValue(modified))
      count++
    }
    return { kvs, count }
  }

  private keyValue(modified: Revision): KeyValue {
    const row = defined(this.rows.get(modified), 'a revision in the index has its row')
    assert(row.kind === 'put', 'a live key’s row is a put')
    return row.kv
  }

  protected putAt(key: Uint8Array, value: Uint8Array, lease: Id64, revision: Revision): KeyValue | null {
    const text = toBinaryString(key)
    const before = this.index.get(text, revision.main)
    const kv: KeyValue = {
      key,
      value,
      createRevision: before === null ? revision.main : before.created.main,
      modRevision: revision.main,
      version: before === null ? 1 : before.version + 1,
      lease,
    }
    if (before === null) this.liveKeyCount++
    this.index.put(text, revision)
    this.add(revision, { kind: 'put', kv })
    return before === null ? null : this.keyValue(before.modified)
  }

  protected deleteAt(key: Uint8Array, revision: Revision): void {
    this.liveKeyCount--
    this.index.tombstone(toBinaryString(key), revision)
    this.add(revision, { kind: 'delete', key, modRevision: revision.main })
  }

  private add(revision: Revision, row: MvccRevisionRow): void {
    this.rows.set(revision, row)
  }
}
