import { isLogBehind } from '../../../model/events/is-log-behind.ts'
import { pluralize, memberPart, p, logPointParts, termPart } from '../text-part.ts'
import type { ExplanationTable } from './explanation-template.ts'

export const electionExplanations = {
  vote: {
    en: {
      question: (e) => {
        const [voter, candidate] = [memberPart(e.member), memberPart(e.candidate)]
        if (e.pre) return p`Why would ${voter} ${e.granted ? 'vote' : 'not vote'} for ${candidate}?`
        return p`Why does ${voter} ${e.granted ? 'vote for' : 'refuse'} ${candidate}?`
      },
      answer: (e) => {
        const candidate = memberPart(e.candidate)
        switch (e.reason) {
          case null: {
            // An earlier vote only matters if the request is for the member's current term.
            const free =
              e.ownTerm < e.term
                ? p`${termPart(e.term, 'en')} would be later than its own`
                : p`It has given no other vote in ${termPart(e.term, 'en')}`
            if (isLogBehind(e.theirs, e.own))
              return p`${free}. ${candidate}’s last entry (${logPointParts(e.theirs, 'en')}) is behind its own (${logPointParts(e.own, 'en')}), but without that check it does not look.`
            return p`${free}, and ${candidate}’s last entry (${logPointParts(e.theirs, 'en')}) is not behind its own (${logPointParts(e.own, 'en')}).`
          }
          case 'stale-log':
            return e.own.term === e.theirs.term
              ? p`The last terms tie, so the longer log decides: ${e.own.index} against ${e.theirs.index}.`
              : p`The later last term decides, however long the other log is: ${termPart(e.own.term, 'en')} against ${termPart(e.theirs.term, 'en')}.`
          case 'already-voted':
            return p`In ${termPart(e.term, 'en')} it has given its vote ${e.votedFor === null ? 'already' : p`to ${memberPart(e.votedFor)}`}, and it has only one.`
          case 'has-leader':
            return p`It ${e.leads ? 'leads' : 'follows a leader in'} ${termPart(e.term, 'en')} already: that election is over.`
          case 'lower-term':
            return p`The request is of ${termPart(e.term, 'en')}, and ${memberPart(e.member)} lives in a later one.`
          case 'in-lease':
            if (e.leads)
              return p`It leads ${termPart(e.ownTerm, 'en')} itself. So it ignores the request, and does not even move to ${termPart(e.term, 'en')}.`
            return p`Since it last heard its leader, it has counted less than an election timeout: ${e.leaseTicksLeft} ${pluralize(e.leaseTicksLeft, 'tick is', 'ticks are')} left. So it ignores the request, and does not even move to ${termPart(e.term, 'en')}.`
        }
      },
    },
    zh: {
      question: (e) => {
        const [voter, candidate] = [memberPart(e.member), memberPart(e.candidate)]
        if (e.pre) return p`${voter} 为什么${e.granted ? '愿意' : '不愿'}投给 ${candidate}？`
        return p`${voter} 为什么${e.granted ? '投给' : '不投给'} ${candidate}？`
      },
      answer: (e) => {
        const candidate = memberPart(e.candidate)
        switch (e.reason) {
          case null: {
            const free =
              e.ownTerm < e.term
                ? p`${termPart(e.term, 'zh')}比它自己的任期高`
                : p`它在${termPart(e.term, 'zh')}还没有投给别人`
            if (isLogBehind(e.theirs, e.own))
              return p`${free}。${candidate} 的最后一个条目（${logPointParts(e.theirs, 'zh')}）比它自己的（${logPointParts(e.own, 'zh')}）旧，可是这条检查关掉了，它不看。`
            return p`${free}，${candidate} 的最后一个条目（${logPointParts(e.theirs, 'zh')}）也不比它自己的（${logPointParts(e.own, 'zh')}）旧。`
          }
          case 'stale-log':
            return e.own.term === e.theirs.term
              ? p`最后一个条目的任期相同，就看谁的日志长：${e.own.index} 对 ${e.theirs.index}。`
              : p`看最后一个条目的任期，日志多长都没用：${termPart(e.own.term, 'zh')}对${termPart(e.theirs.term, 'zh')}。`
          case 'already-voted':
            return p`在${termPart(e.term, 'zh')}它已经投${e.votedFor === null ? '过票' : p`给了 ${memberPart(e.votedFor)}`}，而它只有一票。`
          case 'has-leader':
            return e.leads
              ? p`${termPart(e.term, 'zh')}的领导者就是它自己：那次选举结束了。`
              : p`它在${termPart(e.term, 'zh')}已经有了领导者：那次选举结束了。`
          case 'lower-term':
            return p`请求是${termPart(e.term, 'zh')}的，而 ${memberPart(e.member)} 的任期已经更高。`
          case 'in-lease':
            if (e.leads)
              return p`它自己就是${termPart(e.ownTerm, 'zh')}的领导者。所以它不理会这个请求，也不进入${termPart(e.term, 'zh')}。`
            return p`上次收到领导者的消息以后，它还没数满一个选举超时，还剩 ${e.leaseTicksLeft} 个 tick。所以它不理会这个请求，也不进入${termPart(e.term, 'zh')}。`
        }
      },
    },
  },
  election: {
    en: {
      question: (e) =>
        e.result === 'lost'
          ? p`Why does ${memberPart(e.member)} lose?`
          : p`Why ${e.pre ? 'could' : 'does'} ${memberPart(e.member)} win?`,
      answer: (e) => {
        if (e.result === 'lost' && e.joint)
          return p`It needs a majority of both halves of the joint configuration, and in one of them too many said no.`
        if (e.result === 'lost')
          return p`It has ${e.grants} ${pluralize(e.grants, 'vote', 'votes')} and needs ${e.quorum}, and too many said no for the rest to make it up.`
        if (e.joint) return p`It has a majority of both halves of the joint configuration, and needs both.`
        return e.pre
          ? p`${e.grants} ${pluralize(e.grants, 'member', 'members')} would vote for it, and ${e.quorum} ${pluralize(e.quorum, 'is', 'are')} enough. Now it really stands.`
          : p`It has ${e.grants} ${pluralize(e.grants, 'vote', 'votes')}, and ${e.quorum} ${pluralize(e.quorum, 'is', 'are')} enough. First it appends an empty entry: once that is committed, everything before it is too.`
      },
    },
    zh: {
      question: (e) =>
        e.result === 'lost'
          ? p`${memberPart(e.member)} 为什么落选？`
          : p`${memberPart(e.member)} 为什么${e.pre ? '能' : ''}当选？`,
      answer: (e) => {
        if (e.result === 'lost' && e.joint) return p`新旧两个配置都要过半，而其中一边不投给它的太多了。`
        if (e.result === 'lost')
          return p`它得到 ${e.grants} 票，需要 ${e.quorum} 票；不投给它的太多，剩下的凑不够了。`
        if (e.joint) return p`新旧两个配置都要过半，它都拿到了。`
        return e.pre
          ? p`有 ${e.grants} 个成员愿意投给它，${e.quorum} 个就够了。现在它才正式参选。`
          : p`它得到 ${e.grants} 票，${e.quorum} 票就够了。它先追加一个空条目：这个条目一提交，之前的也都提交了。`
      },
    },
  },
  'quorum-lost': {
    en: {
      question: (e) => p`Why does ${memberPart(e.member)} stop leading?`,
      answer: (e) =>
        e.joint
          ? p`In a whole election timeout no majority of one half of the joint configuration answered it, and it needs both.`
          : p`In a whole election timeout it had answers from ${e.active} ${pluralize(e.active, 'member', 'members')}, itself included, and needs ${e.quorum}.`,
    },
    zh: {
      question: (e) => p`${memberPart(e.member)} 为什么不再领导？`,
      answer: (e) =>
        e.joint
          ? p`整整一个选举超时里，新旧两个配置，至少有一个没有过半成员响应它。`
          : p`整整一个选举超时里，响应它的成员，连它自己只有 ${e.active} 个，需要 ${e.quorum} 个。`,
    },
  },
  role: {
    en: {
      question: (e) => p`Why does ${memberPart(e.member)} step down?`,
      answer: (e) => p`It heard of ${termPart(e.term, 'en')}, which is later than its own.`,
    },
    zh: {
      question: (e) => p`${memberPart(e.member)} 为什么不再领导？`,
      answer: (e) => p`它收到的消息来自${termPart(e.term, 'zh')}，比它自己的任期高。`,
    },
  },
  campaign: {
    en: {
      question: (e) => p`Why does ${memberPart(e.member)} campaign while a leader stands?`,
      answer: (e) =>
        p`The leader told it to (MsgTimeoutNow), once ${memberPart(e.member)} had its whole log (${logPointParts(e.last, 'en')}).`,
    },
    zh: {
      question: (e) => p`明明有领导者，${memberPart(e.member)} 为什么还参选？`,
      answer: (e) =>
        p`是领导者叫它参选的（MsgTimeoutNow）：${memberPart(e.member)} 已经有了领导者的全部日志（${logPointParts(e.last, 'zh')}）。`,
    },
  },
  input: {
    en: {
      question: (e) =>
        e.input.kind === 'transfer' ? p`How does the office go to ${memberPart(e.input.member)}?` : p`Why?`,
      answer: () =>
        p`The leader takes no more proposals and brings its successor up to its own last entry. Then it tells it to campaign at once, so nobody waits for an election timeout.`,
    },
    zh: {
      question: (e) =>
        e.input.kind === 'transfer' ? p`领导权怎样移交给 ${memberPart(e.input.member)}？` : p`为什么？`,
      answer: () =>
        p`领导者先不接受新的提案，把接任者的日志补到和自己一样长，然后叫它马上参选，谁也不用等选举超时。`,
    },
  },
} satisfies ExplanationTable
