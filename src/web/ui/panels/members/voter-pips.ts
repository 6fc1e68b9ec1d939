import { largestConnectedGroup } from '../../../../model/frames/reachability.ts'
import type { World } from '../../../../model/frames/world.ts'
import type { Pip } from '../../../../model/frames/voter-tallies.ts'

/**
 * Returns a quorum bar pip for each voter: in the largest connected group, running outside it, down, or never started.
 */
export function quorumBarVoters(world: World): readonly Pip[] {
  const { memberships } = world.cluster
  const names = memberships.filter(({ membership }) => membership === 'voter').map(({ name }) => name)
  const counted = largestConnectedGroup(names, world)
  return names.map((name) => {
    const member = world.members.find((one) => one.name === name)
    if (member === undefined || member.unstarted) return { name, state: 'missing' }
    if (counted.includes(name)) return { name, state: 'acked' }
    return { name, state: member.status === 'running' ? 'stored' : 'down' }
  })
}
