import type { TraceEventOf } from '../../../model/events/trace.ts'
import {
  b,
  memberTextPart,
  p,
  type BrandedCaptionData,
  type RichTextPart,
  type EventCaptionTable,
} from '../../text-part.ts'
import { pluralize, memberListParts } from '../phrases.ts'

export const membershipCaptions = {
  /** An added voter counts toward the quorum immediately, even before it has started. */
  configured: (e) => {
    const after = p`${e.voters} ${pluralize(e.voters, 'voter', 'voters')}, quorum ${e.quorum}`
    const subject = memberTextPart(e.subject)
    switch (e.change) {
      case 'added':
        return p`${b`${subject} joins the cluster.`} It counts as a voter at once, even before it starts: ${after}.`
      case 'learner-added':
        return p`${b`${subject} joins as a learner.`} It receives the log but does not vote: ${after}.`
      case 'removed':
        return p`${b`${subject} is removed from the cluster.`} That leaves ${after}.`
      case 'promoted':
        return p`${b`${subject} is promoted to voter.`} That makes ${after}.`
      case 'updated':
        return p`${b`${subject} has a new peer URL.`}`
    }
  },
  /** In a joint configuration, decisions need a majority of both voter sets. */
  joint: (e) =>
    e.stage === 'entered'
      ? p`${b`The cluster enters a joint configuration.`} Decisions need a majority of ${memberListParts(e.voters)}, and a majority of ${memberListParts(e.outgoing)}.`
      : p`${b`The cluster leaves the joint configuration.`} Its voters are now ${memberListParts(e.voters)}.`,
  /** Caption for a rejected membership change, with the numbers behind the rejection. */
  'member-change-rejected': (e) =>
    p`${b`${memberTextPart(e.member)} refuses to ${MEMBER_CHANGE_VERBS[e.what.verb]} ${memberTextPart(e.subject)}.`} ${formatReason(e)}.`,
} satisfies EventCaptionTable

export const MEMBER_CHANGE_VERBS = {
  'member-add': 'add',
  'member-remove': 'remove',
  'member-update': 'update',
  'member-promote': 'promote',
  'member-list': 'list',
} as const

function formatReason(
  e: BrandedCaptionData<TraceEventOf<'member-change-rejected'>>,
): readonly RichTextPart[] {
  switch (e.reason) {
    case 'not-enough-started':
      if (e.voters === 0) return p`It does not know of any voter yet`
      if (e.after === 0) return p`That is the last member`
      return p`With ${e.after} voters, the quorum would be ${e.quorum}, but only ${e.started} ${pluralize(e.started, 'has', 'have')} started`
    case 'unhealthy':
      return e.what.verb === 'member-remove'
        ? p`Only ${e.connected.length} of ${e.voters} voters are connected, and one fewer would miss the quorum of ${e.quorum}`
        : p`${memberListParts(e.missing)} ${pluralize(e.missing.length, 'has', 'have')} not been connected to it for 5 s, and ${e.needs === e.voters ? 'every voter' : p`${e.needs} of ${e.voters} voters`} must be`
    case 'learner-not-ready':
      return p`The learner has acknowledged ${e.match} of ${e.last} entries (${e.percent}%), and needs 90%`
    case 'not-a-learner':
      return p`That member is already a voter`
    case 'not-found':
      return p`No member has this ID`
    case 'id-exists':
      return p`A member already has this ID`
    case 'peer-url-exists':
      return p`Another member has this peer URL`
    case 'too-many-learners':
      return p`The cluster already has a learner, and only one is allowed`
    case 'removed-all':
      return p`That is the last voter`
  }
}
