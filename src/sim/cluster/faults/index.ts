import type { Input } from '../../../model/input/input.ts'
import type { ActionError } from '../../../model/recording/user-error.ts'
import type { Cluster } from '../cluster.ts'
import { clientFaults } from './client.ts'
import { diskFaults } from './disk.ts'
import type { InputHandler, InputHandlers } from './fault.ts'
import { networkFaults } from './network.ts'
import { processFaults } from './process.ts'
import { raftFaults } from './raft.ts'

/**
 * Handlers for every input kind, by group. Rarely used groups come last, so that a docs page loads them only when
 * needed.
 */
const HANDLER_GROUPS = [clientFaults, processFaults, diskFaults, networkFaults, raftFaults] as const

type KindsIn<Group> = Group extends unknown ? keyof Group : never

export function validateInput(cluster: Cluster, input: Input): ActionError | null {
  return handlerFor(input).validate(cluster, input)
}

/** Emits an `input` event and then applies the input, so that its effects are caused by that event. */
export function applyInput(cluster: Cluster, input: Input): void {
  cluster.emit({ kind: 'input', input })
  handlerFor(input).apply(cluster, input)
}

function handlerFor({ kind }: Input): InputHandler<Input> {
  const known: KindsIn<(typeof HANDLER_GROUPS)[number]> = kind
  return (HANDLER_GROUPS.find((group) => known in group) as InputHandlers)[known]
}
