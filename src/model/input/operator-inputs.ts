import type { Input } from './input.ts'

/** Lab script verbs that an operator can use during an incident. Network, disk and clock faults are not among them. */
export const OPERATOR_VERBS: readonly string[] = [
  'start',
  'stop',
  'restart',
  'wipe',
  'restore-dir',
  'copy-dir',
]

/** Input kinds produced by command-line tools. */
const TERMINAL_INPUT_KINDS: readonly Input['kind'][] = [
  'client',
  'interrupt',
  'launch',
  'restore-files',
  'write-db',
]

/** Returns whether an operator with only a terminal, and no view of the cluster, could perform an input. */
export function isOperatorInput({ kind }: Input): boolean {
  return OPERATOR_VERBS.includes(kind) || TERMINAL_INPUT_KINDS.includes(kind)
}
