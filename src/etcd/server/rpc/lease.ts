import type { Id64 } from '../../../base/id64.ts'
import type { ApiResponse, ResponseHeader } from '../../../model/pb/rpcpb.ts'
import { remainingSeconds, type Lease } from '../../lease/lessor.ts'
import { bytesOfKey } from '../../mvcc/key-range.ts'
import type { ServerState } from '../server-state.ts'
import { relayToLeader } from './relay.ts'
import { success, type ServerHost, type ServerRequest } from '../server-host.ts'
import { headerOf } from './header.ts'
import { stillLeads } from './still-leads.ts'

/**
 * Renews where time runs for leases, which is the leader once it has applied its first entry; every other member hands the
 * request on (etcd's `LeaseRenew`). Whoever is handed one does not ask whether it still leads. A lease that has run out is not
 * renewed any more: its client waits until it is revoked.
 */
export function keepAlive(server: ServerState, asked: ServerRequest, id: Id64, host: ServerHost): void {
  const { lessor } = server.api
  const mayRenew = asked.via === null ? stillLeads(server, host.now) : lessor.isPrimary
  if (!mayRenew || lessor.hasRunOut(id, host.now) || mayBeGranted(server, id))
    return relayToLeader(server, asked, host)
  const ttl = lessor.renew(id, host.now) ?? 0
  const header = headerFor(server, asked, host)
  const { what } = asked
  const last = ttl === 0 || (what.verb === 'lease-keep-alive' && what.once)
  host.answer(asked.request, success(server, { kind: 'lease-keep-alive', header, id, ttl }, last))
}

/** Answered by the leader, and by whoever is taken for it. */
export function timeToLive(
  server: ServerState,
  asked: ServerRequest,
  id: Id64,
  wantsKeys: boolean,
  host: ServerHost,
): void {
  if (asked.via === null && server.lead !== server.options.id) return relayToLeader(server, asked, host)
  if (mayBeGranted(server, id)) return relayToLeader(server, asked, host)
  const lease = server.api.lessor.lookup(id)
  const response: ApiResponse = {
    kind: 'lease-timetolive',
    header: headerFor(server, asked, host),
    id,
    ttl: lease === undefined ? -1 : remainingSeconds(lease, host.now),
    grantedTtl: lease?.ttl ?? 0,
    keys: wantsKeys && lease !== undefined ? [...lease.keys].sort().map(bytesOfKey) : [],
  }
  host.answer(asked.request, success(server, response))
}

/** The member that the client asked fills it in, with its own term and revision. */
function headerFor(server: ServerState, { via }: ServerRequest, host: ServerHost): ResponseHeader {
  return (via === null ? null : host.peerHeader(via)) ?? headerOf(server, via)(server.kv.rev)
}

/**
 * Others may have applied a grant, and answered it, while the leader's loop still waits for its disk: so it calls no lease unknown
 * before it has applied all that it knows to be committed (etcd's `waitAppliedIndex`).
 */
function mayBeGranted({ api, applied, committed }: ServerState, id: Id64): boolean {
  return api.lessor.isPrimary && applied < committed && api.lessor.lookup(id) === undefined
}

/** Soonest to run out first, where that is known. */
export function leaseList(server: ServerState): ApiResponse {
  const byEnd = (a: Lease, b: Lease): number => (a.expiry ?? 0) - (b.expiry ?? 0)
  const leases = server.api.lessor.all.toSorted(byEnd).map(({ id }) => id)
  return { kind: 'lease-list', header: headerOf(server)(server.kv.rev), leases }
}
