import { textOf, utf8 } from '../../base/bytes.ts'
import type { MemberRead } from '../../etcd/datadir/facts.ts'
import { shownBytes } from '../../etcd/datadir/shown-bytes.ts'
import type { SpaceView } from '../../model/protocol/view/inspect.ts'

const PREFIXES_MOST = 100
const KEYS_MOST = 10
const SLASH = 0x2f

const NOTHING: SpaceView = {
  prefixes: [],
  more: 0,
  largest: [],
  bytes: 0,
  livingBytes: 0,
  size: 0,
  freeBytes: 0,
  leastSize: 0,
  revision: 0,
}

interface Sum {
  keys: number
  revisions: number
  bytes: number
  livingBytes: number
}

/** What takes the db's room: its bytes by the first `depth` parts of a key between slashes, and the keys with most revisions. */
export function spaceView({ db }: MemberRead, depth: number): SpaceView {
  if (db?.ok !== true) return NOTHING
  const { rows, bolt, currentRevision: revision } = db.value
  const perKey = rows.keys.map((): Sum => ({ keys: 1, revisions: 0, bytes: 0, livingBytes: 0 }))
  for (let row = 0; row < rows.length; row++) {
    const sum = perKey[rows.keyId(row)]
    if (sum === undefined) continue
    sum.revisions++
    sum.bytes += rows.bytes(row)
    sum.livingBytes = rows.isTombstone(row) ? 0 : rows.bytes(row)
  }
  const sums = new Map<string, Sum>()
  for (const [id, { revisions, bytes, livingBytes }] of perKey.entries()) {
    const prefix = shownBytes(prefixOf(rows.keys[id] ?? new Uint8Array(0), depth))
    const sum = sums.get(prefix) ?? { keys: 0, revisions: 0, bytes: 0, livingBytes: 0 }
    sums.set(prefix, sum)
    sum.keys++
    sum.revisions += revisions
    sum.bytes += bytes
    sum.livingBytes += livingBytes
  }
  const all = [...sums].map(([prefix, sum]) => ({ prefix, ...sum })).sort((a, b) => b.bytes - a.bytes)
  const largest = [...perKey.entries()]
    .sort(([, a], [, b]) => b.bytes - a.bytes)
    .slice(0, KEYS_MOST)
    .map(([id, { revisions, bytes }]) => ({ key: shown(rows.keys[id]), revisions, bytes }))
  const livingBytes = perKey.reduce((sum, one) => sum + one.livingBytes, 0)
  return {
    prefixes: all.slice(0, PREFIXES_MOST),
    more: Math.max(0, all.length - PREFIXES_MOST),
    largest,
    bytes: rows.rowBytes,
    livingBytes,
    size: bolt.pages.highWater * bolt.pageSize,
    freeBytes: bolt.pages.free * bolt.pageSize,
    leastSize: packedSize(
      perKey.map((one) => one.livingBytes),
      bolt.pageSize,
    ),
    revision,
  }
}

/** Of a file that has only these rows, as a defragmentation writes it: pages are filled to nine tenths. */
function packedSize(rows: readonly number[], pageSize: number): number {
  let pages = SMALL_PAGES
  let used = HEADER
  for (const bytes of rows.filter((one) => one > 0)) {
    if (used > HEADER && used + bytes + HEADER > 0.9 * pageSize) {
      pages += Math.ceil(used / pageSize)
      used = HEADER
    }
    used += bytes + HEADER
  }
  return (pages + Math.ceil(used / pageSize)) * pageSize
}

/** Of the file, and of its other buckets. */
const SMALL_PAGES = 4
/** Of a page, and of each row in it. */
const HEADER = 16

function shown(key: Uint8Array | undefined): string {
  const text = shownBytes((key ?? new Uint8Array(0)).subarray(0, 200))
  return (key?.length ?? 0) > 200 ? `${text}…` : text
}

/** Where the API server keeps its objects; OpenShift has two places. */
const REGISTRY = /^\/(?:registry|kubernetes\.io|openshift\.io)\/(?:[^/]*\.[^/]*\/)?[^/]+\//

/** Up to and with the slash that ends part `depth`; a slash at the beginning ends none. The whole key when it has fewer. */
function prefixOf(key: Uint8Array, depth: number): Uint8Array {
  const head = key.subarray(0, 200)
  const resource = depth === 0 ? REGISTRY.exec(textOf(head))?.[0] : undefined
  if (resource !== undefined) return utf8(resource)
  let parts = 0
  for (let i = 1; i < head.length; i++) {
    if (key[i] === SLASH && ++parts === Math.max(1, depth)) return key.subarray(0, i + 1)
  }
  return head
}
