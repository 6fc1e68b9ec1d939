import type { Lang } from '../../../../base/lang.ts'
import { entryLabel } from '../../../i18n/part.ts'
import type { EntryView } from '../../../../model/protocol/view/world.ts'

/** What a cell of the log says: all of it for the hint, and what fits between its term and its tick. */
export interface CellWords {
  readonly label: string
  readonly shown: string
}

/**
 * `onlyKey`: where all writes are of this key, their values say more than its name. `isRewritten`: another cell in sight gives its key another
 * value. Where none does, a whole key says more than its stump and a number: `bread`, not `bre…=1`.
 */
export function cellWords(
  entry: EntryView | undefined,
  letters: number,
  lang: Lang,
  onlyKey?: string | null,
  isRewritten = true,
): CellWords {
  if (entry === undefined) return { label: '…', shown: '…' }
  const label = entryLabel(entry, lang)
  if (entry.kind !== 'put' || lettersOf(label) <= letters) return { label, shown: cut(label, letters) }
  if (!isRewritten && /\d/.test(entry.value) && lettersOf(entry.key) <= letters)
    return { label, shown: entry.key }
  const shorten = entry.key === onlyKey ? valueFirst : bothBegin
  return { label, shown: shorten(entry.key, entry.value, letters) }
}

/** The keys to which these entries give more than one value. */
export function rewrittenKeys(entries: readonly EntryView[]): readonly string[] {
  const values = new Map(entries.map(({ key, value }) => [key, value]))
  return [...new Set(entries.filter(({ key, value }) => values.get(key) !== value).map(({ key }) => key))]
}

/** `registry/pods/web=running` in eleven letters: `reg…=runni…`. Neither the key nor the value hides the other. */
export function bothBegin(key: string, value: string, letters: number): string {
  const room = Math.max(4, letters - 1)
  const forValue = Math.max(2, Math.min(Math.ceil(room * 0.6), room - 2), room - lettersOf(key))
  const shown = cut(value, forValue)
  return `${cut(key, Math.max(2, room - lettersOf(shown)))}=${shown}`
}

/** `color=red` in six letters: `c…=red`, and in five `…=red`. */
function valueFirst(key: string, value: string, letters: number): string {
  const shown = cut(value, letters - 2)
  const room = letters - 1 - lettersOf(shown)
  return `${room === 1 && key.length > 1 ? '…' : cut(key, room)}=${shown}`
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
