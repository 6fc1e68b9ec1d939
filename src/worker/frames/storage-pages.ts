import { EMPTY_BYTES, fromBinaryString, toBinaryString } from '../../base/bytes.ts'
import type { BoltDb } from '../../etcd/backend/bolt-db.ts'
import { encodeLeafValue } from '../../etcd/backend/bolt-encode.ts'
import { BOLT_ELEMENT_HEADER_BYTES } from '../../etcd/backend/bolt-format.ts'
import { encodedPageSize, type BoltLeafValue, type BoltTreePage } from '../../etcd/backend/bolt-tree.ts'
import { decodeRevisionBytes } from '../../etcd/backend/key-rows.ts'
import type { KvStore } from '../../etcd/mvcc/kv-store.ts'
import {
  compareRevisions,
  revisionToBytes,
  type Revision,
  type MvccRevisionRow,
} from '../../etcd/mvcc/revision.ts'
import { decodeKeyValue, encodeTombstone, keyValueSize } from '../../etcd/pb/mvccpb.ts'
import {
  DB_PAGE_LIMITS,
  type DbPagesView,
  type DbPageUse,
  type DbPageView,
  type DbSliceView,
  type RowBytes,
} from '../../model/frames/storage.ts'
import { shorten } from '../../base/text.ts'
import { labelObjectKey, maskStoredValue } from '../../model/stored-objects.ts'
import { formatKey, formatValue } from './storage-text.ts'

/** A crowded leaf is divided into this many equal parts, and the rows that start in one part share a slice. */
const PARTS_PER_LEAF = 16
/** The most characters of a slice's key. Long keys tend to share a prefix, so their end is kept. */
const KEY_LENGTH = 16
const REVISION_KEY_BYTES = revisionToBytes({ main: 0, sub: 0 }, false).length

/** The facts about a file's pages that do not depend on the member's process. */
export interface PageSummary {
  readonly view: Omit<DbPagesView, 'tree' | 'pending' | 'deletedRows' | 'emptiedCells'>
  readonly rowCount: number
  /** All pages of the `key` bucket, in preorder. An inline bucket is one leaf. */
  readonly tree: readonly TreeNode[]
}

interface TreeNode {
  readonly page: BoltTreePage
  readonly level: number
  readonly separator: string
  readonly firstLeaf: number
  leafCount: number
}

export function summarizePages(db: BoltDb): PageSummary {
  const uses = Array.from({ length: db.meta.highWater }, (_, id): DbPageUse => (id < 2 ? 'meta' : 'other'))
  for (const id of [...db.free, ...db.pending]) uses[id] = 'free'
  const keyBucket = db.bucket('key')
  const tree = listTreeNodes(keyBucket?.root ?? { id: 0, span: 0, leaf: true, items: keyBucket?.rows ?? [] })
  for (const { page } of listTreeNodes(db.root)) uses.fill('root', page.id, page.id + page.span)
  for (const { page } of tree) uses.fill(page.leaf ? 'leaf' : 'branch', page.id, page.id + page.span)
  let pagesPerCell = 1
  while (uses.length > pagesPerCell * DB_PAGE_LIMITS.cells) pagesPerCell *= 2
  const cells = Array.from({ length: Math.ceil(uses.length / pagesPerCell) }, (_, i) =>
    findMostCommon(uses.slice(i * pagesPerCell, (i + 1) * pagesPerCell)),
  )
  const view = {
    txid: db.meta.txid,
    rootPage: db.root.id,
    pageBytes: db.pageBytes,
    count: uses.length,
    freeCount: db.free.length + db.pending.length,
    cells,
    pagesPerCell,
    cellRows: sumCellRows(db, tree, pagesPerCell),
  }
  const rowCount = tree.reduce((sum, { page }) => sum + (page.leaf ? page.items.length : 0), 0)
  return { view, rowCount, tree }
}

function listTreeNodes(root: BoltTreePage): readonly TreeNode[] {
  const nodes: TreeNode[] = []
  let leaves = 0
  const visit = (page: BoltTreePage, level: number, separator: string): void => {
    const node = { page, level, separator, firstLeaf: leaves, leafCount: 0 }
    nodes.push(node)
    if (page.leaf) leaves++
    else for (const { key, value } of page.items) visit(value as BoltTreePage, level + 1, key)
    node.leafCount = leaves - node.firstLeaf
  }
  visit(root, 0, '')
  return nodes
}

/** Sums the bytes of each cell's rows. A leaf's rows are spread evenly over its pages, and an inline bucket's are in the root's. */
function sumCellRows(db: BoltDb, tree: readonly TreeNode[], pagesPerCell: number): readonly RowBytes[] {
  const cells = Array.from({ length: Math.ceil(db.meta.highWater / pagesPerCell) }, () => ({
    current: 0,
    old: 0,
  }))
  const newerKeys = new Set<string>()
  for (const { page } of tree.toReversed()) {
    if (!page.leaf) continue
    const { bytes, lastBytes } = summarizeLeaf(page)
    let current = 0
    for (const [key, own] of lastBytes) {
      if (!newerKeys.has(key)) current += own
      newerKeys.add(key)
    }
    const [first, span] = page.span === 0 ? [db.root.id, 1] : [page.id, page.span]
    for (let id = first; id < first + span; id++) {
      const cell = cells[Math.floor(id / pagesPerCell)]
      if (cell === undefined) continue
      cell.current += current / span
      cell.old += (bytes - current) / span
    }
  }
  return cells
}

/** The bytes of a leaf's rows: of all, and of each key's last, which are 0 for a tombstone. */
interface LeafSummary {
  readonly bytes: number
  readonly lastBytes: ReadonlyMap<string, number>
}

const LEAF_SUMMARIES = new WeakMap<BoltTreePage, LeafSummary>()

function summarizeLeaf(page: BoltTreePage): LeafSummary {
  const known = LEAF_SUMMARIES.get(page)
  if (known !== undefined) return known
  const summary = { bytes: 0, lastBytes: new Map<string, number>() }
  for (const { key, value, bytes } of page.items) {
    const row = readRow(value as BoltLeafValue)
    summary.bytes += bytes
    if (row !== null) summary.lastBytes.set(toBinaryString(row.key), isTombstoneKey(key) ? 0 : bytes)
  }
  LEAF_SUMMARIES.set(page, summary)
  return summary
}

/** A tombstone's key has a mark after its revision. */
function isTombstoneKey(key: string): boolean {
  return key.length > REVISION_KEY_BYTES
}

function findMostCommon(uses: readonly DbPageUse[]): DbPageUse {
  const tally = { leaf: 0, free: 0, branch: 0, root: 0, other: 0, meta: 0 }
  for (const use of uses) tally[use]++
  return uses.reduce((most, use) => (tally[use] > tally[most] ? use : most))
}

/** The row that a read has found, and the position of its leaf. */
interface FoundRow {
  readonly revision: Revision
  readonly leaf: number
}

/** Builds the view of a file's pages. `kv` is undefined while the member is down. */
export function buildPagesView(
  { view, rowCount, tree }: PageSummary,
  kv: KvStore | undefined,
  pending: readonly (readonly [Revision, MvccRevisionRow])[],
  found: FoundRow | null,
): DbPagesView {
  const firstListed = (tree[0]?.leafCount ?? 0) - DB_PAGE_LIMITS.leaves
  const isListed = ({ firstLeaf, leafCount }: TreeNode): boolean =>
    firstLeaf + leafCount > firstListed ||
    (found !== null && found.leaf >= firstLeaf && found.leaf < firstLeaf + leafCount)
  const isDeleted = (revision: Revision | null): boolean =>
    kv !== undefined &&
    revision !== null &&
    revision.main <= kv.compactRev &&
    kv.rowAt(revision) === undefined
  const markDeleted = (row: DbSliceView): DbSliceView => (isDeleted(row) ? { ...row, isDeleted: true } : row)
  const deletedRows = kv === undefined ? 0 : Math.max(0, rowCount + pending.length - kv.rowCount)
  const slice = (rows: readonly DbSliceView[]): readonly DbSliceView[] =>
    mergeSmallRows(rows, view.pageBytes, found?.revision)
  return {
    ...view,
    tree: tree.filter(isListed).map(({ page, separator, ...position }): DbPageView => ({
      ...position,
      id: page.id,
      span: page.span,
      separator: decodeRevisionBytes(fromBinaryString(separator)),
      bytes: encodedPageSize(page.items),
      slices: page.leaf ? slice(listRows(page).map(markDeleted)) : null,
    })),
    deletedRows,
    emptiedCells: deletedRows === 0 ? [] : listEmptiedCells(view, tree, isDeleted),
    pending: slice(pending.map(([revision, row]) => describePendingRow(revision, row))),
  }
}

/** Lists the cells of leaves in which every row is deleted. */
function listEmptiedCells(
  { cells, pagesPerCell }: PageSummary['view'],
  tree: readonly TreeNode[],
  isDeleted: (revision: Revision | null) => boolean,
): readonly number[] {
  const kept = new Set<number>()
  for (const { page } of tree) {
    if (!page.leaf || page.items.every(({ key }) => isDeleted(decodeRevisionBytes(fromBinaryString(key)))))
      continue
    for (let id = page.id; id < page.id + page.span; id++) kept.add(Math.floor(id / pagesPerCell))
  }
  return cells.flatMap((use, i) => (use === 'leaf' && !kept.has(i) ? i : []))
}

function describeRow(
  { main, sub }: Revision,
  key: Uint8Array,
  bytes: number,
  value: Uint8Array | null,
): DbSliceView {
  const text = formatKey(key)
  const end = text.length > KEY_LENGTH ? `…${text.slice(1 - KEY_LENGTH).replace(/^\p{Cs}/u, '')}` : text
  const label = maskStoredValue(key, value ?? EMPTY_BYTES) === null ? text : labelObjectKey(text)
  const name = label === text ? { key: end } : ({ key: shorten(label, KEY_LENGTH), isObject: true } as const)
  return {
    main,
    sub,
    ...name,
    value: value && shorten(formatValue({ key, value }), KEY_LENGTH),
    lastMain: main,
    rows: 1,
    bytes,
    isDeleted: false,
  }
}

function describePendingRow(revision: Revision, row: MvccRevisionRow): DbSliceView {
  const bytes = BOLT_ELEMENT_HEADER_BYTES + revisionToBytes(revision, row.kind !== 'put').length
  return row.kind === 'put'
    ? describeRow(revision, row.kv.key, bytes + keyValueSize(row.kv), row.kv.value)
    : describeRow(revision, row.key, bytes + encodeTombstone(row.key).length, null)
}

/** The rows of leaves. Successive commits share most of their pages. */
const ROWS = new WeakMap<BoltTreePage, readonly DbSliceView[]>()

/** Lists a leaf's rows, except for damaged ones. */
function listRows(page: BoltTreePage): readonly DbSliceView[] {
  const rows =
    ROWS.get(page) ??
    page.items.flatMap(({ key, value, bytes }) => {
      const [revision, row] = [decodeRevisionBytes(fromBinaryString(key)), readRow(value as BoltLeafValue)]
      if (revision === null || row === null) return []
      return describeRow(revision, row.key, bytes, isTombstoneKey(key) ? null : (row.value ?? EMPTY_BYTES))
    })
  ROWS.set(page, rows)
  return rows
}

function readRow(value: BoltLeafValue): { readonly key: Uint8Array; readonly value?: Uint8Array } | null {
  if ('key' in value) return value
  const decoded = decodeKeyValue(encodeLeafValue(value))
  return decoded.ok ? decoded.value : null
}

/** Merges the small rows of a crowded leaf. Deleted rows merge only with each other, and the `found` row stays alone. */
function mergeSmallRows(
  rows: readonly DbSliceView[],
  pageBytes: number,
  found: Revision | undefined,
): readonly DbSliceView[] {
  if (rows.length <= DB_PAGE_LIMITS.rows) return rows
  const total = rows.reduce((sum, { bytes }) => sum + bytes, 0)
  const partBytes = Math.max(pageBytes, total) / PARTS_PER_LEAF
  const slices = new Map<string, DbSliceView>()
  let offset = 0
  for (const row of rows) {
    const side = found === undefined ? 0 : Math.sign(compareRevisions(row, found))
    const group = `${Math.floor(offset / partBytes)} ${side} ${row.isDeleted}`
    const slice = slices.get(group)
    slices.set(
      group,
      slice ? { ...slice, lastMain: row.main, rows: slice.rows + 1, bytes: slice.bytes + row.bytes } : row,
    )
    offset += row.bytes
  }
  return [...slices.values()]
}
