import type { Role, VoteRefusal } from '../pb/raft-state.ts'
import type { LogPoint } from '../pb/raft-state.ts'
import type { MessageType } from '../pb/raftpb.ts'
import type { Name } from '../name.ts'
import type { EventTable } from './event-spec.ts'

export type ElectionFacts =
  | { readonly kind: 'timer-fired'; readonly member: Name; readonly term: number; readonly ticks: number }
  | {
      readonly kind: 'role'
      readonly member: Name
      readonly from: Role
      readonly to: Role
      readonly term: number
      readonly lead: Name | null
    }
  | {
      readonly kind: 'term'
      readonly member: Name
      readonly from: number
      readonly to: number
      readonly by: Name | null
      readonly message: MessageType | null
    }
  | { readonly kind: 'lead'; readonly member: Name; readonly lead: Name | null; readonly term: number }
  /** What raft knew at once, the member's server knows now too: status, metrics and leases go by it. */
  | { readonly kind: 'believed'; readonly member: Name; readonly lead: Name | null }
  /** `joint`: it needs a majority of each half of a joint configuration; `quorum` and `voters` are those of the incoming one. */
  | {
      readonly kind: 'campaign'
      readonly member: Name
      readonly type: 'pre' | 'election' | 'transfer'
      readonly term: number
      readonly joint: boolean
      readonly quorum: number
      readonly voters: number
      readonly last: LogPoint
    }
  | {
      readonly kind: 'vote'
      readonly member: Name
      readonly candidate: Name
      readonly term: number
      readonly pre: boolean
      readonly granted: boolean
      readonly reason: VoteRefusal | null
      readonly own: LogPoint
      readonly theirs: LogPoint
      readonly votedFor: Name | null
      /** The voter's own term when it answered, and whether it leads that. */
      readonly ownTerm: number
      readonly leads: boolean
      readonly leaseTicksLeft: number
    }
  | {
      readonly kind: 'tally'
      readonly member: Name
      readonly voter: Name
      readonly term: number
      readonly pre: boolean
      readonly granted: boolean
      readonly grants: number
      readonly refusals: number
      readonly quorum: number
    }
  | {
      readonly kind: 'election'
      readonly member: Name
      readonly result: 'won' | 'lost'
      readonly pre: boolean
      readonly term: number
      readonly joint: boolean
      readonly grants: number
      readonly quorum: number
    }
  | {
      readonly kind: 'quorum-lost'
      readonly member: Name
      readonly term: number
      readonly joint: boolean
      readonly active: number
      readonly quorum: number
    }
  /** The leader takes no proposal while it waits for `to` to take over; after an election timeout it gives up. */
  | {
      readonly kind: 'transfer'
      readonly member: Name
      readonly to: Name
      readonly stage: 'begun' | 'aborted'
    }

const REFUSED_VOTES: Readonly<Record<VoteRefusal, string | null>> = {
  'stale-log': 'later-term',
  'already-voted': null,
  'has-leader': 'one-bad-link',
  'lower-term': null,
  'in-lease': 'one-bad-link',
}

const stepsDown = ({ from, to }: { readonly from: Role; readonly to: Role }): boolean =>
  from === 'leader' && to === 'follower'

/** Terms, votes, and who leads. */
export const ELECTIONS = {
  'timer-fired': { hashed: null, learnt: 'said', rank: 'other' },
  role: {
    hashed: ['member', 'to', 'term'],
    learnt: 'said',
    rank: (event) => (stepsDown(event) ? 'election' : null),
    why: { when: stepsDown, scene: 'comes-back' },
  },
  term: { hashed: ['member', 'to'], learnt: 'drawn' },
  lead: { hashed: ['member', 'lead', 'term'], learnt: 'drawn' },
  believed: { hashed: null, learnt: 'drawn', isListed: () => false },
  campaign: {
    hashed: null,
    learnt: 'said',
    rank: 'candidacy',
    why: { when: ({ type }) => type === 'transfer', scene: 'handover' },
  },
  vote: {
    hashed: ['member', 'candidate', 'term', 'pre', 'granted'],
    learnt: 'said',
    rank: ({ granted }) => (granted ? 'other' : 'refusal'),
    why: { scene: ({ reason }) => (reason === null ? 'two-majorities' : REFUSED_VOTES[reason]) },
  },
  tally: { hashed: null, learnt: 'drawn' },
  election: {
    hashed: null,
    learnt: 'said',
    rank: 'election',
    why: { scene: ({ result }) => (result === 'won' ? 'first-election' : null) },
  },
  'quorum-lost': { hashed: null, learnt: 'said', rank: 'election', why: { scene: null } },
  transfer: { hashed: null, learnt: 'said', rank: 'election' },
} satisfies EventTable<ElectionFacts>
