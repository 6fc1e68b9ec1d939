import { classifyFatalError } from '../../../../model/events/fatal-error.ts'
import { b, codePart, memberPart, p, type CaptionData, type TextPart } from '../../text-part.ts'
import { pluralize, clientPart, memberListParts } from '../phrases.ts'
import type { ClaimOf } from '../../../../model/claims/claim.ts'
import { USER_CLIENT } from '../../../../model/input/client-name.ts'
import { formatClientCommand } from '../../captions/caption-data.ts'
import { MEMBER_CHANGE_VERBS } from '../captions/membership.ts'
import type { ExplanationTable } from '../../explain/explanation-template.ts'

export const memberAndClientExplanations = {
  crashed: {
    question: (e) =>
      p`Why did ${memberPart(e.member)} lose ${e.lostEntries} ${pluralize(e.lostEntries, 'entry', 'entries')}?`,
    answer: (e) =>
      p`No fsync had covered ${pluralize(e.lostEntries, 'it', 'them')}: ${e.lostBytes} bytes were still the operating system’s, and ${memberPart(e.member)} had acknowledged ${pluralize(e.lostEntries, 'it', 'them')} to nobody.`,
  },
  stopped: {
    question: (e) => p`Why did ${memberPart(e.member)} end by itself?`,
    answer: (e) => {
      const it = memberPart(e.member)
      if (e.why === 'removed')
        return p`${it} has applied the entry that removed it, so it knows that it is no member any more.`
      switch (classifyFatalError(e.text)) {
        case 'acked-entries-kept':
          return p`The leader knows that ${it} once had these entries on its disk, and says that they are committed. ${it}’s log no longer has them: its data dir is older than what it had vouched for.`
        case 'empty-dir':
          return p`${it}’s data dir is empty, and the others know a member of this id that has run before, and voted.`
        case 'no-room':
          return p`${it} had to write a new file or make one larger, and its disk is full. What it wrote before is still there.`
        case 'only-copy':
          return p`The key space in ${it}’s file db cannot be read, or lacks what the snapshot says it holds.`
        case 'hard-state':
          return p`The hard state on ${it}’s disk says that more is committed than its log holds.`
        case 'torn-end':
        case null:
          return p`One record of ${it}’s log is not what was once written there, and each carries a checksum (CRC): this is no write that was cut off, but damage.`
      }
    },
  },
  proposed: {
    question: () => p`Why does the write wait?`,
    answer: (e) =>
      p`${memberPart(e.member)} knows no leader to hand it to. The client’s own time-out ends the wait.`,
  },
  'client-done': {
    question: (e) => {
      const request = codePart(formatClientCommand(e.what))
      if (e.status === 'unavailable' || e.status === 'error') return p`Why does ${request} fail?`
      return p`Why is there no answer to ${request}?`
    },
    answer: (e) => {
      switch (e.status) {
        case 'unavailable':
          return p`No member that ${clientPart(e.client)} ${e.client === USER_CLIENT ? 'know' : 'knows'} answers.`
        case 'error':
          return p`The answer was: ${e.text}.`
        case 'lost':
          return p`The connection to the member that had the request broke before an answer came.`
        case 'timeout':
        case 'ok':
          return p`The time that ${clientPart(e.client)} ${e.client === USER_CLIENT ? 'give' : 'gives'} a request was over.`
      }
    },
  },
  configured: {
    question: (e) => {
      const subject = memberPart(e.subject)
      switch (e.change) {
        case 'added':
          return p`Why does ${subject} count at once?`
        case 'learner-added':
          return p`Why does ${subject} not vote?`
        case 'removed':
          return p`Why is ${subject} gone for good?`
        case 'promoted':
          return p`Why may ${subject} vote now?`
        case 'updated':
          return p`Why did ${subject}’s address go through the log?`
      }
    },
    answer: (e) =>
      p`Entry ${e.index} took effect when ${memberPart(e.member)} applied it: ${e.voters} ${pluralize(e.voters, 'voter', 'voters')}, quorum ${e.quorum}.`,
  },
  joint: {
    question: (e) =>
      e.stage === 'entered' ? p`Why do two majorities decide now?` : p`Why does one majority decide again?`,
    answer: (e) =>
      e.stage === 'entered'
        ? p`Several voters change at once, and a majority of ${memberListParts(e.voters)} need not share a member with one of ${memberListParts(e.outgoing)}. Entry ${e.index} began it. ${e.auto ? 'The leader proposes the end by itself.' : 'It stands until the leader is told to leave it.'}`
        : p`The end is an entry as well, ${e.index}. Whoever is outside ${memberListParts(e.voters)} counts no more.`,
  },
  'member-refused': {
    question: (e) =>
      p`Why does ${memberPart(e.member)} refuse to ${MEMBER_CHANGE_VERBS[e.what.verb]} ${memberPart(e.subject)}?`,
    answer: (e) =>
      p`${rejectionReason(e)} ${e.index === 0 ? 'Nothing was proposed, so nothing has changed.' : p`The change is in the log, as entry ${e.index}, and every member comes to the same no when it applies it.`}`,
  },
} satisfies ExplanationTable

type RejectedMemberChange = CaptionData<ClaimOf<'member-refused'>>

function rejectionReason(e: RejectedMemberChange): readonly TextPart[] {
  const subject = memberPart(e.subject)
  const learner = e.what.verb === 'member-add' && e.what.learner
  switch (e.reason) {
    case 'not-enough-started':
      if (e.voters === 0)
        return p`${memberPart(e.member)} has not heard of any voter yet, and removes nobody.`
      return e.after === 0
        ? p`It is the last voter: without it there would be no cluster.`
        : p`The change would leave ${e.after} voters, of which ${e.quorum} make a majority, and only ${e.started} ${pluralize(e.started, 'has', 'have')} ever started: ${b`${e.started} < ${e.quorum}`}.`
    case 'unhealthy':
      return e.what.verb === 'member-remove'
        ? p`${e.connected.length} of ${e.voters} voters have been connected for 5 s, ${memberPart(e.member)} included. One less is not the quorum of ${e.quorum} that ${e.after} voters need. Remove the one that is gone instead.`
        : p`${e.connected.length} of ${e.voters} voters have been connected for 5 s, ${memberPart(e.member)} included, and ${e.needs === e.voters ? 'all' : e.needs} must be: ${memberListParts(e.missing)} ${pluralize(e.missing.length, 'is', 'are')} missing.${learner ? '' : p` ${subject} would count at once: ${e.after} voters, quorum ${e.quorum}.`}`
    case 'learner-not-ready':
      return p`Its log is known to reach ${e.match}, the leader’s ends at ${e.last}: ${b`${e.percent} % < 90 %`}.`
    case 'not-a-learner':
      return p`${subject} votes already; only a learner can be promoted.`
    case 'not-found':
      return p`No member has the id of ${subject}.`
    case 'id-exists':
      return p`A member has the id that ${subject} would get.`
    case 'peer-url-exists':
      return p`Another member is reached under this peer URL, and two members at one address would get each other’s messages.`
    case 'too-many-learners':
      return p`There is a learner already, and etcd takes one at a time.`
    case 'removed-all':
      return p`It is the last voter. etcd itself refuses nothing here: every member that applied it would panic. The picture stops one step earlier.`
  }
}
