import { ok, err, type Result } from '../../base/result.ts'
import {
  BOLT_FORMAT_VERSION,
  fnv64a,
  BOLT_MAGIC,
  BOLT_META_BYTES,
  NO_FREELIST,
  PAGE_HEADER_BYTES,
} from './bolt-format.ts'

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
