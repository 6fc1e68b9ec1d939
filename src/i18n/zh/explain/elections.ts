import { isLogBehind } from '../../../model/events/elections.ts'
import { memberTextPart, p } from '../../text-part.ts'
import { logPointParts, termPart } from '../phrases.ts'
import type { WhyCardTemplatesByKind } from '../../explain/explanation-template.ts'

export const electionExplanations = {
  vote: {
    question: (e) => {
      const [voter, candidate] = [memberTextPart(e.member), memberTextPart(e.candidate)]
      if (e.pre) return p`${voter} 为什么${e.granted ? '愿意' : '不愿'}投给 ${candidate}？`
      return p`${voter} 为什么${e.granted ? '投给' : '不投给'} ${candidate}？`
    },
    answer: (e) => {
      const candidate = memberTextPart(e.candidate)
      switch (e.reason) {
        case null: {
          const free =
            e.ownTerm < e.term
              ? p`${termPart(e.term)}比它自己的任期高`
              : p`它在${termPart(e.term)}还没有投给别人`
          if (isLogBehind(e.theirs, e.own))
            return p`${free}。${candidate} 的最后一个条目（${logPointParts(e.theirs)}）比它自己的（${logPointParts(e.own)}）旧，可是这条检查关掉了，它不看。`
          return p`${free}，${candidate} 的最后一个条目（${logPointParts(e.theirs)}）也不比它自己的（${logPointParts(e.own)}）旧。`
        }
        case 'stale-log':
          return e.own.term === e.theirs.term
            ? p`最后一个条目的任期相同，就看谁的日志长：${e.own.index} 对 ${e.theirs.index}。`
            : p`看最后一个条目的任期，日志多长都没用：${termPart(e.own.term)}对${termPart(e.theirs.term)}。`
        case 'already-voted':
          return p`在${termPart(e.term)}它已经投${e.votedFor === null ? '过票' : p`给了 ${memberTextPart(e.votedFor)}`}，而它只有一票。`
        case 'has-leader':
          return e.leads
            ? p`${termPart(e.term)}的领导者就是它自己：那次选举结束了。`
            : p`它在${termPart(e.term)}已经有了领导者：那次选举结束了。`
        case 'lower-term':
          return p`请求是${termPart(e.term)}的，而 ${memberTextPart(e.member)} 的任期已经更高。`
        case 'in-lease':
          if (e.leads)
            return p`它自己就是${termPart(e.ownTerm)}的领导者。所以它不理会这个请求，也不进入${termPart(e.term)}。`
          return p`上次收到领导者的消息以后，它还没数满一个选举超时，还剩 ${e.leaseTicksLeft} 个 tick。所以它不理会这个请求，也不进入${termPart(e.term)}。`
      }
    },
  },
  election: {
    question: (e) =>
      e.result === 'lost'
        ? p`${memberTextPart(e.member)} 为什么落选？`
        : p`${memberTextPart(e.member)} 为什么${e.pre ? '能' : ''}当选？`,
    answer: (e) => {
      if (e.result === 'lost' && e.joint) return p`新旧两个配置都要过半，而其中一边不投给它的太多了。`
      if (e.result === 'lost')
        return p`它得到 ${e.grants} 票，需要 ${e.quorum} 票；不投给它的太多，剩下的凑不够了。`
      if (e.joint) return p`新旧两个配置都要过半，它都拿到了。`
      return e.pre
        ? p`有 ${e.grants} 个成员愿意投给它，${e.quorum} 个就够了。现在它才正式参选。`
        : p`它得到 ${e.grants} 票，${e.quorum} 票就够了。更早任期的条目，会随着它自己任期的第一个条目一起提交。`
    },
  },
  'quorum-lost': {
    question: (e) => p`${memberTextPart(e.member)} 为什么不再领导？`,
    answer: (e) =>
      e.joint
        ? p`整整一个选举超时里，新旧两个配置，至少有一个没有过半成员响应它。`
        : p`整整一个选举超时里，响应它的成员，连它自己只有 ${e.active} 个，需要 ${e.quorum} 个。`,
  },
  role: {
    question: (e) => p`${memberTextPart(e.member)} 为什么不再领导？`,
    answer: (e) => p`它收到的消息来自${termPart(e.term)}，比它自己的任期高。`,
  },
  campaign: {
    question: (e) => p`明明有领导者，${memberTextPart(e.member)} 为什么还参选？`,
    answer: (e) =>
      p`是领导者叫它参选的（MsgTimeoutNow）：${memberTextPart(e.member)} 已经有了领导者的全部日志（${logPointParts(e.last)}）。`,
  },
  input: {
    question: (e) =>
      e.input.kind === 'transfer' ? p`领导权怎样移交给 ${memberTextPart(e.input.member)}？` : p`为什么？`,
    answer: () =>
      p`领导者先不接受新的提案，把接任者的日志补到和自己一样长，然后叫它马上参选，谁也不用等选举超时。`,
  },
} satisfies WhyCardTemplatesByKind
