import { defined } from '../../base/assert.ts'
import { toBinaryString } from '../../base/binary-string.ts'
import { NumericColumn } from '../../base/numeric-column.ts'
import { ID_NONE, type Id64 } from '../../base/id64.ts'
import { crc32c } from '../../base/crc32c.ts'
import { encodeUtf8 } from '../../base/bytes.ts'
import type { KeyValue } from '../../model/pb/mvccpb.ts'
import type { BoltRow } from '../backend/bolt-page.ts'
import type { StreamingBoltFile, BoltRowLocation } from '../backend/streaming-bolt-file.ts'
import type { Revision } from '../mvcc/revision.ts'
import { decodeKeyBucketRow, type KeyBucketRow, KEY_INDEX_RESTORE_ERRORS } from '../backend/key-rows.ts'

/**
 * A compact index of a db's `key` bucket. It omits values and takes about 60 bytes per row, so a multi-gigabyte db can
 * be listed in a browser tab. Row contents are read from the file on demand. Rows are numbered from 0 in revision
 * order.
 */
export class KeyBucketIndex {
  /** The distinct keys, indexed by key ID. */
  readonly keys: Uint8Array[] = []
  /** Total size in bytes of all stored keys and values. */
  rowBytes = 0
  /** The fatal error that these rows cause when etcd starts, or null if there is none. */
  problem: string | null = null
  /** The latest row of each key, indexed by key ID. */
  private readonly latestRows = new NumericColumn('u32')
  private readonly ids = new Map<string, number>()
  private readonly leases: Id64[] = [ID_NONE]
  private readonly leaseIds = new Map<Id64, number>([[ID_NONE, 0]])
  private readonly mains = new NumericColumn('f64')
  private readonly subs = new NumericColumn('f64')
  private readonly keyIds = new NumericColumn('u32')
  private readonly leaseOf = new NumericColumn('u32')
  private readonly tombstones = new NumericColumn('u8')
  private readonly sizes = new NumericColumn('u32')
  private readonly pages = new NumericColumn('f64')
  private readonly elements = new NumericColumn('u32')
  /** Copies of the rows if the bucket is inline, which is at most 1 KB. */
  private readonly inline: BoltRow[] = []
  private file: StreamingBoltFile | null = null

  get length(): number {
    return this.mains.length
  }

  /** Indexes one bbolt row. A malformed row is skipped and recorded in `problem`. */
  add(bytes: BoltRow, { page, element }: BoltRowLocation): void {
    const row = decodeKeyBucketRow(bytes)
    if (row === null) {
      this.problem ??= KEY_INDEX_RESTORE_ERRORS.unreadable
      return
    }
    const keyId = this.intern(row.kv.key)
    if (keyId === this.latestRows.length) this.latestRows.push(this.length)
    else {
      if (!this.isBefore(this.latestRows.at(keyId), row))
        this.problem ??= KEY_INDEX_RESTORE_ERRORS.revisionOutOfOrder
      this.latestRows.set(keyId, this.length)
    }
    this.mains.push(row.main)
    this.subs.push(row.sub)
    this.tombstones.push(row.tombstone ? 1 : 0)
    this.keyIds.push(keyId)
    this.leaseOf.push(this.internLease(row.kv.lease))
    this.sizes.push(bytes.key.length + bytes.value.length)
    this.rowBytes += bytes.key.length + bytes.value.length
    this.pages.push(page)
    this.elements.push(page === 0 ? this.inline.length : element)
    if (page === 0) this.inline.push({ key: bytes.key.slice(), value: bytes.value.slice() })
  }

  /** Attaches the file that row contents are read from. */
  attachFile(file: StreamingBoltFile): void {
    this.file = file
  }

  main(row: number): number {
    return this.mains.at(row)
  }

  isTombstone(row: number): boolean {
    return this.tombstones.at(row) === 1
  }

  /** Returns the index of a row's key in `keys`. */
  keyId(row: number): number {
    return this.keyIds.at(row)
  }

  key(row: number): Uint8Array {
    return this.keys[this.keyIds.at(row)] ?? new Uint8Array(0)
  }

  lease(row: number): Id64 {
    return this.leases[this.leaseOf.at(row)] ?? ID_NONE
  }

  bytes(row: number): number {
    return this.sizes.at(row)
  }

  /** Returns a key's index in `keys`, or undefined if no row has that key. */
  findKeyId(key: Uint8Array): number | undefined {
    return this.ids.get(toBinaryString(key))
  }

  readRawRow(row: number): BoltRow {
    const page = this.pages.at(row)
    const element = this.elements.at(row)
    if (page === 0 || this.file === null) return this.inline[element] ?? NO_ROW
    return this.file.rowAt({ page, element })
  }

  row(row: number): KeyBucketRow | null {
    return decodeKeyBucketRow(this.readRawRow(row))
  }

  kv(row: number): KeyValue | null {
    return this.row(row)?.kv ?? null
  }

  /** Returns a put row as a `KeyValue` that reads from the file only when a field needs it. */
  lazyKeyValue(row: number): KeyValue {
    return new LazyKeyValue(this, row)
  }

  /** Returns the latest row of every live key, in key order. */
  liveRows(): number[] {
    return this.liveRowsWithBump().filter((row) => this.key(row).length > 0)
  }

  /**
   * Like `liveRows`, but includes the keyless row that `snapshot restore --bump-revision` writes. Clients never see
   * that row, but hashes include it.
   */
  liveRowsWithBump(): number[] {
    return this.keys
      .map((_, keyId) => this.latestRows.at(keyId))
      .filter((row) => !this.isTombstone(row))
      .map((row) => [toBinaryString(this.key(row)), row] as const)
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([, row]) => row)
  }

  /** Computes the hash that `endpoint hashkv` returns at the latest revision. */
  hash(compactRevision: number): number {
    const keep = new Set(this.liveRowsWithBump())
    let crc = crc32c(encodeUtf8('key'))
    for (let row = 0; row < this.length; row++) {
      if (this.main(row) <= compactRevision && keep.size > 0 && !keep.has(row)) continue
      const { key, value } = this.readRawRow(row)
      crc = crc32c(value, crc32c(key, crc))
    }
    return crc
  }

  private isBefore(row: number, { main, sub }: Revision): boolean {
    const before = this.mains.at(row)
    return before < main || (before === main && this.subs.at(row) < sub)
  }

  private intern(key: Uint8Array): number {
    const text = toBinaryString(key)
    const known = this.ids.get(text)
    if (known !== undefined) return known
    this.ids.set(text, this.keys.length)
    this.keys.push(key)
    return this.keys.length - 1
  }

  private internLease(lease: Id64): number {
    const known = this.leaseIds.get(lease)
    if (known !== undefined) return known
    this.leaseIds.set(lease, this.leases.length)
    this.leases.push(lease)
    return this.leases.length - 1
  }
}

const NO_ROW: BoltRow = { key: new Uint8Array(0), value: new Uint8Array(0) }

class LazyKeyValue implements KeyValue {
  private read: KeyValue | null = null

  constructor(
    private readonly table: KeyBucketIndex,
    private readonly row: number,
  ) {}

  get key(): Uint8Array {
    return this.table.key(this.row)
  }

  get lease(): Id64 {
    return this.table.lease(this.row)
  }

  get modRevision(): number {
    return this.table.main(this.row)
  }

  get value(): Uint8Array {
    return this.decoded.value
  }

  get createRevision(): number {
    return this.decoded.createRevision
  }

  get version(): number {
    return this.decoded.version
  }

  private get decoded(): KeyValue {
    this.read ??= defined(this.table.kv(this.row), 'a row of the table is read again')
    return this.read
  }
}
