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
import { hatchMark } from '../shared/log-cell.ts'
import { elide } from './piece-marks.ts'

/** The opacity of a row or a revision that a read passes by. */
export const DIMMED_OPACITY = 0.35
/** The characters that a line must have room for before it is large, and before the key and the value share it. */
const [LARGE_LINE_CHARS, SHARED_LINE_CHARS] = [7, 11]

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

/** Draws a row with as much of its revision, key and value as fits. `minFontSize` is in pixels. */
export function dbRowMarks(id: string, row: DbRow, minFontSize: number): readonly Mark[] {
  const { box, hue, hatch, dim = 0, highlight = 0, isDoomed = false, item } = row
  const d = boxPath(box, Math.min(RADIUS.large, box.width / 6))
  const fill = isDoomed ? 0 : (1 - hatch) * lerp(1, DIMMED_OPACITY, dim)
  const isLarge = box.height >= 5 * minFontSize && fits(LARGE_LINE_CHARS, box, minFontSize + 3)
  const [size, isPale] = [minFontSize + (isLarge ? 3 : 0), dim > 0.5 || isDoomed]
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
      textMark(`${id}:${i}`, truncateText(line, box.width, i === 0 ? minFontSize : size, true), {
        y: (i - (lines.length - 1) / 2) * leading + BASELINE_EMS * size,
        size: i === 0 ? minFontSize : size,
        mono: true,
        weight: i === lines.length - 1 && !isPale ? WEIGHT.bold : WEIGHT.regular,
        fill: isPale ? 'i3' : 'i1',
      }),
    ),
  ]
}

function fits(chars: number, { width }: Box, size: number): boolean {
  return chars * MONO_CHAR_EMS * size <= width
}

/** Returns a row's lines of text. A low row gives up its key, which its color still shows. */
function listLines({ box, content }: DbRow, size: number): readonly string[] {
  if (content === null) return []
  const { revision, key } = content
  // Large sample values are padded with dots, which the ellipsis can stand for.
  const [value, room] = [
    content.value?.replace(/(?<!\.)\.+…$/, '…') ?? '×',
    Math.floor(box.height / (size + 2)),
  ]
  const pair = `${key}${content.value === null ? ' ' : '='}${value}`
  const isShared =
    fits(SHARED_LINE_CHARS, box, size) && estimateTextWidth(pair, size, WEIGHT.bold, true) < box.width
  if (room < 2)
    return [
      fits(Math.max(6, revision.length + 3), box, size) ? `${revision} ${isShared ? pair : value}` : revision,
    ]
  // Log entries have numbers too, so say which kind this is.
  const title = fits(Math.max(7, revision.length + 5), box, size) ? `rev ${revision}` : revision
  if (isShared) return [title, pair]
  if (!fits(4, box, size)) return [title]
  return room < 3 ? [title, value] : [title, content.isObject ? key : elide(key, box.width, size), value]
}
