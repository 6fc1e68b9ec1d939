import { b, memberTextPart, p, type EventCaptionTable } from '../../text-part.ts'
import { pluralize, termPart } from '../phrases.ts'

export const electionCaptions = {
  'timer-fired': (e) =>
    p`${b`${memberTextPart(e.member)}’s election timer runs out.`} It has heard no heartbeat for a whole election timeout.`,
  campaign: (e) => {
    const needs = e.joint
      ? p`a majority of both halves of the joint configuration`
      : p`${e.quorum} of ${e.voters} ${pluralize(e.voters, 'vote', 'votes')}`
    switch (e.type) {
      case 'pre':
        return p`${b`${memberTextPart(e.member)} starts a pre-vote for ${termPart(e.term)}.`} It checks that it could win before it starts a real election.`
      case 'election':
        return p`${b`${memberTextPart(e.member)} starts an election for ${termPart(e.term)}.`} It sends RequestVote to the other voters and needs ${needs}.`
      case 'transfer':
        return p`${b`${memberTextPart(e.member)} starts an election for ${termPart(e.term)}.`} The leader asked it to take over. It needs ${needs}.`
    }
  },
  election: (e) => {
    const grants = e.joint
      ? p`a majority of both halves`
      : p`${e.grants} ${pluralize(e.grants, 'vote', 'votes')}, and the quorum is ${e.quorum}`
    if (e.pre) {
      return e.result === 'won'
        ? p`${b`${memberTextPart(e.member)} wins the pre-vote for ${termPart(e.term)}.`} It has ${grants}.`
        : p`${b`${memberTextPart(e.member)} loses the pre-vote for ${termPart(e.term)}.`} It starts no election, so its term stays the same.`
    }
    return e.result === 'won'
      ? p`${b`${memberTextPart(e.member)} is elected leader of ${termPart(e.term)}.`} It won ${grants}. Its heartbeats now prevent another election.`
      : p`${b`${memberTextPart(e.member)} loses the election for ${termPart(e.term)}.`} Too many voters rejected it, so it becomes a follower again.`
  },
  'quorum-lost': (e) =>
    p`${b`${memberTextPart(e.member)} steps down as leader of ${termPart(e.term)}.`} CheckQuorum: ${e.joint ? 'one half of the joint configuration has no active majority' : p`it needs ${e.quorum} active voters, including itself, and has only ${e.active}`}.`,
  /** Only a leader stepping down gets a caption here. Campaigns and election wins have their own events. */
  role: (e) =>
    e.from === 'leader' && e.to === 'follower'
      ? p`${b`${memberTextPart(e.member)} steps down.`} It is now a follower in ${termPart(e.term)}.`
      : null,
  transfer: (e) =>
    e.stage === 'begun'
      ? p`${b`${memberTextPart(e.member)} is transferring leadership to ${memberTextPart(e.to)}.`} It accepts no writes until the transfer ends.`
      : p`${b`${memberTextPart(e.member)} aborts the leadership transfer.`} ${memberTextPart(e.to)} did not take over within an election timeout.`,
} satisfies EventCaptionTable
