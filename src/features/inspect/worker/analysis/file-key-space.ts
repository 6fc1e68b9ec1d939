import { toBinaryString } from '../../../../base/binary-string.ts'
import { EMPTY_BYTES, encodeUtf8 } from '../../../../base/bytes.ts'
import { crc32c } from '../../../../base/crc32c.ts'
import { ID_NONE, type Id64 } from '../../../../base/id64.ts'
import { encodeKeyValue, encodeTombstone, type KeyValue } from '../../../../model/pb/mvccpb.ts'
import type { KeyBucketRow } from '../../../../etcd/backend/key-rows.ts'
import { type KvsInRange, KeySpace } from '../../../../etcd/mvcc/key-space.ts'
import { type Revision, revisionToBytes } from '../../../../etcd/mvcc/revision.ts'
import type { KeyRange, MvccKeyString } from '../../../../etcd/mvcc/tree-index.ts'
import type { DbFile } from '../../../../etcd/datadir/db-file.ts'
import { KeyBucketIndex } from '../../../../etcd/datadir/key-table.ts'

/** Either the row number of a row in the db file, or a row added by WAL replay. */
type Row = number | KeyBucketRow

/** An MVCC key space backed by a read-only db file, with the changes from WAL replay kept in memory. */
export class FileBackedKeySpace extends KeySpace {
  private readonly base: KeyBucketIndex
  /** The db file's KV hash, or null once the key space has been modified. */
  private baseHash: number | null
  /** Numbers of the db file's rows that compaction has removed. */
  private readonly compactedRows = new Set<number>()
  private added: KeyBucketRow[] = []
  /** The latest row of each live key. */
  private readonly head: Map<MvccKeyString, Row>

  constructor(db: DbFile | null) {
    super()
    this.base = db?.rows ?? new KeyBucketIndex()
    this.baseHash = db?.hashKv ?? null
    this.compactRev = db?.compactRevision ?? 0
    this.rev = Math.max(db?.currentRevision ?? 1, this.compactRev)
    this.head = new Map(this.base.liveRowsWithBump().map((row) => [toBinaryString(this.base.key(row)), row]))
    this.scheduleCompaction(db?.scheduledCompactRevision ?? 0)
  }

  /** Number of live keys. */
  get keys(): number {
    return this.head.size - (this.head.has(EMPTY_KEY) ? 1 : 0)
  }

  /** Iterates over the live key-values in key order, reading them lazily. */
  *liveKeyValues(): Iterable<KeyValue> {
    for (const key of [...this.head.keys()].sort()) {
      const row = this.head.get(key)
      if (row !== undefined && key !== EMPTY_KEY) yield this.kvOf(row)
    }
  }

  /** Iterates over the live keys that are attached to a lease. */
  *leasedKeys(): Iterable<readonly [key: MvccKeyString, lease: Id64]> {
    for (const [key, row] of this.head) {
      const lease = typeof row === 'number' ? this.base.lease(row) : row.kv.lease
      if (lease !== ID_NONE) yield [key, lease]
    }
  }

  /** Computes the hash that `endpoint hashkv` returns. */
  hashKv(): number {
    if (this.baseHash !== null) return this.baseHash
    const keep = new Set(this.head.values())
    let crc = crc32c(encodeUtf8('key'))
    for (const row of this.rows(this.rev)) {
      const main = mainRevisionOf(this.base, row)
      if (main <= this.compactRev && keep.size > 0 && !keep.has(row)) continue
      if (main === this.compactRev && this.isTombstone(row)) continue
      const { key, value } = typeof row === 'number' ? this.base.readRawRow(row) : row.bytes
      crc = crc32c(value, crc32c(key, crc))
    }
    return crc
  }

  protected kvsAt({ start, end }: KeyRange, main: number, limit: number): KvsInRange {
    const head = main >= this.latestRevision ? this.head : this.headAt(main)
    const isSingleKey = end === `${start}\0`
    const all = isSingleKey ? (head.has(start) ? [start] : []) : [...head.keys()]
    const keys = all.filter((key) => key >= start && (end === null || key < end)).sort()
    const limited = limit > 0 ? keys.slice(0, limit) : keys
    return { kvs: limited.map((key) => this.kvOf(head.get(key) ?? 0)), count: keys.length }
  }

  protected putAt(key: Uint8Array, value: Uint8Array, lease: Id64, at: Revision): KeyValue | null {
    const row = this.head.get(toBinaryString(key))
    const before = row === undefined ? null : this.kvOf(row)
    const kv: KeyValue = {
      key,
      value,
      lease,
      createRevision: before?.createRevision ?? at.main,
      modRevision: at.main,
      version: (before?.version ?? 0) + 1,
    }
    this.add({
      ...at,
      tombstone: false,
      kv,
      bytes: { key: revisionToBytes(at, false), value: encodeKeyValue(kv) },
    })
    return before
  }

  protected deleteAt(key: Uint8Array, at: Revision): void {
    const kv: KeyValue = {
      key,
      value: EMPTY_BYTES,
      createRevision: 0,
      modRevision: 0,
      version: 0,
      lease: ID_NONE,
    }
    this.add({
      ...at,
      tombstone: true,
      kv,
      bytes: { key: revisionToBytes(at, true), value: encodeTombstone(key) },
    })
  }

  /** Compacts like etcd 3.4.23: keeps each key's newest row at or below `revision`, unless it is a tombstone. */
  protected compactTo(revision: number): void {
    this.baseHash = null
    const kept = new Set(this.headAt(revision).values())
    const isCompacted = (row: Row): boolean => mainRevisionOf(this.base, row) <= revision && !kept.has(row)
    for (const row of this.rows(revision))
      if (typeof row === 'number' && isCompacted(row)) this.compactedRows.add(row)
    this.added = this.added.filter((row) => !isCompacted(row))
  }

  /** The highest main revision, including that of a transaction in progress. */
  private get latestRevision(): number {
    return Math.max(this.rev, this.added.at(-1)?.main ?? 0)
  }

  private add(row: KeyBucketRow): void {
    this.baseHash = null
    this.added.push(row)
    const key = toBinaryString(row.kv.key)
    if (row.tombstone) this.head.delete(key)
    else this.head.set(key, row)
  }

  /** Iterates over all rows up to revision `main`, in revision order. */
  private *rows(main: number): Iterable<Row> {
    for (let row = 0; row < this.base.length && this.base.main(row) <= main; row++) {
      if (!this.compactedRows.has(row)) yield row
    }
    for (const row of this.added) if (row.main <= main) yield row
  }

  private headAt(main: number): Map<MvccKeyString, Row> {
    const head = new Map<MvccKeyString, Row>()
    for (const row of this.rows(main)) {
      const key = toBinaryString(typeof row === 'number' ? this.base.key(row) : row.kv.key)
      if (this.isTombstone(row)) head.delete(key)
      else head.set(key, row)
    }
    return head
  }

  private isTombstone(row: Row): boolean {
    return typeof row === 'number' ? this.base.isTombstone(row) : row.tombstone
  }

  private kvOf(row: Row): KeyValue {
    return typeof row === 'number' ? this.base.lazyKeyValue(row) : row.kv
  }
}

/** The empty key, used by the placeholder row that only bumps the revision. */
const EMPTY_KEY = toBinaryString(EMPTY_BYTES)

function mainRevisionOf(base: KeyBucketIndex, row: Row): number {
  return typeof row === 'number' ? base.main(row) : row.main
}
