import type { Lang } from '../../../base/lang.ts'
import { entryLabel } from '../../../i18n/part.ts'
import type { EntryView } from '../../../protocol/view/world.ts'

/** What a cell of the log says: all of it for the hint, and what fits between its term and its tick. */
export interface CellWords {
  readonly label: string
  readonly shown: string
}

/** `onlyKey`: where all writes are of this key, their values say more than its name. */
export function cellWords(
  entry: EntryView | undefined,
  letters: number,
  lang: Lang,
  onlyKey?: string | null,
): CellWords {
  if (entry === undefined) return { label: '…', shown: '…' }
  const label = entryLabel(entry, lang)
  if (entry.kind !== 'put' || lettersOf(label) <= letters) return { label, shown: cut(label, letters) }
  return { label, shown: wholeWord(entry.key, entry.value, letters, entry.key === onlyKey) }
}

/**
 * Of a write that has no room: one whole word says more than two stumps. `color=blue` becomes `…=blue`, and `bread=1`, whose value says
 * little, `bread`. Only where neither fits is a word cut, at its end.
 */
function wholeWord(key: string, value: string, letters: number, isOnlyKey: boolean): string {
  const [byKey, byValue] = [[`${key}=…`, key], value === '' ? [] : [`…=${value}`, value]]
  // A number alone would be taken for a term or an index.
  const inOrder = /\d/.test(value)
    ? [...(isOnlyKey ? byValue.slice(0, 1) : []), ...byKey]
    : [...byValue, ...(isOnlyKey && value !== '' ? [] : byKey)]
  return (
    inOrder.find((words) => lettersOf(words) <= letters) ??
    cut(isOnlyKey && value !== '' ? value : key, letters)
  )
}

function cut(text: string, letters: number): string {
  if (lettersOf(text) <= letters) return text
  let begin = ''
  for (const letter of text) {
    if (begin !== '' && lettersOf(begin + letter) > letters - 1) break
    begin += letter
  }
  return `${begin}…`
}

/** A letter of Han is as wide as two. */
function lettersOf(text: string): number {
  return Array.from(text).reduce((sum, letter) => sum + (letter > '\u2e7f' ? 2 : 1), 0)
}

/** In a narrow column letters stand closer. */
const LETTER = { wide: 7.77, narrow: 7.28 }
/** What stands beside the words: edges, the term, and a tick where the column has room for one. */
const BESIDE = { wide: 38, narrow: 18 }
const WIDE = 90
const DIGIT = 6

/** Letters that fit into a cell of a column so wide, whose terms have so many digits; all of them while it was not measured. */
export function lettersIn(columnWidth: number, digits: number): number {
  if (columnWidth === 0) return Infinity
  const width = columnWidth < WIDE ? 'narrow' : 'wide'
  const room = columnWidth - BESIDE[width] - (width === 'wide' ? DIGIT * (digits - 1) : 0)
  return Math.max(3, Math.floor(room / LETTER[width]))
}
