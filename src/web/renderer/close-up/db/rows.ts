import { easeCubicOut } from 'd3'

import { progressIn, type Interval } from '../../animation.ts'
import {
  boxAround,
  boxCenter,
  boxPath,
  clamp,
  formatCoord,
  hatchPath,
  inflateBox,
  lerp,
  ORIGIN,
  type Box,
} from '../../geometry.ts'
import { findPhase } from '../../inside/choreography.ts'
import { fadeInOut, fallMarks, fittingLabel, slotMarks, tokenMarks } from '../../inside/parts.ts'
import { shapeMark, transformMarks, type Mark } from '../../mark.ts'
import { estimateTextWidth } from '../../text-width.ts'
import { centeredLabel, opacityOf, PAGE_COLORS, type DbPicture, type LivePiece } from './picture.ts'
import { formatRevision } from './pieces.ts'

const TOKEN_TRAVEL: Interval = { from: 0, to: 0.8 }
const ROW_FADE_IN: Interval = { from: 0.65, to: 1 }
/** The least width in pixels of a row that is told apart from its neighbors in a slice. */
const MIN_ROW_WIDTH = 3
/** The least height in pixels of a row that shows its key below its revision. */
const MIN_TWO_LINE_HEIGHT = 34

/** Draws the rows in the leaves, and those of the open transaction. */
export function rowsMarks(picture: DbPicture): readonly Mark[] {
  const { blend } = picture
  return [
    ...blend
      .all('hole')
      .flatMap((hole) => slotMarks(hole.id, shrink(hole.pose), opacityOf(hole), undefined, 3)),
    ...blend.all('pending').flatMap((pending) => pendingMarks(pending, picture)),
    ...blend.all('row').flatMap((row) => rowMarks(row, picture)),
    ...tokenOfWrite(picture),
  ]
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

function rowMarks(row: LivePiece<'row'>, picture: DbPicture): readonly Mark[] {
  const { id, pose, slice, enter, exit } = row
  const box = shrink(boxAround(ORIGIN, pose.width, pose.height))
  const hatch = hatchOf(row, picture)
  const { fill, line } = PAGE_COLORS.leaf
  const revision = formatRevision(slice)
  const text = slice.rows === 1 ? `${revision} ${slice.key}` : `${revision}–${slice.lastMain}`
  const item = exit
    ? undefined
    : ({ kind: 'db-row', member: picture.blend.view.member, revision: slice.main, text, box } as const)
  const d = boxPath(box, 3)
  const marks = [
    shapeMark(id, d, { fill, item }),
    ...(hatch > 0
      ? [
          shapeMark(`${id}:pale`, d, { fill: 'bg2', stroke: line, opacity: hatch }),
          shapeMark(`${id}:hatch`, hatchPath(box), { stroke: line, width: 1.4, opacity: 0.3 * hatch }),
        ]
      : []),
    ...(slice.rows === 1 ? rowLabels(row, box, picture) : dividerMarks(row, box)),
  ]
  const center = boxCenter(pose)
  if (exit?.phase === 'crash' || exit?.phase === 'sweep')
    return fallMarks(marks, center, exit.progress, enter?.progress ?? 1)
  const written =
    enter?.phase === 'write' ? progressIn(ROW_FADE_IN, enter.transition.phases.get('write') ?? 1) : 1
  return transformMarks(marks, { ...center, opacity: Math.min(written, opacityOf(row)) })
}

function rowLabels({ id, slice }: LivePiece<'row'>, box: Box, { bands }: DbPicture): readonly Mark[] {
  const style = { size: bands.font.small, mono: true }
  const revision = formatRevision(slice)
  const fits = (text: string): boolean => estimateTextWidth(text, style.size, 640, true) <= box.width
  const key = [slice.key, `…${slice.key.slice(-5)}`].find(fits)
  if (!fits(revision)) return []
  const lift = key === undefined || box.height < MIN_TWO_LINE_HEIGHT ? 0 : Math.min(10, box.height / 4)
  return [
    ...centeredLabel(
      `${id}:revision`,
      [revision],
      { ...inflateBox(box, 1), y: box.y - 1 - lift },
      { ...style, weight: 680 },
    ),
    ...centeredLabel(
      `${id}:key`,
      lift > 0 && key ? [key] : [],
      { ...inflateBox(box, 1), y: box.y - 1 + lift },
      style,
    ),
  ]
}

/** Divides a slice evenly among its rows. */
function dividerMarks({ id, slice }: LivePiece<'row'>, box: Box): readonly Mark[] {
  const parts = Math.min(slice.rows, Math.floor(box.width / MIN_ROW_WIDTH))
  const lineAt = (i: number): string =>
    `M${formatCoord(box.x + ((i + 1) * box.width) / parts)} ${box.y}v${box.height}`
  const d = Array.from({ length: parts - 1 }, (_, i) => lineAt(i)).join('')
  return d === '' ? [] : [shapeMark(`${id}:dividers`, d, { stroke: 'bg2' })]
}

function pendingMarks(pending: LivePiece<'pending'>, { frame, bands }: DbPicture): readonly Mark[] {
  const { id, pose, rows } = pending
  const { x, width } = bands.pending
  const [text, size] = [frame.t('openTransaction', { n: rows }), bands.font.small]
  const half = estimateTextWidth(text, size) / 2
  const middle = clamp(boxCenter(pose).x, x + half, x + width - half)
  const marks = [
    shapeMark(id, `M${formatCoord(pose.x + 1)} ${pose.y + 3}v4h${formatCoord(pose.width - 2)}v-4`, {
      stroke: 'i2',
      width: 1.5,
    }),
    ...fittingLabel(`${id}:label`, [text], width, {
      x: middle,
      y: pose.y + 8 + size,
      anchor: 'middle',
      size,
      fill: 'i2',
    }),
  ]
  return transformMarks(marks, { ...ORIGIN, opacity: opacityOf(pending) })
}

/** Carries the newest write from the edge of the stage into the open transaction. */
function tokenOfWrite({ blend, bands, frame }: DbPicture): readonly Mark[] {
  const write = findPhase(blend, 'write')
  const newest = write?.transition.after.db?.rows.at(-1)
  const target = blend.all('row').findLast(({ page }) => page === null)
  if (write === null || newest === undefined || target === undefined) return []
  const token = tokenMarks('db:token', `${newest.value === null ? 'del' : 'put'} ${newest.key}`)
  const right = frame.size.width - (token[0]?.item?.box.width ?? 0) / 2
  const [share, end] = [easeCubicOut(progressIn(TOKEN_TRAVEL, write.progress)), boxCenter(target.pose)]
  return transformMarks(token, {
    x: lerp(right, Math.min(right, end.x), share),
    y: lerp(bands.branches.y, end.y, share ** 2),
    opacity: fadeInOut(write.progress, 5),
  })
}
