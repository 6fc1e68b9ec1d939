import { hasServerTimeout, requestTimeoutError } from '../../etcd/server/rpc/request-timeout.ts'
import { errorResponse } from '../../etcd/server/server-host.ts'
import { cancelRequest } from '../../etcd/server/server.ts'
import { isRemoteClientName } from '../../model/input/client-name.ts'
import type { ClientRequest } from '../../model/input/client-request.ts'
import { serverRequestTimeout } from '../../model/recording/request-timeout.ts'
import type { SimClusterState } from './cluster.ts'
import { withMemberServer } from './member-host.ts'
import type { SimMember } from './member.ts'
import { findClientRequest } from './requests.ts'

/** Requests that etcd's client library repeats after a timeout. A simulated client just keeps waiting for them. */
const REPEATED_VERBS: readonly ClientRequest['verb'][] = ['get', 'lease-keep-alive', 'lease-timetolive']

/** Starts a member's timeout for a request that it has just received from a client, unless the client gives up first. */
export function startServerTimeout(cluster: SimClusterState, member: SimMember, request: number): void {
  const open = findClientRequest(cluster, request)
  if (open === null || !hasServerTimeout(open.opened.what)) return
  if (!isRemoteClientName(open.client) && REPEATED_VERBS.includes(open.opened.what.verb)) return
  const due = cluster.at + member.clock.toSimDuration(serverRequestTimeout(cluster.config))
  if (due < open.opened.deadline)
    cluster.schedule(due, cluster.cause, { kind: 'server-timeout', member: member.name, request })
}

/** Fails a request whose timeout has expired on a running member. If it was already proposed, it may still be committed. */
export function expireServerTimeout(cluster: SimClusterState, member: SimMember, request: number): void {
  const opened = findClientRequest(cluster, request)?.opened
  if (opened?.state !== 'waiting') return
  if ([...cluster.flights.values()].some((one) => one.type === 'ClientReply' && one.request === request))
    return
  withMemberServer(cluster, member, (server, host) => {
    // A member that does not serve clients yet has not read the request.
    if (server.api.earlyRequests !== null) return startServerTimeout(cluster, member, request)
    const error = requestTimeoutError(server, opened, host)
    cancelRequest(server, request)
    host.respond(request, errorResponse(error))
  })
}
