import { quorumSize } from '../../../base/quorum.ts'
import type { Id64 } from '../../../base/id64.ts'
import type { Member } from '../../pb/membership.ts'
import type { SimMicros } from '../../../model/position.ts'
import { connectionsNeededToAddMember, type ReleaseBehavior } from '../../../model/releases/releases.ts'
import type { MemberChangeError } from '../../../model/events/membership.ts'
import type { Membership } from './membership.ts'

/** etcd's `HealthInterval`: a peer counts as connected only after its connection has been up this long. */
export const HEALTH_INTERVAL_MICROS = 5_000_000
/** Percentage of the leader's log that a learner needs before it can be promoted. */
const READY_PERCENT = 90

/** A member's view of its peer connections. `since` returns when a peer connected, or null if it is disconnected. */
export interface PeerConnections {
  readonly self: Id64
  readonly now: SimMicros
  readonly since: (id: Id64) => SimMicros | null
}

/** The voter counts that the strict reconfiguration check uses. */
export interface VoterConnectivity {
  readonly voters: number
  /** Voters that have been connected for the health interval, including this member. */
  readonly connected: readonly Id64[]
  /** Voters that have not been connected for the health interval. */
  readonly missing: readonly Id64[]
}

export function countConnectedVoters(
  { voters }: Membership,
  connections: PeerConnections,
): VoterConnectivity {
  const ids = voters.map(({ id }) => id)
  const connected = ids.filter((id) => isConnected(id, connections))
  return { voters: ids.length, connected, missing: ids.filter((id) => !connected.includes(id)) }
}

/**
 * Counts the started voters (those with a published name) after a change, including a promoted member and excluding a
 * removed one.
 */
export function countStartedVotersAfterChange(
  membership: Membership,
  change: { readonly promoted: Id64 | null; readonly removed: Id64 | null },
): number {
  const { promoted, removed } = change
  const joins = promoted !== null && membership.member(promoted) !== undefined ? 1 : 0
  return started(membership.voters.filter(({ id }) => id !== removed)) + joins
}

/**
 * Runs the strict reconfiguration check for adding a member. Returns the rejection reason, or null. For a learner, only
 * connectivity is checked.
 */
export function validateMemberAdd(
  membership: Membership,
  connections: PeerConnections,
  learner: boolean,
  etcd: ReleaseBehavior,
): MemberChangeError | null {
  const { voters } = membership
  const rejection = learner ? null : validateNewVoter(voters, 0)
  const needed = connectionsNeededToAddMember(etcd, voters.length)
  return rejection ?? (connected(voters, connections) < needed ? 'unhealthy' : null)
}

/**
 * Runs the strict reconfiguration check for promoting a learner, which counts as started. Connectivity is not checked.
 * Returns the rejection reason, or null.
 */
export function validateMemberPromotion(membership: Membership, id: Id64): MemberChangeError | null {
  return validateNewVoter(membership.voters, membership.member(id) === undefined ? 0 : 1)
}

/** Runs the strict reconfiguration check for removing a member. Returns the rejection reason, or null. */
export function validateMemberRemoval(
  membership: Membership,
  id: Id64,
  connections: PeerConnections,
): MemberChangeError | null {
  if (membership.member(id)?.isLearner === true) return null
  const { voters } = membership
  const rest = voters.filter((voter) => voter.id !== id)
  if (started(rest) < quorumSize(rest.length)) return 'not-enough-started'
  // A disconnected member is not part of the active quorum, so removing it is safe.
  if (id !== connections.self && connections.since(id) === null) return null
  const active = connected(voters, connections)
  return active - 1 < 1 + Math.floor((voters.length - 1) / 2) ? 'unhealthy' : null
}

/** Checks whether a learner has replicated enough of the leader's log to be promoted. */
export function isCaughtUp(learnerMatch: number, leaderMatch: number): boolean {
  return learnerMatch * 100 >= leaderMatch * READY_PERCENT
}

function validateNewVoter(voters: readonly Member[], startedNew: number): MemberChangeError | null {
  const members = voters.length + 1
  const up = started(voters) + startedNew
  if (up === 1 && members === 2) return null
  return up < quorumSize(members) ? 'not-enough-started' : null
}

function started(members: readonly Member[]): number {
  return members.filter(({ name }) => name !== '').length
}

function connected(members: readonly Member[], connections: PeerConnections): number {
  return members.filter(({ id }) => isConnected(id, connections)).length
}

function isConnected(id: Id64, { self, now, since }: PeerConnections): boolean {
  if (id === self) return true
  const from = since(id)
  return from !== null && now - from > HEALTH_INTERVAL_MICROS
}
