import type { SimMember } from './member.ts'

/** Returns the running leader with the highest term, or null if there is none. */
export function findLeader(members: readonly SimMember[]): SimMember | null {
  let leader: SimMember | null = null
  let highest = -1
  for (const member of members) {
    if (member.status !== 'running' || member.server?.isLeader !== true) continue
    // The server may not have noticed yet that its Raft node has stepped down.
    if (!member.server.node.isLeader) continue
    const { currentTerm: term } = member.server.node
    if (term > highest) [leader, highest] = [member, term]
  }
  return leader
}

/** Returns true if `member` is a voter according to `observer`'s member list. */
export function countsAsVoter(observer: SimMember, member: SimMember): boolean {
  return observer.server?.membership.member(member.id)?.isLearner === false
}
