import { assert, defined } from '../../base/assert.ts'
import type { Id64 } from '../../base/id64.ts'
import type { KeyValue } from '../../model/pb/mvccpb.ts'
import type { KeyIndex } from './key-index.ts'
import { keyText } from './key-range.ts'
import { type RangeFound, KeySpace, type MvccError } from './key-space.ts'
import { hashOf, type KvHash } from './kv-hash.ts'
import { OrderedMap } from './ordered-map.ts'
import { compareRevisions, type Revision, revisionText } from './revision.ts'
import type { RevisionRow } from './row.ts'
import { type KeyRange, type KeyText, TreeIndex } from './tree-index.ts'

/** A row that a compaction took. */
export interface DroppedRow {
  readonly revision: Revision
  readonly tombstone: boolean
}

/** Compactions whose hashes a member remembers. */
const HASHES = 10

/** What compactions do otherwise from release to release. */
export interface CompactionFacts {
  /** A tombstone of exactly the compaction's revision stays until the next one. */
  readonly keepsLastTombstones: boolean
  /** The hash of what is compacted is remembered, and told when somebody asks for that revision. */
  readonly hashesCompactions: boolean
  /** That a compaction is finished is noted a turn after its last rows went. */
  readonly notesEndLater?: boolean
}

const FIRST = { keepsLastTombstones: false, hashesCompactions: false }

/** `keep` null: not begun; else what stays, and where to go on. */
interface Compaction {
  readonly revision: number
  /** It was scheduled when the one before was done, in this life of the member. */
  readonly isWhole: boolean
  readonly keep: ReadonlySet<string> | null
  readonly next: Revision
}

/** A member's key space with its whole history, in memory (etcd mvcc `store`). */
export class KvStore extends KeySpace {
  /** The newest compaction whose rows are all gone; -1 before the first. */
  finishedCompactRev = -1
  /** Of the last compactions, by revision. */
  hashes: readonly KvHash[] = []
  private compactions: readonly Compaction[] = []
  private dropped: readonly DroppedRow[] = []
  private index = TreeIndex.empty()
  private living = 0
  private rows = new OrderedMap<Revision, RevisionRow>(compareRevisions)

  /**
   * From the rows of a backend, in order (etcd `restore`). `compactRev`: of the last compaction that was finished, -1 for none. A
   * later one that was `scheduled` goes on; its revision was there, though its row may be gone, unless the store `forgets` that.
   */
  static restored(
    rows: Iterable<readonly [Revision, RevisionRow]>,
    compactRev: number,
    scheduled = compactRev,
    forgets = false,
  ): KvStore {
    const store = new KvStore()
    store.compactRev = compactRev
    store.finishedCompactRev = compactRev
    store.rev = Math.max(store.rev, compactRev, forgets ? 0 : scheduled)
    for (const [revision, row] of rows) {
      if (row.kind === 'put') store.index.restore(keyText(row.kv.key), revision, row.kv)
      else store.index.restore(keyText(row.key), revision, null)
      store.add(revision, row)
      store.rev = Math.max(store.rev, revision.main)
    }
    for (const [, index] of store.index.entries()) if (index.open !== null) store.living++
    if (scheduled > compactRev) store.scheduleCompaction(scheduled)
    store.compactions = store.compactions.map((compaction) => ({ ...compaction, isWhole: false }))
    return store
  }

  /** Shares everything until one side writes. */
  clone(): KvStore {
    const copy = new KvStore()
    copy.rev = this.rev
    copy.compactRev = this.compactRev
    copy.finishedCompactRev = this.finishedCompactRev
    copy.hashes = this.hashes
    copy.compactions = this.compactions
    copy.dropped = this.dropped
    copy.index = this.index.clone()
    copy.living = this.living
    copy.rows = this.rows.clone()
    return copy
  }

  /** The changes of the revisions from `first` to `last`, in order. */
  *changes(first: number, last = this.rev): Iterable<readonly [Revision, RevisionRow]> {
    for (const entry of this.rows.entries({ main: first, sub: 0 })) {
      if (entry[0].main > last) return
      yield entry
    }
  }

  /** Forgets what no read at `revision` or later needs, all at once. Makes no revision. */
  compact(revision: number, facts: CompactionFacts = FIRST): MvccError | null {
    const error = this.scheduleCompaction(revision)
    while (error === null && this.isCompacting) this.compactSome(Infinity, facts)
    return error
  }

  /** The rows go by `compactSome`. */
  protected compactTo(revision: number): void {
    const isWhole = !this.isCompacting
    this.compactions = [...this.compactions, { revision, isWhole, keep: null, next: { main: 0, sub: 0 } }]
  }

  /** Rows of a scheduled compaction are still there. */
  get isCompacting(): boolean {
    return this.compactions.length > 0
  }

  /** Looks at the next `limit` rows of the oldest compaction. Its revision, when that was the end of it. */
  compactSome(limit = Infinity, facts: CompactionFacts = FIRST): number | null {
    const [compaction, ...later] = this.compactions
    if (compaction === undefined) return null
    const { revision } = compaction
    const keep = compaction.keep ?? this.beginCompaction(compaction, facts)
    const gone: DroppedRow[] = []
    let seen = 0
    for (const [at, row] of this.rows.clone().entries(compaction.next)) {
      if (at.main > revision) break
      if (++seen > limit) {
        this.compactions = [{ ...compaction, keep, next: at }, ...later]
        this.dropped = [...this.dropped, ...gone]
        return null
      }
      if (keep.has(revisionText(at))) continue
      this.rows.delete(at)
      gone.push({ revision: at, tombstone: row.kind === 'delete' })
    }
    this.dropped = [...this.dropped, ...gone]
    if (facts.notesEndLater === true && gone.length > 0) {
      this.compactions = [{ ...compaction, keep, next: { main: revision + 1, sub: 0 } }, ...later]
      return null
    }
    this.compactions = later
    this.finishedCompactRev = revision
    return revision
  }

  /** The rows that stay. */
  private beginCompaction({ revision, isWhole }: Compaction, facts: CompactionFacts): ReadonlySet<string> {
    const { keepsLastTombstones, hashesCompactions } = facts
    this.index.compact(revision, keepsLastTombstones)
    const keep = new Set(this.index.keep(revision))
    if (keepsLastTombstones) {
      for (const [at, row] of this.changes(revision, revision)) {
        if (row.kind === 'delete') keep.add(revisionText(at))
      }
    }
    if (hashesCompactions && isWhole) {
      // DIFF(etcd): reads them as it deletes them, and remembers the hash at the end.
      const about = { revision, compactRevision: this.finishedCompactRev }
      this.hashes = [...this.hashes, hashOf(this.changes(0, revision), about, keep)].slice(-HASHES)
    }
    return keep
  }

  /** Rows that compactions took since the last call: the backend's to delete. */
  takeDropped(): readonly DroppedRow[] {
    const { dropped } = this
    this.dropped = []
    return dropped
  }

  /** What `etcdctl endpoint hashkv` prints: of a compaction what it remembers, though more was compacted since. */
  hashTold(atRevision: number): KvHash {
    return this.hashes.find(({ revision }) => revision === atRevision) ?? this.hashAt(atRevision)
  }

  /** `atRevision` 0: at the present one. */
  hashAt(atRevision = 0): KvHash {
    const revision = atRevision === 0 ? this.rev : atRevision
    const about = { revision, compactRevision: this.compactRev }
    return hashOf(this.changes(0, revision), about, this.index.keep(revision))
  }

  hashKv(atRevision = 0): number {
    return this.hashAt(atRevision).hash
  }

  /** Every key of the index with its lives, in key order, from `from` on; also those that are deleted and not compacted. */
  lives(from: KeyText = ''): Iterable<[KeyText, KeyIndex]> {
    return this.index.entries(from)
  }

  /** Keys of the index, also those that are deleted. */
  get keys(): number {
    return this.index.size
  }

  /** The change that was made then; undefined when there was none or a compaction took it. */
  rowAt(revision: Revision): RevisionRow | undefined {
    return this.rows.get(revision)
  }

  /** Keys that live now. */
  count(): number {
    return this.living
  }

  protected kvsAt(range: KeyRange, main: number, limit: number): RangeFound {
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
    assert(row.kind === 'put', 'a living key was put')
    return row.kv
  }

  protected putAt(key: Uint8Array, value: Uint8Array, lease: Id64, revision: Revision): KeyValue | null {
    const text = keyText(key)
    const before = this.index.get(text, revision.main)
    const kv: KeyValue = {
      key,
      value,
      createRevision: before === null ? revision.main : before.created.main,
      modRevision: revision.main,
      version: before === null ? 1 : before.version + 1,
      lease,
    }
    if (before === null) this.living++
    this.index.put(text, revision)
    this.add(revision, { kind: 'put', kv })
    return before === null ? null : this.keyValue(before.modified)
  }

  protected deleteAt(key: Uint8Array, revision: Revision): void {
    this.living--
    this.index.tombstone(keyText(key), revision)
    this.add(revision, { kind: 'delete', key, modRevision: revision.main })
  }

  private add(revision: Revision, row: RevisionRow): void {
    this.rows.set(revision, row)
  }
}
