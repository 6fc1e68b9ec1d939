import { err, ok, type Result } from '../../base/result.ts'
import { isValidMemberName } from '../input/member-name.ts'
import type { Name } from '../name.ts'
import { parseSpreadsheet } from './spreadsheet.ts'

/** The logs of some Raft servers, as Figure 7 of the paper draws them. It has 1 to `MAX_ROWS` rows with distinct names. */
export type LogTable = readonly LogRow[]

export interface LogRow {
  readonly name: string
  /** The term of each entry, from index 1. The terms need not be ones that Raft can produce. */
  readonly terms: readonly number[]
  readonly isDown: boolean
  /** At least the row's highest term. The default is the highest term of any entry in the table. */
  readonly currentTerm?: number
  /** At most the row's length. The default is 0. */
  readonly commitIndex?: number
}

export const MAX_ROWS = 9
export const MAX_ENTRIES = 50
export const MAX_TERM = 999
export const MAX_NAME_LENGTH = 12

/** Why a text is not a table. `row` counts from 1, and only servers. `name` is the row's name, if it has a valid one. */
export type LogTableError =
  | { readonly why: 'empty' }
  | ({ readonly row: number; readonly name: string | null } & (
      | { readonly why: 'no-colon' | 'header-or-server' | 'same-name' | 'too-many-rows' | 'too-many-entries' }
      | { readonly why: 'bad-name' | 'bad-option' | 'bad-term'; readonly text: string }
      | { readonly why: 'term-too-low' | 'commit-too-high'; readonly limit: number }
    ))

/**
 * Parses a table with rows such as `a: 1 1 2`, `b:` and `c (down, term 8, commit 1): 1 1`. Rows are separated by newlines
 * or semicolons, and terms by spaces or commas. `#` starts a comment. If a first row of indexes starts above 1, every log
 * gets the earlier entries in term 1, which changes no comparison between the logs. Markdown tables and a spreadsheet's
 * cells are read too.
 */
export function parseLogTable(text: string): Result<LogTable, LogTableError> {
  const { lines, omitted, mayHaveHeader } = toPlainLogTable(text)
  if (mayHaveHeader === true)
    return err({ why: 'header-or-server', row: 1, name: /^\w{1,20}/.exec(lines[0] ?? '')?.[0] ?? null })
  const rows: LogRow[] = []
  for (const [i, line] of lines.entries()) {
    const parsed = parseRow(line, i + 1, omitted)
    if (!parsed.ok) return parsed
    const where = { row: i + 1, name: parsed.value.name }
    if (i === MAX_ROWS) return err({ ...where, why: 'too-many-rows' })
    if (rows.some(({ name }) => name === where.name)) return err({ ...where, why: 'same-name' })
    rows.push(parsed.value)
  }
  return rows.length === 0 ? err({ why: 'empty' }) : ok(rows)
}

function parseRow(line: string, row: number, omitted: number): Result<LogRow, LogTableError> {
  const colon = line.indexOf(':')
  if (colon < 0) return err({ why: 'no-colon', row, name: null })
  const head = line.slice(0, colon).trim()
  const [, name, options = ''] = /^(\w+)\s*(?:\(([^()]*)\))?$/.exec(head) ?? []
  if (name === undefined || name.length > MAX_NAME_LENGTH)
    return err({ why: 'bad-name', row, name: null, text: head.slice(0, 20) })
  const where = { row, name }
  const words = line.slice(colon + 1).match(/[^\s,]+/g) ?? []
  const bad = words.find((word) => !/^\d+$/.test(word) || Number(word) < 1 || Number(word) > MAX_TERM)
  if (bad !== undefined) return err({ ...where, why: 'bad-term', text: bad.slice(0, 20) })
  if (omitted + words.length > MAX_ENTRIES) return err({ ...where, why: 'too-many-entries' })
  let parsed: LogRow = {
    name,
    terms: [...Array<number>(omitted).fill(1), ...words.map(Number)],
    isDown: false,
  }
  for (const option of options.split(',').map((part) => part.trim())) {
    const [, key, value] = /^(term|commit)\s*(?:=\s*)?(\d{1,3})$/.exec(option) ?? []
    if (/^(down|crashed|dead|offline|stopped)$/i.test(option)) parsed = { ...parsed, isDown: true }
    else if (key !== undefined)
      parsed = { ...parsed, [key === 'term' ? 'currentTerm' : 'commitIndex']: Number(value) }
    else if (option !== '') return err({ ...where, why: 'bad-option', text: option.slice(0, 20) })
  }
  const { terms, currentTerm = Infinity, commitIndex = 0 } = parsed
  if (currentTerm < Math.max(...terms))
    return err({ ...where, why: 'term-too-low', limit: Math.max(...terms) })
  return commitIndex > terms.length
    ? err({ ...where, why: 'commit-too-high', limit: terms.length })
    : ok(parsed)
}

/** Returns a text that `parseLogTable` reads back. With `;` as the separator it has no spaces, for URLs and scripts. */
export function formatLogTable(table: LogTable, separator: '\n' | '; ' | ';' = '\n'): string {
  const space = separator === ';' ? '' : ' '
  return table
    .map(({ name, terms, isDown, currentTerm, commitIndex }) => {
      const options = [
        ...(isDown ? ['down'] : []),
        ...(currentTerm === undefined ? [] : [`term${space}${currentTerm}`]),
        ...(commitIndex === undefined ? [] : [`commit${space}${commitIndex}`]),
      ]
      const head = options.length === 0 ? name : `${name}${space}(${options.join(`,${space}`)})`
      return `${head}:${space}${terms.join(space || ',')}`.trimEnd()
    })
    .join(separator)
}

/** Returns the error as one English sentence that names the row. */
export function formatLogTableError(error: LogTableError): string {
  if (error.why === 'empty') return 'The table is empty: write one row per server, such as "a: 1 1 2".'
  const row = `Row ${error.row}${error.name === null ? '' : ` (${error.name})`}`
  switch (error.why) {
    case 'no-colon':
      return `${row} needs a name and a colon before its terms, such as "a: 1 1 2".`
    case 'header-or-server':
      return `${row} could be a header or a server: in a header, empty the first cell and number the others 1, 2, 3, or else put a colon after the server's name.`
    case 'bad-name':
      return `${row} starts with "${error.text}", but a name has 1 to ${MAX_NAME_LENGTH} letters or digits.`
    case 'same-name':
      return `${row} has the same name as an earlier row.`
    case 'too-many-rows':
      return `${row} is one too many: a table has at most ${MAX_ROWS} servers.`
    case 'too-many-entries':
      return `${row} has more than ${MAX_ENTRIES} entries.`
    case 'bad-term':
      return `${row} has "${error.text}", but a term is a whole number from 1 to ${MAX_TERM}.`
    case 'bad-option':
      return `${row} has the option "${error.text}", but the options are "down", "term N" and "commit N".`
    case 'term-too-low':
      return `${row} has an entry of term ${error.limit}, so its current term cannot be lower.`
    case 'commit-too-high':
      return `${row} cannot have a commit index above ${error.limit}, where its log ends.`
  }
}

/** Returns the `currentTerm` that a server starts with. */
export function currentTermOf(table: LogTable, row: LogRow): number {
  return row.currentTerm ?? Math.max(0, ...table.flatMap(({ terms }) => terms))
}

/** Returns how many entries at the start of two logs have the same terms. */
export function commonPrefixLength(a: readonly number[], b: readonly number[]): number {
  const differs = a.findIndex((term, i) => term !== b[i])
  return differs < 0 ? a.length : differs
}

/** Returns a follower's log after it has accepted `prefix` of a leader's. Only a conflict truncates it (paper §5.3). */
export function logAfterAppend(log: readonly number[], prefix: readonly number[]): readonly number[] {
  return commonPrefixLength(prefix, log) === prefix.length ? log : prefix
}

/** Compares two logs by last term and then by length. Positive if `a` is more up to date (paper §5.4.1). */
export function compareLogs(a: readonly number[], b: readonly number[]): number {
  return (a.at(-1) ?? 0) - (b.at(-1) ?? 0) || a.length - b.length
}

/** Returns the size of a majority of all servers, running or not. */
export function majorityOf(table: LogTable): number {
  return Math.floor(table.length / 2) + 1
}

/** The text of a table of logs, without the decorations that lecture notes add. */
export interface PlainLogTable {
  /** One line per server, such as `a: 1 1 2`. */
  readonly lines: readonly string[]
  /** The number of entries before the first column, which is 0 unless a row of indexes starts above 1. */
  readonly omitted: number
  /** Whether the first line is a spreadsheet's row that could also be its header. */
  readonly mayHaveHeader?: boolean
}

/** Matches bullets, list numbers and quote marks at the start of a line. */
const LIST_MARKERS = /^(?:[\s>]|[-*+•◦·–]|\d+[.)]\s)+/
/** Matches a line without content: a code fence, or a rule such as `|---|:-:|`. */
const RULE = /^(?:```.*|[-=+|:\s]*)$/
/** Matches the rule under the header of a Markdown table. */
const HEADER_RULE = /^\|?[\s:]*-+[\s:]*\|[-|:\s]*$/
/** Matches a row of numbers that has no name, or a name that means "index". */
const INDEX_ROW = /^(?:(?:log )?(?:index(?:es)?|indices|idx|slot)|#)?[\s,:]*(\d[\d\s,]*)$/i

/** Converts notes or a spreadsheet's cells to one line per server. Only a text with a row that lacks its colon can be a spreadsheet. */
export function toPlainLogTable(text: string): PlainLogTable {
  const normalized = text.normalize('NFKC')
  const notes = removeDecorations(normalized)
  const sheet = notes.lines.every((line) => line.includes(':')) ? null : parseSpreadsheet(normalized)
  if (sheet === null) return notes
  const { rows, firstIndex } = sheet
  return { lines: rows.map(joinCells), omitted: (firstIndex ?? 1) - 1, mayHaveHeader: firstIndex === null }
}

/** Removes comments, blank lines, Markdown list and table syntax, and a first row of consecutive indexes. */
function removeDecorations(text: string): PlainLogTable {
  const lines = text
    .replace(/#(?! *\|).*/g, '')
    .split(/[\n;]/)
    // A table's header holds the indexes, whatever its first cell says.
    .map((line, i, all) =>
      HEADER_RULE.test(all[i + 1]?.trim() ?? '') ? line.replace(/^\s*\|?[^|]*/, '| index ') : line,
    )
    .map((line) => line.replace(LIST_MARKERS, ''))
    .filter((line) => !RULE.test(line))
    .map((line) => convertMarkdownRow(line.replace(/[*`]/g, '').replace(/[[\]]/g, ' ')).trim())
  const indexes = (INDEX_ROW.exec(lines[0] ?? '')?.[1]?.match(/\d+/g) ?? []).map(Number)
  const [first = 0] = indexes
  const hasIndexRow = lines.length > 1 && first >= 1 && indexes.every((index, i) => index === first + i)
  return hasIndexRow ? { lines: lines.slice(1), omitted: first - 1 } : { lines, omitted: 0 }
}

/** Converts `| a | 1 | 2 |` to `a: 1 2`. */
function convertMarkdownRow(line: string): string {
  if (!line.includes('|')) return line
  return joinCells(
    line
      .replace(/^\|/, '')
      .split('|')
      .map((cell) => cell.trim()),
  )
}

/** Joins a name and its terms to `a: 1 2`. An empty cell before a term becomes `_`, which the parser rejects. */
function joinCells([name = '', ...cells]: readonly string[]): string {
  const terms = cells.slice(0, cells.findLastIndex((cell) => cell !== '') + 1)
  return [name.includes(':') ? name : `${name}:`, ...terms.map((cell) => cell || '_')].join(' ')
}

/**
 * Returns the member name for each row. A row keeps its name, even `leader`, unless that starts with a digit or an
 * underscore, is a client's, or is another word of lab script. It then gets the prefix `s`.
 */
export function memberNamesOf(table: LogTable): readonly Name[] {
  const taken = new Set(table.map(({ name }) => name))
  return table.map(({ name }) => {
    if (/^[a-z]/i.test(name) && (name === 'leader' || isValidMemberName(name))) return name
    let renamed = `s${name}`
    while (taken.has(renamed)) renamed = `s${renamed}`
    taken.add(renamed)
    return renamed
  })
}

/** Returns the write that stands for an entry of a table. Its value names the term, so that the stage shows it. */
export function entryOfTerm(term: number): { readonly key: string; readonly value: string } {
  return { key: 'x', value: `t${term}` }
}
