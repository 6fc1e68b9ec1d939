import { isLogBehind } from '../../../../model/events/is-log-behind.ts'
import { memberPart, p } from '../../text-part.ts'
import { pluralize, logPointParts, termPart } from '../phrases.ts'
import type { ExplanationTable } from '../../explain/explanation-template.ts'

export const electionExplanations = {
  vote: {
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
              ? p`${termPart(e.term)} would be later than its own`
              : p`It has given no other vote in ${termPart(e.term)}`
          if (isLogBehind(e.theirs, e.own))
            return p`${free}. ${candidate}’s last entry (${logPointParts(e.theirs)}) is behind its own (${logPointParts(e.own)}), but without that check it does not look.`
          return p`${free}, and ${candidate}’s last entry (${logPointParts(e.theirs)}) is not behind its own (${logPointParts(e.own)}).`
        }
        case 'stale-log':
          return e.own.term === e.theirs.term
            ? p`The last terms tie, so the longer log decides: ${e.own.index} against ${e.theirs.index}.`
            : p`The later last term decides, however long the other log is: ${termPart(e.own.term)} against ${termPart(e.theirs.term)}.`
        case 'already-voted':
          return p`In ${termPart(e.term)} it has given its vote ${e.votedFor === null ? 'already' : p`to ${memberPart(e.votedFor)}`}, and it has only one.`
        case 'has-leader':
          return p`It ${e.leads ? 'leads' : 'follows a leader in'} ${termPart(e.term)} already: that election is over.`
        case 'lower-term':
          return p`The request is of ${termPart(e.term)}, and ${memberPart(e.member)} lives in a later one.`
        case 'in-lease':
          if (e.leads)
            return p`It leads ${termPart(e.ownTerm)} itself. So it ignores the request, and does not even move to ${termPart(e.term)}.`
          return p`Since it last heard its leader, it has counted less than an election timeout: ${e.leaseTicksLeft} ${pluralize(e.leaseTicksLeft, 'tick is', 'ticks are')} left. So it ignores the request, and does not even move to ${termPart(e.term)}.`
      }
    },
  },
  election: {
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
  'quorum-lost': {
    question: (e) => p`Why does ${memberPart(e.member)} stop leading?`,
    answer: (e) =>
      e.joint
        ? p`In a whole election timeout no majority of one half of the joint configuration answered it, and it needs both.`
        : p`In a whole election timeout it had answers from ${e.active} ${pluralize(e.active, 'member', 'members')}, itself included, and needs ${e.quorum}.`,
  },
  role: {
    question: (e) => p`Why does ${memberPart(e.member)} step down?`,
    answer: (e) => p`It heard of ${termPart(e.term)}, which is later than its own.`,
  },
  campaign: {
    question: (e) => p`Why does ${memberPart(e.member)} campaign while a leader stands?`,
    answer: (e) =>
      p`The leader told it to (MsgTimeoutNow), once ${memberPart(e.member)} had its whole log (${logPointParts(e.last)}).`,
  },
  input: {
    question: (e) =>
      e.input.kind === 'transfer' ? p`How does the office go to ${memberPart(e.input.member)}?` : p`Why?`,
    answer: () =>
      p`The leader takes no more proposals and brings its successor up to its own last entry. Then it tells it to campaign at once, so nobody waits for an election timeout.`,
  },
} satisfies ExplanationTable
