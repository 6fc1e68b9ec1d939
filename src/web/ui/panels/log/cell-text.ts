import type { Lang } from '../../../../base/lang.ts'
import { formatEntryLabel } from '../../../i18n/format.ts'
import type { EntryView } from '../../../../model/protocol/view/world.ts'

/** Text of a log cell: the full `label` for the tooltip, and the shortened form that is `shown` in the cell. */
export interface LogCellText {
  readonly label: string
  readonly shown: string
}

/**
 * Builds the text of a log cell within `maxChars` characters.
 *
 * If all writes use `onlyKey`, the value gets priority over the key. `isRewritten` says that another visible cell gives
 * the key a different value. If none does, the full key is shown instead: `bread` rather than `bre…=1`.
 */
export function formatLogCell(
  entry: EntryView | undefined,
  maxChars: number,
  lang: Lang,
  onlyKey?: string | null,
  isRewritten = true,
): LogCellText {
  if (entry === undefined) return { label: '…', shown: '…' }
  const label = formatEntryLabel(entry, lang)
  if (entry.kind !== 'put' || textWidth(label) <= maxChars) return { label, shown: truncate(label, maxChars) }
  if (!isRewritten && /\d/.test(entry.value) && textWidth(entry.key) <= maxChars)
    return { label, shown: entry.key }
  const shorten = entry.key === onlyKey ? abbreviateFavoringValue : abbreviateKeyValue
  return { label, shown: shorten(entry.key, entry.value, maxChars) }
}

/** Returns the keys that these entries set to more than one value. */
export function findKeysWithMultipleValues(entries: readonly EntryView[]): readonly string[] {
  const values = new Map(entries.map(({ key, value }) => [key, value]))
  return [...new Set(entries.filter(({ key, value }) => values.get(key) !== value).map(({ key }) => key))]
}

/**
 * Shortens `key=value` so that the start of both stays visible: `registry/pods/web=running` in 11 characters is
 * `reg…=runni…`.
 */
export function abbreviateKeyValue(key: string, value: string, maxChars: number): string {
  const room = Math.max(4, maxChars - 1)
  const forValue = Math.max(2, Math.min(Math.ceil(room * 0.6), room - 2), room - textWidth(key))
  const shown = truncate(value, forValue)
  const text = `${truncate(key, Math.max(2, room - textWidth(shown)))}=${shown}`
  // Even one CJK character on each side may be too wide, and then the ellipses have to go.
  const shorter = text.replace('…=', '=')
  return [text, shorter].find((one) => textWidth(one) <= room + 1) ?? shorter.replace(/…$/, '')
}

/** Shortens `key=value`, favoring the value: `color=red` is `c…=red` in six characters, and `…=red` in five. */
function abbreviateFavoringValue(key: string, value: string, maxChars: number): string {
  const shown = truncate(value, maxChars - 2)
  const room = maxChars - 1 - textWidth(shown)
  return `${room === 1 && key.length > 1 ? '…' : truncate(key, room)}=${shown}`
}

function truncate(text: string, maxChars: number): string {
  if (textWidth(text) <= maxChars) return text
  let begin = ''
  for (const letter of text) {
    if (begin !== '' && textWidth(begin + letter) > maxChars - 1) break
    begin += letter
  }
  return `${begin}…`
}

/** Returns the width of a text in characters, counting a CJK character as two. */
function textWidth(text: string): number {
  return Array.from(text).reduce((sum, letter) => sum + (letter > '\u2e7f' ? 2 : 1), 0)
}

/** Width of a character in pixels. Narrow columns use tighter spacing. */
const CHAR_WIDTH = { wide: 7.77, narrow: 7.28 }
/** Pixels of a cell that are not available for text: padding, the term and, in wide columns, the check mark. */
const CELL_CHROME_WIDTH = { wide: 38, narrow: 18 }
const WIDE_COLUMN_MIN_WIDTH = 90
const DIGIT_WIDTH = 6

/**
 * Returns how many characters fit in a log cell, given the column width and the digits in the term. Returns Infinity
 * before the column is measured.
 */
export function maxLogCellChars(columnWidth: number, digits: number): number {
  if (columnWidth === 0) return Infinity
  const width = columnWidth < WIDE_COLUMN_MIN_WIDTH ? 'narrow' : 'wide'
  const room = columnWidth - CELL_CHROME_WIDTH[width] - (width === 'wide' ? DIGIT_WIDTH * (digits - 1) : 0)
  return Math.max(3, Math.floor(room / CHAR_WIDTH[width]))
}
