import type { Input } from '../../model/input/input.ts'
import type { Simulation } from '../cluster/simulation.ts'

/** Troubleshooting hints for startup errors, matched against etcd's message and printed below it. */
const HINTS: readonly (readonly [is: RegExp, hint: string])[] = [
  [/couldn't find local name/, '--name has to be one of the names in --initial-cluster.'],
  [
    /member count is unequal/,
    '--initial-cluster has to list as many members as `etcdctl member list` does, each under a name of its own.',
  ],
  [
    /no match found for existing member/,
    '--initial-cluster has to have every address as `etcdctl member list` has it.',
  ],
  [
    /address already in use/,
    'A server is already running there. A second one needs its own --data-dir and addresses.',
  ],
]

/** Returns the hint for a startup error as a newline-terminated line, or '' if there is none. */
export function startupErrorHint(text: string): string {
  const hint = HINTS.find(([is]) => is.test(text))?.[1]
  return hint === undefined ? '' : `${hint}\n`
}

/**
 * Returns a newline-terminated note if this start will assume that the member's flags follow a `member update`, or ''.
 * Call it before applying the input.
 */
export function updatedAddressNote(sim: Simulation, input: Input): string {
  if (input.kind !== 'restart' && input.kind !== 'start' && input.kind !== 'launch') return ''
  if (input.kind === 'launch' && input.peerURLs !== undefined) return ''
  const { name, hasOwnPeerUrls, updatedPeerUrls, listenPeerUrls } = sim.member(input.member)
  if (hasOwnPeerUrls || updatedPeerUrls === null || updatedPeerUrls.join() === listenPeerUrls.join())
    return ''
  return `${name} now listens on ${updatedPeerUrls.join(',')}, as if you had changed its flags after member update. Use an etcd line to choose its URLs.\n`
}
