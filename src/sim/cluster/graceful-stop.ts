import { isStreamingRequest } from '../../model/input/client-request.ts'
import type { Name } from '../../model/name.ts'
import { serverRequestTimeout } from '../../model/recording/config.ts'
import type { SimMicros } from '../../model/position.ts'
import { transferLeadership } from '../../etcd/server/server.ts'
import type { SimClusterState } from './cluster-state.ts'
import { withMemberServer } from './member-host.ts'
import { connectedSince } from './reachability.ts'
import type { SimMember } from './member.ts'
import { stopProcess } from './process-exit.ts'
import type { SimTask } from './task.ts'

/**
 * Returns the deadline for one shutdown phase (draining clients or transferring leadership): etcd's request timeout
 * from now.
 */
function shutdownDeadline(cluster: SimClusterState, { clock }: SimMember): SimMicros {
  return cluster.at + clock.toSimDuration(serverRequestTimeout(cluster.config))
}

/**
 * Begins a graceful shutdown (SIGTERM). While clients have watch or keep-alive streams open, the process keeps running,
 * for at most 7 s by default, but accepts no new clients (embed's `stopServers`, gRPC's GracefulStop).
 */
export function beginGracefulStop(cluster: SimClusterState, member: SimMember): void {
  if (member.isDraining) return
  member.isStopping = true
  const clients = streamingClients(cluster, member)
  if (clients.length === 0) return transferAndStop(cluster, member)
  const until = shutdownDeadline(cluster, member)
  member.isDraining = true
  cluster.emit({ kind: 'closing', member: member.name, clients, until })
  scheduleStop(cluster, member, 'clients', until)
}

/** Returns the clients that have an open stream to this member. */
function streamingClients(cluster: SimClusterState, { name }: SimMember): readonly Name[] {
  return [...cluster.clients.values()]
    .filter(({ requests }) =>
      requests.some(
        ({ what, state, to, accepted }) =>
          isStreamingRequest(what) && state === 'waiting' && to === name && accepted,
      ),
    )
    .map((client) => client.name)
}

/**
 * Stops a member. A leader first transfers leadership to the voter it has been connected to longest (etcdserver
 * `Stop`).
 */
function transferAndStop(cluster: SimClusterState, member: SimMember): void {
  const { server } = member
  if (server?.isLeader !== true) return stopProcess(cluster, member, 'clean')
  const [successor] = server.membership.voters
    .flatMap(({ id }) => {
      const peer = cluster.memberById(id)
      const since = peer === undefined || peer === member ? null : connectedSince(cluster, member, peer)
      return peer === undefined || since === null ? [] : [{ peer, since }]
    })
    .sort((a, b) => a.since - b.since)
  if (successor === undefined) return stopProcess(cluster, member, 'clean')
  withMemberServer(cluster, member, (leader, host) => transferLeadership(leader, successor.peer.id, host))
  scheduleStop(cluster, member, 'successor', shutdownDeadline(cluster, member))
}

/** Continues a graceful shutdown if the clients have disconnected, leadership has moved, or the deadline has passed. */
export function pollGracefulStop(
  cluster: SimClusterState,
  member: SimMember,
  { waitsFor, giveUpAt }: Extract<SimTask, { readonly kind: 'stop' }>,
): void {
  const isBlocked =
    waitsFor === 'clients' ? streamingClients(cluster, member).length > 0 : member.server?.isLeader === true
  if (isBlocked && cluster.at < giveUpAt) return scheduleStop(cluster, member, waitsFor, giveUpAt)
  if (waitsFor === 'clients') return transferAndStop(cluster, member)
  stopProcess(cluster, member, 'clean')
}

/** Schedules the next shutdown check. etcd polls once per tick. */
function scheduleStop(
  cluster: SimClusterState,
  member: SimMember,
  waitsFor: 'clients' | 'successor',
  giveUpAt: SimMicros,
): void {
  cluster.schedule(cluster.at + member.tickMicros, cluster.cause, {
    kind: 'stop',
    member: member.name,
    waitsFor,
    giveUpAt,
  })
}
