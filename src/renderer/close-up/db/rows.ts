import { easeCubicOut, max } from 'd3'

import { progressIn, type Interval } from '../../graphics/animation.ts'
import { boxAround, boxCenter, clamp, formatCoord, lerp, ORIGIN, type Box } from '../../graphics/geometry.ts'
import { findPhase } from '../../storage/choreography.ts'
import {
  elide,
  fadeInOut,
  fallMarks,
  fittingLabel,
  slotMarks,
  tokenMarks,
} from '../../storage/piece-marks.ts'
import { fadeMarks, shapeMark, transformMarks, type Mark, termLineColor } from '../../graphics/mark.ts'
import { estimateTextWidth } from '../../graphics/text-width.ts'
import { TEXT_MARGIN } from '../../layout/close-up-layout.ts'
import { opacityOf, type DbPicture, type LivePiece } from './picture.ts'
import { formatRevision } from './pieces.ts'
import { labelObjectKey } from '../../../model/stored-objects.ts'
import { STROKE, WEIGHT } from '../../graphics/measures.ts'
import { keyHue } from '../../storage/key-hue.ts'
import { dbRowMarks } from '../../storage/db-row.ts'

const TOKEN_TRAVEL: Interval = { from: 0, to: 0.8 }
const ROW_FADE_IN: Interval = { from: 0.65, to: 1 }
/** The least width in pixels of a row that is told apart from its neighbors in a slice. */
const MIN_ROW_WIDTH = 3
/** The least width and height in pixels of a row that surely shows its key. */
const MIN_NAMED_ROW = { width: 44, height: 42 }
/** How many times as wide as a row without room for a label another one must be to get its own. */
const LABELED_WIDTH_RATIO = 2
/** The most pixels that the key takes in the label of the newest row. */
const MAX_NEWEST_KEY_WIDTH = 110

/** Draws the rows in the leaves, and those of the open transaction. */
export function rowsMarks(picture: DbPicture): readonly Mark[] {
  const { blend } = picture
  const minLabeledWidth = findMinLabeledWidth(picture)
  const rows = blend.all('row').flatMap((row) => rowMarks(row, minLabeledWidth, picture))
  return [
    ...blend
      .all('hole')
      .flatMap((hole) => slotMarks(hole.id, shrink(hole.pose), opacityOf(hole), undefined, 3)),
    ...blend.all('pending').flatMap((pending) => pendingMarks(pending, picture)),
    ...rows,
    ...newestRowMarks(picture),
    ...tokenOfWrite(picture),
  ]
}

/** Returns the width in pixels from which rows are labeled, so that rows of similar width are treated alike. */
function findMinLabeledWidth({ blend, bands }: DbPicture): number {
  const cramped = blend.all('row').flatMap(({ pose, slice }) => {
    const width = shrink(pose).width / slice.rows
    return slice.rows === 1 && fitsRow(formatRevision(slice), width, bands.font.small) ? [] : width
  })
  return LABELED_WIDTH_RATIO * (max(cramped) ?? 0)
}

function fitsRow(text: string, width: number, fontSize: number): boolean {
  return estimateTextWidth(text, fontSize, WEIGHT.bold, true) <= width - 2 * TEXT_MARGIN
}

/** Leaves a gap between neighbors. */
function shrink(box: Box): Box {
  return boxAround(boxCenter(box), Math.max(0.5, box.width - Math.min(2, box.width / 4)), box.height)
}

/** Returns how far a row is hatched. It is durable once the meta page has switched. */
function hatchOf({ id, page }: LivePiece<'row'>, { blend, layout }: DbPicture): number {
  if (page === null) return 1
  const commit = blend.transitions.findLast(({ before }) => {
    const was = layout(before).get(id)
    return was?.kind === 'row' && was.page === null
  })
  return (
    1 - (commit?.phases.get('switch') ?? commit?.phases.get('shift') ?? commit?.phases.get('settle') ?? 1)
  )
}

function rowMarks(row: LivePiece<'row'>, minLabeledWidth: number, picture: DbPicture): readonly Mark[] {
  const { id, pose, slice, enter, exit } = row
  const box = shrink(boxAround(ORIGIN, pose.width, pose.height))
  const hatch = hatchOf(row, picture)
  // A slice of several rows has no one key, and is gray.
  const hue = slice.rows === 1 ? keyHue(slice.key) : 0
  const revision = formatRevision(slice)
  const text = slice.rows === 1 ? `${revision} ${slice.key}` : `${revision}–${slice.lastMain}`
  const item = exit
    ? undefined
    : ({ kind: 'db-row', member: picture.blend.view.member, revision: slice.main, text, box } as const)
  const content = slice.rows === 1 && box.width >= minLabeledWidth ? { ...slice, revision } : null
  const marks = [
    ...dbRowMarks(id, { box, content, hue, hatch, item }, picture.bands.font),
    ...dividerMarks(row, box),
  ]
  const center = boxCenter(pose)
  if (exit?.phase === 'crash' || exit?.phase === 'sweep')
    return fallMarks(marks, center, exit.progress, enter?.progress ?? 1)
  const written =
    enter?.phase === 'write' ? progressIn(ROW_FADE_IN, enter.transition.phases.get('write') ?? 1) : 1
  return transformMarks(marks, { ...center, opacity: Math.min(written, opacityOf(row)) })
}

/** Divides a slice evenly among its rows. */
function dividerMarks({ id, slice }: LivePiece<'row'>, box: Box): readonly Mark[] {
  const parts = Math.min(slice.rows, Math.floor(box.width / MIN_ROW_WIDTH))
  const lineAt = (i: number): string =>
    `M${formatCoord(box.x + ((i + 1) * box.width) / parts)} ${box.y}v${box.height}`
  const d = Array.from({ length: parts - 1 }, (_, i) => lineAt(i)).join('')
  return d === '' ? [] : [shapeMark(`${id}:dividers`, d, { stroke: 'bg2' })]
}

function pendingMarks(pending: LivePiece<'pending'>, picture: DbPicture): readonly Mark[] {
  const { id, pose, rows } = pending
  const marks = bracketMarks(id, pose, picture.context.t('openTransaction', { n: rows }), picture)
  // The newest row's label fades in the other half of the time.
  return fadeMarks(marks, clamp(2 * opacityOf(pending) - 1))
}

/** Names the last row in the file, unless it shows its key. The open transaction takes the label's place. */
function newestRowMarks(picture: DbPicture): readonly Mark[] {
  const { blend, bands, context, db } = picture
  const row = db.rows.findLast(({ isCommitted }) => isCommitted)
  const piece = blend
    .all('row')
    .findLast(({ page, slice, exit }) => page !== null && !exit && slice.lastMain === row?.main)
  const opacity = clamp(1 - 2 * (max(blend.all('pending'), opacityOf) ?? 0))
  if (!piece || !row || opacity === 0) return []
  const { pose, slice } = piece
  const width = pose.width / slice.rows
  if (slice.rows === 1 && width >= MIN_NAMED_ROW.width && pose.height >= MIN_NAMED_ROW.height) return []
  const key = elide(row.key, MAX_NEWEST_KEY_WIDTH, bands.font.small)
  const text = context.t('newestRow', { key, revision: formatRevision(row) })
  const marks = bracketMarks('db:newest', { x: pose.x + pose.width - width, width }, text, picture)
  return fadeMarks(marks, opacity)
}

/** Draws a labeled bracket below the leaves. */
function bracketMarks(
  id: string,
  span: Pick<Box, 'x' | 'width'>,
  text: string,
  { bands }: DbPicture,
): readonly Mark[] {
  const { x, y, width, height } = bands.pending
  const size = bands.font.small
  if (height < size + 4) return []
  const half = estimateTextWidth(text, size) / 2
  const middle = clamp(span.x + span.width / 2, x + half, x + width - half)
  return [
    shapeMark(id, `M${formatCoord(span.x + 1)} ${y + 3}v4h${formatCoord(span.width - 2)}v-4`, {
      stroke: 'i2',
      width: STROKE.regular,
    }),
    ...fittingLabel(`${id}:label`, [text], width, {
      x: middle,
      y: y + 8 + size,
      anchor: 'middle',
      size,
      fill: 'i2',
    }),
  ]
}

/** Carries the newest write from the edge of the stage into the open transaction. */
function tokenOfWrite({ blend, bands, context }: DbPicture): readonly Mark[] {
  const write = findPhase(blend, 'write')
  const newest = write?.transition.after.db?.rows.at(-1)
  const target = blend.all('row').findLast(({ page }) => page === null)
  if (write === null || newest === undefined || target === undefined) return []
  const token = tokenMarks(
    'db:token',
    `${newest.value === null ? 'del' : 'put'} ${labelObjectKey(newest.key)}`,
    termLineColor(keyHue(newest.key)),
  )
  const right = context.size.width - (token[0]?.item?.box.width ?? 0) / 2
  const [share, end] = [easeCubicOut(progressIn(TOKEN_TRAVEL, write.progress)), boxCenter(target.pose)]
  return transformMarks(token, {
    x: lerp(right, Math.min(right, end.x), share),
    y: lerp(bands.branches.y, end.y, share ** 2),
    opacity: fadeInOut(write.progress, 5),
  })
}
