import type { Simulation } from '../cluster/simulation.ts'

/** What `wait until leader` and `wait until healthy` wait for. */
export function goalReached(what: 'leader' | 'healthy', sim: Simulation): boolean {
  return what === 'leader' ? leaderIsFollowed(sim) : isHealthy(sim)
}

/** Some running member leads in the highest term, and a quorum of voters follows it. */
export function leaderIsFollowed(sim: Simulation): boolean {
  const leader = sim.leader()
  if (leader?.server == null) return false
  const { term, quorum } = leader.server.node.status()
  const members = sim.members.filter(({ standing }) => standing !== 'removed')
  const followers = members.filter((member) => {
    if (member.standing !== 'voter' || member.status !== 'running' || member.server === null) return false
    const status = member.server.node.status()
    return status.term === term && status.lead === leader.id
  })
  return followers.length >= quorum && members.every((member) => termOf(member) <= term)
}

function termOf(member: Simulation['members'][number]): number {
  return member.status === 'running' && member.server !== null ? member.server.node.status().term : 0
}

/** Also every running member has applied the leader's commit, and all voters have been connected for 5 s. */
function isHealthy(sim: Simulation): boolean {
  if (!leaderIsFollowed(sim)) return false
  const commit = sim.leader()?.server?.node.status().committed ?? Infinity
  const behind = sim.members.some(
    ({ standing, status, server }) =>
      standing !== 'removed' && status === 'running' && server !== null && server.applied < commit,
  )
  if (behind) return false
  const now = sim.pos.at
  const voters = sim.members.filter(({ standing }) => standing === 'voter')
  return voters.every((from) =>
    voters.every((to) => {
      if (from === to) return true
      // The members notice a new wall only after a while.
      if (sim.links.isCut(from.name, to.name)) return false
      return now >= (sim.countsAfter(from.name, to.name) ?? Infinity)
    }),
  )
}
