import { formatRequest } from './command-text.ts'
import { formatInputLine } from './input-line.ts'
import type { Input } from './input.ts'

/**
 * Describes an input as a command, such as `crash n2` or `etcdctl put a 1`. For display only; it may not parse as lab
 * script.
 */
export function describeInput(input: Input): string {
  if (input.kind === 'client') return `etcdctl ${formatRequest(input.request)}`
  if (input.kind === 'launch') return `etcd --name ${input.name ?? input.member}`
  if (input.kind === 'restore-files') return `etcdutl snapshot restore ${input.path}`
  return (
    formatInputLine(input) ?? ('message' in input ? `${input.kind} message ${input.message}` : input.kind)
  )
}
