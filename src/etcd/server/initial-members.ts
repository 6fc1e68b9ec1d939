import { ID_NONE, type Id64 } from '../../base/id64.ts'
import { clusterId, encodeMember, memberId, type Member } from '../../model/pb/membership.ts'
import { encodeConfChange } from '../../model/pb/raftpb-codec.ts'
import type { Entry } from '../../model/pb/raftpb.ts'
import type { ClusterConfig } from '../../model/recording/config.ts'
import { dataDirsOf } from '../../model/data-dirs/data-dirs.ts'
import type { InitialMember } from '../../model/recording/initial-cluster.ts'

/** Who begins the configuration's cluster, ascending by id. */
export function initialMembers(config: ClusterConfig): readonly Member[] {
  return config.initialCluster.map((told, i) => founder(told, initialId(config, i))).toSorted(byId)
}

/** Who begins a cluster that flags tell of, ascending by id. */
export function foundersByFlags(told: readonly InitialMember[], token: string): readonly Member[] {
  return told.map((one) => founder(one, memberId(one.peerURLs, token))).toSorted(byId)
}

function founder({ name, peerURLs }: InitialMember, id: Id64): Member {
  return { id, name, peerURLs, clientURLs: [], isLearner: false }
}

const byId = (a: Member, b: Member): number => (a.id < b.id ? -1 : 1)

/** A new log that begins with these members. */
export function memberEntries(members: readonly Member[]): readonly Entry[] {
  return members.map((member, place) => {
    const context = encodeMember(member)
    const change = encodeConfChange({ id: ID_NONE, type: 'ConfChangeAddNode', nodeId: member.id, context })
    return { type: 'EntryConfChange', term: 1, index: place + 1, data: change }
  })
}

/** It follows from the initial members and stays whatever becomes of them. Every answer of the API carries it. */
export function clusterIdOf(config: ClusterConfig): Id64 {
  const known = CLUSTER_IDS.get(config)
  if (known !== undefined) return known
  const ids = config.initialCluster.map((_, i) => initialId(config, i))
  const id = dataDirsOf(config)?.clusterId ?? clusterId(ids)
  CLUSTER_IDS.set(config, id)
  return id
}

const CLUSTER_IDS = new WeakMap<ClusterConfig, Id64>()

/** Of the i-th initial member: as its data dir has it, else as it follows from its URLs. */
export function initialId(config: ClusterConfig, i: number): Id64 {
  const known = dataDirsOf(config)?.members[i]?.id
  return known ?? memberId(config.initialCluster[i]?.peerURLs ?? [], config.token)
}
