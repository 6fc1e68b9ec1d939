import { ID_NONE } from '../../../base/id64.ts'
import { isStreamingRequest, type ClientRequest } from '../../../model/input/client-request.ts'
import type { PendingLeaderForward } from './api-state.ts'
import { runReadyLoop } from '../ready-loop.ts'
import { RPC_ERRORS } from './errors.ts'
import { scheduleForwardRetry } from './forward-to-leader.ts'
import { serveRequest } from './serve.ts'
import { isActiveLeasePrimary } from './lease-clock.ts'
import { errorResponse, type ServerHost } from '../server-host.ts'
import type { ServerState } from '../server-state.ts'

/**
 * Retries the requests that need the leader, forwarding them or serving them if this member now leads. An expired
 * request fails with an error, unless clientv3 would silently retry it.
 */
export function retryPendingForwards(server: ServerState, host: ServerHost): void {
  const { pendingForwards } = server.api
  server.api.pendingForwards = []
  const remaining: PendingLeaderForward[] = []
  for (const pending of pendingForwards) {
    const { request, what } = pending.incoming
    if (isActiveLeasePrimary(server, host.now)) {
      serveRequest(server, pending.incoming, host)
      runReadyLoop(server, host)
    } else if (pending.deadline <= host.now && !isRetriedByClient(what)) {
      host.respond(request, errorResponse(server.lead === ID_NONE ? RPC_ERRORS.noLeader : RPC_ERRORS.timeout))
    } else if (server.lead === ID_NONE || server.isLeader || !host.forward(request, server.lead))
      remaining.push(pending)
  }
  server.api.pendingForwards = [...server.api.pendingForwards, ...remaining]
  if (server.api.pendingForwards.length > 0) scheduleForwardRetry(server, host)
}

function isRetriedByClient(what: ClientRequest): boolean {
  return isStreamingRequest(what) || what.verb === 'lease-timetolive'
}
