import type { IdleClusterStatus } from '../../../../model/claims/claim.ts'
import { b, memberTextPart, p, type StateClaimTemplate } from '../../text-part.ts'
import { pluralize, memberListParts, termPart } from '../phrases.ts'

/** Captions for an idle cluster: which member is leader, or why there is none. */
export const idleCaption: StateClaimTemplate<IdleClusterStatus> = (c) => {
  switch (c.state) {
    case 'no-quorum':
      return p`${b`No majority:`} only ${c.running} of ${c.voters} ${pluralize(c.voters, 'member', 'members')} ${pluralize(c.running, 'runs', 'run')}, and ${c.quorum} ${pluralize(c.quorum, 'is', 'are')} needed. Nothing can be elected or committed.`
    case 'apart':
      return c.together === 1
        ? p`${b`No majority:`} no voter reaches another, and ${c.quorum} of ${c.voters} are needed. Nothing can be elected or committed.`
        : p`${b`No majority:`} at most ${c.together} of ${c.voters} voters reach each other, and ${c.quorum} ${pluralize(c.quorum, 'is', 'are')} needed. Nothing can be elected or committed.`
    case 'led':
      if (c.staleLeaders.length > 0)
        return p`${b`${memberTextPart(c.leader)} leads ${termPart(c.term)},`} and ${memberListParts(c.staleLeaders)} still ${pluralize(c.staleLeaders.length, 'believes that it leads', 'believe that they lead')}.`
      return p`${b`${memberTextPart(c.leader)} leads ${termPart(c.term)}.`}`
    case 'stuck':
      return p`${b`${memberTextPart(c.leader)} leads ${termPart(c.term)} and waits for its disk:`} until the fsync ends, it sends no heartbeat.`
    case 'lonely':
      return p`${b`${memberTextPart(c.leader)} leads ${termPart(c.term)} without a majority:`} with itself it has ${c.followers} of ${c.voters} voters, and ${c.quorum} ${pluralize(c.quorum, 'is', 'are')} needed.`
    case 'asked':
      return p`${b`No leader:`} ${memberListParts(c.candidates)} ${pluralize(c.candidates.length, 'asks', 'ask')} for votes, and no majority has answered yet.`
    case 'waiting':
      if (c.stuck.length > 0)
        return p`${b`No leader:`} an election begins when a timer runs out. But no timer runs on ${memberListParts(c.stuck)}, while ${pluralize(c.stuck.length, 'it waits', 'they wait')} for the disk.`
      return p`${b`No leader:`} each follower waits for its election timer, and the first to time out starts an election.`
  }
}
