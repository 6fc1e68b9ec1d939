import type { Box } from '../graphics/geometry.ts'
import { textMark, type Mark } from '../graphics/mark.ts'
import { WEIGHT } from '../graphics/measures.ts'
import { BASELINE_EMS, estimateTextWidth, truncateText } from '../graphics/text-width.ts'

/** The text of a cell in a WAL file: its index or range, and what it holds. */
export interface WalCellText {
  readonly title: string
  /** The contents on one line, and broken into at most two. Where only one of those fits, it is the last. */
  readonly label: string
  readonly lines: readonly string[]
  /** Whether the contents are a client's, such as `pet=cat`, rather than a description. */
  readonly isData: boolean
}

const MAX_FONT_SIZE = 17
/** A cell's text is as large as lets this many characters fit its width. */
const USUAL_LENGTH = 6

/** Draws as much of a cell's text as fits, around the origin. */
export function walCellTextMarks(
  id: string,
  { width, height }: Pick<Box, 'width' | 'height'>,
  { title, label, lines, isData }: WalCellText,
  minFontSize: number,
  isFaint = false,
): readonly Mark[] {
  const room = width - 3
  const maxLines = Math.floor(height / (minFontSize + 2))
  const fits = (text: string, size: number): boolean =>
    estimateTextWidth(text, size, WEIGHT.regular, isData) <= room
  const contents =
    maxLines < 2 ? [] : maxLines > 2 ? lines : fits(label, minFontSize) ? [label] : lines.slice(-1)
  const largest = Math.min(MAX_FONT_SIZE, height / 4, width / (0.7 * USUAL_LENGTH))
  const size =
    isData && contents.every((text) => fits(text, largest)) ? Math.max(minFontSize, largest) : minFontSize
  const leading = Math.min(1.3 * size, (height - 2) / (contents.length + 1))
  const y = (line: number): number => (line - contents.length / 2) * leading + BASELINE_EMS * size
  return [
    textMark(`${id}:index`, title, { y: y(0), size: Math.max(minFontSize, largest - 2), fill: 'i2' }),
    ...contents.map((text, i) =>
      textMark(`${id}:line:${i}`, truncateText(text, room, size, isData), {
        y: y(i + 1),
        size,
        mono: isData,
        weight: isData && !isFaint ? WEIGHT.bold : WEIGHT.regular,
        fill: isData && !isFaint ? 'i1' : 'i2',
      }),
    ),
  ]
}
