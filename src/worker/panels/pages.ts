import { compareBytes } from '../../base/bytes.ts'
import { openBolt, type ParsedBoltPage } from '../../etcd/backend/bolt-reader.ts'
import { buildBoltPageMap, type BoltPageMap } from '../../etcd/backend/page-map.ts'
import { decodeKeyBucketRow, decodeRevisionBytes, type KeyBucketRow } from '../../etcd/backend/key-rows.ts'
import { DB_PATH } from '../../etcd/server/storage/backend.ts'
import { keyText } from '../../etcd/mvcc/key-range.ts'
import { revisionToBytes } from '../../etcd/mvcc/revision.ts'
import type { SimMember } from '../../sim/cluster/member.ts'
import type {
  BranchPageView,
  LeafPageView,
  BoltFileView,
  LeafPageRowView,
  BoltPageRange,
  DbPagesView,
  DbPagesQuery,
  BoltTreeView,
} from '../../model/protocol/view/pages.ts'
import type { RevisionToEntryLookup } from './revision-origins.ts'

/** Display limits: leaves side by side, rows per leaf, and children per branch page. */
const LEAVES_SHOWN = 3
const ROWS_SHOWN = 12
const CHILDREN_SHOWN = 7
const VALUE_BYTES = 64

/** Builds the view of a member's db file on disk, page by page. */
export function buildDbPagesView(
  member: SimMember,
  query: DbPagesQuery,
  origins: RevisionToEntryLookup,
): DbPagesView {
  return { file: member.disk.has(DB_PATH) ? fileView(member, query, origins) : null }
}

function fileView(
  member: SimMember,
  query: DbPagesQuery,
  origins: RevisionToEntryLookup,
): BoltFileView | string {
  const content = member.disk.contentOf(DB_PATH)
  const bytes = content === null ? member.disk.read(DB_PATH) : content.bytes()
  const file = openBolt(bytes)
  if (!file.ok) return file.error
  const { pageSize, txid, pages } = file.value
  const map = buildBoltPageMap(file.value, 'key')
  return {
    pageSize,
    txid,
    bytes: bytes.length,
    used: pages.used,
    free: pages.free,
    runs: runsOf(map),
    tree: treeView(map, query, origins),
  }
}

function runsOf({ kinds, bucketPages }: BoltPageMap): readonly BoltPageRange[] {
  const runs: BoltPageRange[] = []
  let inKeyBucket = false
  for (const [page, kind] of kinds.entries()) {
    if (kind !== 'overflow') inKeyBucket = bucketPages.has(page)
    const last = runs.at(-1)
    if (last?.kind === kind && last.inKeyBucket === inKeyBucket)
      runs[runs.length - 1] = { ...last, count: last.count + 1 }
    else runs.push({ kind, inKeyBucket, from: page, count: 1 })
  }
  return runs
}

function treeView(
  { levels, leaves }: BoltPageMap,
  { focus, key }: DbPagesQuery,
  origins: RevisionToEntryLookup,
): BoltTreeView | null {
  if (leaves.length === 0) return null
  const pointed = key === null ? null : findLastRow(leaves, key, focus || Infinity)
  const main = focus || pointed?.main
  // A key that sorts after every row of the focused revision.
  const end = revisionToBytes(
    { main: main === undefined ? Number.MAX_SAFE_INTEGER : main + 1, sub: 0 },
    false,
  )
  const at = leafBefore(leaves, end)
  const first = Math.max(0, Math.min(at - 1, leaves.length - LEAVES_SHOWN))
  return {
    rows: leaves.reduce((sum, { items }) => sum + items.length, 0),
    leaves: leaves.length,
    pointed: pointed && `${pointed.main}_${pointed.sub}`,
    branches: openedBranches(levels, end),
    shown: leaves
      .slice(first, first + LEAVES_SHOWN)
      .map((leaf, i) => leafView(leaf, Math.sign(first + i - at), end, origins)),
    before: first,
  }
}

/** Returns a key's last row up to revision `main`, or null if it has none. */
function findLastRow(leaves: readonly ParsedBoltPage[], key: string, main: number): KeyBucketRow | null {
  for (const { items } of leaves.toReversed()) {
    const rows = items.map(decodeKeyBucketRow)
    const row = rows.findLast((one) => one !== null && one.main <= main && keyText(one.kv.key) === key)
    if (row !== undefined) return row
  }
  return null
}

/** Returns the index of the last leaf that starts before `end`, or 0 if there is none. */
function leafBefore(leaves: readonly ParsedBoltPage[], end: Uint8Array): number {
  let low = 0
  let high = leaves.length
  while (low < high) {
    const middle = (low + high) >>> 1
    const row = leaves[middle]?.items[0]
    if (row !== undefined && compareBytes(row.key, end) < 0) low = middle + 1
    else high = middle
  }
  return Math.max(0, low - 1)
}

/** Returns the branch pages on the path from the root to the focused leaf. */
function openedBranches(
  levels: readonly (readonly ParsedBoltPage[])[],
  end: Uint8Array,
): readonly BranchPageView[] {
  const out: BranchPageView[] = []
  let page = levels[0]?.[0]?.id ?? 0
  for (const level of levels) {
    const branch = level.find(({ id }) => id === page)
    if (branch === undefined) return out
    const children = branch.items
    let opened = 0
    for (const [i, child] of children.entries()) if (compareBytes(child.key, end) < 0) opened = i
    const middle = Math.floor(CHILDREN_SHOWN / 2)
    const before = Math.max(0, Math.min(opened - middle, children.length - CHILDREN_SHOWN))
    out.push({
      page,
      children: children.length,
      shown: children.slice(before, before + CHILDREN_SHOWN).map(({ key, child }, i) => ({
        page: child?.id ?? 0,
        first: revisionLabel(key),
        opened: before + i === opened,
      })),
      before,
    })
    page = children[opened]?.child?.id ?? 0
  }
  return out
}

/**
 * Builds the view of a leaf page. Shows its last rows if it is before the focus (`side` −1) and its first rows if after
 * it (1).
 */
function leafView(
  { id, items }: ParsedBoltPage,
  side: number,
  end: Uint8Array,
  origins: RevisionToEntryLookup,
): LeafPageView {
  const count = items.length
  const spare = Math.max(0, count - ROWS_SHOWN)
  const before = side < 0 ? spare : side > 0 ? 0 : Math.min(spare, Math.max(0, rowsBefore(items, end) - 8))
  const rows = items.slice(before, before + ROWS_SHOWN).flatMap((row): LeafPageRowView[] => {
    const read = decodeKeyBucketRow(row)
    if (read === null) return []
    const { main, sub, tombstone, kv } = read
    const value = kv.value.slice(0, VALUE_BYTES)
    return [{ main, sub, tombstone, key: keyText(kv.key), value, term: origins.entryFor(main).term }]
  })
  return { page: id, count, before, rows }
}

function rowsBefore(items: ParsedBoltPage['items'], end: Uint8Array): number {
  return items.filter(({ key }) => compareBytes(key, end) < 0).length
}

function revisionLabel(key: Uint8Array): string {
  const revision = decodeRevisionBytes(key)
  return revision === null ? '' : `${revision.main}_${revision.sub}`
}
