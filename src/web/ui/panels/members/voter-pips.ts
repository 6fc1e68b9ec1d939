import { largestConnectedGroup } from '../../../../model/protocol/view/reachability.ts'
import type { World } from '../../../../model/protocol/view/world.ts'
import type { Name } from '../../../../model/input/input.ts'
import type { VoterMarker } from '../../kit/QuorumBar.tsx'

/**
 * Returns a quorum bar pip for each voter: in the largest connected group, running outside it, down, or never started.
 */
export function voterPips(world: World): readonly VoterMarker[] {
  const { memberships } = world.cluster
  return memberPips(
    world,
    memberships.filter(({ membership }) => membership === 'voter').map(({ name }) => name),
  )
}

/** Returns a quorum bar pip for each named member. Names that are not members yet count as never started. */
export function memberPips(world: World, names: readonly Name[]): readonly VoterMarker[] {
  const counted = largestConnectedGroup(names, world)
  return names.map((name) => {
    const member = world.members.find((one) => one.name === name)
    if (member === undefined || member.unstarted) return { name, state: 'missing' }
    if (counted.includes(name)) return { name, state: 'acked' }
    return { name, state: member.status === 'running' ? 'stored' : 'down' }
  })
}
