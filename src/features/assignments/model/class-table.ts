/** Reads a class list that comes from a spreadsheet. */
import { dsvFormat } from 'd3-dsv'

import { cleanName } from './student-names.ts'
import { PLACEHOLDER, textOf, type Row } from './submission-links.ts'
import { LINK_HEADING, NAME_HEADING } from './teacher-words.ts'

const DELIMITERS = ['\t', ';', ',', '|']
const MAX_HEADINGS = 200

/** Splits a text before each header that follows a link, as where several files are joined. */
export function splitAtHeaders(lines: readonly Row[]): readonly (readonly Row[])[] {
  const sections: Row[][] = [[]]
  let hasLink = false
  for (const line of lines) {
    if (hasLink && line.links.length === 0 && DELIMITERS.some((delimiter) => isHeader(line, delimiter))) {
      sections.push([])
      hasLink = false
    }
    hasLink ||= line.links.length > 0
    sections.at(-1)?.push(line)
  }
  return sections
}

function isHeader(line: Row, delimiter: string): boolean {
  const cells = textOf(line).split(delimiter, MAX_HEADINGS)
  return cells.length > 1 && (findNameColumns(cells)?.length ?? 0) > 0
}

/** Returns the delimiter next to most links, or that of a header row. Null if the text is not a table. */
export function findDelimiter(lines: readonly Row[]): string | null {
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
  const isInHeader = (delimiter: string): boolean => top.some((line) => isHeader(line, delimiter))
  const isBesideLinks = (delimiter: string): boolean =>
    2 * neighbors.filter((pair) => pair.includes(delimiter)).length > linked.length
  return DELIMITERS.find(isInHeader) ?? DELIMITERS.find(isBesideLinks) ?? null
}

/** Parses lines into a table's rows. A quote that is not properly closed ends with its line. */
export function parseTable(lines: readonly Row[], delimiter: string): readonly Row[] {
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
      indexes: own.flatMap(({ indexes }) => indexes),
      cells: format.parseRows(closed).flat(),
      links: own.flatMap(({ links }) => links),
    })
    first += own.length
  }
  return rows
}

/** Returns the index of the first header that names the students' column, or else of any header, or else -1. */
export function findHeader(top: readonly Row[]): number {
  const headers = top.map(({ cells }) => findNameColumns(cells))
  const named = headers.findIndex((columns) => columns !== null && columns.length > 0)
  return named >= 0 ? named : headers.findIndex((columns) => columns !== null)
}

/** Returns the columns that a header row labels as names, or null if the row is not a header. */
export function findNameColumns(cells: readonly string[]): readonly number[] | null {
  const headings = cells.map((cell) => cleanName(cell.replaceAll('_', ' ')))
  const columns = headings.flatMap((heading, i) => (NAME_HEADING.test(heading) ? [i] : []))
  const hasHeading = columns.length > 0 || headings.some((heading) => LINK_HEADING.test(heading))
  return hasHeading && headings.filter((heading) => heading !== '').length > 1 ? columns : null
}
