import type { TraceEventOf } from '../../model/events/trace.ts'
import type { Name } from '../../model/name.ts'
import { boxCenter, clamp, type Box } from '../graphics/geometry.ts'
import { shapeMark, type Mark } from '../graphics/mark.ts'
import { STROKE } from '../graphics/measures.ts'
import type { DrawContext } from '../shared/draw-context.ts'
import { measureGap, type LogGrid } from './grid.ts'

/** An overwritten entry takes this share of its lane, so that it stays apart from the next row. */
const LANE_SHARE = 0.6
/** Its greatest height, in multiples of the minimum font size. */
const MAX_HEIGHT_EMS = 1.7

/** Returns the truncation that removed a member's entry, if the emphasis or the open callout is about it. */
export function findOverwritten(
  name: Name,
  index: number,
  { emphasis, motion }: DrawContext,
): TraceEventOf<'truncated'> | undefined {
  return [...emphasis.truncations, motion.callout?.compared?.truncation].find(
    (event) => event?.member === name && index >= event.from && index <= event.last,
  )
}

/**
 * Returns where an overwritten entry goes: in its cell if that is now empty, and otherwise in the lane below, attached to
 * the cell that replaced it. Null if that has no room for its text.
 */
export function placeOverwritten(
  cell: Box,
  isEmpty: boolean,
  grid: LogGrid,
  minFontSize: number,
): Box | null {
  if (isEmpty) return cell
  const gap = measureGap(grid, boxCenter(cell).y, 1)
  const height = clamp(LANE_SHARE * gap, minFontSize, MAX_HEIGHT_EMS * minFontSize)
  return height + 2 > gap ? null : { ...cell, y: cell.y + cell.height + 1, height }
}

/** Strikes out a cell around the origin. `progress` runs from 0 to 1. */
export function strikeMarks(
  id: string,
  { width, height }: Box,
  progress: number,
  thickness: number = STROKE.highlight,
): readonly Mark[] {
  const d = `M${-width / 2} ${height / 2}l${width * progress} ${-height * progress}`
  return progress === 0
    ? []
    : [shapeMark(`${id}:strike`, d, { stroke: 'bad', width: thickness, round: true })]
}
