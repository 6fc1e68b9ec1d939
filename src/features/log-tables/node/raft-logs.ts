import { decideLogTable, formatVerdict } from '../model/decide.ts'
import { listSafeEntries, predictElections } from '../../../model/raft-logs/elections.ts'
import { historyScript } from '../model/scripts.ts'
import {
  formatLogTableError,
  majorityOf,
  parseLogTable,
  toPlainLogTable,
} from '../../../model/raft-logs/table.ts'
import { type ParsedArgs, usageError, type CommandIo } from '../../../node/cli/args.ts'
import { readTextFile } from '../../../node/read-text-file.ts'

const MAX_FILE_BYTES = 2 ** 20

/**
 * Runs `etcdscope raft-logs`: says who can be elected with a table of logs, and whether Raft can produce it. Exits with 0 for
 * every answer, and with 2 for a malformed table.
 */
export function raftLogsCommand(args: ParsedArgs, io: CommandIo): number {
  const [path, ...more] = args.positional
  if (path === undefined || more.length > 0) return usageError(io, 'raft-logs needs one file')
  const text = readTextFile(path, MAX_FILE_BYTES)
  if (!text.ok) return usageError(io, text.error)
  const parsed = parseLogTable(text.value)
  if (!parsed.ok) return usageError(io, `${path}: ${formatLogTableError(parsed.error)}`)
  const table = parsed.value
  const { omitted } = toPlainLogTable(text.value)
  if (omitted > 0)
    io.err(
      `The table starts at index ${omitted + 1}. Every server is assumed to have the earlier entries, in term 1.\n`,
    )
  const elections = predictElections(table).map(({ candidate, votes, wins }) => {
    return [
      candidate,
      { votes: votes.flatMap(({ voter, isGranted }) => (isGranted ? voter : [])), wins },
    ] as const
  })
  const verdict = decideLogTable(table)
  const { possible } = verdict
  const [reason, safeIndex] = [formatVerdict(verdict), listSafeEntries(table).length]
  const script = verdict.possible === true ? historyScript(table, verdict.history) : null
  if (args.flags.has('json')) {
    io.out(
      `${JSON.stringify({ elections: Object.fromEntries(elections), possible, reason, script, safeIndex })}\n`,
    )
  } else if (args.flags.has('script')) {
    if (script === null) io.err(`etcdscope: ${reason}\n`)
    else io.out(script)
    return Number(script === null)
  } else {
    const width = Math.max(...table.map(({ name }) => name.length))
    io.out(`Who can be elected? ${majorityOf(table)} of ${table.length} votes are needed.\n`)
    for (const [name, { votes, wins }] of elections)
      io.out(`  ${name.padEnd(width)}  ${wins ? 'yes' : 'no '}  votes: ${votes.join(' ')}\n`)
    io.out(
      safeIndex === 0
        ? 'No entry is safe yet.\n'
        : `Every future leader has the entries up to index ${safeIndex}.\n`,
    )
    io.out(`Can these logs happen? ${possible === null ? '' : possible ? 'Yes. ' : 'No. '}${reason}\n`)
  }
  return 0
}
