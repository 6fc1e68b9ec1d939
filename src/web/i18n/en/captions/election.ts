import { b, memberTextPart, p, type EventCaptionTable } from '../../text-part.ts'
import { pluralize, termPart } from '../phrases.ts'

export const electionCaptions = {
  'timer-fired': (e) =>
    p`${b`${memberTextPart(e.member)}’s election timer fires:`} it has waited long enough for a leader.`,
  campaign: (e) => {
    const needs = e.joint
      ? p`it needs a majority of both halves of the joint configuration`
      : p`it needs ${e.quorum} of ${e.voters} ${pluralize(e.voters, 'vote', 'votes')}`
    switch (e.type) {
      case 'pre':
        return p`${b`${memberTextPart(e.member)} asks whether it could win ${termPart(e.term)}:`} a pre-vote, no term has begun yet.`
      case 'election':
        return p`${b`${memberTextPart(e.member)} starts an election for ${termPart(e.term)}:`} ${needs}.`
      case 'transfer':
        return p`${b`${memberTextPart(e.member)} is told to take over and campaigns in ${termPart(e.term)}:`} ${needs}.`
    }
  },
  election: (e) => {
    const grants = e.joint
      ? p`a majority of both halves`
      : p`${e.grants} ${pluralize(e.grants, 'vote', 'votes')}, quorum ${e.quorum}`
    if (e.pre) {
      return e.result === 'won'
        ? p`${b`${memberTextPart(e.member)} would win ${termPart(e.term)}`} (${grants}) and starts the election.`
        : p`${b`${memberTextPart(e.member)} would not win ${termPart(e.term)}`} and stays quiet: its term does not grow.`
    }
    return e.result === 'won'
      ? p`${b`${memberTextPart(e.member)} is elected leader of ${termPart(e.term)}`}: ${grants}.`
      : p`${b`${memberTextPart(e.member)} loses the election of ${termPart(e.term)}:`} too many refused, it follows again.`
  },
  'quorum-lost': (e) =>
    p`${b`${memberTextPart(e.member)} stops leading ${termPart(e.term)}:`} ${e.joint ? 'in one half of the joint configuration no majority answers it' : p`with itself, only ${e.active} of the ${e.quorum} members that it needs ${pluralize(e.active, 'answers', 'answer')}`} (check-quorum).`,
  /** Only a leader stepping down gets a caption here. Campaigns and election wins have their own events. */
  role: (e) =>
    e.from === 'leader' && e.to === 'follower'
      ? p`${b`${memberTextPart(e.member)} steps down`} and follows in ${termPart(e.term)}.`
      : null,
  /** Captions for a leadership transfer that has started or was aborted. */
  transfer: (e) =>
    e.stage === 'begun'
      ? p`${b`${memberTextPart(e.member)} waits for ${memberTextPart(e.to)} to take over`}.`
      : p`${b`${memberTextPart(e.member)} leads on`}: ${memberTextPart(e.to)} did not take over in time.`,
} satisfies EventCaptionTable
