import { commandText } from './command-text.ts'
import { inputLine } from './input-line.ts'
import type { Input } from './input.ts'

/** What was done, as somebody would have typed it: `crash n2`, `etcdctl put a 1`. To be read, not to be played. */
export function inputText(input: Input): string {
  if (input.kind === 'client') return `etcdctl ${commandText(input.request)}`
  if (input.kind === 'launch') return `etcd --name ${input.name ?? input.member}`
  if (input.kind === 'restore-files') return `etcdutl snapshot restore ${input.path}`
  return inputLine(input) ?? ('message' in input ? `${input.kind} message ${input.message}` : input.kind)
}
