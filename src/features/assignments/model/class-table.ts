/** Finds the spreadsheets in a class list, by their header rows. */
import { dsvFormat } from 'd3-dsv'

import { PLACEHOLDER, type MaskedLine } from './submission-links.ts'

const NAME_HEADING = /name|姓名/i
const FORMATS = ['\t', ';', ',', '|'].map((delimiter) => dsvFormat(delimiter))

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
    for (const one of records.slice(header.index + 1, top).filter(hasText))
      rows.push({ lines: one, name: listNameCells(header, parseCells(one, header.format)).join(' ').trim() })
  }
  return rows
}

/** Returns the header for the record `first` among those from `top` on. A title or a remark may say "name" too, but has fewer cells. */
function findHeader(records: readonly TextRecord[], top: number, first: number): Header | undefined {
  const record = records[first] ?? []
  const countFilled = ({ cells }: Header): number => cells.filter((cell) => cell !== '').length
  return FORMATS.flatMap((format) => {
    const row = parseCells(record, format)
    if (hasLink(record) && row.length < 2) return []
    const linkColumn = row.findIndex((cell) => cell.includes(PLACEHOLDER))
    return records
      .slice(top, first)
      .map((one, i) => ({ index: top + i, format, cells: parseHeadings(one, format) }))
      .filter(({ cells }) => linkColumn < cells.length)
      .map((header) => ({
        ...header,
        nameColumns: header.cells.flatMap((cell, i) =>
          i !== linkColumn && NAME_HEADING.test(cell) ? [i] : [],
        ),
      }))
      .filter(({ nameColumns }) => nameColumns.length > 0)
  })
    .toSorted((a, b) => countFilled(a) - countFilled(b) || a.index - b.index)
    .at(-1)
}

/**
 * Returns the index after a table's last row. A table ends at another header, at a link without cells around it, and at an
 * empty line unless a full row follows.
 */
function findTableEnd(records: readonly TextRecord[], header: Header, first: number): number {
  for (let i = first + 1; i < records.length; i++) {
    const record = records[i] ?? []
    if (!hasText(record)) continue
    const cells = parseCells(record, header.format)
    const isFull = cells.length === header.cells.length
    const isAfterGap = records[i - 1]?.[0]?.text.trim() === ''
    const isHeader =
      FORMATS.some((format) => parseHeadings(record, format).length > 0) &&
      (isAfterGap ||
        cells.length < 2 ||
        cells.length > header.cells.length ||
        cells.every((cell) => header.cells.includes(cell)))
    if (isHeader || (isAfterGap && !isFull) || (hasLink(record) && cells.length < 2)) return i
  }
  return records.length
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
