import type { Name } from '../../model/name.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'

/** Returns the member that takes requests: `member` if it is a running voter, or else the leader or any running voter. */
export function contactFor({ sim }: { readonly sim: Simulation }, member: Name | null): Name | undefined {
  const running = sim.members
    .filter(({ status, membershipStatus }) => status === 'running' && membershipStatus === 'voter')
    .map(({ name }) => name)
  return running.find((name) => name === member) ?? sim.leader()?.name ?? running[0]
}
