import type { Input } from './input.ts'

/** What hands can do at night, in the words of lab script. Cables, disks and clocks are out of reach. */
export const HANDS: readonly string[] = ['start', 'stop', 'restart', 'wipe', 'put-back', 'copy-dir']

/** What the tools at a terminal do. */
const TYPED: readonly Input['kind'][] = ['client', 'interrupt', 'launch', 'restore-files', 'write-db']

/** Whether somebody can do this who has only a terminal, and does not see the cluster. */
export function isByHand({ kind }: Input): boolean {
  return HANDS.includes(kind) || TYPED.includes(kind)
}
