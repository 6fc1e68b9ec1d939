import type { VoteRejectReason } from '../../../../model/pb/raft-state.ts'
import type { TraceEventOf } from '../../../../model/events/trace.ts'
import {
  b,
  memberPart,
  p,
  type CaptionData,
  type TextPart,
  type EventCaptionTemplate,
} from '../../text-part.ts'
import { logPointParts, termPart } from '../phrases.ts'

export const voteCaption: EventCaptionTemplate<'vote'> = (e) =>
  e.granted
    ? e.pre
      ? p`${b`${memberPart(e.member)} would vote for ${memberPart(e.candidate)}`} in ${termPart(e.term)} (pre-vote).`
      : p`${b`${memberPart(e.member)} votes for ${memberPart(e.candidate)}`} in ${termPart(e.term)}.`
    : p`${b`${memberPart(e.member)} ${e.pre ? 'would not vote' : 'refuses to vote'} for ${memberPart(e.candidate)}:`} ${formatReason(e)}.`

function formatReason(e: CaptionData<TraceEventOf<'vote'>>): readonly TextPart[] {
  const reason: VoteRejectReason = e.reason ?? 'lower-term'
  switch (reason) {
    case 'stale-log':
      return p`its own last entry (${logPointParts(e.own)}) is ahead of ${memberPart(e.candidate)}’s (${logPointParts(e.theirs)})`
    case 'already-voted':
      return e.votedFor === null
        ? p`its vote in ${termPart(e.term)} is already given`
        : p`in ${termPart(e.term)} it has already voted for ${memberPart(e.votedFor)}`
    case 'has-leader':
      return e.leads ? p`it leads ${termPart(e.term)} itself` : p`it follows a leader in ${termPart(e.term)}`
    case 'lower-term':
      return p`${termPart(e.term)} is over, it lives in a later one`
    case 'in-lease':
      if (e.leads) return p`it leads ${termPart(e.ownTerm)} itself`
      return p`its own timer has not run out since it heard its leader, so it ignores other candidates`
  }
}
