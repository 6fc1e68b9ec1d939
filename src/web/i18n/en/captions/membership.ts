import type { TraceEventOf } from '../../../../model/events/trace.ts'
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
        return p`${b`${subject} is a member now`}: ${after}. It counts at once, started or not.`
      case 'learner-added':
        return p`${b`${subject} is a learner now`}: it gets the log and has no vote. ${after}.`
      case 'removed':
        return p`${b`${subject} is no member any more`}: ${after}.`
      case 'promoted':
        return p`${b`${subject} may vote now`}: ${after}.`
      case 'updated':
        return p`${b`${subject} has another address now`}.`
    }
  },
  /** In a joint configuration, decisions need a majority of both voter sets. */
  joint: (e) =>
    e.stage === 'entered'
      ? p`${b`Two configurations at once:`} a majority of ${memberListParts(e.voters)} and one of ${memberListParts(e.outgoing)} must agree.`
      : p`${b`One configuration again:`} ${memberListParts(e.voters)}.`,
  /** Caption for a rejected membership change, with the numbers behind the rejection. */
  'member-refused': (e) =>
    p`${b`${memberTextPart(e.member)} refuses to ${MEMBER_CHANGE_VERBS[e.what.verb]} ${memberTextPart(e.subject)}:`} ${formatReason(e)}.`,
} satisfies EventCaptionTable

export const MEMBER_CHANGE_VERBS = {
  'member-add': 'add',
  'member-remove': 'remove',
  'member-update': 'update',
  'member-promote': 'promote',
  'member-list': 'list',
} as const

function formatReason(e: BrandedCaptionData<TraceEventOf<'member-refused'>>): readonly RichTextPart[] {
  switch (e.reason) {
    case 'not-enough-started':
      if (e.voters === 0) return p`it has not heard of any voter yet`
      if (e.after === 0) return p`it is the last one`
      return p`${e.after} voters need ${e.quorum} that have started, and ${e.started} ${pluralize(e.started, 'has', 'have')}`
    case 'unhealthy':
      return e.what.verb === 'member-remove'
        ? p`${e.connected.length} of ${e.voters} voters are connected, one less is not the quorum of ${e.quorum}`
        : p`${memberListParts(e.missing)} ${pluralize(e.missing.length, 'has', 'have')} not been connected to it for 5 s, and ${e.needs === e.voters ? 'every voter' : p`${e.needs} of ${e.voters} voters`} must be`
    case 'learner-not-ready':
      return p`its log reaches ${e.match} of ${e.last}, ${e.percent} %, and 90 % are needed`
    case 'not-a-learner':
      return p`it votes already`
    case 'not-found':
      return p`no member has this id`
    case 'id-exists':
      return p`a member has this id`
    case 'peer-url-exists':
      return p`another member has this address`
    case 'too-many-learners':
      return p`there is a learner already, and one is the most`
    case 'removed-all':
      return p`it is the last voter`
  }
}
