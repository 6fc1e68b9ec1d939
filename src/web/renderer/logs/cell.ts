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

/** A low cell shows its term beside its label from this width on. */
const MIN_INLINE_TERM_EMS = 7.5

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
  { term, termText, label, isData, filled }: Cell,
  { fontSize, minFontSize, notation }: CellStyle,
): readonly Mark[] {
  const hasTwoLines = box.height >= 3.3 * minFontSize
  // Without a fill, the term's number carries its color.
  const termColor = filled < 1 ? termLineColor(term) : null
  const indent =
    hasTwoLines || notation || box.width < MIN_INLINE_TERM_EMS * minFontSize
      ? 0
      : estimateTextWidth(`t${term}`, minFontSize) + 3
  const room = box.width - 8 - indent
  const hasLabel = label !== '' && box.width >= MIN_LABELED_EMS * minFontSize
  const labelMarks = (y: number, largest: number, weight: number): readonly Mark[] => {
    const size = Math.max(minFontSize, Math.min(largest, room / estimateTextWidth(label, 1, weight, isData)))
    const paint = {
      x: indent / 2,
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
    const paint = { size: minFontSize, anchor: 'start', fill: termColor ?? 'i2' } as const
    const termMark = hasTwoLines
      ? textMark(`${id}:term`, termText, { ...paint, x: box.x + 7, y: box.y + minFontSize + 4 })
      : textMark(`${id}:term`, `t${term}`, { ...paint, x: box.x + 4, y: BASELINE_EMS * minFontSize })
    return [
      ...(hasTwoLines || indent > 0 ? [termMark] : []),
      ...labelMarks(hasTwoLines ? 0.13 * box.height : 0, fontSize, isData ? 620 : 440),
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
    textMark(`${id}:term`, String(term), { y, size, weight: 640, fill: termColor ?? 'i1' }),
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
