import type { EntryLabelFields } from '../../../i18n/phrases.ts'
import type { Box } from '../../graphics/geometry.ts'
import { textMark, type Mark } from '../../graphics/mark.ts'
import { WEIGHT } from '../../graphics/measures.ts'
import { BASELINE_EMS, estimateTextWidth, truncateText } from '../../graphics/text-width.ts'
import { TEXT_MARGIN, type PanelFontSizes } from '../../layout/close-up-layout.ts'
import { entryLines, isWriteEntry } from '../../shared/entry-text.ts'
import type { PictureTexts } from '../../shared/input.ts'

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
    return { ...describeInWords(title, '…'), ...(count > 1 && { label: t('entries', { n: count }) }) }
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

/** The pixels between two lines of a cell, at most and at least. */
const LINE_GAP = { most: 9, least: 2 }

/** From this size in pixels, a cell has a write's key and value on two lines, as large as the title. */
const LARGE_CELL = { width: 84, height: 78 }

/** Draws as much of a cell's text as fits, around the origin. A faint cell's contents are not bold. */
export function walCellTextMarks(
  id: string,
  { width, height }: Pick<Box, 'width' | 'height'>,
  { title, label, lines, brief, isData }: WalCellText,
  font: PanelFontSizes,
  { isFaint = false, isLarge = false } = {},
): readonly Mark[] {
  const room = width - 2 * TEXT_MARGIN
  const fits = (text: string, size: number, mono: boolean): boolean =>
    estimateTextWidth(text, size, WEIGHT.regular, mono) <= room + 0.01
  const heading = [title, `…${title.split(/[–…]/).at(-1) ?? ''}`].find((text) =>
    fits(text, font.small, false),
  )
  if (heading === undefined) return []
  const countLines = (size: number): number =>
    Math.floor((height - font.small - LINE_GAP.least) / (size + LINE_GAP.least))
  const sizes = (isData ? [font.body, font.small] : [font.small]).filter((size) => countLines(size) > 0)
  // A second line comes before smaller text, so that neighbors look alike.
  const forms = [
    ...(isLarge && isData && width >= LARGE_CELL.width && height >= LARGE_CELL.height
      ? [{ size: font.title, texts: lines }]
      : []),
    ...sizes.flatMap((size) =>
      [[label], lines].filter((texts) => texts.length <= countLines(size)).map((texts) => ({ size, texts })),
    ),
    ...sizes.filter((size) => lines.length > countLines(size)).map((size) => ({ size, texts: [brief] })),
  ]
  const { size, texts } = forms.find((form) => form.texts.every((text) => fits(text, form.size, isData))) ??
    forms.at(-1) ?? { size: font.small, texts: [] }
  const leading = Math.min(size + LINE_GAP.most - 2 * texts.length, (height - 2) / (texts.length + 1))
  const y = (line: number): number => (line - texts.length / 2) * leading + BASELINE_EMS * size
  return [
    textMark(`${id}:index`, heading, { y: y(0), size: font.small, fill: 'i2' }),
    ...texts.map((text, i) =>
      textMark(`${id}:line:${i}`, truncateText(text, room + 0.01, size, isData), {
        y: y(i + 1),
        size,
        mono: isData,
        weight: isData && !isFaint ? WEIGHT.bold : WEIGHT.regular,
        fill: isData && !isFaint ? 'i1' : 'i2',
      }),
    ),
  ]
}
