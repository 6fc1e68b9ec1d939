import { byteSourceFromArray } from '../../base/byte-source.ts'
import { EMPTY_BYTES } from '../../base/bytes.ts'
import { ok, err, type Result } from '../../base/result.ts'
import { BOLT_ELEMENT_HEADER_BYTES, PAGE_HEADER_BYTES } from './bolt-format.ts'
import {
  readNewestBoltMeta,
  type ParsedBoltMeta,
  CORRUPT_TREE_MESSAGE,
  readBranchElement,
  CorruptTreeError,
  decodeBucketName,
  parseBucketRoot,
  readLeafRow,
  BoltPageReader,
  parseTreePage,
  type BoltRow,
  type BoltPage,
} from './bolt-page.ts'

export interface BoltFile {
  readonly pageSize: number
  /** Transaction ID of the newest valid meta page. */
  readonly txid: number
  /** Page ID of the freelist, or null if none is stored. */
  readonly freelist: number | null
  readonly pages: { readonly highWater: number; readonly used: number; readonly free: number }
  /** IDs of the pages occupied by the tree, the meta pages and the freelist. */
  readonly used: ReadonlySet<number>
  /** Root page of the root bucket, which maps names to buckets. */
  readonly root: ParsedBoltPage
  /** Each bucket's rows in key order, by bucket name. */
  readonly buckets: ReadonlyMap<string, readonly BoltRow[]>
}

/**
 * A parsed B+tree page that covers `span` file pages starting at `id`. ID 0 marks an inline page inside a bucket's
 * value.
 */
export interface ParsedBoltPage {
  readonly id: number
  readonly span: number
  readonly leaf: boolean
  readonly items: readonly ParsedBoltElement[]
  /** Bytes occupied by the page header, element headers, keys and values. */
  readonly usedBytes: number
}

/**
 * A parsed page element. `child` is set in a branch page; `bucket` is the bucket's root page if a leaf's value is a
 * bucket.
 */
interface ParsedBoltElement extends BoltRow {
  readonly child: ParsedBoltPage | null
  readonly bucket: ParsedBoltPage | null
}

/** Parses a whole bbolt file. Fails with bbolt's error if the file cannot be opened or its tree is corrupt. */
export function openBolt(bytes: Uint8Array): Result<BoltFile> {
  const meta = readNewestBoltMeta(bytes)
  if (!meta.ok) return meta
  try {
    return ok(parseBoltFile(bytes, meta.value))
  } catch (error) {
    if (error instanceof CorruptTreeError) return err(`${CORRUPT_TREE_MESSAGE} (${error.message})`)
    throw error
  }
}

function parseBoltFile(bytes: Uint8Array, meta: ParsedBoltMeta): BoltFile {
  const pages = new BoltPageReader(byteSourceFromArray(bytes), meta)
  const root = readTree(pages, meta.root, true)
  pages.visitFreelist()
  const { pageSize, txid, freelist, highWater } = meta
  const used = pages.used.size
  return {
    pageSize,
    txid,
    freelist,
    pages: { highWater, used, free: highWater - used },
    used: pages.used,
    root,
    buckets: new Map(
      collectLeafRows(root).flatMap(({ key, bucket }) =>
        bucket === null ? [] : [[decodeBucketName(key), collectLeafRows(bucket)] as const],
      ),
    ),
  }
}

function readTree(pages: BoltPageReader, id: number, hasBuckets: boolean): ParsedBoltPage {
  return readPage(pages, id, pages.readTreePage(id), hasBuckets)
}

function readPage(pages: BoltPageReader, id: number, page: BoltPage, hasBuckets: boolean): ParsedBoltPage {
  const { isLeaf, bytes, count, view } = page
  const items: ParsedBoltElement[] = []
  let usedBytes = PAGE_HEADER_BYTES
  for (let i = 0; i < count; i++) {
    const item = isLeaf ? leafItem(pages, page, i, hasBuckets) : branchItem(pages, page, i, hasBuckets)
    usedBytes += BOLT_ELEMENT_HEADER_BYTES + item.key.length + item.value.length
    items.push(item)
  }
  const span = id === 0 ? 1 : view.getUint32(12, true) + 1
  return { id, span, leaf: isLeaf, items, usedBytes: Math.min(usedBytes, bytes.length) }
}

function branchItem(
  pages: BoltPageReader,
  page: BoltPage,
  i: number,
  hasBuckets: boolean,
): ParsedBoltElement {
  const { key, page: id } = readBranchElement(page, i)
  return { key, value: EMPTY_BYTES, child: readTree(pages, id, hasBuckets), bucket: null }
}

function leafItem(pages: BoltPageReader, page: BoltPage, i: number, hasBuckets: boolean): ParsedBoltElement {
  const { key, value, isBucket } = readLeafRow(page, i)
  return { key, value, child: null, bucket: hasBuckets && isBucket ? readBucket(pages, value) : null }
}

function readBucket(pages: BoltPageReader, value: Uint8Array): ParsedBoltPage {
  const { page, inline } = parseBucketRoot(value)
  return page === 0 ? readPage(pages, 0, parseTreePage(inline), false) : readTree(pages, page, false)
}

/** Returns all leaf elements under a page, in key order. */
function collectLeafRows(page: ParsedBoltPage): readonly ParsedBoltElement[] {
  if (page.leaf) return page.items
  const rows: ParsedBoltElement[] = []
  for (const { child } of page.items)
    if (child !== null) for (const row of collectLeafRows(child)) rows.push(row)
  return rows
}
