import { sum } from 'd3'

import {
  DB_PAGE_LIMITS,
  type DbPagesView,
  type DbPageView,
  type DbSliceView,
  type RowRevision,
} from '../../../model/frames/storage.ts'
import { boxCenter, clamp, type Box } from '../../graphics/geometry.ts'
import { estimateTextWidth } from '../../graphics/text-width.ts'
import { TEXT_MARGIN } from '../../layout/close-up-layout.ts'
import type { Bands } from './bands.ts'
import { compareRowRevisions, formatRevision, poseOf, type Piece } from './pieces.ts'
import { WEIGHT } from '../../graphics/measures.ts'

/** bbolt keeps a bucket inline while it fits this share of a page. */
const INLINE_SHARE = 1 / 4
/** The least width in pixels per leaf, by which the number of drawn leaves is chosen. */
const MIN_LEAF_WIDTH = { wide: 200, narrow: 110 }
/** How far the open transaction may stick out of the last leaf, in pages. More rows are squeezed. */
const MAX_OVERFLOW_PAGES = 1.25
/** The height in pixels of a leaf's header, and the padding around its rows. */
export const LEAF_HEADER = 22
const LEAF_PADDING = 4
/** The least height in pixels of a leaf that has a footer, and the footer's height. */
export const MIN_TALL_LEAF = 96
const LEAF_FOOTER = 20
const MAX_BRANCH_HEIGHT = 36

/** A leaf, or with a null `page` a run of folded leaves. */
interface Column {
  readonly id: string
  readonly page: DbPageView | null
  readonly firstLeaf: number
  readonly leafCount: number
}

/** Places the `key` bucket's tree. `found` is the revision that a read has found, whose leaf is never folded. */
export function layoutTree(pages: DbPagesView, found: RowRevision | null, bands: Bands): readonly Piece[] {
  const columns = pickColumns(pages, found, bands)
  const placed = placeColumns(columns, pages, bands)
  const branches = placeBranches(pages, columns, bands)
  const pieces = [...branches, ...placed]
  const { x, y } = boxCenter(bands.branches)
  const root = pieces.find(
    (piece) => (piece.kind === 'leaf' || piece.kind === 'branch') && piece.page.level === 0,
  )
  // A single leaf may not reach the middle, if the open transaction sticks out of it.
  const end = root?.kind === 'leaf' ? Math.min(x, boxCenter(root.pose).x) : x
  return [
    { kind: 'trunk', id: 'db:trunk', pose: poseOf({ x: end, y: root?.pose.y ?? y, width: 0, height: 0 }) },
    ...pieces,
  ]
}

/** Returns the listed leaf that has a revision's row, if any. */
export function findLeaf({ tree }: DbPagesView, revision: RowRevision | null): DbPageView | undefined {
  return tree.find(
    ({ slices }) => revision !== null && slices?.some((one) => compareRowRevisions(one, revision) === 0),
  )
}

/** Returns the piece ID of a page. It names a position, because every commit gives the page another page ID. */
export function pieceIdOf({ slices, firstLeaf, level }: DbPageView): string {
  return slices === null ? `db:branch:${level}:${firstLeaf}` : `db:leaf:${firstLeaf}`
}

function pickColumns(
  pages: DbPagesView,
  found: RowRevision | null,
  { leaves, isNarrow }: Bands,
): readonly Column[] {
  const listed = pages.tree.filter(({ slices }) => slices !== null)
  const room = clamp(
    Math.floor(leaves.width / MIN_LEAF_WIDTH[isNarrow ? 'narrow' : 'wide']),
    3,
    DB_PAGE_LIMITS.leaves,
  )
  const total = pages.tree[0]?.leafCount ?? 0
  const wanted = new Set([findLeaf(pages, found) ?? [], listed.toReversed()].flat())
  const shown = [...wanted]
    .slice(0, total <= room ? room : room - 1)
    .sort((a, b) => a.firstLeaf - b.firstLeaf)
  return shown.flatMap((page, i): Column[] => {
    const firstLeaf = (shown[i - 1]?.firstLeaf ?? -1) + 1
    const leafCount = page.firstLeaf - firstLeaf
    const leaf = { id: pieceIdOf(page), page, firstLeaf: page.firstLeaf, leafCount: 1 }
    return leafCount === 0 ? [leaf] : [{ id: `db:fold:${firstLeaf}`, page: null, firstLeaf, leafCount }, leaf]
  })
}

/** Places the leaves with their rows on one byte scale. The open transaction follows the last row. */
function placeColumns(
  columns: readonly Column[],
  { pageBytes, pending }: DbPagesView,
  bands: Bands,
): readonly Piece[] {
  const { leaves, isNarrow } = bands
  const [gap, foldWidth] = isNarrow ? [6, 58] : [10, 72]
  const capacityOf = ({ span }: DbPageView): number => (span || INLINE_SHARE) * pageBytes
  // A leaf with overflow pages is at most twice as wide as the others.
  const drawnBytesOf = (page: DbPageView): number => Math.min(capacityOf(page), 2 * pageBytes)
  const pages = columns.flatMap(({ page }) => page ?? [])
  const last = pages.at(-1)
  if (last === undefined) return []
  const pendingBytes = sum(pending, ({ bytes }) => bytes)
  const excess = ((last.bytes + pendingBytes) / capacityOf(last) - 1) * drawnBytesOf(last)
  const overflow = clamp(excess, 0, MAX_OVERFLOW_PAGES * pageBytes)
  const fixedWidth = gap * (columns.length - 1) + foldWidth * (columns.length - pages.length)
  const scale = (leaves.width - fixedWidth) / (sum(pages, drawnBytesOf) + overflow)
  let { x } = leaves
  return columns.flatMap(({ id, page, leafCount }): readonly Piece[] => {
    const pose = poseOf({ ...leaves, x, width: page === null ? foldWidth : scale * drawnBytesOf(page) })
    x += pose.width + gap
    if (page === null) return [{ kind: 'fold', id, pose, leaves: leafCount }]
    const room = rowsBoxOf(pose)
    const perByte = room.width / capacityOf(page)
    const own = placeSlices(page.slices ?? [], page.id, room, perByte)
    const usedBytes = page.bytes + (page === last ? pendingBytes : 0)
    const leaf: Piece = { kind: 'leaf', id, pose, page, usedBytes, capacityBytes: capacityOf(page) }
    if (page !== last || pending.length === 0) return [leaf, ...own]
    const start = room.x + sum(own, (piece) => piece.pose.width)
    const width = Math.min(pendingBytes * perByte, leaves.x + leaves.width - start)
    return [
      leaf,
      ...own,
      ...placeSlices(pending, null, { ...room, x: start }, width / pendingBytes),
      {
        kind: 'pending',
        id: 'db:pending',
        pose: poseOf({ ...bands.pending, x: start, width }),
        rows: sum(pending, ({ rows }) => rows),
      },
    ]
  })
}

/** Returns the part of a leaf that its rows can fill. */
function rowsBoxOf({ x, y, width, height }: Box): Box {
  return {
    x: x + LEAF_PADDING,
    y: y + LEAF_HEADER,
    width: width - 2 * LEAF_PADDING,
    height: height - LEAF_HEADER - (height >= MIN_TALL_LEAF ? LEAF_FOOTER : LEAF_PADDING),
  }
}

function placeSlices(
  slices: readonly DbSliceView[],
  page: number | null,
  box: Box,
  perByte: number,
): readonly Piece[] {
  let { x } = box
  return slices.map((slice): Piece => {
    const pose = poseOf({ ...box, x, width: slice.bytes * perByte })
    x += pose.width
    const revision = formatRevision(slice)
    return slice.isDeleted
      ? { kind: 'hole', id: `db:hole:${revision}`, pose, slice }
      : { kind: 'row', id: `db:row:${revision}`, pose, slice, page }
  })
}

/** Places the branch pages that lead to a drawn leaf. The pages of each level are centered together. */
function placeBranches({ tree }: DbPagesView, columns: readonly Column[], bands: Bands): readonly Piece[] {
  const { branches: band, isNarrow, font } = bands
  const drawn = tree.filter((page) =>
    columns.some((column) => column.page !== null && covers(page, column.firstLeaf)),
  )
  const levels = drawn.at(-1)?.level ?? 0
  const height = clamp(band.height / (levels + 1.4), font.small + 3, MAX_BRANCH_HEIGHT)
  const gap = (band.height - levels * height) / (levels + 1)
  const padding = isNarrow ? 2 * TEXT_MARGIN + 1 : 32
  return Array.from({ length: levels }, (_, level) => {
    const y = band.y + (level + 0.85) * gap + level * height
    let x = 0
    const take = (text: string): Box => {
      const width = estimateTextWidth(text, font.small, WEIGHT.bold, true) + padding
      return { x: (x += width) - width, y, width, height }
    }
    const row = drawn
      .filter((page) => page.level === level)
      .flatMap((page, i): readonly Piece[] => {
        x += i > 0 ? padding : 0
        const owner = pieceIdOf(page)
        const tab = poseOf(
          take(isNarrow ? (levels > 1 ? String(page.id) : `branch ${page.id}`) : `branch · page ${page.id}`),
        )
        const pointers = listPointers(page, drawn, columns).map(({ target, separator }): Piece => {
          const pose = poseOf(take(formatSeparator(separator)))
          return { kind: 'pointer', id: `${owner}>${target}`, pose, owner, target, separator }
        })
        return [{ kind: 'branch', id: owner, pose: tab, page }, ...pointers]
      })
    const shift = band.x + (band.width - x) / 2
    return row.map((piece) => ({ ...piece, pose: { ...piece.pose, x: piece.pose.x + shift } }))
  }).flat()
}

export function formatSeparator(separator: RowRevision | null): string {
  return separator === null ? '…' : `${formatRevision(separator)}+`
}

/** Lists a branch's pointers to its drawn children, and one to the fold for each run of other children. */
function listPointers(branch: DbPageView, drawn: readonly DbPageView[], columns: readonly Column[]) {
  const pointers: Pick<Piece<'pointer'>, 'target' | 'separator'>[] = []
  let next = branch.firstLeaf
  const skipTo = (leaf: number): void => {
    const fold = columns.find((column) => covers(column, next))
    if (leaf > next && fold !== undefined) pointers.push({ target: fold.id, separator: null })
  }
  for (const child of drawn) {
    if (child.level !== branch.level + 1 || !covers(branch, child.firstLeaf)) continue
    skipTo(child.firstLeaf)
    pointers.push({ target: pieceIdOf(child), separator: child.separator })
    next = child.firstLeaf + child.leafCount
  }
  skipTo(branch.firstLeaf + branch.leafCount)
  return pointers
}

export function covers(
  { firstLeaf, leafCount }: Pick<Column, 'firstLeaf' | 'leafCount'>,
  leaf: number,
): boolean {
  return leaf >= firstLeaf && leaf < firstLeaf + leafCount
}
