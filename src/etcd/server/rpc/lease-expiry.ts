import { hexOf } from '../../../base/id64.ts'
import { encodeInternalRaftRequest } from '../../../model/pb/etcdserverpb-codec.ts'
import { internalRaftRequest, NOBODY } from '../../../model/pb/etcdserverpb.ts'
import { requestTimeoutOf } from '../../../model/recording/request-timeout.ts'
import { ROOT } from '../auth/auth-store.ts'
import { scheduleExpiry } from './lease-clock.ts'
import { submit } from '../propose.ts'
import { runLoop } from '../ready-loop.ts'
import type { ServerHost } from '../server-host.ts'
import type { ServerState } from '../server-state.ts'
import { stillLeads } from './still-leads.ts'

/** Revocations that are under way at once. */
const REVOKES_AT_ONCE = 16

/** The leader proposes to revoke what has run out; the loop takes up each before the next. */
export function revokeExpired(server: ServerState, host: ServerHost): void {
  if (!stillLeads(server, host.now)) return scheduleExpiry(server, host)
  const { auth } = server.api
  // Nobody has asked for it, and it must not be refused.
  const asker = auth.enabled ? { username: ROOT, authRevision: auth.revision } : NOBODY
  const underWay = [...server.pending.values()].filter(({ kind }) => kind === 'expiry').length
  const expired = server.api.lessor.takeExpired(
    host.now,
    REVOKES_AT_ONCE - underWay,
    requestTimeoutOf(server.options.config),
  )
  for (const { lease, again } of expired) {
    const id = server.nextId()
    const data = encodeInternalRaftRequest(internalRaftRequest(id, { leaseRevoke: { id: lease.id } }, asker))
    // It ran out once, however often a leader without a quorum asks for its revocation.
    if (!again) {
      host.event({ kind: 'lease-expired', lease: hexOf(lease.id), ttl: lease.ttl, keys: lease.keys.size })
    }
    submit(server, { id, data }, { kind: 'expiry' }, host)
    runLoop(server, host)
  }
  scheduleExpiry(server, host)
}
