import type { TraceEventOf } from '../../model/events/trace.ts'
import type { Name } from '../../model/name.ts'
import { boxCenter, clamp, type Box } from '../graphics/geometry.ts'
import { shapeMark, type Mark } from '../graphics/mark.ts'
import { STROKE } from '../graphics/measures.ts'
import type { DrawContext } from '../shared/draw-context.ts'
import { measureGap, type LogGrid } from './grid.ts'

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
 * Returns where an overwritten entry goes: in its cell if that is now empty, and otherwise below it. Null if the rows
 * are too close.
 */
export function placeOverwritten(
  cell: Box,
  isEmpty: boolean,
  grid: LogGrid,
  minFontSize: number,
): Box | null {
  const { notation } = grid.layout
  if (isEmpty) return cell
  const gap = measureGap(grid, boxCenter(cell).y, 1)
  // Between close rows and above the footer, it overlaps the cell that replaced it. In the paper's notation, that would
  // hide the new term, so it gets flatter instead.
  const height = notation ? Math.min(gap - 3, minFontSize + 4) : clamp(gap - 3, minFontSize, 26)
  const y = cell.y + cell.height + Math.min(2, gap - height - 1)
  return gap < minFontSize / 2 ? null : { ...cell, y, height }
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
