import type { Name } from '../../model/input/input.ts'
import { factsOf } from '../../model/releases/releases.ts'
import {
  goneLine,
  ignoredLine,
  rejectedStreamLine,
  strangerLine,
  type Stranger,
} from '../../etcd/server/server-log.ts'
import type { Cluster } from './cluster.ts'
import { drive } from './member-host.ts'
import type { SimMember } from './member.ts'
import { reaches } from './members.ts'
import { dropFlight } from './network.ts'

/**
 * Members keep streams to each other and open them again whenever they break. Who knows that the other was removed answers
 * 410 Gone, and that one stops. So a removed member learns it at the first contact, whoever it hears from otherwise.
 */
export function dialPeers(cluster: Cluster, member: SimMember): void {
  for (const peer of cluster.members) {
    dial(cluster, member, peer)
    dial(cluster, peer, member)
  }
}

/** Links became whole again. */
export function dialEverybody(cluster: Cluster): void {
  for (const member of cluster.members) for (const peer of cluster.members) dial(cluster, member, peer)
}

function dial(cluster: Cluster, caller: SimMember, peer: SimMember): void {
  if (caller === peer || peer.server?.membership.isRemoved(caller.id) !== true) return
  if (caller.server?.membership.member(peer.id) === undefined || !reaches(cluster, caller, peer)) return
  turnAway(cluster, peer, caller, cluster.at + cluster.links.latencyMicros(caller.name, peer.name))
}

/** `at`: when the removed member's call or message is there. */
export function turnAway(
  cluster: Cluster,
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
  drive(cluster, member, (_, host) => host.log(rejectedStreamLine(sender.id)))
  drive(cluster, sender, (_, host) => host.log(goneLine(member.id)))
  // What was sent to it before is read before: the commit of its own removal, for one.
  const heardAt = links.arrival(member.name, sender.name, at, 0)
  cluster.schedule(heardAt, cause, { kind: 'server-timer', member: sender.name, timer: 'stop' })
}

/** Whether a message comes from a member of another cluster. */
export function isStranger(cluster: Cluster, from: Name, member: SimMember): boolean {
  return cluster.find(from)?.identity.clusterId !== member.identity.clusterId
}

/** Its message is not read. Both log it. */
export function ignoreStranger(cluster: Cluster, member: SimMember, sender: SimMember, flight: number): void {
  const stranger = ({ id, identity, release }: SimMember): Stranger => {
    const { version } = factsOf(release ?? cluster.config.release)
    return { id, cluster: identity.clusterId, version }
  }
  const [own, peer] = [stranger(member), stranger(sender)]
  dropFlight(cluster, flight, 'stranger')
  drive(cluster, member, (_, host) => host.log(strangerLine(peer, own)))
  if (sender.status === 'running') drive(cluster, sender, (_, host) => host.log(ignoredLine(own, peer)))
}
