import type { MembershipRequest } from '../input/client-request.ts'
import type { Name } from '../name.ts'
import type { TraceEventSpecTable } from './event-spec.ts'

export type MemberChangeKind = 'added' | 'learner-added' | 'removed' | 'promoted' | 'updated'

export type MembershipEvent =
  /** A membership change took effect. Emitted once, by the first member to apply it. */
  | {
      readonly kind: 'configured'
      readonly member: Name
      readonly index: number
      readonly change: MemberChangeKind
      readonly subject: Name
      readonly voters: number
      readonly quorum: number
      readonly learners: number
      /** How many of the `voters` are running. */
      readonly running: number
      /** The number of voters and the quorum before the change. Set if it added or removed one voter, outside a joint configuration. */
      readonly before?: { readonly voters: number; readonly quorum: number }
      /** Set if the subject runs on a machine that did not exist before. */
      readonly isNewMachine?: true
    }
  /**
   * The cluster entered or left a joint configuration (emitted once). While joint, decisions need a majority of both
   * `voters` and `outgoing`; afterward `outgoing` is empty. `auto` means that Raft leaves it automatically.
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
   * A membership change was rejected, either before it was proposed (`index` 0) or on apply. Emitted by the member that
   * got the request, with the numbers that its check used.
   */
  | {
      readonly kind: 'member-change-rejected'
      readonly member: Name
      readonly request: number
      readonly what: MembershipRequest
      readonly subject: Name
      readonly reason: MemberChangeError
      readonly index: number
      readonly voters: number
      /** The number of voters after the change; `quorum` is their quorum size. */
      readonly after: number
      readonly quorum: number
      /** The number of voters that would count as started after the change. */
      readonly started: number
      /**
       * Voters connected for at least 5 s, including the member that got the request. The others are `missing`. Adding
       * a member requires `needs` connected voters.
       */
      readonly connected: readonly Name[]
      readonly needs: number
      /** Set if the release requires every voter, rather than a majority of one more than `voters`. */
      readonly needsAll?: true
      readonly missing: readonly Name[]
      /** For a promotion, the learner's match index; `last` is the leader's last index. */
      readonly match: number
      readonly last: number
      /** The share of the leader's log that the learner has, in whole percent. */
      readonly percent: number
    }

const SCENE_BY_CHANGE: Readonly<Record<MemberChangeKind, string | null>> = {
  added: 'lesson-membership',
  'learner-added': 'learner',
  promoted: 'learner',
  removed: 'replace-member',
  updated: null,
}

const SCENE_BY_ERROR: Readonly<Record<MemberChangeError, string | null>> = {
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

/** Specs of membership change events. */
export const MEMBERSHIP_EVENT_SPECS = {
  configured: {
    hashed: null,
    display: 'captioned',
    why: { scene: ({ change }) => SCENE_BY_CHANGE[change] },
  },
  joint: { hashed: null, display: 'captioned', why: { scene: null } },
  'member-change-rejected': {
    hashed: null,
    display: 'captioned',
    why: { scene: ({ reason }) => SCENE_BY_ERROR[reason] },
  },
} satisfies TraceEventSpecTable<MembershipEvent>

/**
 * Why etcd rejects a membership change: the strict reconfiguration check, the 90% learner readiness check, or
 * validation on apply.
 */
export type MemberChangeError =
  | 'not-enough-started'
  | 'unhealthy'
  | 'learner-not-ready'
  | 'not-a-learner'
  | 'not-found'
  | 'id-exists'
  | 'peer-url-exists'
  | 'too-many-learners'
  /** Not a real etcd error: etcd members panic in this case. */
  | 'removed-all'

/** etcd's error message for each rejected membership change (etcdserver/api/v3rpc/rpctypes). */
export const MEMBER_CHANGE_ERROR_MESSAGES: Readonly<Record<MemberChangeError, string>> = {
  'not-enough-started': 'etcdserver: re-configuration failed due to not enough started members',
  unhealthy: 'etcdserver: unhealthy cluster',
  'learner-not-ready': 'etcdserver: can only promote a learner member which is in sync with leader',
  'not-a-learner': 'etcdserver: can only promote a learner member',
  'not-found': 'etcdserver: member not found',
  'id-exists': 'etcdserver: member ID already exist',
  'peer-url-exists': 'etcdserver: Peer URLs already exists',
  'removed-all': 'etcdserver: removed all voters',
  'too-many-learners': 'etcdserver: too many learner members in cluster',
}
