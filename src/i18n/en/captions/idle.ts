import type { IdleClusterStatus } from '../../../model/claims/claim.ts'
import { b, memberTextPart, p, type StateClaimTemplate } from '../../text-part.ts'
import { pluralize, memberListParts, termPart } from '../phrases.ts'

/** Captions for an idle cluster: which member is leader, or why there is none. */
export const idleCaption: StateClaimTemplate<IdleClusterStatus> = (c) => {
  switch (c.state) {
    case 'no-quorum':
      return p`${b`No majority: only ${c.running} of ${c.voters} ${pluralize(c.voters, 'voter', 'voters')} ${pluralize(c.running, 'is', 'are')} running.`} The quorum is ${c.quorum}, so the cluster cannot elect a leader or commit writes.`
    case 'outdated-list':
      return p`${b`${memberTextPart(c.member)} still counts ${c.voters} voters, so it needs ${c.quorum} votes.`} Too few of them are running. It never learned that a later membership change was committed.`
    case 'apart':
      return p`${b`No majority: ${c.together === 1 ? p`none of the ${c.voters} voters can reach another` : p`at most ${c.together} of ${c.voters} voters can reach each other`}.`} The quorum is ${c.quorum}, so the cluster cannot elect a leader or commit writes.`
    case 'led':
      return c.staleLeaders.length > 0
        ? p`${b`${memberTextPart(c.leader)} leads ${termPart(c.term)}.`} ${memberListParts(c.staleLeaders)} still ${pluralize(c.staleLeaders.length, 'believes that it leads', 'believe that they lead')}.`
        : p`${b`${memberTextPart(c.leader)} leads ${termPart(c.term)}.`} A leader sends heartbeats, and each one resets a follower’s election timer.`
    case 'stuck':
      return p`${b`${memberTextPart(c.leader)} leads ${termPart(c.term)}, but is waiting for its disk.`} It sends no heartbeats until the fsync completes.`
    case 'isolated-leader':
      return p`${b`${memberTextPart(c.leader)} leads ${termPart(c.term)} without a majority.`} It has ${c.followers} of ${c.voters} voters, including itself, and the quorum is ${c.quorum}.`
    case 'asked':
      return p`${b`${memberListParts(c.candidates)} ${pluralize(c.candidates.length, 'is', 'are')} requesting votes.`} There is no leader until a candidate wins a majority.`
    case 'waiting':
      return c.stuck.length > 0
        ? p`${b`The cluster has no leader.`} No election timer runs on ${memberListParts(c.stuck)} while ${pluralize(c.stuck.length, 'it waits', 'they wait')} for the disk.`
        : p`${b`The cluster has no leader.`} The first follower whose election timer runs out becomes a candidate.`
  }
}
