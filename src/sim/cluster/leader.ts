import type { SimMember } from './member.ts'

/** The running leader, of two the one of the higher term; null when nobody leads. */
export function leaderAmong(members: readonly SimMember[]): SimMember | null {
  let leader: SimMember | null = null
  let highest = -1
  for (const member of members) {
    if (member.status !== 'running' || member.server?.isLeader !== true) continue
    // Its server may not have heard yet that it follows.
    if (!member.server.node.isLeader) continue
    const { currentTerm: term } = member.server.node
    if (term > highest) [leader, highest] = [member, term]
  }
  return leader
}

/** Whether `member` votes, by the list of members that `judge` knows itself. */
export function countsAsVoter(judge: SimMember, member: SimMember): boolean {
  return judge.server?.membership.member(member.id)?.isLearner === false
}
