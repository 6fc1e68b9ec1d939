import { easeCubicInOut } from 'd3'

import type { DbPageUse } from '../../../model/frames/storage.ts'
import { progressIn, type Interval } from '../../graphics/animation.ts'
import { boxPath, clamp, inflateBox, lerp, ORIGIN, type Box } from '../../graphics/geometry.ts'
import { factLabel, formatSize } from '../../storage/piece-marks.ts'
import { shapeMark, textMark, transformMarks, type Mark } from '../../graphics/mark.ts'
import { estimateTextWidth } from '../../graphics/text-width.ts'
import {
  centeredLabel,
  opacityOf,
  PAGE_COLORS,
  pageItem,
  stateAt,
  type DbPicture,
  type LivePiece,
} from './picture.ts'
import { topBoxesOf } from './tree.ts'
import { DASH, RADIUS, STROKE, WEIGHT } from '../../graphics/measures.ts'

const COPY_FADE_IN: Interval = { from: 0, to: 0.15 }
const CELL_FADE_IN: Interval = { from: 0, to: 0.3 }
/** The least size in pixels of a cell that names its use below its page ID. Smaller cells get a legend. */
const MIN_NAMED_CELL = { width: 44, height: 34 }
const LEGEND_USES = ['meta', 'root', 'branch', 'leaf', 'free'] as const
const SWATCH_SIZE = 10

/** Draws the file as a strip of pages. */
export function stripMarks(picture: DbPicture): readonly Mark[] {
  const { blend } = picture
  return [
    ...blend.all('cell').flatMap((cell) => freeCellMarks(cell, picture)),
    ...blend.all('content').flatMap((content) => contentMarks(content, picture)),
    ...blend.all('current').flatMap(currentMetaMarks),
  ]
}

export function currentMetaMarks({ id, pose }: LivePiece<'current'>): readonly Mark[] {
  return [
    shapeMark(id, boxPath(inflateBox(pose, -0.5), RADIUS.medium), { stroke: 'i1', width: STROKE.highlight }),
  ]
}

function isNamed({ width, height }: Box): boolean {
  return width >= MIN_NAMED_CELL.width && height >= MIN_NAMED_CELL.height
}

function paintOf(use: DbPageUse) {
  return use === 'free' ? ({ stroke: 'l3', dash: DASH.short } as const) : { fill: PAGE_COLORS[use].fill }
}

/** Draws a page of the file in `box`. */
export function cellMarks(
  id: string,
  page: number,
  use: DbPageUse,
  box: Box,
  isListed: boolean,
  picture: DbPicture,
): readonly Mark[] {
  const { context, bands, db } = picture
  const name = context.t(`${use}Page`)
  const lift = isNamed(box) ? 8 : 0
  const style = { size: bands.font.small, fill: use === 'free' ? 'i3' : 'i1' } as const
  const ids = db.pages.pagesPerCell === 1 && box.width >= style.size + 4 ? [String(page)] : []
  return [
    shapeMark(id, boxPath(box, RADIUS.medium), {
      ...paintOf(use),
      item: isListed ? pageItem(picture, page, name, box) : undefined,
    }),
    ...centeredLabel(
      `${id}:id`,
      ids,
      { ...box, y: box.y - lift },
      { ...style, mono: true, weight: use === 'free' ? WEIGHT.regular : WEIGHT.bold },
    ),
    ...centeredLabel(`${id}:use`, lift > 0 ? [name] : [], { ...box, y: box.y + lift }, style),
  ]
}

/** Draws a cell's outline, which shows as far as no page covers it. */
function freeCellMarks(cell: LivePiece<'cell'>, picture: DbPicture): readonly Mark[] {
  const { id, pose, page, isFree, enter, exit } = cell
  const contents = picture.blend.all('content').filter((content) => content.page === page)
  const cover = Math.max(
    0,
    ...contents.map((one) => (one.enter?.phase === 'copy' ? Math.floor(opacityOf(one)) : opacityOf(one))),
  )
  // The file grows before the copies arrive.
  const grown =
    enter?.phase === 'copy'
      ? progressIn(CELL_FADE_IN, enter.transition.phases.get('copy') ?? 1)
      : opacityOf(cell)
  return transformMarks(cellMarks(id, page, 'free', pose, isFree && !exit, picture), {
    ...ORIGIN,
    opacity: grown * (1 - cover),
  })
}

/** Draws a page in use. During a commit, its copy travels there from the tree. */
function contentMarks(content: LivePiece<'content'>, picture: DbPicture): readonly Mark[] {
  const { id, pose, page, use, enter, exit } = content
  const source = enter?.phase === 'copy' ? findInTree(content, picture) : undefined
  if (enter === undefined || source === undefined)
    return transformMarks(cellMarks(id, page, use, pose, !exit, picture), {
      ...ORIGIN,
      opacity: opacityOf(content),
    })
  const start = {
    ...pose,
    x: source.x + (source.width - pose.width) / 2,
    y: source.y + (source.height - pose.height) / 2,
  }
  const box = lerpBox(start, pose, easeCubicInOut(enter.progress))
  const opacity = progressIn(COPY_FADE_IN, enter.progress) * (1 - (exit?.progress ?? 0))
  // The outline tells the new copy from the old one, until that is freed.
  const outline = {
    stroke: PAGE_COLORS[use].line,
    width: STROKE.strong,
    opacity: 1 - (enter.transition.phases.get('settle') ?? 1),
  }
  const marks = [
    ...cellMarks(id, page, use, box, !exit, picture),
    shapeMark(`${id}:new`, boxPath(box, RADIUS.medium), outline),
  ]
  return transformMarks(marks, { ...ORIGIN, opacity })
}

function findInTree({ page }: LivePiece<'content'>, { blend, bands, db }: DbPicture): Box | undefined {
  if (page === db.pages.rootPage) return topBoxesOf(bands).root
  return [...blend.all('leaf'), ...blend.all('branch')].find((piece) => piece.page.id === page && !piece.exit)
    ?.pose
}

export function lerpBox(from: Box, to: Box, share: number): Box {
  const at = (field: keyof Box): number => lerp(from[field], to[field], share)
  return { x: at('x'), y: at('y'), width: at('width'), height: at('height') }
}

/** Draws the file's size and its free pages above the strip. They change when the strip does. */
export function fileTitleMarks(picture: DbPicture): readonly Mark[] {
  const { context, bands } = picture
  const { fileTitle: box, font } = bands
  const { bytes } = stateAt(picture, ['copy', 'replace']).db ?? picture.db
  const { count, freeCount, pagesPerCell } = (stateAt(picture, ['free', 'replace']).db ?? picture.db).pages
  const title = context.t('dbFile', { size: formatSize(bytes) })
  const y = box.y + box.height - 0.5 * font.title
  const x = box.x + estimateTextWidth(title, font.fileSize, WEIGHT.bold) + 10
  const free = context.t('freePages', { n: freeCount, of: count })
  const facts = [free, ...(pagesPerCell > 1 ? [context.t('pagesPerCell', { n: pagesPerCell })] : [])].join(
    ' · ',
  )
  const right = box.x + box.width
  return [
    ...factLabel('db:size', [title], box.width, {
      x: box.x,
      y,
      size: font.fileSize,
      weight: WEIGHT.bold,
      fill: 'i1',
    }),
    ...factLabel('db:free', [facts, free], right - x, { x, y, size: font.note }),
  ]
}

/** Draws what is below the strip: the quota with the alarm, and a legend if the cells are too small to name their use. */
export function fileFooterMarks(picture: DbPicture): readonly Mark[] {
  const [cell] = picture.blend.all('cell')
  const quotas = picture.blend.all('quota')
  const hasRoom = quotas.length === 0 || picture.bands.below.height >= 2.5 * picture.bands.font.small
  return [
    ...quotas.flatMap((quota) => quotaMarks(quota, picture)),
    ...(cell === undefined || isNamed(cell.pose) || !hasRoom ? [] : legendMarks(picture)),
  ]
}

function quotaMarks(quota: LivePiece<'quota'>, { context, bands, blend }: DbPicture): readonly Mark[] {
  const { id, pose, bytes } = quota
  const { below, font } = bands
  const hasAlarm = blend.view.memory?.hasNoSpaceAlarm === true
  const text = [
    context.t('quota', { size: formatSize(bytes) }),
    ...(hasAlarm ? [context.t('noSpaceAlarm')] : []),
  ].join(' · ')
  const half = estimateTextWidth(text, font.note, WEIGHT.bold) / 2
  const x = clamp(pose.x, below.x + half, below.x + below.width - half)
  const marks = [
    shapeMark(id, `M0 -4v${pose.height + 7}`, {
      x: pose.x,
      y: pose.y,
      stroke: 'i1',
      width: hasAlarm ? 4 : 2.5,
    }),
    ...factLabel(`${id}:label`, [text], below.width, {
      x,
      y: below.y + 3 + font.note,
      size: font.note,
      weight: WEIGHT.bold,
      anchor: 'middle',
      fill: 'i1',
    }),
  ]
  return transformMarks(marks, { ...ORIGIN, opacity: opacityOf(quota) })
}

function legendMarks({ context, bands: { below, font } }: DbPicture): readonly Mark[] {
  const y = below.y + below.height
  let { x } = below
  return LEGEND_USES.flatMap((use) => {
    const [name, left] = [context.t(`${use}Page`), x]
    x += SWATCH_SIZE + estimateTextWidth(name, font.small) + 18
    return [
      shapeMark(
        `db:legend:${use}`,
        boxPath({ x: left, y: y - SWATCH_SIZE, width: SWATCH_SIZE, height: SWATCH_SIZE }, 2),
        paintOf(use),
      ),
      textMark(`db:legend:${use}:name`, name, {
        x: left + SWATCH_SIZE + 4,
        y: y - 0.5,
        size: font.small,
        anchor: 'start',
        fill: 'i3',
      }),
    ]
  })
}
