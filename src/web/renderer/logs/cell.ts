import { MIN_OPACITY } from '../animation.ts'
import { boxAround, boxPath, hatchPath, ORIGIN, type Box } from '../geometry.ts'
import { shapeMark, termFillColor, termLineColor, textMark, type Mark, type MarkItem } from '../mark.ts'
import { BASELINE_EMS, estimateTextWidth, truncateText } from '../text-width.ts'

/** The appearance of one log entry. */
export interface Cell {
  readonly term: number
  /** The term in words, such as "term 3". */
  readonly termText: string
  /** The entry's contents, or '' if they are unknown or not worth showing. */
  readonly label: string
  /** Whether the label is data, such as `pet=cat`, rather than a description. */
  readonly isData: boolean
  readonly isHatched: boolean
  /** How far the cell is filled from the left, from 0 to 1. */
  readonly filled: number
}

export interface CellStyle {
  readonly fontSize: number
  readonly minFontSize: number
  /** Whether the term is the main text, as in the Raft paper. */
  readonly notation: boolean
}

export const CELL_RADIUS = 6
/** A cell shows its label only if it is this many times as wide as the minimum font size. */
const MIN_LABELED_EMS = 4.8

/** Draws a cell around the origin: hatched until fsync, outlined once durable, and filled once committed. */
export function cellMarks(
  id: string,
  { width, height }: Pick<Box, 'width' | 'height'>,
  cell: Cell,
  style: CellStyle,
  item?: Omit<MarkItem, 'box'>,
): readonly Mark[] {
  const { term, filled, isHatched } = cell
  const box = boxAround(ORIGIN, Math.max(MIN_OPACITY, width), height)
  const [fill, line] = [termFillColor(term), termLineColor(term)]
  const radius = Math.min(CELL_RADIUS, width / 4)
  const marks: Mark[] = [
    shapeMark(id, boxPath(box, radius), {
      item: item && { ...item, box },
      fill: filled < 1 ? 'bg2' : fill,
      stroke: filled < 1 ? line : null,
      width: 2,
    }),
  ]
  if (filled > 0 && filled < 1)
    marks.push(shapeMark(`${id}:fill`, boxPath({ ...box, width: width * filled }, radius), { fill }))
  if (isHatched)
    marks.push(shapeMark(`${id}:hatch`, hatchPath(box, 9), { stroke: line, width: 2, opacity: 0.35 }))
  return [...marks, ...cellTextMarks(id, box, cell, style)]
}

function cellTextMarks(
  id: string,
  box: Box,
  { term, termText, label, isData }: Cell,
  { fontSize, minFontSize, notation }: CellStyle,
): readonly Mark[] {
  const room = box.width - 8
  const hasLabel = label !== '' && box.width >= MIN_LABELED_EMS * minFontSize
  const hasTwoLines = box.height >= 3.3 * minFontSize
  const labelMarks = (y: number, largest: number, weight: number): readonly Mark[] => {
    const size = Math.max(minFontSize, Math.min(largest, room / estimateTextWidth(label, 1, weight, isData)))
    const paint = {
      y: y + BASELINE_EMS * size,
      size,
      weight,
      mono: isData,
      fill: isData ? 'i1' : 'i2',
    } as const
    const text = isData ? shortenWrite(label, room, size) : truncateText(label, room + 4, size)
    return [textMark(`${id}:label`, text, paint)]
  }
  if (hasLabel && !notation) {
    if (!hasTwoLines) return labelMarks(0, fontSize, isData ? 620 : 440)
    const corner = { x: box.x + 7, y: box.y + minFontSize + 4, anchor: 'start' } as const
    return [
      textMark(`${id}:term`, termText, { ...corner, size: minFontSize, fill: 'i2' }),
      ...labelMarks(0.13 * box.height, fontSize, isData ? 620 : 440),
    ]
  }
  const size = Math.min(
    Math.max(fontSize + 2, 0.36 * box.height),
    box.width / estimateTextWidth(`${term} `, 1, 640),
  )
  if (size < minFontSize || (label === '' && !notation && box.width < 2.6 * minFontSize)) return []
  const isStacked = hasLabel && hasTwoLines
  const y = (isStacked ? -0.17 * box.height : 0) + BASELINE_EMS * size
  return [
    textMark(`${id}:term`, String(term), { y, size, weight: 640 }),
    ...(isStacked ? labelMarks(0.26 * box.height, minFontSize + 0.5, 440) : []),
  ]
}

/** Shortens `key=value` to `room` pixels of monospace text, at the key's expense first, since values tell writes apart. */
export function shortenWrite(label: string, room: number, size: number): string {
  const whole = truncateText(label, room + 0.5, size, true)
  const split = label.indexOf('=')
  if (whole === label || split < 0) return whole
  const value = truncateText(label.slice(split), 0.7 * room, size, true)
  return (
    truncateText(label.slice(0, split), room - estimateTextWidth(value, size, 620, true), size, true) + value
  )
}
