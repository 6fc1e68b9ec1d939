import { formatRequestAsEtcdctl } from './command-text.ts'
import { formatInputAsLabLine } from './input-line.ts'
import type { Input } from './input.ts'

/**
 * Describes an input as a command, such as `crash n2` or `etcdctl put a 1`. For display only; it may not parse as lab
 * script.
 */
export function formatInputAsCommand(input: Input): string {
  if (input.kind === 'client') return `etcdctl ${formatRequestAsEtcdctl(input.request)}`
  if (input.kind === 'launch') return `etcd --name ${input.name ?? input.member}`
  if (input.kind === 'restore-files') return `etcdutl snapshot restore ${input.path}`
  return (
    formatInputAsLabLine(input) ??
    ('message' in input ? `${input.kind} message ${input.message}` : input.kind)
  )
}
