import { isStream } from '../../model/input/client-request.ts'
import type { Name } from '../../model/name.ts'
import { requestTimeoutOf } from '../../model/recording/request-timeout.ts'
import type { SimMicros } from '../../model/position.ts'
import { handOver } from '../../etcd/server/server.ts'
import type { Cluster } from './cluster.ts'
import { drive } from './member-host.ts'
import { connectedSince } from './members.ts'
import type { SimMember } from './member.ts'
import { stopProcess } from './process-end.ts'
import type { Task } from './task.ts'

/** etcd's request time-out: so long a process that is told to end waits for its clients, and then a leader for its successor. */
function waitsUntil(cluster: Cluster, { clock }: SimMember): SimMicros {
  return cluster.at + clock.lasts(requestTimeoutOf(cluster.config))
}

/**
 * A process is told to end (SIGTERM). While a client still watches, or keeps a lease alive, it goes on as before, usually for 7 s at most, but
 * takes no new clients (embed's `stopServers`, gRPC's GracefulStop).
 */
export function beginStop(cluster: Cluster, member: SimMember): void {
  if (member.closes) return
  const clients = listenersOf(cluster, member)
  if (clients.length === 0) return handOverAndStop(cluster, member)
  const until = waitsUntil(cluster, member)
  member.closes = true
  cluster.emit({ kind: 'closing', member: member.name, clients, until })
  scheduleStop(cluster, member, 'clients', until)
}

/** Clients with an open stream at this member. */
function listenersOf(cluster: Cluster, { name }: SimMember): readonly Name[] {
  return [...cluster.clients.values()]
    .filter(({ requests }) =>
      requests.some(
        ({ what, state, to, accepted }) => isStream(what) && state === 'waiting' && to === name && accepted,
      ),
    )
    .map((client) => client.name)
}

/** A leader hands its office to the voter it has been connected to for longest, and stops when that one leads (etcdserver `Stop`). */
function handOverAndStop(cluster: Cluster, member: SimMember): void {
  const { server } = member
  if (server?.isLeader !== true) return stopProcess(cluster, member, 'clean')
  const [successor] = server.membership.voters
    .flatMap(({ id }) => {
      const peer = cluster.memberOf(id)
      const since = peer === undefined || peer === member ? null : connectedSince(cluster, member, peer)
      return peer === undefined || since === null ? [] : [{ peer, since }]
    })
    .sort((a, b) => a.since - b.since)
  if (successor === undefined) return stopProcess(cluster, member, 'clean')
  drive(cluster, member, (leader, host) => handOver(leader, successor.peer.id, host))
  scheduleStop(cluster, member, 'successor', waitsUntil(cluster, member))
}

/** Looks whether its clients are gone, or whether the office has passed on. */
export function stopWhenFree(
  cluster: Cluster,
  member: SimMember,
  { waitsFor, giveUpAt }: Extract<Task, { readonly kind: 'stop' }>,
): void {
  const isHeld =
    waitsFor === 'clients' ? listenersOf(cluster, member).length > 0 : member.server?.isLeader === true
  if (isHeld && cluster.at < giveUpAt) return scheduleStop(cluster, member, waitsFor, giveUpAt)
  if (waitsFor === 'clients') return handOverAndStop(cluster, member)
  stopProcess(cluster, member, 'clean')
}

/** etcd looks once a tick. */
function scheduleStop(
  cluster: Cluster,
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
