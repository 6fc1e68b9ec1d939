import { ok, err } from '../../../base/result.ts'
import { decideLogTable } from '../model/decide.ts'
import { formatLogTableError, parseLogTable } from '../../../model/raft-logs/table.ts'
import type { QueryHandler } from '../../../worker/query-handler.ts'

export const handleDecideLogTable: QueryHandler<'decide-log-table'> = ({ text }) => {
  const table = parseLogTable(text)
  return table.ok ? ok(decideLogTable(table.value)) : err(formatLogTableError(table.error))
}
