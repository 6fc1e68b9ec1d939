/** Finds the spreadsheets in a class list, by their header rows. */
import { dsvFormat } from 'd3-dsv'

import { PLACEHOLDER, type MaskedLine } from './submission-links.ts'

const NAME_HEADING = /name|姓名/i
const FORMATS = ['\t', ';', ',', '|'].map((delimiter) => dsvFormat(delimiter))
/** The number of records in which to look for a cell with nothing but a link. */
const LOOKAHEAD = 30

/** A spreadsheet's row, which has several lines if a quoted cell does. */
export interface TableRow {
  readonly lines: readonly MaskedLine[]
  /** The cells in the name columns, joined with spaces. */
  readonly name: string
}

interface Header {
  /** Its index among the records. */
  readonly index: number
  readonly format: (typeof FORMATS)[number]
  readonly cells: readonly string[]
  readonly nameColumns: readonly number[]
  /** The column of the first link below it, or -1. */
  readonly linkColumn: number
}

/** The lines that would be one row in a spreadsheet. */
type TextRecord = readonly MaskedLine[]

/** Returns the rows with text below every header that has a name column. */
export function findTableRows(lines: readonly MaskedLine[]): readonly TableRow[] {
  const records = groupQuotedLines(lines)
  const isWithoutLinks = !records.some(hasLink)
  const rows: TableRow[] = []
  let top = 0
  for (const [i, record] of records.entries()) {
    if (i < top || !(hasLink(record) || (isWithoutLinks && i === records.length - 1))) continue
    const header = findHeader(records, top, i)
    top = header === undefined ? i + 1 : findTableEnd(records, header, i)
    if (header === undefined) continue
    for (const one of records.slice(header.index + 1, top).filter(hasText)) {
      const cells = parseCells(one, header.format)
      if (cells.join() !== header.cells.join())
        rows.push({ lines: one, name: listNameCells(header, cells).join(' ').trim() })
    }
  }
  return rows
}

/**
 * Returns the header for the record `first`: the first candidate from `top` on, because a student's remark may say "name"
 * too. A candidate that is punctuated like a sentence needs a cell below it with nothing but a link.
 */
function findHeader(records: readonly TextRecord[], top: number, first: number): Header | undefined {
  const record = records[first] ?? []
  return FORMATS.flatMap((format) => {
    const row = parseCells(record, format)
    if (hasLink(record) && row.length < 2) return []
    const linkColumn = row.findIndex((cell) => cell.includes(PLACEHOLDER))
    return records.slice(top, first).flatMap((one, i) => {
      const cells = parseHeadings(one, format)
      const nameColumns = cells.flatMap((cell, j) => (j !== linkColumn && NAME_HEADING.test(cell) ? [j] : []))
      return linkColumn < cells.length && nameColumns.length > 0
        ? [{ index: top + i, format, cells, nameColumns, linkColumn }]
        : []
    })
  })
    .toSorted((a, b) => a.index - b.index || b.cells.length - a.cells.length)
    .find(
      (header) =>
        records[header.index]?.every(({ text }) => !/[,;] /.test(text.replaceAll(/"[^"]*"/g, ''))) === true ||
        records
          .slice(first, first + LOOKAHEAD)
          .some((one) => hasBareLink(header, parseCells(one, header.format))),
    )
}

/**
 * Returns the index after a table's last row. Any text may be a student, so only a link that fits no row ends a table. It
 * then ends before that link's paragraph or header.
 */
function findTableEnd(records: readonly TextRecord[], header: Header, first: number): number {
  let [from, isAfterGap] = [first + 1, false]
  const isFull = (i: number): boolean =>
    parseCells(records[i] ?? [], header.format).length === header.cells.length
  for (let i = first + 1; i < records.length; i++) {
    const record = records[i] ?? []
    if (hasText(record) && records[i - 1]?.[0]?.text.trim() === '') [from, isAfterGap] = [i, true]
    if (!hasLink(record)) continue
    const cells = parseCells(record, header.format)
    const fits = isAfterGap
      ? hasBareLink(header, cells) || (isFull(i) && cells[header.linkColumn]?.includes(PLACEHOLDER) === true)
      : cells.length > 1
    if (!fits) return isAfterGap && !isFull(from) ? from : (findHeader(records, from, i)?.index ?? i)
    ;[from, isAfterGap] = [i + 1, false]
  }
  return records.length
}

function hasBareLink({ linkColumn }: Header, cells: readonly string[]): boolean {
  return cells.length > 1 && cells[linkColumn] === PLACEHOLDER
}

/** Returns a record's cells if it can be a header, or else none. */
function parseHeadings(record: TextRecord, format: Header['format']): readonly string[] {
  if (hasLink(record) || !record.some(({ text }) => NAME_HEADING.test(text))) return []
  const cells = parseCells(record, format)
  return cells.filter((cell) => cell !== '').length > 1 ? cells : []
}

function listNameCells(header: Header, cells: readonly string[]): readonly string[] {
  return cells.filter((cell, i) => header.nameColumns.includes(i) && !cell.includes(PLACEHOLDER))
}

function parseCells(record: TextRecord, format: Header['format']): readonly string[] {
  const text = record.map((one) => one.text).join('\n')
  // The parser would read on to the end of the row for a quote that is not closed.
  const closed = hasOpenQuote(text) ? text.replaceAll('"', '') : text
  return format
    .parseRows(closed)
    .flat()
    .map((cell) => cell.trim())
}

/** Groups the lines of each quoted cell. A quote that does not open and close a cell, or that would take in another row's link, ends with its line. */
function groupQuotedLines(lines: readonly MaskedLine[]): readonly TextRecord[] {
  const isOpen = lines.map(({ text }) => hasOpenQuote(text))
  const records: TextRecord[] = []
  for (let first = 0; first < lines.length; first += records.at(-1)?.length ?? 1) {
    const quoted = isOpen[first] === true ? lines.slice(first, isOpen.indexOf(true, first + 1) + 1) : []
    const outside = quoted
      .map(({ text }) => text)
      .join('\n')
      .replaceAll(/(?<![^\t;,|])"[^"]*(?:""[^"]*){0,9999}"(?![^\t;,|])/g, '')
    const isOneRow =
      quoted.length > 0 && quoted.filter(({ links }) => links.length > 0).length < 2 && !/["\n]/.test(outside)
    records.push(isOneRow ? quoted : lines.slice(first, first + 1))
  }
  return records
}

function hasOpenQuote(text: string): boolean {
  return text.split('"').length % 2 === 0
}

function hasLink(record: TextRecord): boolean {
  return record.some(({ links }) => links.length > 0)
}

function hasText(record: TextRecord): boolean {
  return hasLink(record) || record.some(({ text }) => /[\p{L}\p{N}]/u.test(text))
}
