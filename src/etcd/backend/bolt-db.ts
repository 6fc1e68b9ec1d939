import { toBinaryString } from '../../base/bytes.ts'
import { type KeyValue, keyValueSize } from '../pb/mvccpb.ts'
import {
  encodeLeafValue,
  writeBoltPageHeader,
  type BoltMeta,
  writeMetaPage,
  writeBoltPage,
} from './bolt-encode.ts'
import { BOLT_ELEMENT_HEADER_BYTES, FREELIST_PAGE, LEAF_PAGE } from './bolt-format.ts'
import type { BoltFile, ParsedBoltPage } from './bolt-reader.ts'
import {
  type Bucket,
  bucketElementSize,
  type BoltPageElement,
  type BoltKeyString,
  lowerBound,
  type BoltPageAllocator,
  encodedPageSize,
  BucketTree,
  type BoltTreePage,
} from './bolt-tree.ts'

const PAGE_BYTES = 4096
/** Number of pages in a new file: two meta pages, a freelist and the root. */
const FIRST_PAGES = 4
/** Pages per chunk of the written-page table. A commit copies only the chunks it touches. */
const CHUNK_PAGES = 64

type WrittenPages = readonly (readonly (BoltTreePage | undefined)[])[]

/**
 * An immutable bbolt file as of one commit, with the same page layout as real bbolt. Pages are copy-on-write: a live
 * tree is never overwritten, and the pages a transaction frees become reusable in the next one. Versions share
 * untouched pages.
 * Invariant: `free` and `pending` are sorted, and together with the tree, meta and freelist pages they cover the whole
 * file.
 */
export class BoltDb {
  readonly pageBytes: number
  /** The file's bytes when it was opened. `written` and `metas` overlay them. */
  private readonly base: Uint8Array
  private readonly written: WrittenPages
  private readonly metas: readonly [BoltMeta | null, BoltMeta | null]
  /** The meta page of the latest commit. */
  readonly meta: BoltMeta
  readonly root: BoltTreePage
  readonly free: readonly number[]
  /** IDs of pages freed by the last commit, which the previous tree still references. */
  readonly pending: readonly number[]
  /** Pages that the last commit wrote before its meta page, in file order. */
  readonly dirtyPages: readonly BoltTreePage[]
  private image: Uint8Array | null = null

  private constructor(
    pageBytes: number,
    base: Uint8Array,
    written: WrittenPages,
    metas: readonly [BoltMeta | null, BoltMeta | null],
    meta: BoltMeta,
    root: BoltTreePage,
    free: readonly number[],
    pending: readonly number[],
    dirtyPages: readonly BoltTreePage[],
  ) {
    this.pageBytes = pageBytes
    this.base = base
    this.written = written
    this.metas = metas
    this.meta = meta
    this.root = root
    this.free = free
    this.pending = pending
    this.dirtyPages = dirtyPages
  }

  /** Creates an empty file with bbolt's initial layout. */
  static create(): BoltDb {
    const base = new Uint8Array(FIRST_PAGES * PAGE_BYTES)
    writeBoltPageHeader(base.subarray(2 * PAGE_BYTES), 2, FREELIST_PAGE, 0)
    writeBoltPageHeader(base.subarray(3 * PAGE_BYTES), 3, LEAF_PAGE, 0)
    const first: BoltMeta = { txid: 0, root: 3, freelist: 2, highWater: FIRST_PAGES }
    const second = { ...first, txid: 1 }
    const root: BoltTreePage = { id: 3, span: 1, leaf: true, items: [] }
    return new BoltDb(PAGE_BYTES, base, [], [first, second], second, root, [], [], [])
  }

  /** Wraps a parsed file. Pages that its tree does not reach count as free. */
  static open(bytes: Uint8Array, file: BoltFile): BoltDb {
    const { txid, freelist, pageSize } = file
    const { highWater } = file.pages
    const meta: BoltMeta = { txid, root: file.root.id, freelist, highWater }
    const free = Array.from({ length: highWater }, (_, id) => id).filter((id) => !file.used.has(id))
    return new BoltDb(pageSize, bytes, [], [null, null], meta, toTreePage(file.root), free, [], [])
  }

  /** The db size in bytes that `endpoint status` reports: all pages up to the high-water mark. */
  get size(): number {
    return this.meta.highWater * this.pageBytes
  }

  /** The db size in bytes, excluding the pages that were free at the last commit. */
  get sizeInUse(): number {
    return this.size - this.free.length * this.pageBytes
  }

  /** Bytes available for new data: free pages plus pending pages, which the next commit may overwrite. */
  get sizeFree(): number {
    return (this.free.length + this.pending.length) * this.pageBytes
  }

  /** File length in bytes. */
  get length(): number {
    return Math.max(this.base.length, this.size)
  }

  begin(): BoltTxn {
    return new BoltTxn(this)
  }

  lookup(bucket: BoltKeyString, key: BoltKeyString): Uint8Array | null {
    const found = this.bucket(bucket) ?? NO_BUCKET
    const items = found.root === null ? found.rows : findLeaf(found.root, key).items
    const item = items[lowerBound(items, key)]
    return item?.key === key ? encodeLeafValue(item.value as Uint8Array | KeyValue) : null
  }

  /** Returns a bucket's keys in sorted order. */
  keys(name: BoltKeyString): readonly BoltKeyString[] {
    const { root, rows } = this.bucket(name) ?? NO_BUCKET
    return (root === null ? rows : itemsUnder(root)).map(({ key }) => key)
  }

  /** Returns a bucket's greatest key, or null if it is empty. */
  lastKey(name: BoltKeyString): BoltKeyString | null {
    const { root, rows } = this.bucket(name) ?? NO_BUCKET
    let page = root
    while (page?.leaf === false) page = page.items.at(-1)?.value as BoltTreePage
    return (page?.items ?? rows).at(-1)?.key ?? null
  }

  /** Returns the number of leaf pages in a bucket's tree. An inline bucket counts as one. */
  countLeaves(name: BoltKeyString): number {
    const count = ({ leaf, items }: BoltTreePage): number => {
      if (leaf) return 1
      if ((items[0]?.value as BoltTreePage | undefined)?.leaf === true) return items.length
      return items.reduce((sum, { value }) => sum + count(value as BoltTreePage), 0)
    }
    const { root } = this.bucket(name) ?? NO_BUCKET
    return root === null ? 1 : count(root)
  }

  /** All [name, bucket] pairs, sorted by name. */
  get buckets(): readonly (readonly [BoltKeyString, Bucket])[] {
    return itemsUnder(this.root).map(({ key, value }) => [key, value as Bucket])
  }

  bytes(): Uint8Array {
    if (this.image !== null) return this.image
    const out = new Uint8Array(this.length)
    out.set(this.base)
    for (const [id, page] of this.written.flat().entries()) {
      if (page === undefined) continue
      const at = (id - page.id) * this.pageBytes
      out.set(this.encodeCached(page).subarray(at, at + this.pageBytes), id * this.pageBytes)
    }
    for (const [page, meta] of this.metas.entries()) {
      if (meta === null) continue
      const pageSlice = out.subarray(page * this.pageBytes, (page + 1) * this.pageBytes).fill(0)
      writeMetaPage(pageSlice, page, meta, this.pageBytes)
    }
    this.image = out
    return out
  }

  /** Bytes written by the last commit: its tree pages plus one meta page. */
  get bytesWritten(): number {
    return (this.dirtyPages.reduce((sum, { span }) => sum + span, 0) + 1) * this.pageBytes
  }

  /**
   * Simulates a torn commit: returns the file `before` with only the first `bytes` bytes of the last commit's writes
   * applied.
   */
  tornImage(before: Uint8Array, bytes: number): Uint8Array {
    const withCommit = this.bytes()
    const length = Math.max(before.length, withCommit.length)
    const out = new Uint8Array(length)
    out.set(before)
    let left = bytes
    let end = before.length
    const writes = [...this.dirtyPages, { id: this.meta.txid % 2, span: 1 }]
    for (const { id, span } of writes) {
      const part = Math.min(left, span * this.pageBytes)
      const at = id * this.pageBytes
      out.set(withCommit.subarray(at, at + part), at)
      left -= part
      if (part > 0) end = Math.max(end, at + part)
    }
    return out.subarray(0, end)
  }

  /** Returns a hot backup as bbolt writes it: both meta pages point to the same tree. */
  backupCopy(): BoltDb {
    const { meta, base, size } = this
    const metas = [meta, { ...meta, txid: meta.txid - 1 }] as const
    const { pageBytes, written, root } = this
    const free = mergeSorted(this.free, this.pending)
    return new BoltDb(pageBytes, base.subarray(0, size), written, metas, meta, root, free, [], [])
  }

  /** Copies all rows into a new, densely packed file, as etcd's defragmentation does. */
  defragment(): BoltDb {
    let db = BoltDb.create()
    let txn = db.begin()
    let count = 0
    for (const [name, bucket] of this.buckets) {
      txn.create(name)
      txn.fill(name, DEFRAG_FILL)
      for (const { key, value, bytes } of bucket.root === null ? bucket.rows : itemsUnder(bucket.root)) {
        if (++count > DEFRAG_LIMIT) {
          db = txn.commit()
          txn = db.begin()
          txn.fill(name, DEFRAG_FILL)
          count = 0
        }
        txn.copy(name, key, value as Uint8Array | KeyValue, bytes)
      }
    }
    return txn.commit()
  }

  /** Returns the db that results from a commit. Only `BoltTxn` calls this. */
  withCommit(
    meta: BoltMeta,
    root: BoltTreePage,
    dirtyPages: readonly BoltTreePage[],
    pages: FreePages,
  ): BoltDb {
    const slot = meta.txid % 2
    const metas = slot === 0 ? ([meta, this.metas[1]] as const) : ([this.metas[0], meta] as const)
    const sorted = [...dirtyPages].sort((a, b) => a.id - b.id)
    const written = withPages(this.written, sorted)
    const { free, pending } = pages
    return new BoltDb(this.pageBytes, this.base, written, metas, meta, root, free, pending, sorted)
  }

  bucket(name: BoltKeyString): Bucket | null {
    const { items } = findLeaf(this.root, name)
    const item = items[lowerBound(items, name)]
    return item?.key === name ? (item.value as Bucket) : null
  }

  /** Serializes a page. The result is cached, because successive commits share most pages. */
  private encodeCached(page: BoltTreePage): Uint8Array {
    const known = ENCODED.get(page)
    if (known !== undefined) return known
    const bytes = new Uint8Array(page.span * this.pageBytes)
    writeBoltPage(bytes, page)
    ENCODED.set(page, bytes)
    return bytes
  }
}

const ENCODED = new WeakMap<BoltTreePage, Uint8Array>()
const NO_BUCKET: Bucket = { root: null, rows: [] }
const DEFRAG_FILL = 0.9
/** Rows that defragmentation copies per transaction. */
const DEFRAG_LIMIT = 10_000

interface FreePages {
  readonly free: readonly number[]
  readonly pending: readonly number[]
}

/** A bbolt write transaction. `commit` returns the resulting db and leaves the original unchanged. */
export class BoltTxn implements BoltPageAllocator {
  private readonly db: BoltDb
  readonly pageBytes: number
  private readonly free_: number[]
  private readonly freed: number[] = []
  private readonly dirtyPages: BoltTreePage[] = []
  private highWater: number
  private readonly names: BucketTree
  private readonly trees = new Map<BoltKeyString, BucketTree>()

  constructor(db: BoltDb) {
    this.db = db
    this.pageBytes = db.pageBytes
    this.highWater = db.meta.highWater
    // No reader uses the tree from before the last commit, so its pending pages are free now.
    this.free_ = mergeSorted(db.free, db.pending)
    this.names = new BucketTree(this, { root: db.root, rows: [] })
  }

  /** Creates a bucket unless it already exists. */
  create(name: BoltKeyString): void {
    if (this.trees.has(name) || this.db.bucket(name) !== null) return
    this.trees.set(name, new BucketTree(this, NO_BUCKET))
    this.names.put(name, NO_BUCKET, bucketElementSize(name, NO_BUCKET))
  }

  fill(name: BoltKeyString, fill: number): void {
    this.tree(name).fill = fill
  }

  put(name: BoltKeyString, key: BoltKeyString, value: Uint8Array | KeyValue): void {
    const length = value instanceof Uint8Array ? value.length : keyValueSize(value)
    this.copy(name, key, value, BOLT_ELEMENT_HEADER_BYTES + key.length + length)
  }

  copy(name: BoltKeyString, key: BoltKeyString, value: Uint8Array | KeyValue, bytes: number): void {
    this.tree(name).put(key, value, bytes)
  }

  delete(name: BoltKeyString, key: BoltKeyString): void {
    this.tree(name).delete(key)
  }

  commit(): BoltDb {
    const { db, names } = this
    for (const tree of this.trees.values()) tree.rebalance()
    // DIFF(etcd): bbolt writes buckets in Go map order; here they are written in name order.
    for (const [name, tree] of [...this.trees].sort(([a], [b]) => (a < b ? -1 : 1))) {
      if (!tree.isDirty) continue
      const bucket = tree.spill(true)
      names.put(name, bucket, bucketElementSize(name, bucket))
    }
    const root = names.spill(false).root ?? db.root
    if (db.meta.freelist !== null) this.freed.push(db.meta.freelist)
    const txid = db.meta.txid + 1
    const meta: BoltMeta = { txid, root: root.id, freelist: null, highWater: this.highWater }
    const pending = this.freed.sort((a, b) => a - b)
    return db.withCommit(meta, root, this.dirtyPages, { free: this.free_, pending })
  }

  write(leaf: boolean, items: readonly BoltPageElement[]): BoltTreePage {
    const span = Math.floor(encodedPageSize(items) / this.pageBytes) + 1
    const page = { id: this.allocate(span), span, leaf, items }
    this.dirtyPages.push(page)
    return page
  }

  free({ id, span }: BoltTreePage): void {
    for (let i = 0; i < span; i++) this.freed.push(id + i)
  }

  /**
   * Allocates `span` contiguous pages from the first free run that fits, or else by growing the file. Returns the first
   * ID.
   */
  private allocate(span: number): number {
    let run = 0
    for (const [i, id] of this.free_.entries()) {
      run = i > 0 && id === (this.free_[i - 1] as number) + 1 ? run + 1 : 1
      if (run < span) continue
      this.free_.splice(i - span + 1, span)
      return id - span + 1
    }
    this.highWater += span
    return this.highWater - span
  }

  private tree(name: BoltKeyString): BucketTree {
    const open = this.trees.get(name)
    if (open !== undefined) return open
    const tree = new BucketTree(this, this.db.bucket(name) ?? NO_BUCKET)
    this.trees.set(name, tree)
    return tree
  }
}

function findLeaf(page: BoltTreePage, key: BoltKeyString): BoltTreePage {
  let leaf = page
  while (!leaf.leaf) {
    const at = lowerBound(leaf.items, key)
    leaf = leaf.items[leaf.items[at]?.key === key ? at : Math.max(0, at - 1)]?.value as BoltTreePage
  }
  return leaf
}

/** Returns all leaf items under a page, in key order. */
function itemsUnder({ leaf, items }: BoltTreePage): readonly BoltPageElement[] {
  return leaf ? items : items.flatMap(({ value }) => itemsUnder(value as BoltTreePage))
}

/** Returns the written-page table with `pages` added. A page with overflow is stored under every page ID it spans. */
function withPages(written: WrittenPages, pages: readonly BoltTreePage[]): WrittenPages {
  const chunks = [...written]
  const copiedChunks = new Set<number>()
  for (const page of pages) {
    for (let id = page.id; id < page.id + page.span; id++) {
      const at = Math.floor(id / CHUNK_PAGES)
      while (chunks.length <= at) chunks.push(EMPTY_CHUNK)
      if (!copiedChunks.has(at)) chunks[at] = [...(chunks[at] ?? EMPTY_CHUNK)]
      copiedChunks.add(at)
      const chunk = chunks[at] as (BoltTreePage | undefined)[]
      chunk[id % CHUNK_PAGES] = page
    }
  }
  return chunks
}

const EMPTY_CHUNK: readonly (BoltTreePage | undefined)[] = Array.from(
  { length: CHUNK_PAGES },
  () => undefined,
)

/** Merges two sorted lists of page IDs. */
function mergeSorted(a: readonly number[], b: readonly number[]): number[] {
  return b.length === 0 ? [...a] : [...a, ...b].sort((x, y) => x - y)
}

function toTreePage({ id, span, leaf, items }: ParsedBoltPage): BoltTreePage {
  return {
    id,
    span,
    leaf,
    items: items.map(({ key, value, child, bucket }): BoltPageElement => {
      const text = toBinaryString(key)
      if (child !== null)
        return { key: text, bytes: BOLT_ELEMENT_HEADER_BYTES + key.length, value: toTreePage(child) }
      if (bucket === null)
        return { key: text, bytes: BOLT_ELEMENT_HEADER_BYTES + key.length + value.length, value }
      const inner = toTreePage(bucket)
      const of: Bucket = bucket.id === 0 ? { root: null, rows: inner.items } : { root: inner, rows: [] }
      return { key: text, bytes: bucketElementSize(text, of), value: of }
    }),
  }
}
