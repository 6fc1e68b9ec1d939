import { getNameShortener } from '../../model/frames/short-names.ts'
import type { RaftVariable } from '../../model/frames/emphasis.ts'
import type { MemberView, World } from '../../model/frames/world.ts'

/**
 * Returns a member's value of a Raft variable, or a dash if it has none. A member that is down has the term and vote on
 * its disk. nextIndex and matchIndex are what the newest leader keeps for it.
 */
export function formatRaftVariable(variable: RaftVariable, member: MemberView, world: World): string {
  const { members, cluster } = world
  const leader = members.find(({ name }) => name === cluster.leader)
  const progress = leader?.progress?.find(({ peer }) => peer === member.name)
  const values = {
    currentTerm: member.term,
    votedFor: member.vote && getNameShortener(world)(member.vote),
    nextIndex: progress?.next,
    matchIndex: progress?.match,
  }
  return String(values[variable] ?? '–')
}
