/** Parses the text in which a teacher has collected a class's submission links. */
import { dsvFormat } from 'd3-dsv'

import { parseHashParams } from '../../../base/hash-params.ts'
import { err, ok, type Result } from '../../../base/result.ts'
import { shorten } from '../../../base/text.ts'
import {
  cleanName,
  findNameColumns,
  hasTimestamp,
  isNameCell,
  isProse,
  looksLikeName,
  parseMailSender,
} from './student-names.ts'
import { findLinks, findWrappedPieces, separateLinks } from './submission-links.ts'

export const CLASS_LIST_LIMITS = { megabytes: 20, lines: 100_000, rows: 5000 } as const
export const MAX_CLASS_LIST_BYTES = CLASS_LIST_LIMITS.megabytes * 2 ** 20

export type ClassListLimit = keyof typeof CLASS_LIST_LIMITS

/** A future row of the grades: a link, or a student without one. */
export interface ClassListEntry {
  /** Counts from 1. */
  readonly line: number
  /** The name that the list gives, or else the one in the link. May be empty. */
  readonly name: string
  readonly link: string
  /** Why there is nothing to grade: the line has no link, or the link's recording was split off from it. */
  readonly fault: 'no-link' | 'split-link' | null
}

export interface SkippedLine {
  readonly line: number
  readonly text: string
}

/** Every line with text is part of an entry, or else skipped. */
export interface ClassList {
  readonly entries: readonly ClassListEntry[]
  /** Titles, headers and a conversation's other lines. They have no link, and must be shown to the teacher. */
  readonly skipped: readonly SkippedLine[]
}

/** A spreadsheet's row, or a line as a single cell. Each of its links is replaced with `PLACEHOLDER`. */
interface Row {
  readonly line: number
  readonly cells: readonly string[]
  readonly links: readonly string[]
}

/** A noncharacter, which keeps a link's commas from being read as delimiters. */
const PLACEHOLDER = '\uFFFF'
const MAX_SKIPPED_LENGTH = 100
const DELIMITERS = ['\t', ';', ',', '|']

/** Parses a plain list, a spreadsheet, a chat or mail. Returns the exceeded limit if it is too large. */
export function parseClassList(text: string): Result<ClassList, ClassListLimit> {
  if (text.length > MAX_CLASS_LIST_BYTES) return err('megabytes')
  const source = text.split('\n', CLASS_LIST_LIMITS.lines + 1)
  if (source.length > CLASS_LIST_LIMITS.lines) return err('lines')
  const lines = maskLinks(source)
  if (lines === null) return err('rows')
  const delimiter = findDelimiter(lines)
  const rows = (delimiter === null ? lines : parseTable(lines, delimiter)).filter(({ cells }) =>
    cells.some((cell) => /[\p{L}\p{N}\uFFFF]/u.test(cell)),
  )
  const firstLink = rows.findIndex(({ links }) => links.length > 0)
  const top = firstLink < 0 ? rows : rows.slice(0, firstLink)
  const header = top.findLastIndex(({ cells }) => findNameColumns(cells) !== null)
  const columns = findNameColumns(top[header]?.cells ?? []) ?? []
  const isConversation = delimiter === null && isChatOrMail(rows)
  const speakers = delimiter === null ? findSpeakers(rows) : new Map<Row, Speaker>()
  const nameRows = new Set([...speakers.values()].map(({ row }) => row))
  const entries: ClassListEntry[] = []
  const skipped: SkippedLine[] = []
  for (const [i, row] of rows.entries()) {
    const { line, links } = row
    if (links.length > 0) {
      const names = nameLinks(row, columns, speakers.get(row)?.name ?? '')
      const isContinued = [row, rows[i + 1]].some((one) => one?.cells.some((cell) => cell.includes('&r=')))
      for (const [k, link] of links.entries()) {
        const isSplit = isContinued && !parseHashParams(link).has('r')
        // Markdown and mail repeat a link as its own label.
        const isRepeated = link === links[k - 1] && names[k] === names[k - 1]
        if (!isRepeated)
          entries.push({ line, name: names[k] ?? '', link, fault: isSplit ? 'split-link' : null })
      }
    } else if (!nameRows.has(row)) {
      const isTitle = header >= 0 ? i <= header : i < top.length && !looksLikeName(row.cells.join(' '))
      if (isTitle || isConversation)
        skipped.push({ line, text: shorten(source[line - 1]?.trim() ?? '', MAX_SKIPPED_LENGTH) })
      else entries.push({ line, name: readLabels(row, columns)[0] ?? '', link: '', fault: 'no-link' })
    }
    if (entries.length > CLASS_LIST_LIMITS.rows) return err('rows')
  }
  return ok({ entries, skipped })
}

/** Returns a row for each line, which is empty for the rest of a wrapped link. Null if there are too many links. */
function maskLinks(source: readonly string[]): readonly Row[] | null {
  const rows: Row[] = []
  let count = 0
  while (rows.length < source.length) {
    const text = separateLinks((source[rows.length] ?? '').replaceAll(/[\uFFFF\uFEFF\u200B]/g, ''))
    const found = findLinks(text)
    count += found.length
    if (count > CLASS_LIST_LIMITS.rows) return null
    const between = [...found, { from: text.length }].map(({ from }, i) =>
      text.slice(found[i - 1]?.to ?? 0, from),
    )
    const last = found.at(-1)
    // A line break can leave a link's punctuation outside of it.
    const tail = between.at(-1)?.trim() ?? ''
    const pieces = last === undefined ? [] : findWrappedPieces(last.link + tail, source, rows.length + 1)
    const rest = pieces.length === 0 ? '' : tail + pieces.join('')
    if (rest !== '') between[found.length] = ''
    const links = found.map((one) => (one === last ? one.link + rest : one.link))
    // The parser drops the character after a closing quote, so a placeholder must not be there.
    rows.push({ line: rows.length + 1, cells: [between.join(` ${PLACEHOLDER} `)], links })
    for (const _ of pieces) rows.push({ line: rows.length + 1, cells: [''], links: [] })
  }
  return rows
}

/** Returns the delimiter next to most links, or that of a header row. Null if the text is not a table. */
function findDelimiter(lines: readonly Row[]): string | null {
  const linked = lines.flatMap(({ cells, links }) => (links.length > 0 ? cells : []))
  const neighbors = linked.map((text) => {
    const [before = '', after = ''] = text.replaceAll(/["<>]/g, '').split(PLACEHOLDER)
    // After a link, a comma and a space continue a sentence.
    return [before.replaceAll(' ', '').at(-1), /^ *(, |[^ ])/.exec(after)?.[1]]
  })
  const top = lines.slice(
    0,
    lines.findIndex(({ links }) => links.length > 0),
  )
  const isInHeader = (delimiter: string): boolean =>
    top.some(({ cells: [text = ''] }) => (findNameColumns(text.split(delimiter))?.length ?? 0) > 0)
  const isBesideLinks = (delimiter: string): boolean =>
    2 * neighbors.filter((pair) => pair.includes(delimiter)).length > linked.length
  return DELIMITERS.find(isInHeader) ?? DELIMITERS.find(isBesideLinks) ?? null
}

/** Parses lines into a table's rows, in which a quoted cell can span several lines. */
function parseTable(lines: readonly Row[], delimiter: string): readonly Row[] {
  let next = 0
  return dsvFormat(delimiter).parseRows(lines.map(({ cells }) => cells.join('')).join('\n'), (cells) => {
    const first = next
    next += cells.join('').split('\n').length
    return { line: first + 1, cells, links: lines.slice(first, next).flatMap(({ links }) => links) }
  })
}

/** A single timestamp may be a title's. */
function isChatOrMail(rows: readonly Row[]): boolean {
  const texts = rows.map(({ cells }) => cells.join(''))
  return texts.some((text) => parseMailSender(text) !== null) || texts.filter(hasTimestamp).length > 1
}

/** A name that is on a line of its own, above the link. */
interface Speaker {
  readonly name: string
  readonly row: Row
}

/** Maps each row with a link to its mail's sender, to the heading of its chat message, or to the name on the line above. */
function findSpeakers(rows: readonly Row[]): ReadonlyMap<Row, Speaker> {
  const textOf = (row: Row | undefined): string => row?.cells.join('') ?? ''
  const alternates =
    rows.length > 2 &&
    rows.length % 2 === 0 &&
    rows.every(
      (row, i) => row.links.length === i % 2 && (i % 2 === 0 || cleanName(textOf(row)) === PLACEHOLDER),
    )
  const speakers = new Map<Row, Speaker>()
  let current: Speaker | null = null
  let isInMail = false
  for (const row of rows) {
    const text = textOf(row)
    const sender = parseMailSender(text)
    isInMail ||= sender !== null
    if (row.links.length > 0) {
      const hasOwnName = !isInMail && readLabels(row, []).some((label) => label !== '' && !isProse(label))
      if (current !== null && (!hasOwnName || !/[:：]/.test(text))) speakers.set(row, current)
      current = null
    } else if (sender !== null) current = { name: sender, row }
    else if (alternates || (!isInMail && hasTimestamp(text) && !/\D[:：]/.test(text)))
      current = { name: cleanName(text), row }
  }
  // One heading above several links is a title with a date.
  const isTitled = !isInMail && speakers.size === 1 && rows.filter(({ links }) => links.length > 0).length > 1
  return isTitled ? new Map() : speakers
}

/** Returns the text that labels each link of a row. For a row without a link, returns the one label. */
function readLabels({ cells, links }: Row, columns: readonly number[]): readonly string[] {
  const named = columns.map((column) => cleanName(cells[column]?.replaceAll(PLACEHOLDER, '') ?? '')).join(' ')
  if (named.trim() !== '') return Array<string>(Math.max(1, links.length)).fill(named.trim())
  const candidates = columns.length > 0 ? [] : cells.filter(isNameCell)
  // A list may have nothing but student numbers.
  const hasName =
    columns.length > 0 ||
    candidates.some((cell) => !cell.includes(PLACEHOLDER) || cell.trim() !== PLACEHOLDER)
  const kept = cells.filter((cell) => !hasName || cell.includes(PLACEHOLDER) || candidates.includes(cell))
  const parts = kept.join(' ').split(PLACEHOLDER).map(cleanName)
  if (links.length < 2 && cells.length > 1) return [parts.join(' ').trim()]
  const labels = parts[0] === '' ? parts.slice(1) : parts
  return labels.slice(0, Math.max(1, links.length))
}

/** Returns the name for each link of a row: its label, its speaker, the name in the link, or else any text near it. */
function nameLinks(row: Row, columns: readonly number[], speaker: string): readonly string[] {
  const labels = readLabels(row, columns)
  return row.links.map((link, i) => {
    const label = (link === row.links[i - 1] && labels[i] === '' ? labels[i - 1] : labels[i]) ?? ''
    const isName = columns.length > 0 || !isProse(label)
    return (
      speaker ||
      (isName ? label : '') ||
      (parseHashParams(link).get('by') ?? '') ||
      label ||
      (labels[0] ?? '')
    )
  })
}
