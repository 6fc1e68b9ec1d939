import { boxCenter, clamp, ORIGIN, type Box } from '../../graphics/geometry.ts'
import { blendStates, findPhase, memoizeLayout } from '../../storage/choreography.ts'
import { factLabel, fittingLabel } from '../../storage/piece-marks.ts'
import { transformMarks, type Mark } from '../../graphics/mark.ts'
import { BASELINE_EMS, estimateTextWidth } from '../../graphics/text-width.ts'
import { isFeatured } from '../../shared/emphasis.ts'
import type { CloseUpInput } from '../input.ts'
import { measureBands, type Bands } from './bands.ts'
import { defragMarks, findRecentDefrag } from './defrag.ts'
import { fileFooterMarks, fileTitleMarks, stripMarks } from './file.ts'
import { findFetchedRevision, lookupMarks } from './lookup.ts'
import { noteMarks } from './notes.ts'
import { choreographyOf, listHeldViews, type DbPicture } from './picture.ts'
import { rowsMarks } from './rows.ts'
import { layoutTree } from './tree-layout.ts'
import { topBoxesOf, treeMarks } from './tree.ts'
import { WEIGHT } from '../../graphics/measures.ts'
import { DB_PAGE_LIMITS, type DbPagesView } from '../../../model/frames/storage.ts'
import { poseOf, type Piece } from './pieces.ts'

/** How much faster than a defragmentation's first phase the file's footer makes room for the new file. */
const FOOTER_FADE_SPEED = 8

const layoutPieces = memoizeLayout((view, bands: Bands) =>
  view.db === null
    ? []
    : [
        ...layoutTree(view.db.pages, findFetchedRevision(view), bands),
        ...layoutFile(view.db.pages, view.memory?.quotaBytes ?? 0, bands),
      ],
)

/** Draws the db close-up: the `key` bucket as a tree of pages, above a strip of the whole file. */
export function dbCloseUpMarks(input: CloseUpInput): readonly Mark[] {
  const picture = buildPicture(input)
  if (picture === null) {
    const {
      area,
      font: { small: minFontSize },
    } = input.space
    return factLabel('db:none', [input.context.t('noDb')], area.width, {
      ...boxCenter(area),
      anchor: 'middle',
      size: minFontSize + 3,
    })
  }
  return [
    ...treeTitleMarks(picture),
    ...treeMarks(picture),
    ...(isFeatured(input.context, 'db-file') ? [] : noteMarks(picture)),
    ...rowsMarks(picture),
    ...fileTitleMarks(picture),
    ...fileMarks(picture, input),
    ...lookupMarks(picture),
  ]
}

/** Returns null if the member has no readable db file. */
function buildPicture({ context, space, steps }: CloseUpInput): DbPicture | null {
  const bands = measureBands(space, isFeatured(context, 'db-file'))
  const layout = layoutPieces(bands)
  const held = listHeldViews(steps, context)
  const blend = blendStates(steps, layout, choreographyOf(held), context)
  const defragmented = findRecentDefrag(steps, context.at)
  return blend?.view.db ? { context, bands, layout, blend, held, defragmented, db: blend.view.db } : null
}

function fileMarks(picture: DbPicture, input: CloseUpInput): readonly Mark[] {
  const { transition, progress = 0 } = findPhase(picture.blend, 'rebuild') ?? {}
  const settled = transition?.phases.get('settle') ?? 1
  if (transition === undefined || settled === 1) return [...stripMarks(picture), ...fileFooterMarks(picture)]
  const steps = input.steps.slice(0, input.steps.findLastIndex(({ view }) => view === transition.before) + 1)
  const old = buildPicture({ ...input, steps }) ?? picture
  const opacity = Math.max(settled, 1 - clamp(FOOTER_FADE_SPEED * progress))
  return [
    ...defragMarks(picture, old, transition),
    ...transformMarks(fileFooterMarks(settled > 0 ? picture : old), { ...ORIGIN, opacity }),
  ]
}

function treeTitleMarks({ context, bands }: DbPicture): readonly Mark[] {
  const { top, font } = bands
  const [title, end] = [context.t('treeTitle'), topBoxesOf(bands).meta.x - 8]
  const x = top.x + estimateTextWidth(title, font.title, WEIGHT.bold) + 8
  const y = boxCenter(top).y + BASELINE_EMS * font.title
  return [
    ...fittingLabel('db:title', [title], end - top.x, {
      x: top.x,
      y,
      size: font.title,
      weight: WEIGHT.bold,
      fill: 'i1',
    }),
    ...fittingLabel('db:subtitle', [context.t('treeSubtitle')], end - x, { x, y, size: font.note }),
  ]
}

/** The width in pixels of a page in a file that fits the strip. A longer file is scaled down in steps. */
const FULL_PITCH = { wide: 64, narrow: 23 }
const SCALE_STEP = 1.25
/** A quota is drawn if it is at most this many times the file's size, or fits the strip anyway. */
const QUOTA_REACH = 4

/** Places the file's pages. `quotaBytes` is 0 if there is no quota. */
function layoutFile(pages: DbPagesView, quotaBytes: number, bands: Bands): readonly Piece[] {
  const { cells, pagesPerCell, pageBytes, txid } = pages
  const { strip } = bands
  const quotaCells = quotaBytes / pageBytes / pagesPerCell
  const isNear = quotaCells <= Math.min(QUOTA_REACH * cells.length, DB_PAGE_LIMITS.cells)
  const needed = Math.max(cells.length, isNear ? quotaCells : 0)
  let pitch = FULL_PITCH[bands.isNarrow ? 'narrow' : 'wide']
  while (pitch * needed > strip.width) pitch /= SCALE_STEP
  const gap = Math.min(4, pitch / 8)
  const boxOf = (cell: number): Box => ({ ...strip, x: strip.x + cell * pitch, width: pitch - gap })
  const pieces = cells.flatMap((use, i): readonly Piece[] => {
    const [page, pose] = [i * pagesPerCell, poseOf(boxOf(i))]
    const cell: Piece = { kind: 'cell', id: `db:cell:${i}`, pose, page, isFree: use === 'free' }
    return use === 'free' ? [cell] : [cell, { kind: 'content', id: `db:cell:${i}:${use}`, pose, page, use }]
  })
  if (pagesPerCell === 1) pieces.push({ kind: 'current', id: 'db:current', pose: poseOf(boxOf(txid % 2)) })
  if (quotaBytes > 0 && quotaCells * pitch <= strip.width)
    pieces.push({
      kind: 'quota',
      id: 'db:quota',
      pose: poseOf({ ...boxOf(quotaCells), width: 0 }),
      bytes: quotaBytes,
    })
  return pieces
}
