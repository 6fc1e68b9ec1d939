import type { Name } from '../name.ts'
import { clusterVoterSets, memberVoterSets, type VoterSet } from './voter-sets.ts'
import type { MemberView, NetworkLinksView, World } from './world.ts'

/** Returns whether messages from `from` can reach `to`. A member that is in no partition group reaches everyone. */
export function isNetworkLinkUp(links: NetworkLinksView, from: Name, to: Name): boolean {
  if (links.cuts.some((cut) => cut.from === from && cut.to === to)) return false
  const group = (name: Name): number => links.groups?.findIndex((names) => names.includes(name)) ?? -1
  const [here, there] = [group(from), group(to)]
  return here === there || here < 0 || there < 0
}

/**
 * Returns the running voters that a member can exchange messages with, including itself. A leader can count on only
 * these.
 */
export function reachableVoters(
  name: Name,
  world: World,
  voterSets: readonly VoterSet[] = clusterVoterSets(world),
): readonly Name[] {
  const { members, links } = world
  const clusterId = members.find((one) => one.name === name)?.clusterId
  const voters = voterSets.flatMap((half) => half.names)
  const reached = members.filter(
    (other) =>
      voters.includes(other.name) &&
      other.status === 'running' &&
      // Members of different clusters reject each other's messages.
      other.clusterId === clusterId &&
      (other.name === name ||
        (isNetworkLinkUp(links, name, other.name) && isNetworkLinkUp(links, other.name, name))),
  )
  return reached.map((one) => one.name)
}

/** Returns whether a member is a running leader that cannot reach a quorum of its own configuration. */
export function isLeaderCutOff(member: MemberView, world: World): boolean {
  if (member.role !== 'leader' || member.status !== 'running') return false
  const voterSets = memberVoterSets(member, world)
  const reached = reachableVoters(member.name, world, voterSets)
  return voterSets.some(({ names, quorum }) => names.filter((name) => reached.includes(name)).length < quorum)
}

/** Returns the side of a partition that has a quorum of running voters, if any. */
export function findQuorumSide(
  sides: readonly (readonly Name[])[],
  world: World,
): readonly Name[] | undefined {
  const running = world.members.filter(({ status }) => status === 'running')
  return sides.find((side) => {
    const here = running.filter(({ name }) => side.includes(name))
    // Members may disagree about the configuration, so each one counts by its own.
    return here.some((member) =>
      memberVoterSets(member, world).every(
        ({ names, quorum }) => here.filter(({ name }) => names.includes(name)).length >= quorum,
      ),
    )
  })
}
