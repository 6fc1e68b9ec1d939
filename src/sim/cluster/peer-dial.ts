import type { Name } from '../../model/name.ts'
import { getReleaseBehavior } from '../../model/releases/releases.ts'
import {
  dialFailedAfterRemovalLogLine,
  ignoredByOtherClusterLogLine,
  removedPeerRejectedLogLine,
  clusterIdMismatchLogLine,
  type LoggedMemberIdentity,
} from '../../etcd/server/server-log.ts'
import type { SimClusterState } from './cluster-state.ts'
import { withMemberServer } from './member-host.ts'
import type { SimMember } from './member.ts'
import { canReach, haveLostEachOthersAddress } from './reachability.ts'
import { dropFlight } from './network.ts'

/**
 * Simulates a member and its peers redialing their streams. A peer that knows the caller was removed responds 410 Gone
 * and the caller stops, so a removed member finds out on first contact.
 */
export function dialPeers(cluster: SimClusterState, member: SimMember): void {
  for (const peer of cluster.members) {
    dial(cluster, member, peer)
    dial(cluster, peer, member)
  }
}

/** Redials between all members, after links have been restored. */
export function dialAllPeers(cluster: SimClusterState): void {
  for (const member of cluster.members) for (const peer of cluster.members) dial(cluster, member, peer)
}

function dial(cluster: SimClusterState, caller: SimMember, peer: SimMember): void {
  if (caller === peer || peer.server?.membership.isRemoved(caller.id) !== true) return
  if (caller.server?.membership.member(peer.id) === undefined || !canReach(cluster, caller, peer)) return
  if (haveLostEachOthersAddress(caller, peer)) return
  rejectRemovedMember(cluster, peer, caller, cluster.at + cluster.links.latencyMicros(caller.name, peer.name))
}

/** Rejects a removed member with 410 Gone and schedules it to stop. `at` is when its dial or message arrives. */
export function rejectRemovedMember(
  cluster: SimClusterState,
  member: SimMember,
  sender: SimMember | undefined,
  at = cluster.at,
): void {
  const { links, cause } = cluster
  if (sender === undefined || sender.status === 'down' || links.isCut(member.name, sender.name)) return
  const stopping = cluster.queue
    .sorted()
    .some((task) => task.kind === 'server-timer' && task.timer === 'stop' && task.member === sender.name)
  if (stopping) return
  withMemberServer(cluster, member, (_, host) => host.log(removedPeerRejectedLogLine(sender.id)))
  withMemberServer(cluster, sender, (_, host) => host.log(dialFailedAfterRemovalLogLine(member.id)))
  // Messages sent to it earlier arrive first, such as the commit of its own removal.
  const arrivesAt = links.reserveArrival(member.name, sender.name, at, 0)
  cluster.schedule(arrivesAt, cause, { kind: 'server-timer', member: sender.name, timer: 'stop' })
}

/** Returns true if the sender belongs to a different cluster than `member`. */
export function isFromOtherCluster(cluster: SimClusterState, from: Name, member: SimMember): boolean {
  return cluster.find(from)?.identity.clusterId !== member.identity.clusterId
}

/** Drops a message from another cluster. Both sides log the cluster ID mismatch. */
export function dropOtherClusterMessage(
  cluster: SimClusterState,
  member: SimMember,
  sender: SimMember,
  flight: number,
): void {
  const describePeer = ({ id, identity }: SimMember): LoggedMemberIdentity => {
    const { version } = getReleaseBehavior(cluster.config.release)
    return { id, cluster: identity.clusterId, version }
  }
  const [own, peer] = [describePeer(member), describePeer(sender)]
  dropFlight(cluster, flight, 'cluster-mismatch')
  withMemberServer(cluster, member, (_, host) => host.log(clusterIdMismatchLogLine(peer, own)))
  if (sender.status === 'running')
    withMemberServer(cluster, sender, (_, host) => host.log(ignoredByOtherClusterLogLine(own, peer)))
}
