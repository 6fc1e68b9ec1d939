import { defined } from '../../base/assert.ts'
import { computeClusterId, type Member } from '../../etcd/pb/membership.ts'
import { clusterIdOf, initialMembers, membersFromInitialCluster } from '../../etcd/server/initial-members.ts'
import { readWalIds } from '../../etcd/wal/read-all.ts'
import type { SimClusterState } from './cluster-state.ts'
import type { SimMember } from './member.ts'

/**
 * Determines which cluster a process belongs to. Most runs have one cluster, but restoring a backup or starting with
 * different flags creates another on the same machines. Members of different clusters ignore each other.
 */

/**
 * Adopts the member and cluster IDs from the WAL, as etcd does. Returns false if it is the WAL of a removed member
 * whose name was reused.
 */
export function adoptIdsFromWal(cluster: SimClusterState, member: SimMember): boolean {
  const ids = readWalIds(member.disk)
  const { id, clusterId: own } = member.identity
  if (ids === null || (ids.nodeId === id && ids.clusterId === own)) return true
  if (hasRemovedMembersWal(member)) return false
  cluster.updateIdentity(member, { id: ids.nodeId, clusterId: ids.clusterId })
  return true
}

/** Returns true if the disk holds the WAL of a removed member whose name was reused in the same cluster. */
export function hasRemovedMembersWal({ identity, priorIncarnations, disk }: SimMember): boolean {
  const ids = priorIncarnations > 0 ? readWalIds(disk) : null
  return ids !== null && ids.clusterId === identity.clusterId && ids.nodeId !== identity.id
}

/**
 * Derives the IDs of a member with an empty disk from its flags, or else the config. Returns the initial members sorted
 * by ID, or none if it is joining.
 */
export function adoptIdsFromFlags(cluster: SimClusterState, member: SimMember): readonly Member[] {
  const { flags, joins, etcdName } = member.identity
  if (joins) return []
  const { config } = cluster
  const founders =
    flags === null ? initialMembers(config) : membersFromInitialCluster(flags.members, flags.token)
  const own = defined(
    founders.find((one) => one.name === etcdName),
    'a bootstrapping member is in the initial cluster',
  )
  const derivedClusterId =
    flags === null ? clusterIdOf(config) : computeClusterId(founders.map(({ id }) => id))
  if (own.id !== member.id || derivedClusterId !== member.identity.clusterId)
    cluster.updateIdentity(member, { id: own.id, clusterId: derivedClusterId })
  return founders
}

/**
 * Registers a cluster on the first start of any of its members: `members` become the current membership, and its later
 * changes are traced. `applied` is the index that the process starts from. Returns false if the cluster is already
 * known.
 */
export function registerCluster(
  cluster: SimClusterState,
  { identity }: SimMember,
  members: readonly Member[],
  applied: number,
): boolean {
  if (cluster.configuredTo.has(identity.clusterId)) return false
  cluster.configuredTo = new Map(cluster.configuredTo).set(identity.clusterId, applied)
  cluster.reportedEffects = new Set()
  // No invariant holds across two clusters, and those of the first are no longer checked.
  cluster.tampered = true
  const introduced = new Map(cluster.machineNames)
  const machineOf = (etcdName: string): SimMember | undefined =>
    cluster.members.find((one) => one.identity.etcdName === etcdName)
  for (const { id, name } of members) introduced.set(id, machineOf(name)?.name ?? name)
  cluster.machineNames = introduced
  for (const machine of cluster.members) {
    const own = members.find(({ name }) => machineOf(name) === machine)
    if (own !== undefined) machine.membershipStatus = own.isLearner ? 'learner' : 'voter'
    else if (machine.status === 'down') machine.membershipStatus = 'removed'
  }
  return true
}

/**
 * Returns the machine that used to have this member ID but now belongs to another cluster, and so will ignore `from`.
 */
export function findMachineInOtherCluster(
  cluster: SimClusterState,
  from: SimMember,
  id: Member['id'],
): SimMember | undefined {
  const machine = cluster.find(cluster.machineNames.get(id) ?? '')
  return machine !== undefined && machine.identity.clusterId !== from.identity.clusterId ? machine : undefined
}
