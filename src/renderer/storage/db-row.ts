/** The one drawing of a row of the db, below the key index and in the B+tree's leaves. */
import { boxPath, lerp, type Box } from '../graphics/geometry.ts'
import {
  shapeMark,
  termFillColor,
  termLineColor,
  textMark,
  type Mark,
  type MarkItem,
} from '../graphics/mark.ts'
import { DASH, RADIUS, STROKE, WEIGHT } from '../graphics/measures.ts'
import { BASELINE_EMS, estimateTextWidth, MONO_CHAR_EMS, truncateText } from '../graphics/text-width.ts'
import { TEXT_MARGIN, type PanelFontSizes } from '../layout/close-up-layout.ts'
import { hatchMark } from '../shared/log-cell.ts'
import { elide } from './piece-marks.ts'

/** The opacity of a row or a revision that a read passes by. */
export const DIMMED_OPACITY = 0.35
/** The characters that a line must have room for before it has a value, and before the key shares it. */
const [MIN_VALUE_CHARS, SHARED_LINE_CHARS] = [3, 9]

interface DbRow {
  /** A box around the origin. */
  readonly box: Box
  /** `revision` is as it is written, and a null `value` is a tombstone. Null leaves the row without text. */
  readonly content: {
    readonly revision: string
    readonly key: string
    readonly value: string | null
    readonly isObject?: true
  } | null
  readonly hue: number
  /** From 0 to 1: how far it is only in the open transaction, recedes, and is outlined. */
  readonly hatch: number
  readonly dim?: number
  readonly highlight?: number
  /** Whether it is about to be deleted. */
  readonly isDoomed?: boolean
  readonly item: MarkItem | undefined
}

/** Draws a row with as much of its revision, key and value as fits. */
export function dbRowMarks(id: string, row: DbRow, { small, body }: PanelFontSizes): readonly Mark[] {
  const { box, hue, hatch, dim = 0, highlight = 0, isDoomed = false, item } = row
  const d = boxPath(box, Math.min(RADIUS.large, box.width / 6))
  const fill = isDoomed ? 0 : (1 - hatch) * lerp(1, DIMMED_OPACITY, dim)
  const isLarge = box.height >= 3.5 * body && countChars(box, body) >= SHARED_LINE_CHARS
  const [size, isPale] = [isLarge ? body : small, dim > 0.5 || isDoomed]
  const lines = listLines(row, size)
  const leading = Math.min(1.6 * size, (box.height - 4) / lines.length)
  return [
    shapeMark(id, d, {
      fill: 'bg0',
      stroke: isDoomed || hatch > 0.5 ? termLineColor(hue) : null,
      dash: isDoomed ? DASH.regular : [],
      item,
    }),
    ...(fill > 0 ? [shapeMark(`${id}:fill`, d, { fill: termFillColor(hue), opacity: fill })] : []),
    ...(hatch > 0 ? [hatchMark(id, box, termLineColor(hue), hatch)] : []),
    ...(highlight > 0
      ? [shapeMark(`${id}:highlight`, d, { stroke: 'i1', width: STROKE.highlight, opacity: highlight })]
      : []),
    ...lines.map((line, i) =>
      textMark(`${id}:${i}`, line, {
        y: (i - (lines.length - 1) / 2) * leading + BASELINE_EMS * size,
        size: i === 0 ? small : size,
        mono: true,
        weight: i === lines.length - 1 && !isPale ? WEIGHT.bold : WEIGHT.regular,
        fill: isPale ? 'i3' : 'i1',
      }),
    ),
  ]
}

/** Returns how many monospace characters of a size fit between a box's margins. */
function countChars({ width }: Box, size: number): number {
  return Math.floor((width - 2 * TEXT_MARGIN) / (MONO_CHAR_EMS * size))
}

/** Returns a row's lines of text. A low row gives up its key, which its color still shows, and a narrow one all but its revision. */
function listLines({ box, content }: DbRow, size: number): readonly string[] {
  if (content === null) return []
  const { revision, key } = content
  const [width, chars] = [box.width - 2 * TEXT_MARGIN, countChars(box, size)]
  const room = Math.floor((box.height - 2) / (size + 1))
  if (room < 1 || chars < revision.length) return []
  // Large sample values are padded with dots, which the ellipsis can stand for.
  const value = content.value?.replace(/(?<!\.)\.+…$/, '…') ?? '×'
  const pair = `${key}${content.value === null ? ' ' : '='}${value}`
  const fits = (text: string): boolean => estimateTextWidth(text, size, WEIGHT.bold, true) <= width
  const shorten = (text: string): string => truncateText(text, width, size, true)
  if (room < 2) {
    const hasValue = chars >= revision.length + 1 + MIN_VALUE_CHARS
    return [[`${revision} ${pair}`].find(fits) ?? (hasValue ? shorten(`${revision} ${value}`) : revision)]
  }
  // Log entries have numbers too, so say which kind this is.
  const title = chars >= Math.max(6, revision.length + 4) ? `rev ${revision}` : revision
  if (chars >= SHARED_LINE_CHARS && fits(pair)) return [title, pair]
  if (chars < MIN_VALUE_CHARS) return [title]
  const name = content.isObject ? shorten(key) : elide(key, width, size)
  return room < 3 ? [title, shorten(value)] : [title, name, shorten(value)]
}
