import { sum } from 'd3'

import type { DbPageView, StorageView } from '../../../model/frames/storage.ts'
import { boxAround, boxCenter, boxPath, formatCoord, type Box, type Point } from '../../graphics/geometry.ts'
import { findPhase } from '../../storage/choreography.ts'
import { fittingLabel } from '../../storage/piece-marks.ts'
import { fadeMarks, shapeMark, textBox, type Mark } from '../../graphics/mark.ts'
import { BASELINE_EMS } from '../../graphics/text-width.ts'
import { TEXT_MARGIN } from '../../layout/close-up-layout.ts'
import type { Bands } from './bands.ts'
import {
  centeredLabel,
  opacityOf,
  PAGE_COLORS,
  pageItem,
  stateAt,
  type DbPicture,
  type LivePiece,
} from './picture.ts'
import { formatRevision } from './pieces.ts'
import { formatSeparator, LEAF_HEADER, MIN_TALL_LEAF } from './tree-layout.ts'
import { RADIUS, STROKE, WEIGHT } from '../../graphics/measures.ts'

/** The widths in pixels of the boxes of the meta page and the root bucket, and of the arrow between them. */
const TOP_WIDTHS = { wide: [116, 204, 36], narrow: [76, 136, 22] } as const
/** In a narrower area, in pixels, those boxes shrink. */
const MIN_TOP_WIDTH = 336
const EDGE = { stroke: 'l3', width: STROKE.regular } as const

/** Draws the pages from the current meta page down to the leaves, without the rows. */
export function treeMarks(picture: DbPicture): readonly Mark[] {
  const { blend, bands } = picture
  const { root } = topBoxesOf(bands)
  return [
    ...blend.all('trunk').map(({ id, pose }) => shapeMark(id, edgePath(bottomOf(root), pose), EDGE)),
    ...blend.all('pointer').flatMap((pointer) => edgeMarks(pointer, picture)),
    ...titleMarks(picture),
    ...topMarks(picture),
    ...blend.all('branch').flatMap((branch) => branchMarks(branch, picture)),
    ...blend.all('pointer').flatMap((pointer) => pointerMarks(pointer, picture)),
    ...blend.all('fold').flatMap((fold) => foldMarks(fold, picture)),
    ...blend.all('leaf').flatMap((leaf) => leafMarks(leaf, picture)),
  ]
}

export function topBoxesOf({ top, isNarrow }: Bands): { readonly meta: Box; readonly root: Box } {
  const [metaWidth = 0, rootWidth = 0, gap = 0] = TOP_WIDTHS[isNarrow ? 'narrow' : 'wide'].map(
    (width) => width * Math.min(1, top.width / MIN_TOP_WIDTH),
  )
  const root = boxAround(boxCenter(top), rootWidth, top.height)
  return { meta: { ...top, x: root.x - gap - metaWidth, width: metaWidth }, root }
}

export function bottomOf(box: Box): Point {
  return { x: boxCenter(box).x, y: box.y + box.height }
}

/** Returns an edge that leaves and arrives vertically. */
export function edgePath(from: Point, to: Point): string {
  const [x1, y1, x2, y2, middle] = [from.x, from.y, to.x, to.y, (from.y + to.y) / 2].map(formatCoord)
  return `M${x1} ${y1}C${x1} ${middle} ${x2} ${middle} ${x2} ${y2}`
}

/** Returns the point at which a pointer's edge ends, or null if its target is not drawn. */
export function findEdgeEnd({ target }: LivePiece<'pointer'>, { blend }: DbPicture): Point | null {
  const piece = [...blend.all('leaf'), ...blend.all('fold'), ...blend.all('branch')].find(
    ({ id }) => id === target,
  )
  return piece === undefined ? null : { x: boxCenter(piece.pose).x, y: piece.pose.y }
}

function edgeMarks(pointer: LivePiece<'pointer'>, picture: DbPicture): readonly Mark[] {
  const end = findEdgeEnd(pointer, picture)
  const paint = { ...EDGE, opacity: opacityOf(pointer) }
  return end === null ? [] : [shapeMark(`${pointer.id}:edge`, edgePath(bottomOf(pointer.pose), end), paint)]
}

/** Returns a page's ID in a state, or 0 if it has none there. */
type PageIdIn = (view: StorageView) => number

/** Formats a page's ID: as "7 → 9" while a commit moves it, and as '' while it has none. */
function formatPageId(idIn: PageIdIn, picture: DbPicture): string {
  const { transition, progress = 0 } = findPhase(picture.blend, 'copy') ?? {}
  const isMoving = transition !== undefined && progress > 0 && transition.phases.get('free') !== 1
  const views = isMoving ? [transition.before, transition.after] : [stateAt(picture, ['copy', 'replace'])]
  return [...new Set(views.map(idIn))].filter((id) => id > 0).join(' → ')
}

/** After a merge, the leaf in a position may be another one, so a page is only traced back to one with the same start. */
function formatTreePageId(id: string, page: DbPageView, picture: DbPicture): string {
  return formatPageId((view) => {
    const piece = picture.layout(view).get(id)
    const isPage = piece?.kind === 'leaf' || piece?.kind === 'branch'
    return isPage && (page.firstLeaf === 0 || piece.page.separator?.main === page.separator?.main)
      ? piece.page.id
      : 0
  }, picture)
}

/** Returns the labels of a page, longest first. A page that has no ID yet has only its name. */
function listPageNames(
  kind: 'metaPage' | 'rootBucket' | 'branchPage' | 'leafPage',
  id: string,
  { context: { t } }: DbPicture,
): readonly string[] {
  const name = t(kind)
  return id === '' ? [name] : [t('namedPage', { name, id }), `${name} ${id}`, id]
}

function titleMarks({ context, bands }: DbPicture): readonly Mark[] {
  const { top, font } = bands
  return fittingLabel('db:title', [context.t('treeTitle')], topBoxesOf(bands).meta.x - TEXT_MARGIN - top.x, {
    x: top.x,
    y: boxCenter(top).y + BASELINE_EMS * font.body,
    size: font.body,
    weight: WEIGHT.bold,
    fill: 'i1',
  })
}

function topMarks(picture: DbPicture): readonly Mark[] {
  const { context, bands, db } = picture
  const { meta, root } = topBoxesOf(bands)
  const metaPage = (stateAt(picture, ['switch', 'replace']).db ?? db).pages.txid % 2
  const { rootPage } = db.pages
  const id = formatPageId((view) => view.db?.pages.rootPage ?? 0, picture)
  const [size, y] = [bands.font.small, boxCenter(root).y]
  return [
    shapeMark('db:meta:arrow', `M${meta.x + meta.width} ${y}H${root.x}m-6-4l6 4l-6 4`, EDGE),
    shapeMark('db:meta', boxPath(meta, RADIUS.large), {
      fill: 'i1',
      item: pageItem(picture, metaPage, context.t('metaPage'), meta),
    }),
    ...centeredLabel('db:meta:label', listPageNames('metaPage', String(metaPage), picture), meta, {
      size,
      weight: WEIGHT.bold,
      fill: 'bg0',
    }),
    shapeMark('db:root', boxPath(root, RADIUS.large), {
      fill: PAGE_COLORS.root.fill,
      item: pageItem(picture, rootPage, context.t('rootBucket'), root),
    }),
    ...centeredLabel('db:root:label', listPageNames('rootBucket', id, picture), root, {
      size,
      weight: WEIGHT.bold,
    }),
  ]
}

function branchMarks(branch: LivePiece<'branch'>, picture: DbPicture): readonly Mark[] {
  const { id, pose, page, exit } = branch
  const [name, pageId] = [picture.context.t('branchPage'), formatTreePageId(id, page, picture)]
  const { fill, line } = PAGE_COLORS.branch
  const item = exit ? undefined : pageItem(picture, page.id, name, pose)
  const style = { size: picture.bands.font.small, weight: WEIGHT.bold }
  const marks = [
    shapeMark(id, boxPath(pose, RADIUS.small), { fill, stroke: line, item }),
    ...centeredLabel(
      `${id}:label`,
      [...listPageNames('branchPage', pageId, picture), String(page.id)],
      pose,
      style,
    ),
  ]
  return fadeMarks(marks, opacityOf(branch))
}

function pointerMarks(pointer: LivePiece<'pointer'>, { bands }: DbPicture): readonly Mark[] {
  const { id, pose, separator } = pointer
  const marks = [
    shapeMark(id, boxPath(pose, RADIUS.small), { fill: 'bg2', stroke: PAGE_COLORS.branch.line }),
    ...centeredLabel(`${id}:label`, [formatSeparator(separator)], pose, {
      size: bands.font.small,
      mono: true,
      weight: WEIGHT.bold,
    }),
  ]
  return fadeMarks(marks, opacityOf(pointer))
}

/** Draws folded leaves as a stack. */
function foldMarks(fold: LivePiece<'fold'>, { context, bands, blend }: DbPicture): readonly Mark[] {
  const { id, pose, leaves, exit } = fold
  const sheets = [6, 3, 0].map((by) => ({ ...pose, x: pose.x + by, width: pose.width - 6 }))
  const size = bands.font.small
  const front = { ...pose, width: pose.width - 6 }
  const item = {
    kind: 'fold',
    member: blend.view.member,
    text: `${leaves} ${context.t('leaves', { n: leaves })}`,
    box: pose,
  } as const
  const { fill, line } = PAGE_COLORS.leaf
  const marks = [
    ...sheets.map((box, i) =>
      shapeMark(`${id}:${i}`, boxPath(box, RADIUS.large), {
        fill,
        stroke: line,
        item: i > 0 || exit ? undefined : item,
      }),
    ),
    ...centeredLabel(
      `${id}:count`,
      [String(leaves)],
      { ...front, y: front.y - 8 },
      { size, weight: WEIGHT.bold },
    ),
    ...centeredLabel(
      `${id}:label`,
      [context.t('leaves', { n: leaves })],
      { ...front, y: front.y + 8 },
      { size },
    ),
  ]
  return fadeMarks(marks, opacityOf(fold))
}

/** Rounds away from 100, so that a leaf is never called full while it has room, or while it overflows. */
function percentOf(usedBytes: number, capacityBytes: number): number {
  const percent = (100 * usedBytes) / capacityBytes
  return percent < 100 ? Math.floor(percent) : Math.ceil(percent)
}

function leafMarks(leaf: LivePiece<'leaf'>, picture: DbPicture): readonly Mark[] {
  const { context, bands, db, layout } = picture
  const { id, pose, exit } = leaf
  const before = layout(stateAt(picture, ['reshape', 'replace', 'copy', 'shift'])).get(id)
  const { page, usedBytes, capacityBytes } = before?.kind === 'leaf' ? before : leaf
  const pageId = formatTreePageId(id, page, picture)
  const names =
    page.id === 0
      ? [context.t('inlineBucket'), context.t('inlineBrief')]
      : listPageNames('leafPage', pageId, picture)
  const slices = page.slices ?? []
  const rows = sum(slices, (slice) => slice.rows)
  const range = slices[0]
    ? `${formatRevision({ ...slices[0], sub: 0 })}–${Math.max(...slices.map(({ lastMain }) => lastMain))}`
    : ''
  const fill = context.t('pageFill', {
    percent: percentOf(usedBytes, capacityBytes),
    kib: capacityBytes / 1024,
  })
  const size = bands.font.small
  const [left, right, top] = [pose.x + 7, pose.x + pose.width - 7, pose.y + LEAF_HEADER - 6]
  const text = `${context.t(leaf.page.id === 0 ? 'inlineBrief' : 'leafPage')}, ${context.t('rowCount', { n: rows })}`
  const item = exit ? undefined : pageItem(picture, leaf.page.id || db.pages.rootPage, text, pose)
  const name = fittingLabel(`${id}:label`, names, right - left, {
    x: left,
    y: top,
    size,
    weight: WEIGHT.bold,
    fill: 'i1',
  })
  const room =
    right - Math.max(left, ...name.map((mark) => (mark.kind === 'text' ? left + textBox(mark).width : 0))) - 8
  const end = { x: right, size, anchor: 'end' } as const
  const marks = [
    shapeMark(id, boxPath(pose, RADIUS.large), {
      fill: 'bg2',
      stroke: PAGE_COLORS[page.id === 0 ? 'root' : 'leaf'].line,
      width: STROKE.regular,
      item,
    }),
    ...name,
    ...fittingLabel(`${id}:range`, range ? [context.t('revisionRange', { range }), range] : [], room, {
      ...end,
      y: top,
    }),
    ...fittingLabel(`${id}:fill`, pose.height >= MIN_TALL_LEAF ? [fill] : [], right - left, {
      ...end,
      y: pose.y + pose.height - 6,
    }),
  ]
  return fadeMarks(marks, opacityOf(leaf))
}
