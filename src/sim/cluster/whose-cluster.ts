import { defined } from '../../base/assert.ts'
import { clusterId, type Member } from '../../model/pb/membership.ts'
import { clusterIdOf, initialMembers, foundersByFlags } from '../../etcd/server/initial-members.ts'
import { walIds } from '../../etcd/wal/wal-ids.ts'
import type { Cluster } from './cluster.ts'
import type { SimMember } from './member.ts'

/**
 * Which cluster a process belongs to. There is one for most of a run; a restored backup, or a start under other flags, begins another, on
 * the same machines. Members of two clusters do not listen to each other.
 */

/** etcd goes by the ids in the log. False: it is the log of a member that was removed, and the name has been given to another since. */
export function takeIdsOfLog(cluster: Cluster, member: SimMember): boolean {
  const ids = walIds(member.disk)
  const { id, clusterId: own } = member.identity
  if (ids === null || (ids.nodeId === id && ids.clusterId === own)) return true
  if (holdsAnothersLog(member)) return false
  cluster.identify(member, { id: ids.nodeId, clusterId: ids.clusterId })
  return true
}

/** What lies there is the log of a member that was removed, and whose name was given again in the same cluster. */
export function holdsAnothersLog({ identity, ranBefore, disk }: SimMember): boolean {
  const ids = ranBefore > 0 ? walIds(disk) : null
  return ids !== null && ids.clusterId === identity.clusterId && ids.nodeId !== identity.id
}

/** On an empty disk the flags count, or what the configuration says in their place. Those who begin the cluster, ascending by id. */
export function takeIdsOfFlags(cluster: Cluster, member: SimMember): readonly Member[] {
  const { flags, joins, etcdName } = member.identity
  if (joins) return []
  const { config } = cluster
  const founders = flags === null ? initialMembers(config) : foundersByFlags(flags.members, flags.token)
  const own = defined(
    founders.find((one) => one.name === etcdName),
    'who begins a cluster is one of its members',
  )
  const whole = flags === null ? clusterIdOf(config) : clusterId(founders.map(({ id }) => id))
  if (own.id !== member.id || whole !== member.identity.clusterId)
    cluster.identify(member, { id: own.id, clusterId: whole })
  return founders
}

/**
 * A process runs in a cluster that nobody has run in: from here on these are the members that count, and what its log says of them is
 * news again. `applied`: what it knows from its start on. False when the cluster is known.
 */
export function beginCluster(
  cluster: Cluster,
  { identity }: SimMember,
  members: readonly Member[],
  applied: number,
): boolean {
  if (cluster.configuredTo.has(identity.clusterId)) return false
  cluster.configuredTo = new Map(cluster.configuredTo).set(identity.clusterId, applied)
  cluster.effectsTold = new Set()
  // Two clusters promise nothing to each other, and nobody looks after what the first one had promised.
  cluster.tampered = true
  const introduced = new Map(cluster.introduced)
  const machineOf = (called: string): SimMember | undefined =>
    cluster.members.find((one) => one.identity.etcdName === called)
  for (const { id, name } of members) introduced.set(id, machineOf(name)?.name ?? name)
  cluster.introduced = introduced
  for (const machine of cluster.members) {
    const own = members.find(({ name }) => machineOf(name) === machine)
    if (own !== undefined) machine.standing = own.isLearner ? 'learner' : 'voter'
    else if (machine.status === 'down') machine.standing = 'removed'
  }
  return true
}

/** The machine that a member looks for under an id, though another cluster's process runs there; it will not listen. */
export function strangerAt(cluster: Cluster, from: SimMember, id: Member['id']): SimMember | undefined {
  const machine = cluster.find(cluster.introduced.get(id) ?? '')
  return machine !== undefined && machine.identity.clusterId !== from.identity.clusterId ? machine : undefined
}
