import { quorumSize } from '../../../../base/quorum.ts'
import type { ClusterView, MembershipView } from '../../../../model/frames/world.ts'
import { connectionsNeededToAddMember, type ReleaseBehavior } from '../../../../model/releases/releases.ts'
import type { Name } from '../../../../model/name.ts'
import type { SimMicros } from '../../../../model/position.ts'

/** The effect that a membership change would have on the quorum, and whether etcd would accept it. */
export interface MemberChangePreview {
  readonly kind: 'now' | 'add' | 'remove'
  /** The member to remove, or null for other kinds. */
  readonly member: Name | null
  /** Number of voters that are running and can reach each other. */
  readonly up: number
  readonly voters: number
  readonly needed: number
  /**
   * Voters that block a rejected change: those not connected to the member that handles it, and those connected for
   * less than 5 s. Empty unless rejected.
   */
  readonly disconnected: readonly Name[]
  readonly recentlyConnected: readonly Name[]
  /** When the recently connected voters will have been connected long enough, or null if a voter is disconnected. */
  readonly countsFrom: SimMicros | null
  readonly rejected: boolean
  /** Whether the change cannot be committed, even if accepted, because no quorum is running. */
  readonly stuck: boolean
}

/**
 * Previews three cases: no change, adding a member first, and removing an unavailable voter first. `counted` lists the
 * voters that are running and can reach each other. Without `strict` (the strict reconfiguration check), nothing is
 * rejected.
 */
export function previewMemberChanges(
  cluster: ClusterView,
  running: (name: Name) => boolean,
  counted: readonly Name[],
  at: SimMicros,
  strict: boolean,
  etcd: Pick<ReleaseBehavior, 'release'>,
): readonly MemberChangePreview[] {
  const voters = cluster.memberships.filter(({ membership }) => membership === 'voter')
  const n = voters.length
  const up = counted.length
  const missing = voters.filter(
    ({ name, countsAfter }) => name !== cluster.contactMember && at <= (countsAfter ?? Infinity),
  )
  const countsFrom = nextTenthAfter(missing.map(({ countsAfter }) => countsAfter))
  const names = (of: readonly MembershipView[]): readonly Name[] => of.map(({ name }) => name)
  const disconnected = names(missing.filter(({ connectedSince }) => connectedSince === null))
  const recentlyConnected = names(missing.filter(({ connectedSince }) => connectedSince !== null))
  const started = voters.filter(({ unstarted }) => !unstarted).length
  const plan = (
    kind: MemberChangePreview['kind'],
    count: number,
    alive: number,
    rejected: boolean,
    member: Name | null = null,
  ): MemberChangePreview => ({
    kind,
    member,
    up: alive,
    voters: count,
    needed: quorumSize(count),
    disconnected: rejected ? disconnected : [],
    recentlyConnected: rejected ? recentlyConnected : [],
    countsFrom: rejected ? countsFrom : null,
    rejected,
    stuck: kind !== 'now' && up < quorumSize(n),
  })
  const addRejected =
    strict &&
    (n - missing.length < connectionsNeededToAddMember(etcd, n) ||
      (started < quorumSize(n + 1) && !(started === 1 && n === 1)))
  // Prefer a voter that is not running, then one that is running but unreachable (partitioned or paused).
  const unavailable =
    voters.find(({ name }) => !running(name)) ??
    voters.find(
      ({ name, connectedSince }) =>
        connectedSince === null && cluster.contactMember !== null && name !== cluster.contactMember,
    )
  const plans = [plan('now', n, up, false), plan('add', n + 1, up, addRejected)]
  if (unavailable === undefined || n === 1) return plans
  const removeRejected = strict && started - (unavailable.unstarted ? 0 : 1) < quorumSize(n - 1)
  return [
    ...plans,
    plan('remove', n - 1, counted.includes(unavailable.name) ? up - 1 : up, removeRejected, unavailable.name),
  ]
}

/** Returns the first tenth of a second after all the given times, or null if there are none or one is null. */
function nextTenthAfter(moments: readonly (SimMicros | null)[]): SimMicros | null {
  if (moments.length === 0 || moments.includes(null)) return null
  const last = Math.max(...moments.map((from) => from ?? 0))
  return Math.ceil((last + 1) / 100_000) * 100_000
}
