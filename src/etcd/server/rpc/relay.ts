import { ID_NONE } from '../../../base/id64.ts'
import type { SimMicros } from '../../../model/position.ts'
import { requestTimeoutOf } from '../../../model/recording/request-timeout.ts'
import type { ServerState } from '../server-state.ts'
import type { ServerHost, ServerRequest } from '../server-host.ts'

/**
 * Hands a request on to the leader. While nobody leads, or the leader is not reached, it is tried again after an election time-out,
 * for as long as etcd's request time-out lasts (etcdserver `waitLeader`).
 */
export function relayToLeader(server: ServerState, asked: ServerRequest, host: ServerHost): void {
  const { lead, options, api } = server
  if (asked.via !== null && !api.lessor.isPrimary) return host.handBack(asked.request, asked.via)
  if (lead !== ID_NONE && lead !== options.id && host.relay(asked.request, lead)) return
  // A lease that is kept alive is renewed again and again.
  if (api.relays.some((relay) => relay.asked.request === asked.request)) return
  api.relays = [...api.relays, { asked, until: host.now + requestTimeoutOf(options.config) }]
  if (api.relays.length === 1) retryLater(server, host)
}

/** An election time-out later the leader may be known, or be this member. */
export function retryLater(server: ServerState, host: ServerHost): void {
  retryAt(host.now + server.options.config.electionMs * 1000, host)
}

/** Time runs for leases here now. Etcd asks about them again and again; a promotion is only tried when its time comes. */
export function retryLeases(server: ServerState, host: ServerHost): void {
  if (server.api.relays.some(({ asked }) => asked.what.verb.startsWith('lease-'))) retryAt(host.now, host)
}

function retryAt(at: SimMicros, host: ServerHost): void {
  host.unwake('relay-retry')
  host.wake(at, 'relay-retry')
}
