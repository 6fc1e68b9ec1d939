import { performance } from 'node:perf_hooks'

import { judge, type Judgement } from '../../sim/linearizability/judge.ts'
import type { Operation } from '../../sim/linearizability/operation.ts'
import type { Args } from './args.ts'
import { parseHistory } from './history-file.ts'
import { badUsage, type Io } from './io.ts'
import { readText } from './recording-source.ts'

/** `etcdscope check-history`: whether what the clients of a recorded history were told can be explained. */
export function checkHistoryCommand(args: Args, io: Io): number {
  const [path, ...more] = args.positional
  if (path === undefined || more.length > 0) return badUsage(io, 'check-history needs one file')
  const text = readText(path)
  if (!text.ok) return badUsage(io, text.error)
  const history = parseHistory(text.value)
  if (!history.ok) return badUsage(io, `${path}: ${history.error}`)
  const began = performance.now()
  const judgement = judge(history.value)
  const ms = Math.round(performance.now() - began)
  const { verdict } = judgement
  const smallest = verdict === 'illegal' ? judgement.smallest : []
  const operations = history.value.length
  if (args.flags.has('json')) io.out(`${JSON.stringify({ verdict, operations, ms, smallest })}\n`)
  else io.out(`${operations} operations, ${ms} ms: ${verdict}\n${reasonOf(judgement)}`)
  return verdict === 'linearizable' ? 0 : 1
}

function reasonOf(judgement: Judgement): string {
  if (judgement.verdict === 'linearizable') return ''
  if (judgement.verdict === 'unknown') return 'There are too many possible orders to try them all.\n'
  const { smallest } = judgement
  const key = smallest[0]?.key ?? ''
  const of = key === '' ? '' : ` of ${key}`
  return `No order explains what these clients were told${of}:\n\n${historyPicture(smallest)}`
}

const WIDTH_MOST = 60

/** A line for each operation, from its call to its answer; what stands above or below another's line overlaps with it. */
function historyPicture(operations: readonly Operation[]): string {
  const times = operations.flatMap(({ call, end }) => (end === null ? [call] : [call, end]))
  const moments = [...new Set(times)].sort((a, b) => a - b)
  const step = Math.max(1, Math.min(4, Math.floor(WIDTH_MOST / moments.length)))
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
