import { classifyFatalError } from '../../../model/events/processes.ts'
import {
  b,
  codeTextPart,
  memberTextPart,
  p,
  type BrandedCaptionData,
  type RichTextPart,
} from '../../text-part.ts'
import { pluralize, clientPart, memberListParts } from '../phrases.ts'
import type { ClaimOfKind } from '../../../model/claims/claim.ts'
import { USER_CLIENT_NAME } from '../../../model/input/client-name.ts'
import { formatClientCommand } from '../../captions/caption-data.ts'
import { MEMBER_CHANGE_VERBS } from '../captions/membership.ts'
import type { WhyCardTemplatesByKind } from '../../explain/explanation-template.ts'

export const memberAndClientExplanations = {
  crashed: {
    question: (e) =>
      p`Why did ${memberTextPart(e.member)} lose ${e.lostEntries} ${pluralize(e.lostEntries, 'entry', 'entries')}?`,
    answer: (e) =>
      p`No fsync had covered ${pluralize(e.lostEntries, 'it', 'them')}: ${e.lostBytes} bytes were still in the OS page cache, and ${memberTextPart(e.member)} had not acknowledged ${pluralize(e.lostEntries, 'it', 'them')}.`,
  },
  stopped: {
    question: (e) => p`Why did ${memberTextPart(e.member)} shut itself down?`,
    answer: (e) => {
      const it = memberTextPart(e.member)
      if (e.why === 'removed')
        return p`${it} has applied the entry that removed it, so it knows that it is no longer a member.`
      switch (classifyFatalError(e.text)) {
        case 'acked-entries-kept':
          return p`The leader knows that ${it} once had these entries on its disk, and says that they are committed. ${it}’s log no longer has them: its data dir is older than what it had acknowledged.`
        case 'empty-dir':
          return p`${it}’s data dir is empty, but the others know that a member with this ID has already run and voted.`
        case 'no-room':
          return p`${it} had to create or grow a file, but its disk is full. What it wrote before is still there.`
        case 'only-copy':
          return p`The key space in ${it}’s db file cannot be read, or lacks what the snapshot says it holds.`
        case 'hard-state':
          return p`The hard state on ${it}’s disk has a commit index beyond the end of its log.`
        case 'torn-end':
        case null:
          return p`A record in ${it}’s WAL does not match its checksum (CRC). This is corruption, not a torn write.`
      }
    },
  },
  proposed: {
    question: () => p`Why is the write waiting?`,
    answer: (e) =>
      p`${memberTextPart(e.member)} has no leader to forward it to. The client’s own timeout ends the wait.`,
  },
  'client-done': {
    question: (e) => {
      const request = codeTextPart(formatClientCommand(e.what))
      if (e.status === 'unavailable' || e.status === 'error') return p`Why does ${request} fail?`
      return p`Why is there no response to ${request}?`
    },
    answer: (e) => {
      switch (e.status) {
        case 'unavailable':
          return p`No member that ${clientPart(e.client)} ${e.client === USER_CLIENT_NAME ? 'know' : 'knows'} responds.`
        case 'error':
          return p`The response was: ${e.text}.`
        case 'lost':
          return p`The connection to the member that had the request broke before a response arrived.`
        case 'timeout':
        case 'ok':
          return p`The timeout that ${clientPart(e.client)} ${e.client === USER_CLIENT_NAME ? 'set' : 'sets'} for a request expired.`
      }
    },
  },
  configured: {
    question: (e) => {
      const subject = memberTextPart(e.subject)
      switch (e.change) {
        case 'added':
          return p`Why does ${subject} count immediately?`
        case 'learner-added':
          return p`Why does ${subject} not vote?`
        case 'removed':
          return p`Why is ${subject} permanently removed?`
        case 'promoted':
          return p`Why can ${subject} vote now?`
        case 'updated':
          return p`Why did ${subject}’s address go through the log?`
      }
    },
    answer: (e) =>
      p`Entry ${e.index} took effect when ${memberTextPart(e.member)} applied it: ${e.voters} ${pluralize(e.voters, 'voter', 'voters')}, quorum ${e.quorum}.`,
  },
  joint: {
    question: (e) =>
      e.stage === 'entered' ? p`Why do two majorities decide now?` : p`Why does one majority decide again?`,
    answer: (e) =>
      e.stage === 'entered'
        ? p`Several voters change at once, and a majority of ${memberListParts(e.voters)} need not share a member with a majority of ${memberListParts(e.outgoing)}. Entry ${e.index} started the joint configuration. ${e.auto ? 'The leader proposes leaving it automatically.' : 'It lasts until the leader is told to leave it.'}`
        : p`Entry ${e.index} ended the joint configuration. Only ${memberListParts(e.voters)} count now.`,
  },
  'member-change-rejected': {
    question: (e) =>
      p`Why does ${memberTextPart(e.member)} refuse to ${MEMBER_CHANGE_VERBS[e.what.verb]} ${memberTextPart(e.subject)}?`,
    answer: (e) =>
      p`${rejectionReason(e)} ${e.index === 0 ? 'Nothing was proposed, so nothing has changed.' : p`The change is in the log, as entry ${e.index}, and every member rejects it in the same way when applying it.`}`,
  },
} satisfies WhyCardTemplatesByKind

type RejectedMemberChange = BrandedCaptionData<ClaimOfKind<'member-change-rejected'>>

function rejectionReason(e: RejectedMemberChange): readonly RichTextPart[] {
  const subject = memberTextPart(e.subject)
  const learner = e.what.verb === 'member-add' && e.what.learner
  switch (e.reason) {
    case 'not-enough-started':
      if (e.voters === 0)
        return p`${memberTextPart(e.member)} does not know of any voters yet, so it cannot remove a member.`
      return e.after === 0
        ? p`It is the last voter: without it there would be no cluster.`
        : p`The change would leave ${e.after} voters, of which ${e.quorum} form a majority, but only ${e.started} ${pluralize(e.started, 'has', 'have')} ever started: ${b`${e.started} < ${e.quorum}`}.`
    case 'unhealthy':
      return e.what.verb === 'member-remove'
        ? p`${e.connected.length} of ${e.voters} voters have been connected for 5 s, ${memberTextPart(e.member)} included. With one fewer, that is below the quorum of ${e.quorum} that ${e.after} voters need. Remove the unreachable member instead.`
        : p`${e.connected.length} of ${e.voters} voters have been connected for 5 s, ${memberTextPart(e.member)} included, and ${e.needs === e.voters ? 'all' : e.needs} must be: ${memberListParts(e.missing)} ${pluralize(e.missing.length, 'is', 'are')} missing.${learner ? '' : p` ${subject} would count immediately: ${e.after} voters, quorum ${e.quorum}.`}`
    case 'learner-not-ready':
      return p`Its matchIndex is ${e.match}, and the leader’s log ends at ${e.last}: ${b`${e.percent}% < 90%`}.`
    case 'not-a-learner':
      return p`${subject} is already a voter; only a learner can be promoted.`
    case 'not-found':
      return p`No member has the ID of ${subject}.`
    case 'id-exists':
      return p`A member already has the ID that ${subject} would get.`
    case 'peer-url-exists':
      return p`Another member already uses this peer URL, and two members at one address would get each other’s messages.`
    case 'too-many-learners':
      return p`There is already a learner, and etcd allows one at a time.`
    case 'removed-all':
      return p`It is the last voter. etcd itself does not reject this: every member that applied it would panic. The simulation stops one step earlier.`
  }
}
