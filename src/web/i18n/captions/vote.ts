import type { VoteRejectReason } from '../../../model/pb/raft-state.ts'
import type { TraceEventOf } from '../../../model/events/trace.ts'
import {
  b,
  memberPart,
  p,
  logPointParts,
  termPart,
  type CaptionData,
  type TextPart,
  type EventCaptionTemplate,
} from '../text-part.ts'

export const voteCaption: EventCaptionTemplate<'vote'> = {
  en: (e) =>
    e.granted
      ? e.pre
        ? p`${b`${memberPart(e.member)} would vote for ${memberPart(e.candidate)}`} in ${termPart(e.term, 'en')} (pre-vote).`
        : p`${b`${memberPart(e.member)} votes for ${memberPart(e.candidate)}`} in ${termPart(e.term, 'en')}.`
      : p`${b`${memberPart(e.member)} ${e.pre ? 'would not vote' : 'refuses to vote'} for ${memberPart(e.candidate)}:`} ${reasonEn(e)}.`,
  zh: (e) =>
    e.granted
      ? e.pre
        ? p`${b`${memberPart(e.member)} 愿意在${termPart(e.term, 'zh')}投给 ${memberPart(e.candidate)}`}（预投票）。`
        : p`${b`${memberPart(e.member)} 在${termPart(e.term, 'zh')}投给 ${memberPart(e.candidate)}`}。`
      : p`${b`${memberPart(e.member)} ${e.pre ? '不会投给' : '不投给'} ${memberPart(e.candidate)}：`}${reasonZh(e)}。`,
}

function reasonEn(e: CaptionData<TraceEventOf<'vote'>>): readonly TextPart[] {
  const reason: VoteRejectReason = e.reason ?? 'lower-term'
  switch (reason) {
    case 'stale-log':
      return p`its own last entry (${logPointParts(e.own, 'en')}) is ahead of ${memberPart(e.candidate)}’s (${logPointParts(e.theirs, 'en')})`
    case 'already-voted':
      return e.votedFor === null
        ? p`its vote in ${termPart(e.term, 'en')} is already given`
        : p`in ${termPart(e.term, 'en')} it has already voted for ${memberPart(e.votedFor)}`
    case 'has-leader':
      return e.leads
        ? p`it leads ${termPart(e.term, 'en')} itself`
        : p`it follows a leader in ${termPart(e.term, 'en')}`
    case 'lower-term':
      return p`${termPart(e.term, 'en')} is over, it lives in a later one`
    case 'in-lease':
      if (e.leads) return p`it leads ${termPart(e.ownTerm, 'en')} itself`
      return p`its own timer has not run out since it heard its leader, so it listens to nobody else`
  }
}

function reasonZh(e: CaptionData<TraceEventOf<'vote'>>): readonly TextPart[] {
  const reason: VoteRejectReason = e.reason ?? 'lower-term'
  switch (reason) {
    case 'stale-log':
      return p`它自己的最后一个条目（${logPointParts(e.own, 'zh')}）比 ${memberPart(e.candidate)} 的（${logPointParts(e.theirs, 'zh')}）新`
    case 'already-voted':
      return e.votedFor === null
        ? p`它在${termPart(e.term, 'zh')}的那一票已经投了`
        : p`它在${termPart(e.term, 'zh')}已经投给了 ${memberPart(e.votedFor)}`
    case 'has-leader':
      return e.leads
        ? p`${termPart(e.term, 'zh')}的领导者就是它自己`
        : p`它在${termPart(e.term, 'zh')}已经跟着一个领导者`
    case 'lower-term':
      return p`${termPart(e.term, 'zh')}已经过去了，它的任期更高`
    case 'in-lease':
      if (e.leads) return p`它自己就是${termPart(e.ownTerm, 'zh')}的领导者`
      return p`上次收到领导者的消息以后，它的定时器还没到期，暂时不理会别的候选人`
  }
}
