import type { ByteSource } from '../../base/byte-source.ts'
import {
  BRANCH_PAGE,
  BUCKET_LEAF_FLAG,
  BUCKET_HEADER_BYTES,
  BOLT_ELEMENT_HEADER_BYTES,
  LEAF_PAGE,
  PAGE_HEADER_BYTES,
} from './bolt-format.ts'
import type { ParsedBoltMeta } from './bolt-meta.ts'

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
  /** IDs of the pages read so far, plus the two meta pages. */
  readonly used = new Set<number>([0, 1])

  constructor(
    private readonly source: ByteSource,
    private readonly meta: ParsedBoltMeta,
  ) {}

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
