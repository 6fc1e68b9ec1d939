import { ID_NONE, type Id64 } from '../../base/id64.ts'
import { computeClusterId, encodeMember, computeInitialMemberId, type Member } from '../pb/membership.ts'
import { encodeConfChange } from '../pb/raftpb-codec.ts'
import type { Entry } from '../pb/raftpb.ts'
import type { ClusterConfig } from '../../model/recording/config.ts'
import { getDataDirs } from '../../model/recording/data-dirs.ts'
import type { InitialMember } from '../../model/recording/initial-cluster.ts'

/** Returns the initial members of a cluster config, sorted by ID. */
export function initialMembers(config: ClusterConfig): readonly Member[] {
  return config.initialCluster
    .map((configured, i) => toMember(configured, initialMemberId(config, i)))
    .toSorted(byId)
}

/** Returns the initial members defined by `--initial-cluster` and the cluster token, sorted by ID. */
export function membersFromInitialCluster(
  configured: readonly InitialMember[],
  token: string,
): readonly Member[] {
  return configured.map((one) => toMember(one, computeInitialMemberId(one.peerURLs, token))).toSorted(byId)
}

function toMember({ name, peerURLs }: InitialMember, id: Id64): Member {
  return { id, name, peerURLs, clientURLs: [], isLearner: false }
}

const byId = (a: Member, b: Member): number => (a.id < b.id ? -1 : 1)

/** Builds the ConfChange entries that bootstrap a new log with these members. */
export function bootstrapEntries(members: readonly Member[]): readonly Entry[] {
  return members.map((member, position) => {
    const context = encodeMember(member)
    const change = encodeConfChange({ id: ID_NONE, type: 'ConfChangeAddNode', nodeId: member.id, context })
    return { type: 'EntryConfChange', term: 1, index: position + 1, data: change }
  })
}

/**
 * Returns the cluster ID, which is derived from the initial members and never changes. Every API response carries it.
 */
export function clusterIdOf(config: ClusterConfig): Id64 {
  const known = CLUSTER_IDS.get(config)
  if (known !== undefined) return known
  const ids = config.initialCluster.map((_, i) => initialMemberId(config, i))
  const id = getDataDirs(config)?.clusterId ?? computeClusterId(ids)
  CLUSTER_IDS.set(config, id)
  return id
}

const CLUSTER_IDS = new WeakMap<ClusterConfig, Id64>()

/**
 * Returns the ID of the i-th initial member: from its imported data directory if there is one, otherwise derived from
 * its peer URLs.
 */
export function initialMemberId(config: ClusterConfig, i: number): Id64 {
  const known = getDataDirs(config)?.members[i]?.id
  return known ?? computeInitialMemberId(config.initialCluster[i]?.peerURLs ?? [], config.token)
}
