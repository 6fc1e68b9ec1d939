import type { TraceEventOf } from '../../../model/events/trace.ts'
import {
  b,
  memberTextPart,
  p,
  type BrandedCaptionData,
  type RichTextPart,
  type EventCaptionTemplate,
} from '../../text-part.ts'
import { termPart } from '../phrases.ts'

export const voteCaption: EventCaptionTemplate<'vote'> = (e) => {
  const vote = e.pre ? 'pre-vote' : 'vote'
  if (e.granted)
    return p`${b`${memberTextPart(e.member)} grants ${memberTextPart(e.candidate)} its ${vote} for ${termPart(e.term)}.`}`
  if (e.reason === 'stale-log')
    return p`${b`${memberTextPart(e.member)} rejects ${memberTextPart(e.candidate)}’s ${vote} request: ${memberTextPart(e.candidate)}’s log is stale.`} ${memberTextPart(e.candidate)}’s log ends at ${e.theirs.index} (${termPart(e.theirs.term)}), ${memberTextPart(e.member)}’s at ${e.own.index} (${termPart(e.own.term)}). A leader needs every committed entry.`
  return p`${b`${memberTextPart(e.member)} ${e.reason === 'in-lease' ? 'ignores' : 'rejects'} ${memberTextPart(e.candidate)}’s ${vote} request.`} ${formatReason(e)}`
}

function formatReason(e: BrandedCaptionData<TraceEventOf<'vote'>>): readonly RichTextPart[] {
  switch (e.reason) {
    case 'already-voted':
      return p`It has already voted${e.votedFor === null ? '' : p` for ${memberTextPart(e.votedFor)}`} in ${termPart(e.term)}, and a member votes only once per term.`
    case 'has-leader':
      return e.leads
        ? p`It is the leader of ${termPart(e.term)} itself.`
        : p`It already follows a leader in ${termPart(e.term)}.`
    case 'in-lease':
      return e.leads
        ? p`It is the leader of ${termPart(e.ownTerm)} itself.`
        : p`It heard from its leader less than an election timeout ago.`
    default:
      return p`The request is for ${termPart(e.term)}, and its own term is higher.`
  }
}
