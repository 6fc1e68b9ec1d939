import { isLogBehind } from '../../../model/events/elections.ts'
import { memberTextPart, p } from '../../text-part.ts'
import { pluralize, logPointParts, termPart } from '../phrases.ts'
import type { WhyCardTemplatesByKind } from '../../explain/explanation-template.ts'

export const electionExplanations = {
  vote: {
    question: (e) => {
      const [voter, candidate] = [memberTextPart(e.member), memberTextPart(e.candidate)]
      if (e.pre) return p`Why would ${voter} ${e.granted ? 'vote' : 'not vote'} for ${candidate}?`
      return p`Why does ${voter} ${e.granted ? 'vote for' : 'reject'} ${candidate}?`
    },
    answer: (e) => {
      const candidate = memberTextPart(e.candidate)
      switch (e.reason) {
        case null: {
          // An earlier vote only matters if the request is for the member's current term.
          const free =
            e.ownTerm < e.term
              ? p`${termPart(e.term)} would be later than its own`
              : p`It has not voted for another candidate in ${termPart(e.term)}`
          if (isLogBehind(e.theirs, e.own))
            return p`${free}. ${candidate}’s last entry (${logPointParts(e.theirs)}) is behind its own (${logPointParts(e.own)}), but that check is disabled.`
          return p`${free}, and ${candidate}’s last entry (${logPointParts(e.theirs)}) is not behind its own (${logPointParts(e.own)}).`
        }
        case 'stale-log':
          return e.own.term === e.theirs.term
            ? p`The last terms are equal, so the longer log decides: ${e.own.index} versus ${e.theirs.index}.`
            : p`The higher last term wins, regardless of log length: ${termPart(e.own.term)} versus ${termPart(e.theirs.term)}.`
        case 'already-voted':
          return p`In ${termPart(e.term)} it has already voted${e.votedFor === null ? '' : p` for ${memberTextPart(e.votedFor)}`}, and it has only one vote per term.`
        case 'has-leader':
          return p`It already ${e.leads ? 'leads' : 'follows a leader in'} ${termPart(e.term)}: that election is over.`
        case 'lower-term':
          return p`The request is for ${termPart(e.term)}, but ${memberTextPart(e.member)} is already in a later one.`
        case 'in-lease':
          if (e.leads)
            return p`It leads ${termPart(e.ownTerm)} itself. So it ignores the request, and does not even move to ${termPart(e.term)}.`
          return p`By its own count, it heard from its leader less than an election timeout ago: ${e.leaseTicksLeft} ${pluralize(e.leaseTicksLeft, 'tick is', 'ticks are')} left. So it ignores the request, and does not even move to ${termPart(e.term)}.`
      }
    },
  },
  election: {
    question: (e) =>
      e.result === 'lost'
        ? p`Why does ${memberTextPart(e.member)} lose?`
        : p`Why ${e.pre ? 'could' : 'does'} ${memberTextPart(e.member)} win?`,
    answer: (e) => {
      if (e.result === 'lost' && e.joint)
        return p`It needs a majority of both halves of the joint configuration, and in one of them too many rejected it.`
      if (e.result === 'lost')
        return p`It has ${e.grants} ${pluralize(e.grants, 'vote', 'votes')} and needs ${e.quorum}, and too many rejected it for the remaining votes to be enough.`
      if (e.joint) return p`It has a majority of both halves of the joint configuration, and needs both.`
      return e.pre
        ? p`${e.grants} ${pluralize(e.grants, 'member', 'members')} would vote for it, and ${e.quorum} ${pluralize(e.quorum, 'is', 'are')} enough. Now it starts the real election.`
        : p`It has ${e.grants} ${pluralize(e.grants, 'vote', 'votes')}, and ${e.quorum} ${pluralize(e.quorum, 'is', 'are')} enough. Entries from earlier terms commit along with the first entry of its own term.`
    },
  },
  'quorum-lost': {
    question: (e) => p`Why does ${memberTextPart(e.member)} give up leadership?`,
    answer: (e) =>
      e.joint
        ? p`For a full election timeout, it did not hear from a majority of one half of the joint configuration, and it needs both.`
        : p`In a full election timeout it heard from only ${e.active} ${pluralize(e.active, 'member', 'members')}, itself included, and needs ${e.quorum}.`,
  },
  role: {
    question: (e) => p`Why does ${memberTextPart(e.member)} step down?`,
    answer: (e) => p`It saw ${termPart(e.term)}, which is higher than its own.`,
  },
  campaign: {
    question: (e) => p`Why does ${memberTextPart(e.member)} campaign while there is a leader?`,
    answer: (e) =>
      p`The leader told it to (MsgTimeoutNow), once ${memberTextPart(e.member)} had its entire log (${logPointParts(e.last)}).`,
  },
  input: {
    question: (e) =>
      e.input.kind === 'transfer'
        ? p`How is leadership transferred to ${memberTextPart(e.input.member)}?`
        : p`Why?`,
    answer: () =>
      p`The leader stops accepting proposals and brings its successor’s log up to date. Then it tells the successor to campaign immediately, without waiting for an election timeout.`,
  },
} satisfies WhyCardTemplatesByKind
