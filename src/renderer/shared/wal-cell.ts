import type { EntryLabelFields } from '../../i18n/phrases.ts'
import type { Box } from '../graphics/geometry.ts'
import { textMark, type Mark } from '../graphics/mark.ts'
import { WEIGHT } from '../graphics/measures.ts'
import { BASELINE_EMS, estimateTextWidth, truncateText } from '../graphics/text-width.ts'
import { entryLines, isWriteEntry } from './entry-text.ts'
import type { PictureTexts } from './input.ts'

/** The text of a cell in a WAL file: its index or range, and what it holds. */
export interface WalCellText {
  readonly title: string
  /** The contents on one line, and broken into at most two. `brief` is for a single line that has no room for `label`. */
  readonly label: string
  readonly lines: readonly string[]
  readonly brief: string
  /** Whether the contents are a client's, such as `pet=cat`, rather than a description. */
  readonly isData: boolean
}

/** One entry with its contents, or a fold of `count` entries. */
interface CellEntries {
  readonly firstIndex: number
  readonly index: number
  readonly count: number
  readonly entry?: EntryLabelFields | undefined
}

export function describeEntries(
  { firstIndex, index, count, entry }: CellEntries,
  t: PictureTexts,
): WalCellText {
  // A fold with a gap or with overwritten entries is no range.
  const title =
    count === 1 ? String(index) : count === index - firstIndex + 1 ? `${firstIndex}–${index}` : `…${index}`
  if (entry === undefined)
    return {
      title,
      label: count > 1 ? t('entries', { n: count }) : '…',
      lines: ['…'],
      brief: '…',
      isData: false,
    }
  // Keys that are paths differ at their ends.
  const lines =
    entry.kind === 'put'
      ? [`${entry.key.replace(/^.{6,}\/(?=.)/, '…/')}=`, entry.value]
      : entryLines(entry, t)
  const brief = entry.kind === 'put' ? entry.value : (lines[0] ?? '')
  return { title, label: t('entry', entry), lines, brief, isData: isWriteEntry(entry) }
}

export function describeInWords(title: string, label: string): WalCellText {
  const lines = label.split(/ (?=\S+$)/)
  return { title, label, lines, brief: lines.at(-1) ?? '', isData: false }
}

const MAX_FONT_SIZE = 21
/** A cell's text is as large as lets this many characters fit its width. */
const USUAL_LENGTH = 6

/** Draws as much of a cell's text as fits, around the origin. */
export function walCellTextMarks(
  id: string,
  { width, height }: Pick<Box, 'width' | 'height'>,
  { title, label, lines, brief, isData }: WalCellText,
  minFontSize: number,
  isFaint = false,
): readonly Mark[] {
  // Words keep clear of a fold's edges.
  const room = width - (isData ? 3 : 12)
  const maxLines = Math.floor(height / (minFontSize + 2))
  const fits = (text: string, size: number): boolean =>
    estimateTextWidth(text, size, WEIGHT.regular, isData) <= room
  // Writes break after their keys wherever there is room, so that neighbors look alike.
  const isOneLine = fits(label, minFontSize) && (!isData || maxLines < 3)
  const contents = maxLines < 2 ? [] : isOneLine ? [label] : maxLines < 3 ? [brief] : lines
  const largest = Math.min(MAX_FONT_SIZE, height / 4, width / (0.7 * USUAL_LENGTH))
  const sizes = isData ? [largest, 0.8 * largest] : [0.8 * largest]
  const size = Math.max(minFontSize, sizes.find((one) => contents.every((text) => fits(text, one))) ?? 0)
  const heading =
    estimateTextWidth(title, minFontSize) < width ? title : `…${/\d{1,5}$/.exec(title)?.[0] ?? ''}`
  const leading = Math.min(1.3 * size, (height - 2) / (contents.length + 1))
  const y = (line: number): number => (line - contents.length / 2) * leading + BASELINE_EMS * size
  return [
    textMark(`${id}:index`, heading, {
      y: y(0),
      size: fits(title, largest) ? Math.max(minFontSize, 0.85 * largest) : minFontSize,
      fill: 'i2',
    }),
    ...contents.map((text, i) =>
      textMark(`${id}:line:${i}`, truncateText(text, width - 3, size, isData), {
        y: y(i + 1),
        size,
        mono: isData,
        weight: isData && !isFaint ? WEIGHT.bold : WEIGHT.regular,
        fill: isData && !isFaint ? 'i1' : 'i2',
      }),
    ),
  ]
}
