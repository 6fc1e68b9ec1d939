import type { ServerHost, ServerRequest } from '../server-host.ts'
import type { ServerState } from '../server-state.ts'
import { serveRequest } from './serve.ts'

/**
 * Queues a client request if the member has not published its attributes yet, and returns whether it did. Requests
 * forwarded by peers are never queued.
 */
export function queueRequestIfStarting(server: ServerState, incoming: ServerRequest): boolean {
  const { api } = server
  if (api.earlyRequests === null || incoming.via !== null) return false
  api.earlyRequests = [...api.earlyRequests, incoming]
  return true
}

/** Starts serving clients once the member's attributes are applied, beginning with the queued requests. */
export function startServingClients({ api }: ServerState, host: ServerHost): void {
  if (api.earlyRequests === null || api.earlyRequests.length === 0) api.earlyRequests = null
  else host.setTimer(host.now, 'early-request')
}

/** Serves the next request that was queued during startup. Like any request, each gets its own simulation step. */
export function serveNextStartupRequest(server: ServerState, host: ServerHost): void {
  const [next, ...others] = server.api.earlyRequests ?? []
  server.api.earlyRequests = others
  if (next !== undefined) serveRequest(server, next, host)
  startServingClients(server, host)
}
