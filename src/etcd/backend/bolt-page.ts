import type { ByteSource } from '../../base/byte-source.ts'
import {
  BRANCH_PAGE,
  BUCKET_LEAF_FLAG,
  BUCKET_HEADER_BYTES,
  BOLT_ELEMENT_HEADER_BYTES,
  LEAF_PAGE,
  PAGE_HEADER_BYTES,
  BOLT_FORMAT_VERSION,
  fnv64a,
  BOLT_MAGIC,
  BOLT_META_BYTES,
  NO_FREELIST,
} from './bolt-format.ts'
import { ok, err, type Result } from '../../base/result.ts'

/** A bbolt meta page (page 0 or 1) as parsed from a file. */
export interface ParsedBoltMeta {
  readonly pageSize: number
  readonly root: number
  /** Page ID of the freelist, or null if none is stored. */
  readonly freelist: number | null
  readonly highWater: number
  readonly txid: number
}

const DEFAULT_PAGE_BYTES = 4096
const PAGE_SIZES = [4096, 8192, 16384, 32768, 65536] as const
/** Bytes to read from the start of a bbolt file to cover both meta pages at any page size. */
export const MAX_META_REGION_BYTES = 2 * 65536

/**
 * Returns the valid meta page with the highest txid, or the error bbolt would give on opening the file. `head` is the
 * file's first `MAX_META_REGION_BYTES` bytes, or the whole file.
 */
export function readNewestBoltMeta(head: Uint8Array): Result<ParsedBoltMeta> {
  if (head.length < DEFAULT_PAGE_BYTES) return err('invalid database')
  const first = parseMetaAt(head, 0)
  const sizes = first.ok ? [first.value.pageSize] : PAGE_SIZES
  if (head.length < 2 * (sizes[0] ?? DEFAULT_PAGE_BYTES)) return err('file size too small')
  const metas = [first, ...sizes.map((size) => parseMetaAt(head, size))].flatMap((meta) =>
    meta.ok ? [meta.value] : [],
  )
  const [newest] = metas.sort((a, b) => b.txid - a.txid)
  return newest === undefined ? (first.ok ? err('invalid database') : first) : ok(newest)
}

function parseMetaAt(bytes: Uint8Array, page: number): Result<ParsedBoltMeta> {
  const at = page + PAGE_HEADER_BYTES
  if (at + BOLT_META_BYTES + 8 > bytes.length) return err('invalid database')
  const view = new DataView(bytes.buffer, bytes.byteOffset + at, BOLT_META_BYTES + 8)
  if (view.getUint32(0, true) !== BOLT_MAGIC) return err('invalid database')
  if (view.getUint32(4, true) !== BOLT_FORMAT_VERSION) return err('version mismatch')
  const checksum = fnv64a(bytes.subarray(at, at + BOLT_META_BYTES))
  if (view.getBigUint64(BOLT_META_BYTES, true) !== checksum) return err('checksum error')
  const pageSize = view.getUint32(8, true)
  if (!(PAGE_SIZES as readonly number[]).includes(pageSize)) return err('invalid database')
  const freelist = view.getBigUint64(32, true)
  return ok({
    pageSize,
    root: Number(view.getBigUint64(16, true)),
    freelist: freelist === NO_FREELIST ? null : Number(freelist),
    highWater: Number(view.getBigUint64(40, true)),
    txid: Number(view.getBigUint64(48, true)),
  })
}

export interface BoltRow {
  readonly key: Uint8Array
  readonly value: Uint8Array
}

export interface BoltLeafRow extends BoltRow {
  /** True if the value is a bucket. Meaningful only in the root bucket's tree. */
  readonly isBucket: boolean
}

/** Prefix of bbolt's panic message when its scan for free pages finds a corrupt tree. */
export const CORRUPT_TREE_MESSAGE = 'freepages: failed to get all reachable pages'

/**
 * Thrown when a B+tree cannot be traversed. Callers convert it to an error result prefixed with `CORRUPT_TREE_MESSAGE`.
 */
export class CorruptTreeError extends Error {}

/** A raw bbolt page including its overflow pages, or an inline page inside a bucket's value. */
export interface BoltPage {
  readonly view: DataView
  readonly bytes: Uint8Array
  readonly isLeaf: boolean
  readonly count: number
}

/** Reads the pages of a bbolt file and throws if one is referenced twice, like bbolt's scan for free pages. */
export class BoltPageReader {
  private readonly source: ByteSource
  private readonly meta: ParsedBoltMeta
  /** IDs of the pages read so far, plus the two meta pages. */
  readonly used = new Set<number>([0, 1])

  constructor(source: ByteSource, meta: ParsedBoltMeta) {
    this.source = source
    this.meta = meta
  }

  /** Reads a branch or leaf page and marks it as used. */
  readTreePage(id: number): BoltPage {
    return parseTreePage(this.visit(id))
  }

  /** Marks the stored freelist page, if there is one, as used. */
  visitFreelist(): void {
    if (this.meta.freelist !== null) this.visit(this.meta.freelist)
  }

  private visit(id: number): Uint8Array {
    const bytes = readPageBytes(this.source, this.meta, id)
    const last = id + bytes.length / this.meta.pageSize
    for (let page = id; page < last; page++) {
      if (this.used.has(page)) throw new CorruptTreeError(`page ${page}: multiple references`)
      this.used.add(page)
    }
    return bytes
  }
}

/** Reads a page and its overflow pages. Throws `CorruptTreeError` if they are out of bounds. */
function readPageBytes(source: ByteSource, { pageSize, highWater }: ParsedBoltMeta, id: number): Uint8Array {
  const at = id * pageSize
  if (id < 2 || id >= highWater || at + pageSize > source.size) {
    throw new CorruptTreeError(`page ${id}: out of bounds: ${highWater}`)
  }
  const head = source.read(at, at + pageSize)
  const overflow = toDataView(head).getUint32(12, true)
  const end = at + (overflow + 1) * pageSize
  if (end > source.size) throw new CorruptTreeError(`page ${id} runs beyond the end of the file`)
  return overflow === 0 ? head : source.read(at, end)
}

export function parseTreePage(bytes: Uint8Array): BoltPage {
  if (bytes.length < PAGE_HEADER_BYTES) throw new CorruptTreeError('a page has no header')
  const view = toDataView(bytes)
  const flags = view.getUint16(8, true)
  const count = view.getUint16(10, true)
  if (flags !== LEAF_PAGE && flags !== BRANCH_PAGE) {
    const kind = flags.toString(16).padStart(2, '0')
    throw new CorruptTreeError(`page ${view.getBigUint64(0, true)}: invalid type: unknown<${kind}>`)
  }
  if (PAGE_HEADER_BYTES + count * BOLT_ELEMENT_HEADER_BYTES > bytes.length) {
    throw new CorruptTreeError('a page has more elements than room')
  }
  return { view, bytes, isLeaf: flags === LEAF_PAGE, count }
}

export function readLeafRow({ view, bytes, count }: BoltPage, element: number): BoltLeafRow {
  if (element >= count) throw new CorruptTreeError('there is no such element')
  const at = PAGE_HEADER_BYTES + element * BOLT_ELEMENT_HEADER_BYTES
  const key = at + view.getUint32(at + 4, true)
  const value = key + view.getUint32(at + 8, true)
  const end = value + view.getUint32(at + 12, true)
  if (end > bytes.length) throw new CorruptTreeError('an element lies beyond the end of its page')
  const isBucket = (view.getUint32(at, true) & BUCKET_LEAF_FLAG) !== 0
  return { key: bytes.subarray(key, value), value: bytes.subarray(value, end), isBucket }
}

/** Returns a branch element: the child's page ID and the first key under that child. */
export function readBranchElement(
  { view, bytes }: BoltPage,
  element: number,
): { readonly key: Uint8Array; readonly page: number } {
  const at = PAGE_HEADER_BYTES + element * BOLT_ELEMENT_HEADER_BYTES
  const key = at + view.getUint32(at, true)
  const end = key + view.getUint32(at + 4, true)
  if (end > bytes.length) throw new CorruptTreeError('an element lies beyond the end of its page')
  return { key: bytes.subarray(key, end), page: Number(view.getBigUint64(at + 8, true)) }
}

/** Parses a bucket value into its root page ID. If that is 0, the bucket's only page is `inline`. */
export function parseBucketRoot(value: Uint8Array): { readonly page: number; readonly inline: Uint8Array } {
  if (value.length < BUCKET_HEADER_BYTES) throw new CorruptTreeError('a bucket has no header')
  return {
    page: Number(toDataView(value).getBigUint64(0, true)),
    inline: value.subarray(BUCKET_HEADER_BYTES),
  }
}

export function decodeBucketName(key: Uint8Array): string {
  return String.fromCharCode(...key.subarray(0, 1024))
}

function toDataView(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
}
