import { encodeKeyValue } from '../pb/mvccpb.ts'
import {
  BRANCH_PAGE,
  BUCKET_LEAF_FLAG,
  BUCKET_HEADER_BYTES,
  BOLT_ELEMENT_HEADER_BYTES,
  fnv64a,
  BOLT_FORMAT_VERSION,
  LEAF_PAGE,
  BOLT_MAGIC,
  BOLT_META_BYTES,
  META_PAGE,
  NO_FREELIST,
  PAGE_HEADER_BYTES,
} from './bolt-format.ts'
import { type BoltPageElement, encodedPageSize, type BoltTreePage, type BoltLeafValue } from './bolt-tree.ts'

/** The contents of one of bbolt's two meta pages. */
export interface BoltMeta {
  readonly txid: number
  readonly root: number
  /** Page ID of the freelist, or null if none is stored and free pages are found by walking the tree. */
  readonly freelist: number | null
  /** High-water mark: the first page ID that has never been allocated. */
  readonly highWater: number
}

/** Serializes a tree page, including its overflow pages, into the zero-filled buffer `out`. */
export function writeBoltPage(out: Uint8Array, { id, span, leaf, items }: BoltTreePage): void {
  const view = writeBoltPageHeader(out, id, leaf ? LEAF_PAGE : BRANCH_PAGE, items.length)
  view.setUint32(12, span - 1, true)
  let data = PAGE_HEADER_BYTES + items.length * BOLT_ELEMENT_HEADER_BYTES
  for (const [i, { key, value }] of items.entries()) {
    const at = PAGE_HEADER_BYTES + i * BOLT_ELEMENT_HEADER_BYTES
    for (let k = 0; k < key.length; k++) out[data + k] = key.charCodeAt(k)
    if ('span' in value) {
      view.setUint32(at, data - at, true)
      view.setUint32(at + 4, key.length, true)
      view.setBigUint64(at + 8, BigInt(value.id), true)
      data += key.length
    } else {
      const bytes = encodeLeafValue(value)
      view.setUint32(at, 'rows' in value ? BUCKET_LEAF_FLAG : 0, true)
      view.setUint32(at + 4, data - at, true)
      view.setUint32(at + 8, key.length, true)
      view.setUint32(at + 12, bytes.length, true)
      out.set(bytes, data + key.length)
      data += key.length + bytes.length
    }
  }
}

export function writeMetaPage(out: Uint8Array, page: number, meta: BoltMeta, pageBytes: number): void {
  const view = writeBoltPageHeader(out, page, META_PAGE, 0)
  const at = PAGE_HEADER_BYTES
  view.setUint32(at, BOLT_MAGIC, true)
  view.setUint32(at + 4, BOLT_FORMAT_VERSION, true)
  view.setUint32(at + 8, pageBytes, true)
  view.setBigUint64(at + 16, BigInt(meta.root), true)
  view.setBigUint64(at + 32, meta.freelist === null ? NO_FREELIST : BigInt(meta.freelist), true)
  view.setBigUint64(at + 40, BigInt(meta.highWater), true)
  view.setBigUint64(at + 48, BigInt(meta.txid), true)
  view.setBigUint64(at + BOLT_META_BYTES, fnv64a(out.subarray(at, at + BOLT_META_BYTES)), true)
}

export function writeBoltPageHeader(out: Uint8Array, page: number, flags: number, count: number): DataView {
  const view = new DataView(out.buffer, out.byteOffset, out.length)
  view.setBigUint64(0, BigInt(page), true)
  view.setUint16(8, flags, true)
  view.setUint16(10, count, true)
  return view
}

export function encodeLeafValue(value: BoltLeafValue): Uint8Array {
  if (value instanceof Uint8Array) return value
  if (!('rows' in value)) return encodeKeyValue(value)
  const { root, rows } = value
  const bytes = new Uint8Array(BUCKET_HEADER_BYTES + (root === null ? encodedPageSize(rows) : 0))
  if (root !== null) new DataView(bytes.buffer).setBigUint64(0, BigInt(root.id), true)
  else writeBoltPage(bytes.subarray(BUCKET_HEADER_BYTES), inlinePage(rows))
  return bytes
}

function inlinePage(rows: readonly BoltPageElement[]): BoltTreePage {
  return { id: 0, span: 1, leaf: true, items: rows }
}
