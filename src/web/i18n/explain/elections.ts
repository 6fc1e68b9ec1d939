import { isBehind } from '../../../model/events/is-behind.ts'
import { count, member, p, point, term } from '../part.ts'
import type { AskTable } from './words.ts'

export const electionQuestions = {
  vote: {
    en: {
      asks: (e) => {
        const [voter, candidate] = [member(e.member), member(e.candidate)]
        if (e.pre) return p`Why would ${voter} ${e.granted ? 'vote' : 'not vote'} for ${candidate}?`
        return p`Why does ${voter} ${e.granted ? 'vote for' : 'refuse'} ${candidate}?`
      },
      because: (e) => {
        const candidate = member(e.candidate)
        switch (e.reason) {
          case null: {
            // Only in its own term does a vote that it has given stand in the way.
            const free =
              e.ownTerm < e.term
                ? p`${term(e.term, 'en')} would be later than its own`
                : p`It has given no other vote in ${term(e.term, 'en')}`
            if (isBehind(e.theirs, e.own))
              return p`${free}. ${candidate}’s last entry (${point(e.theirs, 'en')}) is behind its own (${point(e.own, 'en')}), but without that check it does not look.`
            return p`${free}, and ${candidate}’s last entry (${point(e.theirs, 'en')}) is not behind its own (${point(e.own, 'en')}).`
          }
          case 'stale-log':
            return e.own.term === e.theirs.term
              ? p`The last terms tie, so the longer log decides: ${e.own.index} against ${e.theirs.index}.`
              : p`The later last term decides, however long the other log is: ${term(e.own.term, 'en')} against ${term(e.theirs.term, 'en')}.`
          case 'already-voted':
            return p`In ${term(e.term, 'en')} it has given its vote ${e.votedFor === null ? 'already' : p`to ${member(e.votedFor)}`}, and it has only one.`
          case 'has-leader':
            return p`It ${e.leads ? 'leads' : 'follows a leader in'} ${term(e.term, 'en')} already: that election is over.`
          case 'lower-term':
            return p`The request is of ${term(e.term, 'en')}, and ${member(e.member)} lives in a later one.`
          case 'in-lease':
            if (e.leads)
              return p`It leads ${term(e.ownTerm, 'en')} itself. So it ignores the request, and does not even move to ${term(e.term, 'en')}.`
            return p`Since it last heard its leader, it has counted less than an election timeout: ${e.leaseTicksLeft} ${count(e.leaseTicksLeft, 'tick is', 'ticks are')} left. So it ignores the request, and does not even move to ${term(e.term, 'en')}.`
        }
      },
    },
    zh: {
      asks: (e) => {
        const [voter, candidate] = [member(e.member), member(e.candidate)]
        if (e.pre) return p`${voter} 为什么${e.granted ? '愿意' : '不愿'}投给 ${candidate}？`
        return p`${voter} 为什么${e.granted ? '投给' : '不投给'} ${candidate}？`
      },
      because: (e) => {
        const candidate = member(e.candidate)
        switch (e.reason) {
          case null: {
            const free =
              e.ownTerm < e.term
                ? p`${term(e.term, 'zh')}比它自己的任期高`
                : p`它在${term(e.term, 'zh')}还没有投给别人`
            if (isBehind(e.theirs, e.own))
              return p`${free}。${candidate} 的最后一个条目（${point(e.theirs, 'zh')}）比它自己的（${point(e.own, 'zh')}）旧，可是这条检查关掉了，它不看。`
            return p`${free}，${candidate} 的最后一个条目（${point(e.theirs, 'zh')}）也不比它自己的（${point(e.own, 'zh')}）旧。`
          }
          case 'stale-log':
            return e.own.term === e.theirs.term
              ? p`最后一个条目的任期相同，就看谁的日志长：${e.own.index} 对 ${e.theirs.index}。`
              : p`看最后一个条目的任期，日志多长都没用：${term(e.own.term, 'zh')}对${term(e.theirs.term, 'zh')}。`
          case 'already-voted':
            return p`在${term(e.term, 'zh')}它已经投${e.votedFor === null ? '过票' : p`给了 ${member(e.votedFor)}`}，而它只有一票。`
          case 'has-leader':
            return e.leads
              ? p`${term(e.term, 'zh')}的领导者就是它自己：那次选举结束了。`
              : p`它在${term(e.term, 'zh')}已经有了领导者：那次选举结束了。`
          case 'lower-term':
            return p`请求是${term(e.term, 'zh')}的，而 ${member(e.member)} 的任期已经更高。`
          case 'in-lease':
            if (e.leads)
              return p`它自己就是${term(e.ownTerm, 'zh')}的领导者。所以它不理会这个请求，也不进入${term(e.term, 'zh')}。`
            return p`上次收到领导者的消息以后，它还没数满一个选举超时，还剩 ${e.leaseTicksLeft} 个 tick。所以它不理会这个请求，也不进入${term(e.term, 'zh')}。`
        }
      },
    },
  },
  election: {
    en: {
      asks: (e) =>
        e.result === 'lost'
          ? p`Why does ${member(e.member)} lose?`
          : p`Why ${e.pre ? 'could' : 'does'} ${member(e.member)} win?`,
      because: (e) => {
        if (e.result === 'lost' && e.joint)
          return p`It needs a majority of both halves of the joint configuration, and in one of them too many said no.`
        if (e.result === 'lost')
          return p`It has ${e.grants} ${count(e.grants, 'vote', 'votes')} and needs ${e.quorum}, and too many said no for the rest to make it up.`
        if (e.joint) return p`It has a majority of both halves of the joint configuration, and needs both.`
        return e.pre
          ? p`${e.grants} ${count(e.grants, 'member', 'members')} would vote for it, and ${e.quorum} ${count(e.quorum, 'is', 'are')} enough. Now it really stands.`
          : p`It has ${e.grants} ${count(e.grants, 'vote', 'votes')}, and ${e.quorum} ${count(e.quorum, 'is', 'are')} enough. First it appends an empty entry: once that is committed, everything before it is too.`
      },
    },
    zh: {
      asks: (e) =>
        e.result === 'lost'
          ? p`${member(e.member)} 为什么落选？`
          : p`${member(e.member)} 为什么${e.pre ? '能' : ''}当选？`,
      because: (e) => {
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
      asks: (e) => p`Why does ${member(e.member)} stop leading?`,
      because: (e) =>
        e.joint
          ? p`In a whole election timeout no majority of one half of the joint configuration answered it, and it needs both.`
          : p`In a whole election timeout it had answers from ${e.active} ${count(e.active, 'member', 'members')}, itself included, and needs ${e.quorum}.`,
    },
    zh: {
      asks: (e) => p`${member(e.member)} 为什么不再领导？`,
      because: (e) =>
        e.joint
          ? p`整整一个选举超时里，新旧两个配置，至少有一个没有过半成员响应它。`
          : p`整整一个选举超时里，响应它的成员，连它自己只有 ${e.active} 个，需要 ${e.quorum} 个。`,
    },
  },
  role: {
    en: {
      asks: (e) => p`Why does ${member(e.member)} step down?`,
      because: (e) => p`It heard of ${term(e.term, 'en')}, which is later than its own.`,
    },
    zh: {
      asks: (e) => p`${member(e.member)} 为什么不再领导？`,
      because: (e) => p`它收到的消息来自${term(e.term, 'zh')}，比它自己的任期高。`,
    },
  },
  campaign: {
    en: {
      asks: (e) => p`Why does ${member(e.member)} campaign while a leader stands?`,
      because: (e) =>
        p`The leader told it to (MsgTimeoutNow), once ${member(e.member)} had its whole log (${point(e.last, 'en')}).`,
    },
    zh: {
      asks: (e) => p`明明有领导者，${member(e.member)} 为什么还参选？`,
      because: (e) =>
        p`是领导者叫它参选的（MsgTimeoutNow）：${member(e.member)} 已经有了领导者的全部日志（${point(e.last, 'zh')}）。`,
    },
  },
  input: {
    en: {
      asks: (e) =>
        e.input.kind === 'transfer' ? p`How does the office go to ${member(e.input.member)}?` : p`Why?`,
      because: () =>
        p`The leader takes no more proposals and brings its successor up to its own last entry. Then it tells it to campaign at once, so nobody waits for an election timeout.`,
    },
    zh: {
      asks: (e) =>
        e.input.kind === 'transfer' ? p`领导权怎样移交给 ${member(e.input.member)}？` : p`为什么？`,
      because: () =>
        p`领导者先不接受新的提案，把接任者的日志补到和自己一样长，然后叫它马上参选，谁也不用等选举超时。`,
    },
  },
} satisfies AskTable
