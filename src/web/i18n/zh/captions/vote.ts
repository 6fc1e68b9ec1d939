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
      ? p`${b`${memberTextPart(e.member)} 愿意在${termPart(e.term)}投给 ${memberTextPart(e.candidate)}`}（预投票）。`
      : p`${b`${memberTextPart(e.member)} 在${termPart(e.term)}投给 ${memberTextPart(e.candidate)}`}。`
    : p`${b`${memberTextPart(e.member)} ${e.pre ? '不会投给' : '不投给'} ${memberTextPart(e.candidate)}：`}${formatReason(e)}。`

function formatReason(e: BrandedCaptionData<TraceEventOf<'vote'>>): readonly RichTextPart[] {
  const reason: VoteRejectReason = e.reason ?? 'lower-term'
  switch (reason) {
    case 'stale-log':
      return p`它自己的最后一个条目（${logPointParts(e.own)}）比 ${memberTextPart(e.candidate)} 的（${logPointParts(e.theirs)}）新`
    case 'already-voted':
      return e.votedFor === null
        ? p`它在${termPart(e.term)}的那一票已经投了`
        : p`它在${termPart(e.term)}已经投给了 ${memberTextPart(e.votedFor)}`
    case 'has-leader':
      return e.leads ? p`${termPart(e.term)}的领导者就是它自己` : p`它在${termPart(e.term)}已经跟着一个领导者`
    case 'lower-term':
      return p`${termPart(e.term)}已经过去了，它的任期更高`
    case 'in-lease':
      if (e.leads) return p`它自己就是${termPart(e.ownTerm)}的领导者`
      return p`上次收到领导者的消息以后，它的定时器还没到期，暂时不理会别的候选人`
  }
}
