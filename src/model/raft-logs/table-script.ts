import { type LogTable, formatLogTable } from './table.ts'

/** Returns a lab script that starts a cluster from a table's logs. */
export function tableScript(table: LogTable): string {
  return `set logs="${formatLogTable(table, '; ')}"\n`
}
