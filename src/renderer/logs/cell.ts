import { MIN_OPACITY } from '../shared/animation.ts'
import { boxAround, boxPath, hatchPath, ORIGIN, type Box } from '../shared/geometry.ts'
import {
  shapeMark,
  termFillColor,
  termLineColor,
  textMark,
  type Mark,
  type MarkItem,
  type TextMark,
} from '../shared/mark.ts'
import { BASELINE_EMS, estimateTextWidth, truncateText } from '../shared/text-width.ts'

/** The appearance of one log entry. */
export interface Cell {
  readonly term: number
  /** The term in words, such as "term 3". */
  readonly termText: string
  /** Texts for the entry's contents, longest first. Empty if they are unknown. */
  readonly labels: readonly string[]
  /** Whether etcd wrote the entry for its own bookkeeping, so that the cell stays blank. */
  readonly isHousekeeping: boolean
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
const MIN_LABELED_EMS = 4.3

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
  cell: Cell,
  { fontSize, minFontSize, notation }: CellStyle,
): readonly Mark[] {
  const { term, termText, labels, isData, isHousekeeping, filled } = cell
  if (isHousekeeping && !notation) return []
  const hasTwoLines = box.height >= 2.6 * minFontSize
  const hasLabel =
    labels.length > 0 &&
    !isHousekeeping &&
    box.width >= MIN_LABELED_EMS * minFontSize &&
    (hasTwoLines || !notation)
  // Without a fill, the term's text carries its color.
  const termColor = filled < 1 ? termLineColor(term) : null
  const termMark = (text: string, size: number, paint: Partial<TextMark>): Mark =>
    textMark(`${id}:term`, text, { size, weight: 640, fill: termColor ?? 'i1', ...paint })
  /** Draws the label in the part of the cell that begins `indent` pixels from its left edge. */
  const labelMark = (indent: number, y: number, largest: number, weight: number): Mark => {
    const room = box.width - 8 - indent
    const sizeOf = (text: string): number =>
      Math.min(largest, room / estimateTextWidth(text, 1, weight, isData))
    const label = labels.find((text) => sizeOf(text) >= minFontSize) ?? labels.at(-1) ?? ''
    const size = Math.max(minFontSize, sizeOf(label))
    // Under a term, there is rarely room for more than the value.
    const brief = notation && sizeOf(label) < minFontSize ? label.slice(label.indexOf('=') + 1) : label
    const text = isData ? shortenWrite(brief, room, size) : truncateText(label, room + 4, size)
    return textMark(`${id}:label`, text, {
      x: indent / 2,
      y: y + BASELINE_EMS * size,
      size,
      weight,
      mono: isData,
      fill: isData ? 'i1' : 'i2',
    })
  }
  if (hasLabel && !notation) {
    const [weight, x] = [isData ? 620 : 440, box.x + (hasTwoLines ? 7 : 5)]
    const corner = { x, anchor: 'start', fill: termColor ?? 'i2' } as const
    if (hasTwoLines)
      return [
        termMark(termText, minFontSize, {
          ...corner,
          y: box.y + minFontSize + Math.min(4, 0.06 * box.height),
          weight: 420,
        }),
        labelMark(0, 0.6 * minFontSize, fontSize, weight),
      ]
    const brief = `t${term}`
    return [
      termMark(brief, minFontSize, { ...corner, y: BASELINE_EMS * minFontSize }),
      labelMark(estimateTextWidth(brief, minFontSize, 640) + 3, 0, fontSize, weight),
    ]
  }
  const size = Math.min(
    Math.max(fontSize + 2, 0.36 * box.height),
    box.width / estimateTextWidth(`${term} `, 1, 640),
  )
  if (size < minFontSize) return []
  return [
    termMark(String(term), size, { y: (hasLabel ? -0.19 * box.height : 0) + BASELINE_EMS * size }),
    ...(hasLabel ? [labelMark(0, 0.26 * box.height, minFontSize + 0.5, 440)] : []),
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
