import { sourceFromBytes } from '../../base/byte-source.ts'
import { EMPTY_BYTES } from '../../base/bytes.ts'
import { ok, err, type Result } from '../../base/result.ts'
import { PAGE_ELEMENT_BYTES, PAGE_HEADER_BYTES } from './bolt-format.ts'
import { readNewestMeta, type ParsedMeta } from './bolt-meta.ts'
import {
  CORRUPT_TREE_MESSAGE,
  readBranchElement,
  CorruptTreeError,
  decodeBucketName,
  parseBucketRoot,
  readLeafRow,
  PageReader,
  parseTreePage,
  type BoltRow,
  type BoltPage,
} from './bolt-page.ts'

export interface BoltFile {
  readonly pageSize: number
  /** Transaction ID of the newest valid meta page. */
  readonly txid: number
  readonly freelistSynced: boolean
  /** Page ID of the freelist, or null if none is stored. */
  readonly freelist: number | null
  readonly pages: { readonly highWater: number; readonly used: number; readonly free: number }
  /** IDs of the pages occupied by the tree, the meta pages and the freelist. */
  readonly used: ReadonlySet<number>
  /** Root page of the root bucket, which maps names to buckets. */
  readonly root: ParsedPage
  /** Each bucket's rows in key order, by bucket name. */
  readonly buckets: ReadonlyMap<string, readonly BoltRow[]>
}

/**
 * A parsed B+tree page that covers `span` file pages starting at `id`. ID 0 marks an inline page inside a bucket's
 * value.
 */
export interface ParsedPage {
  readonly id: number
  readonly span: number
  readonly leaf: boolean
  readonly items: readonly ParsedElement[]
  /** Bytes occupied by the page header, element headers, keys and values. */
  readonly usedBytes: number
}

/**
 * A parsed page element. `child` is set in a branch page; `bucket` is the bucket's root page if a leaf's value is a
 * bucket.
 */
export interface ParsedElement extends BoltRow {
  readonly child: ParsedPage | null
  readonly bucket: ParsedPage | null
}

/** Parses a whole bbolt file. Fails with bbolt's error if the file cannot be opened or its tree is corrupt. */
export function openBolt(bytes: Uint8Array): Result<BoltFile> {
  const meta = readNewestMeta(bytes)
  if (!meta.ok) return meta
  try {
    return ok(parseBoltFile(bytes, meta.value))
  } catch (error) {
    if (error instanceof CorruptTreeError) return err(`${CORRUPT_TREE_MESSAGE} (${error.message})`)
    throw error
  }
}

function parseBoltFile(bytes: Uint8Array, meta: ParsedMeta): BoltFile {
  const pages = new PageReader(sourceFromBytes(bytes), meta)
  const root = readTree(pages, meta.root, true)
  pages.claimFreelist()
  const { pageSize, txid, freelist, highWater } = meta
  const used = pages.used.size
  return {
    pageSize,
    txid,
    freelistSynced: freelist !== null,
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

function readTree(pages: PageReader, id: number, hasBuckets: boolean): ParsedPage {
  return readPage(pages, id, pages.readTreePage(id), hasBuckets)
}

function readPage(pages: PageReader, id: number, page: BoltPage, hasBuckets: boolean): ParsedPage {
  const { isLeaf, bytes, count, view } = page
  const items: ParsedElement[] = []
  let usedBytes = PAGE_HEADER_BYTES
  for (let i = 0; i < count; i++) {
    const item = isLeaf ? leafItem(pages, page, i, hasBuckets) : branchItem(pages, page, i, hasBuckets)
    usedBytes += PAGE_ELEMENT_BYTES + item.key.length + item.value.length
    items.push(item)
  }
  const span = id === 0 ? 1 : view.getUint32(12, true) + 1
  return { id, span, leaf: isLeaf, items, usedBytes: Math.min(usedBytes, bytes.length) }
}

function branchItem(pages: PageReader, page: BoltPage, i: number, hasBuckets: boolean): ParsedElement {
  const { key, page: id } = readBranchElement(page, i)
  return { key, value: EMPTY_BYTES, child: readTree(pages, id, hasBuckets), bucket: null }
}

function leafItem(pages: PageReader, page: BoltPage, i: number, hasBuckets: boolean): ParsedElement {
  const { key, value, isBucket } = readLeafRow(page, i)
  return { key, value, child: null, bucket: hasBuckets && isBucket ? readBucket(pages, value) : null }
}

function readBucket(pages: PageReader, value: Uint8Array): ParsedPage {
  const { page, inline } = parseBucketRoot(value)
  return page === 0 ? readPage(pages, 0, parseTreePage(inline), false) : readTree(pages, page, false)
}

/** Returns all leaf elements under a page, in key order. */
export function collectLeafRows(page: ParsedPage): readonly ParsedElement[] {
  if (page.leaf) return page.items
  const rows: ParsedElement[] = []
  for (const { child } of page.items)
    if (child !== null) for (const row of collectLeafRows(child)) rows.push(row)
  return rows
}
