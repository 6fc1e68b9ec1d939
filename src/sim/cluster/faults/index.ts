import type { Input } from '../../../model/input/input.ts'
import type { ActionRefusal } from '../../../model/recording/refusal.ts'
import type { Cluster } from '../cluster.ts'
import { clientFaults } from './client.ts'
import { diskFaults } from './disk.ts'
import type { Fault, Faults } from './fault.ts'
import { networkFaults } from './network.ts'
import { processFaults } from './process.ts'
import { raftFaults } from './raft.ts'

/** The effect of every kind of Input is in one of these. The rarer ones come last: a page of documentation loads them only when it must. */
const TOPICS = [clientFaults, processFaults, diskFaults, networkFaults, raftFaults] as const

type KindsIn<Topic> = Topic extends unknown ? keyof Topic : never

export function refusesInput(cluster: Cluster, input: Input): ActionRefusal | null {
  return faultOf(input).refuses(cluster, input)
}

/** Tells the Input, then does it: what follows from it is caused by its event. */
export function applyInput(cluster: Cluster, input: Input): void {
  cluster.emit({ kind: 'input', input })
  faultOf(input).apply(cluster, input)
}

function faultOf({ kind }: Input): Fault<Input> {
  const known: KindsIn<(typeof TOPICS)[number]> = kind
  return (TOPICS.find((topic) => known in topic) as Faults)[known]
}
