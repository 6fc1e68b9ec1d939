import { MIN_OPACITY } from '../graphics/animation.ts'
import {
  boxAround,
  boxPath,
  hatchPath,
  ORIGIN,
  type Box,
  clamp,
  inflateBox,
  lerp,
} from '../graphics/geometry.ts'
import {
  fadeText,
  shapeMark,
  termFillColor,
  termLineColor,
  textMark,
  type Mark,
  type MarkItem,
  type TextMark,
  type ColorToken,
} from '../graphics/mark.ts'
import { BASELINE_EMS, estimateTextWidth, truncateText } from '../graphics/text-width.ts'
import { DASH, STROKE, WEIGHT, RADIUS } from '../graphics/measures.ts'

/** A log entry as a cell. The ring, the Logs view and the inside view only place and size it. */
export interface LogCell {
  /** The term that colors the cell, or two colors for a cell that does not show its term. */
  readonly color: number | CellColors
  /** The strength of the hatching that shows that the entry is not on disk yet, from 0 to 1. */
  readonly hatch: number
  /** How far the cell is filled from the left, from 0 to 1. It is full once the entry is committed. */
  readonly filled: number
  /** How far the cell has paled because a snapshot covers its entry, from 0 to 1. */
  readonly faded?: number
  readonly text?: RowText | StackedText | TermText | undefined
  /** Set for the dashed trace of an entry that is on disk, but not in memory. */
  readonly isUnloaded?: boolean
  readonly isSelected?: boolean
  readonly item?: Omit<MarkItem, 'box'> | undefined
}

interface CellColors {
  readonly fill: ColorToken
  readonly line: ColorToken
}

/** One line for a flat cell: the index, and then the contents. */
interface RowText {
  readonly layout: 'row'
  /** Empty to center the contents. */
  readonly index: string
  /** Texts for the entry's contents, longest first. An empty one leaves the cell to the index. */
  readonly labels: readonly string[]
  /** Whether the label is data, such as `pet=cat`, rather than a description. */
  readonly isData: boolean
  readonly isFaint: boolean
  readonly fontSize: number
}

/** Centered lines for a narrow cell. The last of several is bold. */
interface StackedText {
  readonly layout: 'stack'
  readonly lines: readonly string[]
  readonly fontSize: number
}

/** The term and, if there is room, the contents. In the Raft paper's `notation`, the term is the main text. */
interface TermText extends Pick<RowText, 'labels' | 'isData' | 'fontSize'> {
  readonly layout: 'term' | 'notation'
  readonly term: number
  /** The term in words, such as "term 3". */
  readonly termText: string
  readonly minFontSize: number
}

/** A cell shows its label beside its term only if it is this many times as wide as the minimum font size. */
const MIN_LABELED_EMS = 4.3
/** The heights, in multiples of the minimum font size, from which a cell has room for two lines and for three. */
const [MIN_TWO_LINE_EMS, MIN_THREE_LINE_EMS] = [2.6, 3.25]
/** The pixels that a label leaves free in its cell, on both sides together. */
const LABEL_MARGIN = 6
/** A key up to this length is a word, which is recognized by its start. */
const MAX_SHORT_KEY_LENGTH = 6
/** A cell that is filled beyond this share is drawn as one solid shape. */
const SOLID_THRESHOLD = 0.99
/** The opacities of a faded cell. Its text keeps a contrast of at least 4.5:1 in both themes. */
export const FADED_OPACITY = { shape: 0.35, text: 0.8 } as const

/** Draws a cell around the origin: hatched in memory, outlined on disk, filled once committed, and pale under a snapshot. */
export function logCellMarks(
  id: string,
  { width, height }: Pick<Box, 'width' | 'height'>,
  { color, hatch, filled, faded = 0, text, isUnloaded = false, isSelected = false, item }: LogCell,
): readonly Mark[] {
  const box = boxAround(ORIGIN, Math.max(MIN_OPACITY, width), height)
  const { fill, line } =
    typeof color === 'number' ? { fill: termFillColor(color), line: termLineColor(color) } : color
  const [radius, isSolid] = [logCellRadius(box), filled > SOLID_THRESHOLD]
  const opacity = lerp(1, FADED_OPACITY.shape, faded)
  const marks: Mark[] = [
    shapeMark(id, boxPath(box, radius), {
      opacity,
      item: item && { ...item, box },
      ...(isUnloaded ? { dash: DASH.short } : { fill: isSolid ? fill : 'bg2' }),
      stroke: isSolid ? null : line,
      width: clamp(Math.min(width, height) / 20, 1, 2),
    }),
  ]
  if (filled > 0 && !isSolid)
    marks.push(shapeMark(`${id}:fill`, boxPath({ ...box, width: width * filled }, radius), { fill, opacity }))
  if (hatch > 0) marks.push(hatchMark(id, box, line, hatch * opacity))
  if (text !== undefined) {
    const texts = cellTextMarks(id, box, text, isSolid ? null : line)
    marks.push(...fadeText(texts, lerp(1, FADED_OPACITY.text, faded)))
  }
  if (isSelected)
    marks.push(
      shapeMark(`${id}:selected`, boxPath(inflateBox(box, 2), radius + 2), {
        stroke: 'i1',
        width: STROKE.highlight,
      }),
    )
  return marks
}

/** Returns the corner radius of a cell in pixels. */
export function logCellRadius({ width, height }: Pick<Box, 'width' | 'height'>): number {
  return Math.min(RADIUS.large, width / 5, Math.max(3, height / 6))
}

/** Draws the hatching of anything that is not on disk yet. `strength` runs from 0 to 1. */
export function hatchMark(id: string, box: Box, stroke: ColorToken, strength = 1): Mark {
  return shapeMark(`${id}:hatch`, hatchPath(box), {
    stroke,
    width: STROKE.regular,
    opacity: 0.4 * clamp(strength),
  })
}

/** `outline` is the color of the cell's outline, or null if the cell is solid. */
function cellTextMarks(
  id: string,
  box: Box,
  text: NonNullable<LogCell['text']>,
  outline: ColorToken | null,
): readonly Mark[] {
  switch (text.layout) {
    case 'row':
      return rowTextMarks(id, box, text)
    case 'stack':
      return stackedTextMarks(id, box, text)
    default:
      return termTextMarks(id, box, text, outline)
  }
}

function rowTextMarks(
  id: string,
  box: Box,
  { index, labels, isData, isFaint, fontSize: size }: RowText,
): readonly Mark[] {
  const y = BASELINE_EMS * size
  const pad = Math.max(2, 0.4 * size - 2)
  const indent =
    index === ''
      ? 0
      : estimateTextWidth(index, size, WEIGHT.regular, true) + (index.startsWith('≤') ? 0.75 : 0.45) * size
  const room = box.width - 1.5 * pad - indent
  const label =
    labels.find((text) => estimateTextWidth(text, size, WEIGHT.regular, isData) <= room) ?? labels.at(-1)
  if (label === '') return [textMark(`${id}:index`, index, { y, size, mono: true, weight: WEIGHT.bold })]
  const marks: Mark[] = []
  if (index !== '')
    marks.push(
      textMark(`${id}:index`, index, { y, size, mono: true, x: box.x + pad, anchor: 'start', fill: 'i2' }),
    )
  if (label !== undefined)
    marks.push(
      textMark(
        `${id}:label`,
        truncateText(isData ? shortenLongKey(label, room, size) : label, room, size, isData),
        {
          y,
          size,
          mono: isData,
          x: index === '' ? 0 : box.x + pad + indent,
          anchor: index === '' ? 'middle' : 'start',
          weight: isFaint || !isData ? WEIGHT.regular : WEIGHT.bold,
          fill: isFaint ? 'i4' : 'i1',
        },
      ),
    )
  return marks
}

function stackedTextMarks(
  id: string,
  { width, height }: Box,
  { lines, fontSize: size }: StackedText,
): readonly Mark[] {
  const leading = Math.min(20, (height - 6) / lines.length)
  return lines.map((line, i) =>
    textMark(`${id}:${i}`, truncateText(line, Math.max(width + 1, 20), size, true), {
      y: (i - (lines.length - 1) / 2) * leading + BASELINE_EMS * size,
      size,
      mono: true,
      weight: i > 0 && i === lines.length - 1 ? WEIGHT.bold : WEIGHT.regular,
    }),
  )
}

/** Without a fill, the term's text carries its color, which is `termColor`. */
function termTextMarks(id: string, box: Box, text: TermText, termColor: ColorToken | null): readonly Mark[] {
  const { term, termText, labels, isData, fontSize, minFontSize } = text
  const notation = text.layout === 'notation'
  const hasTwoLines = box.height >= MIN_TWO_LINE_EMS * minFontSize
  const hasLabel =
    labels.length > 0 && box.width >= MIN_LABELED_EMS * minFontSize && (hasTwoLines || !notation)
  const termMark = (text: string, size: number, paint: Partial<TextMark>): Mark =>
    textMark(`${id}:term`, text, { size, weight: WEIGHT.bold, fill: termColor ?? 'i1', ...paint })
  /** Draws the label in the part of the cell that begins `indent` pixels from its left edge. */
  const labelMark = (indent: number, y: number, largest: number, weight: number): Mark => {
    const room = box.width - LABEL_MARGIN - indent
    const sizeOf = (text: string): number =>
      Math.min(largest, room / estimateTextWidth(text, 1, weight, isData))
    const label = labels.find((text) => sizeOf(text) >= minFontSize) ?? labels.at(-1) ?? ''
    const size = Math.max(minFontSize, sizeOf(label))
    // Under a term, there is rarely room for more than the value.
    const brief = notation && sizeOf(label) < minFontSize ? label.slice(label.indexOf('=') + 1) : label
    const text = isData
      ? shortenWrite(shortenLongKey(brief, room + 0.5, size), room, size)
      : truncateText(label, room + 4, size)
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
    const [weight, x] = [isData ? WEIGHT.bold : WEIGHT.regular, box.x + (hasTwoLines ? 7 : 5)]
    const corner = { x, anchor: 'start', fill: termColor ?? 'i2' } as const
    const pair = isData ? wrapWrite(labels.at(-1) ?? '', box, minFontSize) : null
    if (pair !== null) {
      const lineY = (line: number): number => (line * 1.05 + BASELINE_EMS) * minFontSize
      const style = { ...corner, size: minFontSize, weight, mono: true, fill: 'i1' } as const
      return [
        termMark(termText, minFontSize, { ...corner, y: lineY(-1), weight: WEIGHT.regular }),
        textMark(`${id}:label`, pair[0], { ...style, y: lineY(0) }),
        textMark(`${id}:value`, pair[1], { ...style, y: lineY(1) }),
      ]
    }
    if (hasTwoLines)
      return [
        termMark(termText, minFontSize, {
          ...corner,
          y: box.y + minFontSize + Math.min(4, 0.06 * box.height),
          weight: WEIGHT.regular,
        }),
        labelMark(0, 0.6 * minFontSize, fontSize, weight),
      ]
    return [
      termMark(`t${term}`, minFontSize, { ...corner, y: BASELINE_EMS * minFontSize }),
      labelMark(measureTermIndent(term, minFontSize), 0, fontSize, weight),
    ]
  }
  const size = Math.min(
    Math.max(fontSize + 2, 0.36 * box.height),
    box.width / estimateTextWidth(`${term} `, 1, WEIGHT.bold),
  )
  if (size < minFontSize) return []
  return [
    termMark(String(term), size, { y: (hasLabel ? -0.19 * box.height : 0) + BASELINE_EMS * size }),
    ...(hasLabel ? [labelMark(0, 0.26 * box.height, minFontSize + 0.5, WEIGHT.regular)] : []),
  ]
}

/** Breaks `key=value` into two lines, if that keeps it whole in a cell where one line would not. Otherwise returns null. */
function wrapWrite(label: string, { width, height }: Box, size: number): readonly [string, string] | null {
  const fits = (text: string, margin: number): boolean =>
    estimateTextWidth(text, size, WEIGHT.bold, true) <= width - margin
  if (height < MIN_THREE_LINE_EMS * size || fits(label, LABEL_MARGIN)) return null
  const split = label.indexOf('=') + 1
  const lines = [label.slice(0, split), label.slice(split)] as const
  return lines.every((line) => fits(line, 1.5 * LABEL_MARGIN)) ? lines : null
}

/** Returns the pixels that the term takes from the label in a cell of one line. */
function measureTermIndent(term: number, fontSize: number): number {
  return estimateTextWidth(`t${term}`, fontSize, WEIGHT.bold) + 5
}

/** Returns the least width in pixels at which a cell of this `height` shows a term and a whole `label`. */
export function measureLabeledCell(
  label: string,
  term: number,
  height: number,
  minFontSize: number,
  isData: boolean,
): number {
  const indent = height >= MIN_TWO_LINE_EMS * minFontSize ? 0 : measureTermIndent(term, minFontSize)
  return (
    indent +
    estimateTextWidth(label, minFontSize, isData ? WEIGHT.bold : WEIGHT.regular, isData) +
    LABEL_MARGIN
  )
}

/** Cuts the start off a long key, where paths are alike, so that `key=value` shows its value in `room` pixels of monospace text. */
function shortenLongKey(label: string, room: number, size: number): string {
  const split = label.indexOf('=')
  if (split <= MAX_SHORT_KEY_LENGTH || truncateText(label, room, size, true) === label) return label
  const reverse = (text: string): string => Array.from(text).toReversed().join('')
  const value = truncateText(label.slice(split), 0.65 * room, size, true)
  const keyRoom = room - estimateTextWidth(value, size, WEIGHT.bold, true)
  return reverse(truncateText(reverse(label.slice(0, split)), keyRoom, size, true)) + value
}

/** Shortens `key=value` to `room` pixels of monospace text, at the key's expense first, since values tell writes apart. */
function shortenWrite(label: string, room: number, size: number): string {
  const whole = truncateText(label, room + 0.5, size, true)
  const split = label.indexOf('=')
  if (whole === label || split < 0) return whole
  const value = truncateText(label.slice(split), 0.7 * room, size, true)
  // A whole value says more than the stumps of both.
  const bare = label.slice(split + 1)
  if (value !== `=${bare}` && truncateText(bare, room, size, true) === bare) return bare
  return (
    truncateText(
      label.slice(0, split),
      room - estimateTextWidth(value, size, WEIGHT.bold, true),
      size,
      true,
    ) + value
  )
}
