/** Constants of the bbolt file format. All integers on disk are little-endian. */
export const PAGE_HEADER_BYTES = 16
export const BOLT_ELEMENT_HEADER_BYTES = 16
export const BOLT_META_BYTES = 56
export const BOLT_MAGIC = 0xed0cdaed
export const BOLT_FORMAT_VERSION = 2
/** Freelist page ID meaning "not stored". etcd opens its db this way, so free pages are found by walking the tree. */
export const NO_FREELIST = 0xffff_ffff_ffff_ffffn

export const BRANCH_PAGE = 1
export const LEAF_PAGE = 2
export const META_PAGE = 4
export const FREELIST_PAGE = 0x10

/** Flag on a leaf element whose value is a bucket. */
export const BUCKET_LEAF_FLAG = 1
/** Size of a bucket value's header: root page ID and sequence. If the root is 0, an inline page follows. */
export const BUCKET_HEADER_BYTES = 16

const PRIME = 0x100000001b3n
const BASIS = 0xcbf29ce484222325n

/** Computes the 64-bit FNV-1a hash that bbolt uses as the meta page checksum. */
export function fnv64a(bytes: Uint8Array): bigint {
  let hash = BASIS
  for (const byte of bytes) hash = BigInt.asUintN(64, (hash ^ BigInt(byte)) * PRIME)
  return hash
}
