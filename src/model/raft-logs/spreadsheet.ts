/** Reads a table of logs that was saved or copied from a spreadsheet, with one server per row. */
import { dsvFormat } from 'd3-dsv'

type Row = readonly string[]

export interface SpreadsheetRows {
  /** The cells of each server: its name, and then its terms. */
  readonly rows: readonly Row[]
  /** The index of the first column of terms, from the header. Null if the first row could be a header or a server. */
  readonly firstIndex: number | null
}

const DELIMITERS = ['\t', ';', ',']
/** Matches a header's cell above a column of terms, such as `3` or `Index 3`. */
const INDEX_CELL = /^(?:(?:log )?(?:index|idx|entry|slot)|log|#|\u7d22\u5f15)?[ _]?(\d+)$/i
/** Matches a header's cell above the names, such as `server`, `Node ID` or `log/index`, also in Chinese. */
const NAME_HEADER =
  /^(?:(?:(?:server|node|member|replica|peer|name|log)s?|id|index(?:es)?|indices|idx|slot|#|\u670d\u52a1\u5668|\u8282\u70b9|\u6210\u5458|\u526f\u672c|\u540d\u79f0|\u540d\u5b57|\u65e5\u5fd7|\u7d22\u5f15)[ _/\\]{0,3}){1,3}:?$/i
/** Matches the first cell of a comment, a code fence, Excel's hint at the delimiter, or a row of totals. */
const NO_SERVER = /^(?:#|```|sep=|(?:total|sum|[\u5408\u603b]\u8ba1)$)/i

/** Returns the rows of CSV, TSV or semicolon-separated values, or null if the text is none of them. */
export function parseSpreadsheet(text: string): SpreadsheetRows | null {
  const countLogs = (rows: readonly Row[]): number => rows.filter(hasTerms).length
  const [rows = []] = DELIMITERS.map((delimiter) => splitCells(text, delimiter)).toSorted(
    (a, b) => countLogs(b) - countLogs(a),
  )
  if (countLogs(rows) === 0) return null
  const first = rows.findIndex((row) => hasTerms(row) || listIndexes(row) !== null)
  const [label = ''] = rows[first] ?? []
  const indexes = listIndexes(rows[first] ?? [])
  const servers = (from: number): readonly Row[] =>
    rows.slice(from).filter(([name = '']) => !NO_SERVER.test(name))
  const isHeader = label === '' || NAME_HEADER.test(label) || !hasTerms(rows[first] ?? [])
  // The rows above a header are a title or notes.
  if (indexes !== null && isHeader) return { rows: servers(first + 1), firstIndex: indexes[0] ?? 1 }
  const isAmbiguous = !label.endsWith(':') && (NAME_HEADER.test(label) || indexes !== null)
  return isAmbiguous ? { rows: servers(first), firstIndex: null } : { rows: servers(0), firstIndex: 1 }
}

/** Splits a text into trimmed cells, without its empty rows and columns, and without the asterisks of emphasis. */
function splitCells(text: string, delimiter: string): readonly Row[] {
  const rows = dsvFormat(delimiter)
    .parseRows(text.replace(/^\uFEFF/, ''))
    // A column with empty cells is often formatted as decimals.
    .map((row) =>
      row.map((cell) =>
        cell
          .replaceAll('*', '')
          .trim()
          .replace(/^(\d{1,3})[.,]00?$/, '$1'),
      ),
    )
    .filter((row) => row.some((cell) => cell !== ''))
  const used = new Set(rows.flatMap((row) => row.flatMap((cell, column) => (cell === '' ? [] : column))))
  return rows.map((row) =>
    row.slice(0, row.findLastIndex(Boolean) + 1).filter((_, column) => used.has(column)),
  )
}

function hasTerms([, ...cells]: Row): boolean {
  return cells.some((cell) => /^\d+$/.test(cell))
}

/** Returns the numbers after a row's first cell if they count up by one from 1 or more, or else null. */
function listIndexes([, ...cells]: Row): readonly number[] | null {
  const indexes = cells.map((cell) => Number(INDEX_CELL.exec(cell)?.[1]))
  const [first = 0] = indexes
  return first >= 1 && indexes.every((index, i) => index === first + i) ? indexes : null
}
