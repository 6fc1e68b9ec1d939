import { byteText } from '../../base/byte-text.ts'
import { NO_BYTES, utf8 } from '../../base/bytes.ts'
import { crc32c } from '../../base/crc32c.ts'
import { ID_NONE, type Id64 } from '../../base/id64.ts'
import { encodeKeyValue, encodeTombstone, type KeyValue } from '../../model/pb/mvccpb.ts'
import type { KeyRow } from '../backend/key-rows.ts'
import { type RangeFound, KeySpace } from '../mvcc/key-space.ts'
import { type Revision, revisionBytes } from '../mvcc/revision.ts'
import type { KeyRange, KeyText } from '../mvcc/tree-index.ts'
import type { DbFile } from './db-file.ts'
import { KeyTable } from './key-table.ts'

/** A row of the db by its number, or one that the log added. */
type Row = number | KeyRow

/** The key space of a db file, which stays where it is, and what the log adds to it. */
export class FileKeySpace extends KeySpace {
  private readonly base: KeyTable
  /** The db's own hash, as long as nothing changed. */
  private baseHash: number | null
  /** Of the db's rows, those that a compaction took. */
  private readonly gone = new Set<number>()
  private added: KeyRow[] = []
  /** The living row of each key. */
  private readonly head: Map<KeyText, Row>

  constructor(db: DbFile | null) {
    super()
    this.base = db?.rows ?? new KeyTable()
    this.baseHash = db?.hashKv ?? null
    this.compactRev = db?.compactRevision ?? 0
    this.rev = Math.max(db?.currentRevision ?? 1, this.compactRev)
    this.head = new Map(this.base.kept().map((row) => [byteText(this.base.key(row)), row]))
    this.scheduleCompaction(db?.scheduledCompactRevision ?? 0)
  }

  /** How many keys there are. */
  get keys(): number {
    return this.head.size - (this.head.has(NO_KEY) ? 1 : 0)
  }

  /** In key order, read as they are asked for. */
  *living(): Iterable<KeyValue> {
    for (const key of [...this.head.keys()].sort()) {
      const row = this.head.get(key)
      if (row !== undefined && key !== NO_KEY) yield this.kvOf(row)
    }
  }

  /** The living keys that hang on a lease. */
  *leased(): Iterable<readonly [key: KeyText, lease: Id64]> {
    for (const [key, row] of this.head) {
      const lease = typeof row === 'number' ? this.base.lease(row) : row.kv.lease
      if (lease !== ID_NONE) yield [key, lease]
    }
  }

  /** What `endpoint hashkv` answers. */
  hashKv(): number {
    if (this.baseHash !== null) return this.baseHash
    const keep = new Set(this.head.values())
    let crc = crc32c(utf8('key'))
    for (const row of this.rows(this.rev)) {
      const main = mainOf(this.base, row)
      if (main <= this.compactRev && keep.size > 0 && !keep.has(row)) continue
      if (main === this.compactRev && this.isTombstone(row)) continue
      const { key, value } = typeof row === 'number' ? this.base.stored(row) : row.bytes
      crc = crc32c(value, crc32c(key, crc))
    }
    return crc
  }

  protected kvsAt({ start, end }: KeyRange, main: number, limit: number): RangeFound {
    const head = main >= this.newest ? this.head : this.headAt(main)
    const isOne = end === `${start}\0`
    const all = isOne ? (head.has(start) ? [start] : []) : [...head.keys()]
    const keys = all.filter((key) => key >= start && (end === null || key < end)).sort()
    const asked = limit > 0 ? keys.slice(0, limit) : keys
    return { kvs: asked.map((key) => this.kvOf(head.get(key) ?? 0)), count: keys.length }
  }

  protected putAt(key: Uint8Array, value: Uint8Array, lease: Id64, at: Revision): KeyValue | null {
    const row = this.head.get(byteText(key))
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
      bytes: { key: revisionBytes(at, false), value: encodeKeyValue(kv) },
    })
    return before
  }

  protected deleteAt(key: Uint8Array, at: Revision): void {
    const kv: KeyValue = {
      key,
      value: NO_BYTES,
      createRevision: 0,
      modRevision: 0,
      version: 0,
      lease: ID_NONE,
    }
    this.add({
      ...at,
      tombstone: true,
      kv,
      bytes: { key: revisionBytes(at, true), value: encodeTombstone(key) },
    })
  }

  /** As 3.4.23: of each key the newest row up to `revision` stays, unless it is a tombstone. */
  protected compactTo(revision: number): void {
    this.baseHash = null
    const kept = new Set(this.headAt(revision).values())
    const isGone = (row: Row): boolean => mainOf(this.base, row) <= revision && !kept.has(row)
    for (const row of this.rows(revision)) if (typeof row === 'number' && isGone(row)) this.gone.add(row)
    this.added = this.added.filter((row) => !isGone(row))
  }

  /** Also that of a transaction which is under way. */
  private get newest(): number {
    return Math.max(this.rev, this.added.at(-1)?.main ?? 0)
  }

  private add(row: KeyRow): void {
    this.baseHash = null
    this.added.push(row)
    const key = byteText(row.kv.key)
    if (row.tombstone) this.head.delete(key)
    else this.head.set(key, row)
  }

  /** All rows up to revision `main`, in order. */
  private *rows(main: number): Iterable<Row> {
    for (let row = 0; row < this.base.length && this.base.main(row) <= main; row++) {
      if (!this.gone.has(row)) yield row
    }
    for (const row of this.added) if (row.main <= main) yield row
  }

  private headAt(main: number): Map<KeyText, Row> {
    const head = new Map<KeyText, Row>()
    for (const row of this.rows(main)) {
      const key = byteText(typeof row === 'number' ? this.base.key(row) : row.kv.key)
      if (this.isTombstone(row)) head.delete(key)
      else head.set(key, row)
    }
    return head
  }

  private isTombstone(row: Row): boolean {
    return typeof row === 'number' ? this.base.isTombstone(row) : row.tombstone
  }

  private kvOf(row: Row): KeyValue {
    return typeof row === 'number' ? this.base.lazily(row) : row.kv
  }
}

/** Of the row that only raises the revision. */
const NO_KEY = byteText(NO_BYTES)

function mainOf(base: KeyTable, row: Row): number {
  return typeof row === 'number' ? base.main(row) : row.main
}
