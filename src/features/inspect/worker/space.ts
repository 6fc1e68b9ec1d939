import { decodeUtf8, encodeUtf8 } from '../../../base/bytes.ts'
import type { ParsedMemberDir } from '../../../etcd/datadir/parsed-member.ts'
import { formatTextOrHex } from './analysis/format-bytes.ts'
import type { SpaceUsageView } from '../model/protocol.ts'

const MAX_PREFIXES = 100
const MAX_KEYS = 10
const SLASH = 0x2f

const EMPTY_VIEW: SpaceUsageView = {
  prefixes: [],
  more: 0,
  largest: [],
  bytes: 0,
  liveBytes: 0,
  size: 0,
  freeBytes: 0,
  compactedSize: 0,
  revision: 0,
}

interface Usage {
  keys: number
  revisions: number
  bytes: number
  liveBytes: number
}

/**
 * Breaks down a db's space usage by key prefix (the first `depth` path segments), and lists the keys that use the most
 * bytes.
 */
export function buildDbSpaceUsage({ db }: ParsedMemberDir, depth: number): SpaceUsageView {
  if (db?.ok !== true) return EMPTY_VIEW
  const { rows, bolt, currentRevision: revision } = db.value
  const perKey = rows.keys.map((): Usage => ({ keys: 1, revisions: 0, bytes: 0, liveBytes: 0 }))
  for (let row = 0; row < rows.length; row++) {
    const sum = perKey[rows.keyId(row)]
    if (sum === undefined) continue
    sum.revisions++
    sum.bytes += rows.bytes(row)
    sum.liveBytes = rows.isTombstone(row) ? 0 : rows.bytes(row)
  }
  const sums = new Map<string, Usage>()
  for (const [id, { revisions, bytes, liveBytes }] of perKey.entries()) {
    const prefix = formatTextOrHex(prefixOf(rows.keys[id] ?? new Uint8Array(0), depth))
    const sum = sums.get(prefix) ?? { keys: 0, revisions: 0, bytes: 0, liveBytes: 0 }
    sums.set(prefix, sum)
    sum.keys++
    sum.revisions += revisions
    sum.bytes += bytes
    sum.liveBytes += liveBytes
  }
  const all = [...sums].map(([prefix, sum]) => ({ prefix, ...sum })).sort((a, b) => b.bytes - a.bytes)
  const largest = [...perKey.entries()]
    .sort(([, a], [, b]) => b.bytes - a.bytes)
    .slice(0, MAX_KEYS)
    .map(([id, { revisions, bytes }]) => ({ key: formatKey(rows.keys[id]), revisions, bytes }))
  const liveBytes = perKey.reduce((sum, one) => sum + one.liveBytes, 0)
  return {
    prefixes: all.slice(0, MAX_PREFIXES),
    more: Math.max(0, all.length - MAX_PREFIXES),
    largest,
    bytes: rows.rowBytes,
    liveBytes,
    size: bolt.pages.highWater * bolt.pageSize,
    freeBytes: bolt.pages.free * bolt.pageSize,
    compactedSize: packedSize(
      perKey.map((one) => one.liveBytes),
      bolt.pageSize,
    ),
    revision,
  }
}

/** Estimates the file size after defragmentation with only these rows, with pages filled to 90%. */
function packedSize(rows: readonly number[], pageSize: number): number {
  let pages = OVERHEAD_PAGES
  let used = HEADER_BYTES
  for (const bytes of rows.filter((one) => one > 0)) {
    if (used > HEADER_BYTES && used + bytes + HEADER_BYTES > 0.9 * pageSize) {
      pages += Math.ceil(used / pageSize)
      used = HEADER_BYTES
    }
    used += bytes + HEADER_BYTES
  }
  return (pages + Math.ceil(used / pageSize)) * pageSize
}

/** Fixed page overhead of the file and its other buckets. */
const OVERHEAD_PAGES = 4
/** Header size in bytes of a page, and of each row in it. */
const HEADER_BYTES = 16

function formatKey(key: Uint8Array | undefined): string {
  const text = formatTextOrHex((key ?? new Uint8Array(0)).subarray(0, 200))
  return (key?.length ?? 0) > 200 ? `${text}…` : text
}

/** Matches a Kubernetes resource prefix. OpenShift uses two roots of its own. */
const REGISTRY = /^\/(?:registry|kubernetes\.io|openshift\.io)\/(?:[^/]*\.[^/]*\/)?[^/]+\//

/**
 * Returns a key's prefix through the slash that ends segment `depth`, ignoring a leading slash, or the whole key if it
 * has fewer segments.
 */
function prefixOf(key: Uint8Array, depth: number): Uint8Array {
  const head = key.subarray(0, 200)
  const resource = depth === 0 ? REGISTRY.exec(decodeUtf8(head))?.[0] : undefined
  if (resource !== undefined) return encodeUtf8(resource)
  let parts = 0
  for (let i = 1; i < head.length; i++) {
    if (key[i] === SLASH && ++parts === Math.max(1, depth)) return key.subarray(0, i + 1)
  }
  return head
}
