import type { Simulation } from '../cluster/simulation.ts'

/** Returns true if the condition of `wait until leader` or `wait until healthy` holds. */
export function isWaitConditionMet(what: 'leader' | 'healthy', sim: Simulation): boolean {
  return what === 'leader' ? hasStableLeader(sim) : isHealthy(sim)
}

/** Returns true if a member is up and has this entry in its log. */
export function hasEntry(
  sim: Simulation,
  name: string,
  { index, term }: { readonly index: number; readonly term: number },
): boolean {
  return sim.member(name).server?.node.term(index) === term
}

/** Returns true if a running member is leader in the highest term and a quorum of voters follows it. */
export function hasStableLeader(sim: Simulation): boolean {
  const leader = sim.leader()
  if (leader?.server == null) return false
  const { term, quorum } = leader.server.node.status()
  const members = sim.members.filter(({ membershipStatus }) => membershipStatus !== 'removed')
  const followers = members.filter((member) => {
    if (member.membershipStatus !== 'voter' || member.status !== 'running' || member.server === null)
      return false
    const status = member.server.node.status()
    return status.term === term && status.lead === leader.id
  })
  return followers.length >= quorum && members.every((member) => termOf(member) <= term)
}

function termOf(member: Simulation['members'][number]): number {
  return member.status === 'running' && member.server !== null ? member.server.node.status().term : 0
}

/**
 * Returns true if there is a stable leader, every running member has applied its commit index, and all voters have been
 * connected for 5 s.
 */
function isHealthy(sim: Simulation): boolean {
  if (!hasStableLeader(sim)) return false
  const commit = sim.leader()?.server?.node.status().committed ?? Infinity
  const behind = sim.members.some(
    ({ membershipStatus, status, server }) =>
      membershipStatus !== 'removed' && status === 'running' && server !== null && server.applied < commit,
  )
  if (behind) return false
  const now = sim.pos.at
  const voters = sim.members.filter(({ membershipStatus }) => membershipStatus === 'voter')
  return voters.every((from) =>
    voters.every((to) => {
      if (from === to) return true
      // Check the link itself, because members take a while to notice a new partition.
      if (sim.links.isCut(from.name, to.name)) return false
      return now >= (sim.connectionHealthyAt(from.name, to.name) ?? Infinity)
    }),
  )
}
