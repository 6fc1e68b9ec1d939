import { easeCubicInOut, easeSinInOut, range } from 'd3'

import { boxAround, boxCenter, boxPath, clamp, lerp, ORIGIN } from '../../graphics/geometry.ts'
import { TEXT_MARGIN } from '../../layout/close-up-layout.ts'
import { presenceOf, findPhase } from '../../storage/choreography.ts'
import { fallMarks, fittingLabel, slotMarks } from '../../storage/piece-marks.ts'
import { fadeMarks, shapeMark, transformMarks, type Mark } from '../../graphics/mark.ts'
import { estimateTextWidth, BASELINE_EMS } from '../../graphics/text-width.ts'
import { measureGrid } from './grid.ts'
import { keyHue } from '../../storage/key-hue.ts'
import { dbRowMarks } from '../../storage/db-row.ts'
import {
  describeItem,
  styleOf,
  findFocus,
  findLane,
  formatWrite,
  vacancyOpacity,
  type LivePiece,
  type RevisionsPicture,
} from './picture.ts'
import { laneId } from './pieces.ts'
import { RADIUS, WEIGHT } from '../../graphics/measures.ts'

/** The most rows that are drawn falling out of the fold, and the distance in pixels that a restored row slides. */
const [MAX_FALLING, RESTORE_SLIDE] = [6, 120]

/** Draws a row of the db. A new one drops out of its bar. */
export function rowMarks(piece: LivePiece<'row'>, picture: RevisionsPicture): readonly Mark[] {
  const { row, hue, pose, enter } = piece
  if (pose.opacity <= 0) return []
  const marks = cellMarks(piece, picture)
  const lane = findLane(picture, laneId(hue === 0 ? null : row.key))
  if (enter?.phase !== 'store' || enter.progress === 1 || lane === undefined) {
    // A compacted row falls together with its bar.
    const exit = picture.all('bar').find((bar) => bar.row === row && bar.pose.opacity > 0)?.exit
    const timed = piece.exit?.phase === 'fall' && exit?.phase === 'fall' ? { ...piece, exit } : piece
    const { x, y } = boxCenter(pose)
    const style = { x, y: y + 4, anchor: 'middle', fill: 'i2', opacity: vacancyOpacity(timed) } as const
    return [
      ...fittingLabel(
        `${piece.id}:deleted`,
        [picture.context.t('deletedRow')],
        pose.width - 2 * TEXT_MARGIN,
        {
          ...style,
          size: picture.regions.font.small,
        },
      ),
      ...placeMarks(marks, timed),
    ]
  }
  const [center, dropped] = [boxCenter(pose), easeSinInOut(enter.progress)]
  return transformMarks(marks, {
    x: center.x,
    y: lerp(lane.pose.y, center.y, dropped),
    scale: lerp(0.5, 1, dropped),
    opacity: clamp(pose.opacity) * clamp(5 * enter.progress),
  })
}

/** Moves marks from the origin to a piece of the db. A deleted piece falls, and a restored one slides in from the left. */
function placeMarks(marks: readonly Mark[], piece: LivePiece): readonly Mark[] {
  const { pose, enter, exit } = piece
  const center = boxCenter(pose)
  if (exit?.phase === 'fall' || exit?.phase === 'crash' || exit?.phase === 'discard')
    return [
      ...slotMarks(`${piece.id}:vacancy`, pose, vacancyOpacity(piece), undefined, RADIUS.large),
      ...fallMarks(marks, center, exit.progress, clamp(pose.opacity) * (enter?.progress ?? 1)),
    ]
  const slide = enter?.phase === 'restore' ? RESTORE_SLIDE * (1 - easeCubicInOut(enter.progress)) : 0
  return transformMarks(marks, { x: center.x - slide, y: center.y, opacity: presenceOf(piece) })
}

function cellMarks(piece: LivePiece<'row'>, picture: RevisionsPicture): readonly Mark[] {
  const { id, row, label, pose, exit } = piece
  const box = boxAround(ORIGIN, Math.round(pose.width), Math.round(pose.height))
  const text = `${label} ${formatWrite(row, picture)}`
  const isListed = exit === undefined && pose.opacity > 0
  const item = isListed ? ({ ...describeItem(row, picture), kind: 'db-row', text, box } as const) : undefined
  const cell = {
    box,
    content: { ...row, revision: label },
    hue: keyHue(row.key),
    hatch: clamp(pose.level),
    item,
  }
  return dbRowMarks(id, { ...cell, ...styleOf(piece, picture) }, picture.regions.font)
}

export function overflowMarks(piece: LivePiece<'overflow'>, picture: RevisionsPicture): readonly Mark[] {
  const { id, count, pose } = piece
  const size = picture.regions.font.small
  const box = boxAround(ORIGIN, pose.width, pose.height)
  const marks = [
    shapeMark(id, boxPath(box, RADIUS.large), { fill: 'bg3' }),
    ...fittingLabel(`${id}:0`, [`+${count}`, '…'], box.width - 2 * TEXT_MARGIN, {
      y: BASELINE_EMS * size,
      anchor: 'middle',
      size,
      mono: true,
      weight: WEIGHT.bold,
      fill: 'i1',
    }),
  ]
  return placeMarks(marks, piece)
}

/** Draws the older rows as a stack with their number. One that is found or selected comes to the top, and a compaction drops some out of it. */
export function foldMarks(fold: LivePiece<'fold'>, picture: RevisionsPicture): readonly Mark[] {
  const { id, pose } = fold
  const { context, regions } = picture
  const { removed, progress } = findFoldedDeletions(picture)
  const closed = easeCubicInOut(findPhase(picture, 'close')?.progress ?? 1)
  const left = pose.level - removed * progress * (1 - closed)
  const n = Math.round(left)
  const box = { ...boxAround(ORIGIN, pose.width, pose.height), x: 6 - pose.width / 2, width: pose.width - 6 }
  const d = boxPath(box, RADIUS.large)
  const focus = findFocus(picture)
  const top =
    focus !== null && focus.piece.pose.opacity <= 0 && focus.piece.pose.x <= pose.x + 1 ? focus : null
  const words = context.t('olderRowsLabel', { n }).split('\n')
  const room = box.width - 2 * TEXT_MARGIN
  const isWide = words.every((word) => estimateTextWidth(word, regions.font.small) <= room)
  const text = isWide && pose.height >= 3 * (regions.font.small + 3) ? [String(n), ...words] : [`+${n}`]
  const card = (name: string, x: number): Mark => shapeMark(name, d, { x, fill: 'bg2', stroke: 'l3' })
  const stack = [
    card(`${id}:back`, -6),
    card(`${id}:middle`, -3),
    { ...card(id, 0), item: { kind: 'fold', text: String(n), box } } as const,
    ...text.flatMap((line, i) =>
      fittingLabel(`${id}:${i}`, [line, String(n), '…'], room, {
        x: 3,
        anchor: 'middle',
        y:
          (i - (text.length - 1) / 2) * Math.min(20, (pose.height - 4) / 3) +
          BASELINE_EMS * regions.font.small,
        size: i === 0 && isWide ? regions.font.body : regions.font.small,
        weight: i === 0 ? WEIGHT.bold : WEIGHT.regular,
        fill: i === 0 ? 'i1' : 'i3',
        opacity: 1 - (top?.presence ?? 0),
      }),
    ),
    ...(top === null ? [] : fadeMarks(cellMarks(top.piece, picture), top.presence)),
  ]
  const count = Math.min(removed, MAX_FALLING)
  const falling = range(count).flatMap((i) => {
    const at = { ...boxCenter(pose), x: boxCenter(pose).x + 7 * (i - count / 2) }
    const fallen = clamp(2 * progress - i / count)
    return fallMarks([card(`${id}:falling:${i}`, 0)], at, fallen, clamp(8 * fallen))
  })
  return [...falling, ...placeMarks(removed > 0 ? fadeMarks(stack, clamp(left)) : stack, fold)]
}

/** Returns how many of the folded rows a compaction under way deletes, and how far they have fallen. */
function findFoldedDeletions(picture: RevisionsPicture): {
  readonly removed: number
  readonly progress: number
} {
  const fall = findPhase(picture, 'fall')
  const [before, after] = [fall?.transition.before.revisions, fall?.transition.after.revisions]
  if (fall === null || before == null || after == null) return { removed: 0, progress: 0 }
  const { olderRows, columns } = measureGrid(before, picture)
  const survivors = after.columns.filter(({ main }) => main < (columns[0]?.main ?? 0))
  const left = survivors.reduce((sum, { rowCount }) => sum + rowCount, after.olderRows)
  return { removed: Math.max(0, olderRows - left), progress: fall.progress }
}
