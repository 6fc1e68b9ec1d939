import { easeCubicInOut, range } from 'd3'

import { boxAround, boxCenter, boxPath, clamp, lerp, ORIGIN, type Box } from '../../graphics/geometry.ts'
import { findPhase } from '../../storage/choreography.ts'
import { elide, fallMarks, slotMarks } from '../../storage/piece-marks.ts'
import {
  shapeMark,
  termFillColor,
  termLineColor,
  textMark,
  transformMarks,
  type Mark,
} from '../../graphics/mark.ts'
import { BASELINE_EMS, estimateTextWidth, truncateText } from '../../graphics/text-width.ts'
import { measureGrid } from './grid.ts'
import { DIMMED_OPACITY } from './lanes.ts'
import {
  describeItem,
  styleOf,
  findLane,
  formatWrite,
  presenceOf,
  vacancyOpacity,
  type LivePiece,
  type RevisionsPicture,
} from './picture.ts'
import { laneId } from './pieces.ts'
import { hatchMark } from '../../shared/log-cell.ts'
import { DASH, RADIUS, STROKE, WEIGHT } from '../../graphics/measures.ts'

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
    return placeMarks(
      marks,
      piece.exit?.phase === 'fall' && exit?.phase === 'fall' ? { ...piece, exit } : piece,
    )
  }
  const [center, dropped] = [boxCenter(pose), easeCubicInOut(enter.progress)]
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
  const { id, row, label, hue, pose, exit } = piece
  const { context, history } = picture
  const { dim, highlight, isDoomed } = styleOf(piece, picture)
  const isExplained = context.emphasis.explains === 'row' && row === history?.rows.at(-1)
  const box = boxAround(ORIGIN, Math.round(pose.width), Math.round(pose.height))
  const [d, hatch, outline] = [boxPath(box, RADIUS.large), clamp(pose.level), isExplained ? 1 : highlight]
  const item = {
    ...describeItem(row, picture),
    kind: 'db-row',
    text: `${label} ${formatWrite(row, picture)}`,
    box,
  } as const
  const fill = isDoomed ? 0 : (1 - hatch) * lerp(1, DIMMED_OPACITY, dim)
  return [
    shapeMark(id, d, {
      fill: 'bg0',
      stroke: isDoomed || hatch > 0.5 ? termLineColor(hue) : null,
      dash: isDoomed ? DASH.regular : [],
      item: exit === undefined ? item : undefined,
    }),
    ...(fill > 0 ? [shapeMark(`${id}:fill`, d, { fill: termFillColor(hue), opacity: fill })] : []),
    ...(hatch > 0 ? [hatchMark(id, box, termLineColor(hue), hatch)] : []),
    ...(outline > 0
      ? [shapeMark(`${id}:highlight`, d, { stroke: 'i1', width: STROKE.highlight, opacity: outline })]
      : []),
    ...stackMarks(id, listLines(piece, box, picture), box, dim > 0.5 || isDoomed, picture),
  ]
}

/** Returns a row's revision, key and value, on as many lines as fit. */
function listLines(
  { row, label }: LivePiece<'row'>,
  { width, height }: Box,
  picture: RevisionsPicture,
): readonly string[] {
  const { small } = picture.regions.font
  const named = picture.context.t('rowRevision', { label })
  const revision = estimateTextWidth(named, small, WEIGHT.regular, true) <= width - 2 ? named : label
  if (height >= 3 * (small + 4)) return [revision, elide(row.key, width - 2, small), row.value ?? '×']
  return height >= 2 * (small + 2) ? [revision, formatWrite(row, picture)] : [`${label} ${row.value ?? '×'}`]
}

/** Stacks lines of text in a box around the origin. The last one is bold. */
function stackMarks(
  id: string,
  lines: readonly string[],
  { width, height }: Box,
  isPale: boolean,
  { regions: { font } }: RevisionsPicture,
): readonly Mark[] {
  const leading = Math.min(1.6 * font.value, (height - 4) / lines.length)
  return lines.map((line, i) => {
    const isLarge =
      i > 0 &&
      leading > font.value + 4 &&
      estimateTextWidth(line, font.value - 1, WEIGHT.bold, true) < width - 4
    const size = isLarge ? font.value - 1 : font.small
    return textMark(`${id}:${i}`, truncateText(line, width - 2, size, true), {
      y: (i - (lines.length - 1) / 2) * leading + BASELINE_EMS * size,
      size,
      mono: true,
      weight: i === lines.length - 1 && !isPale ? WEIGHT.bold : WEIGHT.regular,
      fill: isPale ? 'i3' : 'i1',
    })
  })
}

export function overflowMarks(piece: LivePiece<'overflow'>, picture: RevisionsPicture): readonly Mark[] {
  const { id, count, pose } = piece
  const box = boxAround(ORIGIN, pose.width, pose.height)
  const marks = [
    shapeMark(id, boxPath(box, RADIUS.large), { fill: 'bg3' }),
    ...stackMarks(id, [`+${count}`], box, false, picture),
  ]
  return placeMarks(marks, piece)
}

/** Draws the older rows as a stack with their number. It lights up if a read finds one, and a compaction drops some out of it. */
export function foldMarks(fold: LivePiece<'fold'>, picture: RevisionsPicture): readonly Mark[] {
  const { id, pose } = fold
  const { context, regions, all } = picture
  const { removed, progress } = findFoldedDeletions(picture)
  const closed = easeCubicInOut(findPhase(picture, 'close')?.progress ?? 1)
  const left = pose.level - removed * progress * (1 - closed)
  const n = Math.round(left)
  const box = { ...boxAround(ORIGIN, pose.width, pose.height), x: 6 - pose.width / 2, width: pose.width - 6 }
  const d = boxPath(box, RADIUS.large)
  const highlight = Math.max(
    0,
    ...all('row').map((row) => (row.pose.opacity < 0.5 ? styleOf(row, picture).highlight : 0)),
  )
  const text = [String(n), ...context.t('olderRowsLabel', { n }).split('\n')]
  const card = (name: string, x: number): Mark => shapeMark(name, d, { x, fill: 'bg2', stroke: 'l3' })
  const stack = [
    card(`${id}:back`, -6),
    card(`${id}:middle`, -3),
    { ...card(id, 0), item: { kind: 'fold', text: String(n), box } } as const,
    ...(highlight > 0
      ? [shapeMark(`${id}:highlight`, d, { stroke: 'i1', width: STROKE.highlight, opacity: highlight })]
      : []),
    ...text.map((line, i) =>
      textMark(`${id}:${i}`, line, {
        x: 3,
        y: (i - 1) * Math.min(20, (pose.height - 4) / 3) + BASELINE_EMS * regions.font.small,
        size: i === 0 ? regions.font.value : regions.font.small,
        weight: i === 0 ? WEIGHT.bold : WEIGHT.regular,
        fill: i === 0 ? 'i1' : 'i3',
      }),
    ),
  ]
  const count = Math.min(removed, MAX_FALLING)
  const falling = range(count).flatMap((i) => {
    const at = { ...boxCenter(pose), x: boxCenter(pose).x + 7 * (i - count / 2) }
    const fallen = clamp(2 * progress - i / count)
    return fallMarks([card(`${id}:falling:${i}`, 0)], at, fallen, clamp(8 * fallen))
  })
  return [
    ...falling,
    ...placeMarks(removed > 0 ? transformMarks(stack, { ...ORIGIN, opacity: clamp(left) }) : stack, fold),
  ]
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
