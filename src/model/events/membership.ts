import type { MemberRequest } from '../input/client-request.ts'
import type { Name } from '../name.ts'
import type { EventTable } from './event-spec.ts'
import type { MemberRefusal } from './member-refusal.ts'

export type MemberChangeKind = 'added' | 'learner-added' | 'removed' | 'promoted' | 'updated'

export type MembershipFacts =
  /** A change of the members took effect, told once: by the first member that applied it. */
  | {
      readonly kind: 'configured'
      readonly member: Name
      readonly index: number
      readonly change: MemberChangeKind
      readonly subject: Name
      readonly voters: number
      readonly quorum: number
      readonly learners: number
    }
  /**
   * A joint configuration took effect, or its end, told once: until the end a decision needs a majority of `voters` and one
   * of `outgoing`, which is empty behind it. `auto`: raft proposes the end by itself.
   */
  | {
      readonly kind: 'joint'
      readonly member: Name
      readonly index: number
      readonly stage: 'entered' | 'left'
      readonly voters: readonly Name[]
      readonly outgoing: readonly Name[]
      readonly auto: boolean
    }
  /**
   * A change of the members was not made, told by the member that was asked: before it was proposed (`index` 0), or
   * when its entry was applied. The numbers are what the rule looked at, as that member had them.
   */
  | {
      readonly kind: 'member-refused'
      readonly member: Name
      readonly request: number
      readonly what: MemberRequest
      readonly subject: Name
      readonly reason: MemberRefusal
      readonly index: number
      readonly voters: number
      /** Voters as the change would leave them, and how many of them make a quorum. */
      readonly after: number
      readonly quorum: number
      /** Voters whose process has run, as the change would leave them. */
      readonly started: number
      /** Voters connected for 5 s, the asked member included; the others are `missing`. An addition needs so many. */
      readonly connected: readonly Name[]
      readonly needs: number
      readonly missing: readonly Name[]
      /** For a promotion: up to where the learner's log and the leader's are known to agree, and the leader's last. */
      readonly match: number
      readonly last: number
      /** Whole hundredths of the leader's log that the learner has. */
      readonly percent: number
    }

const CHANGES: Readonly<Record<MemberChangeKind, string | null>> = {
  added: 'one-to-two',
  'learner-added': 'learner',
  promoted: 'learner',
  removed: 'one-of-three',
  updated: null,
}

const REFUSALS: Readonly<Record<MemberRefusal, string | null>> = {
  'not-enough-started': null,
  unhealthy: null,
  'learner-not-ready': 'learner',
  'not-a-learner': 'learner',
  'not-found': null,
  'id-exists': null,
  'peer-url-exists': null,
  'too-many-learners': 'learner',
  'removed-all': null,
}

/** Members that come and go. */
export const MEMBERSHIP = {
  configured: {
    hashed: null,
    learnt: 'said',
    rank: 'action',
    why: { scene: ({ change }) => CHANGES[change] },
  },
  joint: { hashed: null, learnt: 'said', rank: 'action', why: { scene: null } },
  'member-refused': {
    hashed: null,
    learnt: 'said',
    rank: 'refusal',
    why: { scene: ({ reason }) => REFUSALS[reason] },
  },
} satisfies EventTable<MembershipFacts>
