import { performance } from 'node:perf_hooks'

import {
  checkLinearizability,
  type LinearizabilityResult,
} from '../../sim/linearizability/check-linearizability.ts'
import type { HistoryOperation } from '../../sim/linearizability/operation.ts'
import type { ParsedArgs } from './args.ts'
import { parseJepsenHistory } from './history-file.ts'
import { usageError, type CommandIo } from './io.ts'
import { readTextFile } from './recording-source.ts'

/**
 * Runs `etcdscope check-history`: checks whether a recorded client history is linearizable. Exits with 0 only if it is.
 */
export function checkLinearizabilityCommand(args: ParsedArgs, io: CommandIo): number {
  const [path, ...more] = args.positional
  if (path === undefined || more.length > 0) return usageError(io, 'check-history needs one file')
  const text = readTextFile(path)
  if (!text.ok) return usageError(io, text.error)
  const history = parseJepsenHistory(text.value)
  if (!history.ok) return usageError(io, `${path}: ${history.error}`)
  const began = performance.now()
  const result = checkLinearizability(history.value)
  const ms = Math.round(performance.now() - began)
  const { verdict } = result
  const smallest = verdict === 'illegal' ? result.smallest : []
  const operations = history.value.length
  if (args.flags.has('json')) io.out(`${JSON.stringify({ verdict, operations, ms, smallest })}\n`)
  else io.out(`${operations} operations, ${ms} ms: ${verdict}\n${formatReason(result)}`)
  return verdict === 'linearizable' ? 0 : 1
}

function formatReason(result: LinearizabilityResult): string {
  if (result.verdict === 'linearizable') return ''
  if (result.verdict === 'unknown') return 'There are too many possible orders to try them all.\n'
  const { smallest } = result
  const key = smallest[0]?.key ?? ''
  const of = key === '' ? '' : ` of ${key}`
  return `No linearization explains these operations${of}:\n\n${drawHistory(smallest)}`
}

const MAX_DIAGRAM_WIDTH = 60

/** Draws each operation as a text bar from its call to its response, so that concurrent operations overlap. */
function drawHistory(operations: readonly HistoryOperation[]): string {
  const times = operations.flatMap(({ call, end }) => (end === null ? [call] : [call, end]))
  const moments = [...new Set(times)].sort((a, b) => a - b)
  const step = Math.max(1, Math.min(4, Math.floor(MAX_DIAGRAM_WIDTH / moments.length)))
  const width = moments.length * step + 1
  const columnOf = (time: number): number => moments.indexOf(time) * step
  const clients = Math.max(...operations.map(({ client }) => client.length))
  return operations
    .map(({ client, call, end, what }) => {
      const from = columnOf(call)
      const line =
        end === null
          ? `├${'─'.repeat(Math.max(0, width - from - 2))}?`
          : `├${'─'.repeat(Math.max(0, columnOf(end) - from - 1))}┤`
      return `  ${client.padStart(clients)}  ${(' '.repeat(from) + line).padEnd(width + 1)}  ${what}\n`
    })
    .join('')
}
