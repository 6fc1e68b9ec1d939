import { ID_NONE } from '../../../base/id64.ts'
import { isStream, type ClientRequest } from '../../../model/input/client-request.ts'
import type { PendingRelay } from './api-state.ts'
import { runLoop } from '../ready-loop.ts'
import { ERRORS } from './errors.ts'
import { retryLater } from './relay.ts'
import { serve } from './serve.ts'
import { stillLeads } from './still-leads.ts'
import { failure, type ServerHost } from '../server-host.ts'
import type { ServerState } from '../server-state.ts'

/**
 * Requests that only the leader can answer are handed to it, or served here when this member is it. None is dropped without a word;
 * what the client's library asks again without a word goes on waiting.
 */
export function retryRelays(server: ServerState, host: ServerHost): void {
  const { relays } = server.api
  server.api.relays = []
  const left: PendingRelay[] = []
  for (const relay of relays) {
    const { request, what } = relay.asked
    if (stillLeads(server, host.now)) {
      serve(server, relay.asked, host)
      runLoop(server, host)
    } else if (relay.until <= host.now && !isAskedAgain(what)) {
      host.answer(request, failure(server.lead === ID_NONE ? ERRORS.noLeader : ERRORS.timeout))
    } else if (server.lead === ID_NONE || server.isLeader || !host.relay(request, server.lead))
      left.push(relay)
  }
  server.api.relays = [...server.api.relays, ...left]
  if (server.api.relays.length > 0) retryLater(server, host)
}

function isAskedAgain(what: ClientRequest): boolean {
  return isStream(what) || what.verb === 'lease-timetolive'
}
