import type { VoteRefusal } from '../../../model/pb/raft-state.ts'
import type { TraceOf } from '../../../model/events/trace.ts'
import { b, member, p, point, term, type Carried, type Part, type Say } from '../part.ts'

export const vote: Say<'vote'> = {
  en: (e) =>
    e.granted
      ? e.pre
        ? p`${b`${member(e.member)} would vote for ${member(e.candidate)}`} in ${term(e.term, 'en')} (pre-vote).`
        : p`${b`${member(e.member)} votes for ${member(e.candidate)}`} in ${term(e.term, 'en')}.`
      : p`${b`${member(e.member)} ${e.pre ? 'would not vote' : 'refuses to vote'} for ${member(e.candidate)}:`} ${reasonEn(e)}.`,
  zh: (e) =>
    e.granted
      ? e.pre
        ? p`${b`${member(e.member)} 愿意在${term(e.term, 'zh')}投给 ${member(e.candidate)}`}（预投票）。`
        : p`${b`${member(e.member)} 在${term(e.term, 'zh')}投给 ${member(e.candidate)}`}。`
      : p`${b`${member(e.member)} ${e.pre ? '不会投给' : '不投给'} ${member(e.candidate)}：`}${reasonZh(e)}。`,
}

function reasonEn(e: Carried<TraceOf<'vote'>>): readonly Part[] {
  const reason: VoteRefusal = e.reason ?? 'lower-term'
  switch (reason) {
    case 'stale-log':
      return p`its own last entry (${point(e.own, 'en')}) is ahead of ${member(e.candidate)}’s (${point(e.theirs, 'en')})`
    case 'already-voted':
      return e.votedFor === null
        ? p`its vote in ${term(e.term, 'en')} is already given`
        : p`in ${term(e.term, 'en')} it has already voted for ${member(e.votedFor)}`
    case 'has-leader':
      return e.leads
        ? p`it leads ${term(e.term, 'en')} itself`
        : p`it follows a leader in ${term(e.term, 'en')}`
    case 'lower-term':
      return p`${term(e.term, 'en')} is over, it lives in a later one`
    case 'in-lease':
      if (e.leads) return p`it leads ${term(e.ownTerm, 'en')} itself`
      return p`its own timer has not run out since it heard its leader, so it listens to nobody else`
  }
}

function reasonZh(e: Carried<TraceOf<'vote'>>): readonly Part[] {
  const reason: VoteRefusal = e.reason ?? 'lower-term'
  switch (reason) {
    case 'stale-log':
      return p`它自己的最后一个条目（${point(e.own, 'zh')}）比 ${member(e.candidate)} 的（${point(e.theirs, 'zh')}）新`
    case 'already-voted':
      return e.votedFor === null
        ? p`它在${term(e.term, 'zh')}的那一票已经投了`
        : p`它在${term(e.term, 'zh')}已经投给了 ${member(e.votedFor)}`
    case 'has-leader':
      return e.leads
        ? p`${term(e.term, 'zh')}的领导者就是它自己`
        : p`它在${term(e.term, 'zh')}已经跟着一个领导者`
    case 'lower-term':
      return p`${term(e.term, 'zh')}已经过去了，它的任期更高`
    case 'in-lease':
      if (e.leads) return p`它自己就是${term(e.ownTerm, 'zh')}的领导者`
      return p`上次收到领导者的消息以后，它的定时器还没到期，暂时不理会别的候选人`
  }
}
