import type { VoteRejectReason } from '../../../../model/pb/raft-state.ts'
import type { TraceEventOf } from '../../../../model/events/trace.ts'
import {
  b,
  memberTextPart,
  p,
  type BrandedCaptionData,
  type RichTextPart,
  type EventCaptionTemplate,
} from '../../text-part.ts'
import { logPointParts, termPart } from '../phrases.ts'

export const voteCaption: EventCaptionTemplate<'vote'> = (e) =>
  e.granted
    ? e.pre
      ? p`${b`${memberTextPart(e.member)} would vote for ${memberTextPart(e.candidate)}`} in ${termPart(e.term)} (pre-vote).`
      : p`${b`${memberTextPart(e.member)} votes for ${memberTextPart(e.candidate)}`} in ${termPart(e.term)}.`
    : p`${b`${memberTextPart(e.member)} ${e.pre ? 'would not vote' : 'refuses to vote'} for ${memberTextPart(e.candidate)}:`} ${formatReason(e)}.`

function formatReason(e: BrandedCaptionData<TraceEventOf<'vote'>>): readonly RichTextPart[] {
  const reason: VoteRejectReason = e.reason ?? 'lower-term'
  switch (reason) {
    case 'stale-log':
      return p`its own last entry (${logPointParts(e.own)}) is ahead of ${memberTextPart(e.candidate)}’s (${logPointParts(e.theirs)})`
    case 'already-voted':
      return e.votedFor === null
        ? p`its vote in ${termPart(e.term)} is already given`
        : p`in ${termPart(e.term)} it has already voted for ${memberTextPart(e.votedFor)}`
    case 'has-leader':
      return e.leads ? p`it leads ${termPart(e.term)} itself` : p`it follows a leader in ${termPart(e.term)}`
    case 'lower-term':
      return p`${termPart(e.term)} is over, it lives in a later one`
    case 'in-lease':
      if (e.leads) return p`it leads ${termPart(e.ownTerm)} itself`
      return p`its own timer has not run out since it heard its leader, so it ignores other candidates`
  }
}
