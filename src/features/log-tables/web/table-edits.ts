import { MAX_ENTRIES, MAX_ROWS, type LogRow, type LogTable } from '../../../model/raft-logs/table.ts'

/** A cell of the editor. `index` is a log index, 0 for the server's name, or one past the log's end to append. */
export interface CellPosition {
  readonly row: number
  readonly index: number
}

/** A table and its selected cell, after an edit. */
export interface TableEdit {
  readonly table: LogTable
  readonly cell: CellPosition
}

/** Returns the nearest cell that the table has. */
export function clampCell(table: LogTable, cell: CellPosition): CellPosition {
  const row = Math.max(0, Math.min(cell.row, table.length - 1))
  const end = Math.min((table[row]?.terms.length ?? 0) + 1, MAX_ENTRIES)
  return { row, index: Math.max(0, Math.min(cell.index, end)) }
}

export function updateRow(table: LogTable, row: number, change: Partial<LogRow>): LogTable {
  return table.map((one, i) => (i === row ? { ...one, ...change } : one))
}

/** Sets or appends an entry's term, and moves to the next cell. */
export function setTerm(table: LogTable, { row, index }: CellPosition, term: number): TableEdit {
  const at = Math.max(1, index)
  const next = updateRow(table, row, { terms: table[row]?.terms.toSpliced(at - 1, 1, term) ?? [] })
  return { table: next, cell: clampCell(next, { row, index: at + 1 }) }
}

/** Removes the selected entry, or the last one if the cell is past the end. */
export function removeEntry(table: LogTable, { row, index }: CellPosition): TableEdit {
  const terms = table[row]?.terms ?? []
  const at = Math.max(1, Math.min(index, terms.length))
  return { table: updateRow(table, row, { terms: terms.toSpliced(at - 1, 1) }), cell: { row, index: at } }
}

/** Appends a server with an empty log, named like the others. Returns null if the table is full. */
export function addRow(table: LogTable): TableEdit | null {
  const prefix = /^([a-z])\d$/i.exec(table.at(-1)?.name ?? '')?.[1]
  const names = Array.from({ length: MAX_ROWS }, (_, i) =>
    prefix === undefined ? String.fromCodePoint(0x61 + i) : `${prefix}${i + 1}`,
  )
  const name = names.find((one) => table.every((row) => row.name !== one))
  if (name === undefined || table.length >= MAX_ROWS) return null
  return { table: [...table, { name, terms: [], isDown: false }], cell: { row: table.length, index: 1 } }
}

/** Converts a table's text to the value of the URL key `logs`, in which `+` is a space and `/` ends a row. */
export function textToUrlValue(text: string): string {
  return text.replaceAll(': ', ':').replaceAll(' ', '+').replaceAll('\n', '/')
}

/** The inverse of `textToUrlValue`. */
export function urlValueToText(value: string): string {
  return value
    .replaceAll('+', ' ')
    .replaceAll('/', '\n')
    .replaceAll(/:(?=\d)/g, ': ')
}

const row = (name: string, terms: readonly number[], isDown = false): LogRow => ({ name, terms, isDown })

/** The logs of Figure 7 in the Raft paper, with the leader, L, down. */
export const FIGURE_7: LogTable = [
  row('L', [1, 1, 1, 4, 4, 5, 5, 6, 6, 6], true),
  row('a', [1, 1, 1, 4, 4, 5, 5, 6, 6]),
  row('b', [1, 1, 1, 4]),
  row('c', [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6]),
  row('d', [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7]),
  row('e', [1, 1, 1, 4, 4, 4, 4]),
  row('f', [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3]),
]

/** The logs of Figure 8 (c): entry 2 is on a majority, and S5 can still overwrite it. */
export const FIGURE_8: LogTable = [
  row('S1', [1, 2, 4]),
  row('S2', [1, 2]),
  row('S3', [1, 2]),
  row('S4', [1]),
  row('S5', [1, 3]),
]
