/** Parses the text in which a teacher has collected a class's submission links. */
import { dsvFormat } from 'd3-dsv'

import { parseHashParams } from '../../../base/hash-params.ts'
import { err, ok, type Result } from '../../../base/result.ts'
import { shorten } from '../../../base/text.ts'
import {
  cleanName,
  findNameColumns,
  isChatLine,
  isLinkHeading,
  isMailText,
  isNameCell,
  isProse,
  isTitle,
  looksLikeName,
  parseChatHeading,
  parseMailSender,
  tidyLabel,
} from './student-names.ts'
import { findLinks, findWrappedPieces, separateLinks } from './submission-links.ts'

export const CLASS_LIST_LIMITS = { megabytes: 20, lines: 100_000, rows: 5000 } as const
export const MAX_CLASS_LIST_BYTES = CLASS_LIST_LIMITS.megabytes * 2 ** 20

/** The limit that a list exceeds, or `raw-mail` for a mail's source, in which links and names are encoded. */
export type ClassListRefusal = keyof typeof CLASS_LIST_LIMITS | 'raw-mail'

/** Matches the MIME header of a body that is not stored as plain text (RFC 2045). */
const ENCODED_BODY = /^Content-Transfer-Encoding: *(?:quoted-printable|base64)/im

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

/** Parses a plain list, a spreadsheet, a chat or mail. */
export function parseClassList(text: string): Result<ClassList, ClassListRefusal> {
  if (text.length > MAX_CLASS_LIST_BYTES) return err('megabytes')
  if (ENCODED_BODY.test(text)) return err('raw-mail')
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
  const header = findHeader(top)
  const columns = findNameColumns(top[header]?.cells ?? []) ?? []
  const { names: above, nameRows, remarks } = readContext(delimiter === null ? rows : [])
  const entries: ClassListEntry[] = []
  const skipped: SkippedLine[] = []
  for (const [i, row] of rows.entries()) {
    const { line, links } = row
    if (links.length > 0) {
      const names = nameLinks(row, columns, above.get(row) ?? '')
      const isContinued = [row, rows[i + 1]].some((one) => one?.cells.some((cell) => cell.includes('&r=')))
      for (const [k, link] of links.entries()) {
        const isSplit = isContinued && !parseHashParams(link).has('r')
        // Markdown and mail repeat a link as its own label.
        const isRepeated = link === links[k - 1] && names[k] === names[k - 1]
        if (!isRepeated)
          entries.push({ line, name: names[k] ?? '', link, fault: isSplit ? 'split-link' : null })
      }
    } else if (!nameRows.has(row)) {
      const isHeading = header >= 0 ? i <= header : i < top.length && isTitleRow(row)
      if ((isHeading || remarks.has(row)) && !hasBrokenLink(row))
        skipped.push({ line, text: shorten(source[line - 1]?.trim() ?? '', MAX_SKIPPED_LENGTH) })
      else entries.push({ line, name: readLabels(row, columns)[0] ?? '', link: '', fault: 'no-link' })
    }
    if (entries.length > CLASS_LIST_LIMITS.rows) return err('rows')
  }
  const quoted = findQuotedAssignments(entries)
  for (const { line, link } of quoted) skipped.push({ line, text: shorten(link, MAX_SKIPPED_LENGTH) })
  return ok({
    entries: entries.filter((entry) => !quoted.has(entry)),
    skipped: skipped.sort((a, b) => a.line - b.line),
  })
}

/** Returns the links without a run from students who also have one with a run, as when a reply quotes the assignment. */
function findQuotedAssignments(entries: readonly ClassListEntry[]): ReadonlySet<ClassListEntry> {
  const hasRun = ({ link }: ClassListEntry): boolean => parseHashParams(link).has('r')
  const submitted = new Set(entries.filter(hasRun).map(({ name }) => name))
  const isBare = (entry: ClassListEntry): boolean =>
    entry.fault === null && !hasRun(entry) && !parseHashParams(entry.link).has('inputs')
  return new Set(entries.filter((entry) => entry.name !== '' && submitted.has(entry.name) && isBare(entry)))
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

/** Parses lines into a table's rows. A quote that is not properly closed ends with its line. */
function parseTable(lines: readonly Row[], delimiter: string): readonly Row[] {
  const format = dsvFormat(delimiter)
  const cell = `(?:"[^"]*(?:""[^"]*)*"|[^"\n${delimiter}]*)`
  const wellFormed = new RegExp(`^${cell}(?:[${delimiter}]${cell})*$`)
  const isOpen = lines.map((line) => textOf(line).split('"').length % 2 === 0)
  const rows: Row[] = []
  for (let first = 0; first < lines.length;) {
    const quoted = isOpen[first] === true ? lines.slice(first, isOpen.indexOf(true, first + 1) + 1) : []
    const isOneRow =
      quoted.filter(({ links }) => links.length > 0).length < 2 &&
      wellFormed.test(quoted.map(textOf).join('\n'))
    const own = quoted.length > 0 && isOneRow ? quoted : lines.slice(first, first + 1)
    const text = own.map(textOf).join('\n')
    const closed = own.length === 1 && isOpen[first] === true ? text.replace(/"(?=[^"]*$)/, '') : text
    rows.push({
      line: first + 1,
      cells: format.parseRows(closed).flat(),
      links: own.flatMap(({ links }) => links),
    })
    first += own.length
  }
  return rows
}

function textOf({ cells }: Row): string {
  return cells.join('')
}

/** Returns the index of the first header that names the students' column, or else of any header, or else -1. */
function findHeader(top: readonly Row[]): number {
  const headers = top.map(({ cells }) => findNameColumns(cells))
  const named = headers.findIndex((columns) => columns !== null && columns.length > 0)
  return named >= 0 ? named : headers.findIndex((columns) => columns !== null)
}

function isTitleRow(row: Row): boolean {
  return row.cells.filter((cell) => cell.trim() !== '').length === 1 && isTitle(textOf(row))
}

/** Returns whether a row has a link's parameters outside any link that was found. */
function hasBrokenLink(row: Row): boolean {
  return /(?:exercise|story)=/.test(textOf(row))
}

/** A mail or a chat message, which lasts until the next one. */
interface Message {
  readonly sender: string
  readonly heading: Row
  readonly body: Row[]
}

function findMessages(rows: readonly Row[]): readonly Message[] {
  const messages: Message[] = []
  let current: Message | null = null
  let isInMail = false
  for (const row of rows) {
    const text = textOf(row)
    const mailSender = parseMailSender(text)
    isInMail ||= mailSender !== null
    const sender = isInMail ? mailSender : parseChatHeading(text)
    if (sender !== null && row.links.length === 0 && !hasBrokenLink(row)) {
      current = { sender, heading: row, body: [] }
      messages.push(current)
    } else if (!isInMail && (sender !== null || isChatLine(text))) current = null
    else current?.body.push(row)
  }
  return messages.filter(({ body }) => body.length > 0)
}

/** The roles that the lines around a link give to each other, in a text that is not a table. */
interface Context {
  /** The name for each row with a link that is named by a line above it. */
  readonly names: Map<Row, string>
  /** The lines that those names are from. */
  readonly nameRows: Set<Row>
  /** The other lines of a conversation. */
  readonly remarks: Set<Row>
}

/** Names each link after the sender of its message, or else a bare link after the line above it. */
function readContext(rows: readonly Row[]): Context {
  const isChat = rows.filter((row) => isChatLine(textOf(row))).length > 1
  const context: Context = { names: new Map(), nameRows: new Set(), remarks: new Set(isChat ? rows : []) }
  const messages = findMessages(rows)
  for (const message of messages) readMessage(message, messages.length === 1, context)
  for (const [i, row] of rows.entries()) {
    const previous = rows[i - 1]
    if (previous === undefined || previous.links.length > 0 || hasBrokenLink(previous)) continue
    if (row.links.length === 0 || context.names.has(row)) continue
    const name = labelOf(previous)
    const isBare = labelOf(row) === '' || isLinkHeading(labelOf(row))
    if (!isBare || isProse(name) || isTitleRow(previous)) continue
    context.names.set(row, name)
    context.nameRows.add(previous)
  }
  return context
}

/** Attributes a message's links to its sender, unless it is a list of several students' links. */
function readMessage({ sender, heading, body }: Message, isOnlyMessage: boolean, context: Context): void {
  const linked = body.filter(({ links }) => links.length > 0)
  const isLabeled = (row: Row): boolean => labelOf(row) !== '' && !isProse(labelOf(row))
  const isList = linked.length > 1 && (linked.every(hasOwnName) || (isOnlyMessage && linked.every(isLabeled)))
  context.remarks.add(heading)
  if (isList) {
    const isMail = parseMailSender(textOf(heading)) !== null
    for (const row of body) if (isMail && isMailText(textOf(row))) context.remarks.add(row)
    return
  }
  if (linked.length > 0) context.nameRows.add(heading)
  for (const row of body) context.remarks.add(row)
  for (const row of linked)
    context.names.set(row, hasOwnName(row) && labelOf(row) !== sender ? `${sender}: ${labelOf(row)}` : sender)
}

/** Returns whether a link's label is written as a name: capitalized, or before a colon. */
function hasOwnName(row: Row): boolean {
  const label = labelOf(row)
  return looksLikeName(label) && (/^\p{Lu}\S*(?: \p{Lu}\S*)*$/u.test(label) || /[:：]/.test(textOf(row)))
}

function labelOf(row: Row): string {
  return readLabels(row, [])[0] ?? ''
}

/**
 * Returns the text that labels each link of a row. For a row without a link, returns the one label. An address or a
 * date is the label if there is nothing else.
 */
function readLabels(row: Row, columns: readonly number[]): readonly string[] {
  const labels = readLabelsWith(cleanName, row, columns)
  return labels.some((label) => label !== '') ? labels : readLabelsWith(tidyLabel, row, columns)
}

function readLabelsWith(
  clean: (text: string) => string,
  { cells, links }: Row,
  columns: readonly number[],
): readonly string[] {
  const named = columns.map((column) => clean(cells[column]?.replaceAll(PLACEHOLDER, '') ?? '')).join(' ')
  if (named.trim() !== '') return Array<string>(Math.max(1, links.length)).fill(named.trim())
  const candidates = columns.length > 0 ? [] : cells.filter(isNameCell)
  // A list may have nothing but student numbers.
  const hasName =
    columns.length > 0 ||
    candidates.some((cell) => !cell.includes(PLACEHOLDER) || cell.trim() !== PLACEHOLDER)
  const kept = cells.filter((cell) => !hasName || cell.includes(PLACEHOLDER) || candidates.includes(cell))
  const parts = kept.join(' ').split(PLACEHOLDER).map(clean)
  if (links.length < 2 && cells.length > 1) return [parts.join(' ').trim()]
  const labels = parts[0] === '' && parts.length > 1 ? parts.slice(1) : parts
  return labels.slice(0, Math.max(1, links.length))
}

/** Returns the name for each link of a row: the one above it, its label, the name in the link, or else any text near it. */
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
