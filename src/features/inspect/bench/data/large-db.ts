import type { ByteSource } from '../../../../base/byte-source.ts'
import { concatBytes, encodeUtf8 } from '../../../../base/bytes.ts'
import { ID_NONE } from '../../../../base/id64.ts'
import {
  BRANCH_PAGE,
  BUCKET_LEAF_FLAG,
  BUCKET_HEADER_BYTES,
  BOLT_ELEMENT_HEADER_BYTES,
  BOLT_FORMAT_VERSION,
  fnv64a,
  LEAF_PAGE,
  BOLT_MAGIC,
  BOLT_META_BYTES,
  META_PAGE,
  NO_FREELIST,
  PAGE_HEADER_BYTES,
} from '../../../../etcd/backend/bolt-format.ts'
import { encodeKeyValue } from '../../../../model/pb/mvccpb.ts'

const PAGE = 4096
const KEY_BYTES = 17
/** Number of children per branch page. */
const FANOUT = 100
const FIRST_LEAF = 3

/**
 * Returns a virtual bbolt file with `rows` revisions, one per leaf page. Pages are generated as they are read, so a
 * large db can be benchmarked without a real file. Layout: two meta pages, a root leaf with the `key` bucket, the
 * leaves, then each level of branch pages.
 */
export function createLargeBoltFile(rows: number): ByteSource {
  /** First page id and page count of each B+tree level, from the leaves up. */
  const levels = [{ first: FIRST_LEAF, pages: rows }]
  for (let below = levels[0]; below !== undefined && below.pages > 1; below = levels.at(-1)) {
    levels.push({ first: below.first + below.pages, pages: Math.ceil(below.pages / FANOUT) })
  }
  const top = levels.at(-1)?.first ?? FIRST_LEAF
  const size = (top + 1) * PAGE
  const value = new Uint8Array(PAGE - PAGE_HEADER_BYTES - BOLT_ELEMENT_HEADER_BYTES - KEY_BYTES - 60).fill(
    120,
  )
  const page = (id: number): Uint8Array => {
    if (id < 2) return metaPage(id, top + 1)
    if (id === 2) return leafPage(id, encodeUtf8('key'), encodeBucketHeader(top), BUCKET_LEAF_FLAG)
    const level = levels.findLastIndex(({ first }) => first <= id)
    const indexInLevel = id - (levels[level]?.first ?? 0)
    if (level === 0) {
      const main = indexInLevel + 2
      const kv = {
        key: encodeUtf8(`key/${main % 5000}`),
        createRevision: main,
        modRevision: main,
        version: 1,
      }
      return leafPage(id, encodeRevisionKey(main), encodeKeyValue({ ...kv, value, lease: ID_NONE }), 0)
    }
    const below = levels[level - 1] ?? { first: 0, pages: 0 }
    const from = indexInLevel * FANOUT
    return branchPage(id, Math.min(FANOUT, below.pages - from), (i) => ({
      key: encodeRevisionKey((from + i) * FANOUT ** (level - 1) + 2),
      child: below.first + from + i,
    }))
  }
  return {
    size,
    read(from, to) {
      const end = Math.min(to, size)
      if (end <= from) return new Uint8Array(0)
      const first = Math.floor(from / PAGE)
      const pages = Array.from({ length: Math.ceil(end / PAGE) - first }, (_, i) => page(first + i))
      return concatBytes(pages).subarray(from - first * PAGE, end - first * PAGE)
    },
  }
}

function createPage(id: number, flags: number, count: number): { bytes: Uint8Array; view: DataView } {
  const bytes = new Uint8Array(PAGE)
  const view = new DataView(bytes.buffer)
  view.setBigUint64(0, BigInt(id), true)
  view.setUint16(8, flags, true)
  view.setUint16(10, count, true)
  return { bytes, view }
}

function metaPage(id: number, highWater: number): Uint8Array {
  const { bytes, view } = createPage(id, META_PAGE, 0)
  const at = PAGE_HEADER_BYTES
  view.setUint32(at, BOLT_MAGIC, true)
  view.setUint32(at + 4, BOLT_FORMAT_VERSION, true)
  view.setUint32(at + 8, PAGE, true)
  view.setBigUint64(at + 16, 2n, true)
  view.setBigUint64(at + 32, NO_FREELIST, true)
  view.setBigUint64(at + 40, BigInt(highWater), true)
  view.setBigUint64(at + 48, BigInt(10 + id), true)
  view.setBigUint64(at + BOLT_META_BYTES, fnv64a(bytes.subarray(at, at + BOLT_META_BYTES)), true)
  return bytes
}

function leafPage(id: number, key: Uint8Array, value: Uint8Array, flags: number): Uint8Array {
  const { bytes, view } = createPage(id, LEAF_PAGE, 1)
  const at = PAGE_HEADER_BYTES
  view.setUint32(at, flags, true)
  view.setUint32(at + 4, BOLT_ELEMENT_HEADER_BYTES, true)
  view.setUint32(at + 8, key.length, true)
  view.setUint32(at + 12, value.length, true)
  bytes.set(key, at + BOLT_ELEMENT_HEADER_BYTES)
  bytes.set(value, at + BOLT_ELEMENT_HEADER_BYTES + key.length)
  return bytes
}

function branchPage(
  id: number,
  count: number,
  element: (i: number) => { readonly key: Uint8Array; readonly child: number },
): Uint8Array {
  const { bytes, view } = createPage(id, BRANCH_PAGE, count)
  for (let i = 0; i < count; i++) {
    const { key, child } = element(i)
    const at = PAGE_HEADER_BYTES + i * BOLT_ELEMENT_HEADER_BYTES
    const data = PAGE_HEADER_BYTES + count * BOLT_ELEMENT_HEADER_BYTES + i * KEY_BYTES
    view.setUint32(at, data - at, true)
    view.setUint32(at + 4, key.length, true)
    view.setBigUint64(at + 8, BigInt(child), true)
    bytes.set(key, data)
  }
  return bytes
}

function encodeBucketHeader(root: number): Uint8Array {
  const view = new DataView(new ArrayBuffer(BUCKET_HEADER_BYTES))
  view.setBigUint64(0, BigInt(root), true)
  return new Uint8Array(view.buffer)
}

function encodeRevisionKey(main: number): Uint8Array {
  const view = new DataView(new ArrayBuffer(KEY_BYTES))
  view.setBigUint64(0, BigInt(main))
  view.setUint8(8, 0x5f)
  return new Uint8Array(view.buffer)
}
