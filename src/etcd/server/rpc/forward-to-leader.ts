import { ID_NONE } from '../../../base/id64.ts'
import type { SimMicros } from '../../../model/position.ts'
import { serverRequestTimeout } from '../../../model/recording/config.ts'
import type { ServerState } from '../server-state.ts'
import type { ServerHost, ServerRequest } from '../server-host.ts'

/**
 * Forwards a request to the leader. While there is none, or it is unreachable, retries after each election timeout
 * until the request times out (etcdserver's `waitLeader`).
 */
export function forwardToLeader(server: ServerState, incoming: ServerRequest, host: ServerHost): void {
  const { lead, options, api } = server
  if (incoming.via !== null && !api.lessor.isPrimary)
    return host.returnToForwarder(incoming.request, incoming.via)
  if (lead !== ID_NONE && lead !== options.id && host.forward(incoming.request, lead)) return
  // A keep-alive stream repeats the same request, so queue it only once.
  if (api.pendingForwards.some((pending) => pending.incoming.request === incoming.request)) return
  api.pendingForwards = [
    ...api.pendingForwards,
    { incoming, deadline: host.now + serverRequestTimeout(options.config) },
  ]
  if (api.pendingForwards.length === 1) scheduleForwardRetry(server, host)
}

/** Schedules a retry of the queued forwards after one election timeout, when a leader may be known. */
export function scheduleForwardRetry(server: ServerState, host: ServerHost): void {
  retryAt(host.now + server.options.config.electionMs * 1000, host)
}

/**
 * Immediately retries the queued forwards if any is a lease request, since etcd polls for those. A member promotion
 * waits for its timer.
 */
export function retryLeaseRequests(server: ServerState, host: ServerHost): void {
  if (server.api.pendingForwards.some(({ incoming }) => incoming.what.verb.startsWith('lease-')))
    retryAt(host.now, host)
}

function retryAt(at: SimMicros, host: ServerHost): void {
  host.clearTimer('relay-retry')
  host.setTimer(at, 'relay-retry')
}
