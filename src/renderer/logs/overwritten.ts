import type { TraceEventOf } from '../../model/events/trace.ts'
import type { Name } from '../../model/name.ts'
import { clamp, type Box } from '../graphics/geometry.ts'
import { shapeMark, type Mark } from '../graphics/mark.ts'
import { STROKE } from '../graphics/measures.ts'
import type { LogsLayout } from '../layout/logs-layout.ts'
import type { DrawContext } from '../shared/draw-context.ts'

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
 * Returns where an overwritten entry goes: in its cell if that is now empty, beside the new term if the cell has room, and
 * otherwise below it. Null if the rows are too close.
 */
export function placeOverwritten(
  cell: Box,
  isEmpty: boolean,
  { rowPitch, notation, footer, isNarrow }: LogsLayout,
  minFontSize: number,
): Box | null {
  if (isEmpty) return cell
  const width = 2 * minFontSize
  if (notation && cell.width >= 3 * width)
    return { x: cell.x + 4, y: cell.y + 4, width, height: cell.height - 8 }
  const gap = rowPitch - cell.height
  // Between close rows and above the footer, it overlaps the cell that replaced it. In the paper's notation, that would
  // hide the new term, so it gets flatter instead.
  const height = clamp(gap - 3, notation ? 0 : minFontSize, 26)
  const lowest = footer.y + (isNarrow ? 0 : 4) - height
  const y = cell.y + cell.height + Math.min(3, gap - height - 1)
  const overflow = Math.max(0, y - lowest)
  if (gap < minFontSize / 2) return null
  return notation ? { ...cell, y, height: height - overflow } : { ...cell, y: y - overflow, height }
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
