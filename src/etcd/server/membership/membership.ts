import { assert, defined } from '../../../base/assert.ts'
import { ID_NONE, type Id64 } from '../../../base/id64.ts'
import { decodeMember, isLearnerPromotion, type Member } from '../../pb/membership.ts'
import type { ConfChange, ConfState } from '../../pb/raftpb.ts'
import { EMPTY_CONF_STATE } from '../../raft/storage.ts'
import type { MemberChangeError, MemberChangeKind } from '../../../model/events/membership.ts'
import { minorNumberOf, type ReleaseBehavior } from '../../../model/releases/releases.ts'

export const MAX_LEARNERS = 1

/** A membership change that has been applied, with its log index. */
export interface MemberChange {
  readonly index: number
  readonly kind: MemberChangeKind
  readonly id: Id64
}

/**
 * The immutable cluster membership, like etcd's `membership.RaftCluster` backed by the v2 store. It is rebuilt from the
 * log at each start.
 */
export class Membership {
  static readonly EMPTY = new Membership(new Map(), new Set())
  private readonly byId: ReadonlyMap<Id64, Member>
  private readonly tombstones: ReadonlySet<Id64>

  private constructor(byId: ReadonlyMap<Id64, Member>, tombstones: ReadonlySet<Id64>) {
    this.byId = byId
    this.tombstones = tombstones
  }

  static of(members: readonly Member[], removed: readonly Id64[]): Membership {
    return new Membership(new Map(members.map((member) => [member.id, member])), new Set(removed))
  }

  /** All members, sorted by ID. */
  get members(): readonly Member[] {
    return [...this.byId.values()].sort((a, b) => (a.id < b.id ? -1 : 1))
  }

  get voters(): readonly Member[] {
    return this.members.filter(({ isLearner }) => !isLearner)
  }

  /** IDs of removed members, which can never rejoin. */
  get removed(): readonly Id64[] {
    return [...this.tombstones].sort()
  }

  /** The Raft configuration that these members imply. It is never joint. */
  get confState(): ConfState {
    const ids = (learner: boolean): readonly Id64[] =>
      this.members.filter(({ isLearner }) => isLearner === learner).map(({ id }) => id)
    return { ...EMPTY_CONF_STATE, voters: ids(false), learners: ids(true) }
  }

  member(id: Id64): Member | undefined {
    return this.byId.get(id)
  }

  isRemoved(id: Id64): boolean {
    return this.tombstones.has(id)
  }

  /**
   * Returns the reason a committed conf change is rejected, or null if it is valid. The result is the same on every
   * member.
   */
  validateChange(change: ConfChange): MemberChangeError | null {
    const { nodeId, type } = change
    const known = this.byId.get(nodeId)
    if (this.tombstones.has(nodeId)) return 'not-found'
    if (type === 'ConfChangeRemoveNode') {
      if (known === undefined) return 'not-found'
      // DIFF(etcd): real etcd lets a client remove the last voter, and raft then panics on every member that applies it.
      // The removals of `--force-new-cluster` have no request ID, and do panic.
      return this.voters.length === 1 && !known.isLearner && change.id !== ID_NONE ? 'removed-all' : null
    }
    if (type === 'ConfChangeUpdateNode') {
      if (known === undefined) return 'not-found'
      return this.validatePeerUrls(decodeChangedMember(change), nodeId)
    }
    if (isPromotionChange(change)) {
      if (known === undefined) return 'not-found'
      return known.isLearner ? null : 'not-a-learner'
    }
    if (known !== undefined) return 'id-exists'
    const added = decodeChangedMember(change)
    const learners = this.members.filter(({ isLearner }) => isLearner).length
    return (
      this.validatePeerUrls(added, nodeId) ??
      (added.isLearner && learners >= MAX_LEARNERS ? 'too-many-learners' : null)
    )
  }

  /**
   * Returns the membership after a valid conf change. With `updateClearsLearner`, updating a learner's URLs also clears
   * its learner flag.
   */
  withChange(change: ConfChange, updateClearsLearner = false): Membership {
    const byId = new Map(this.byId)
    const { nodeId } = change
    switch (classifyMemberChange(change)) {
      case 'removed':
        byId.delete(nodeId)
        return new Membership(byId, new Set(this.tombstones).add(nodeId))
      case 'updated': {
        const known = this.requireMember(nodeId)
        byId.set(nodeId, {
          ...known,
          peerURLs: decodeChangedMember(change).peerURLs,
          isLearner: known.isLearner && !updateClearsLearner,
        })
        break
      }
      case 'promoted':
        byId.set(nodeId, { ...this.requireMember(nodeId), isLearner: false })
        break
      case 'added':
      case 'learner-added':
        byId.set(nodeId, decodeChangedMember(change))
    }
    return new Membership(byId, this.tombstones)
  }

  /**
   * Returns the membership that matches `state` after a joint change, and what changed. `added` members join
   * immediately, and anyone who is no longer a voter or learner is removed.
   */
  withConfState(
    state: ConfState,
    added: readonly Member[],
  ): { readonly membership: Membership; readonly changes: readonly Omit<MemberChange, 'index'>[] } {
    const changes: Omit<MemberChange, 'index'>[] = []
    const byId = new Map(this.byId)
    const tombstones = new Set(this.tombstones)
    for (const member of added) {
      byId.set(member.id, member)
      changes.push({ kind: 'added', id: member.id })
    }
    for (const member of this.members) {
      const { id } = member
      if ([...state.voters, ...state.votersOutgoing].includes(id)) {
        if (member.isLearner) changes.push({ kind: 'promoted', id })
        byId.set(id, { ...member, isLearner: false })
      } else if (!state.learners.includes(id)) {
        byId.delete(id)
        tombstones.add(id)
        changes.push({ kind: 'removed', id })
      }
    }
    return { membership: new Membership(byId, tombstones), changes }
  }

  /** Returns the membership with every learner promoted that is a voter in `other`. */
  withPromotionsFrom(other: Membership): Membership {
    const members = this.members.map((one) =>
      other.member(one.id)?.isLearner === false ? { ...one, isLearner: false } : one,
    )
    return Membership.of(members, this.removed)
  }

  /** Returns the membership with a member's published name and client URLs, after which it counts as started. */
  withAttributes(id: Id64, name: string, clientURLs: readonly string[]): Membership {
    const known = this.byId.get(id)
    if (known === undefined) return this
    return new Membership(new Map(this.byId).set(id, { ...known, name, clientURLs }), this.tombstones)
  }

  private requireMember(id: Id64): Member {
    return defined(this.byId.get(id), 'the changed member exists')
  }

  private validatePeerUrls({ peerURLs }: Member, id: Id64): MemberChangeError | null {
    const taken = this.members.some(
      (other) => other.id !== id && other.peerURLs.some((url) => peerURLs.includes(url)),
    )
    return taken ? 'peer-url-exists' : null
  }
}

export function classifyMemberChange(change: ConfChange): MemberChangeKind {
  switch (change.type) {
    case 'ConfChangeRemoveNode':
      return 'removed'
    case 'ConfChangeUpdateNode':
      return 'updated'
    case 'ConfChangeAddLearnerNode':
      return 'learner-added'
    case 'ConfChangeAddNode':
      return isPromotionChange(change) ? 'promoted' : 'added'
  }
}

function isPromotionChange({ context }: ConfChange): boolean {
  return context !== null && isLearnerPromotion(context)
}

function decodeChangedMember({ context }: ConfChange): Member {
  const member = context === null ? null : decodeMember(context)
  assert(member?.ok === true, 'a conf change carries its member in the context')
  return member.value
}

/**
 * The membership and cluster version recovered at startup or from a leader's snapshot, before any log entry is applied.
 */
export interface RecoveredClusterInfo {
  readonly membership: Membership
  readonly clusterVersion: string | null
}

export const EMPTY_CLUSTER_INFO: RecoveredClusterInfo = { membership: Membership.EMPTY, clusterVersion: null }

/** The cluster version that a leader proposes while it cannot reach every peer. */
export const MIN_CLUSTER_VERSION = '3.0.0'

/** The fatal error of a server whose cluster version is newer than its own release. */
export const INVALID_DOWNGRADE_ERROR =
  'invalid downgrade; server version is lower than determined cluster version'

export function isClusterVersionNewer(clusterVersion: string | null, etcd: ReleaseBehavior): boolean {
  return clusterVersion !== null && minorNumberOf(clusterVersion) > minorNumberOf(etcd.version)
}
