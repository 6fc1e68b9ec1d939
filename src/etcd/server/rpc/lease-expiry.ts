import { idToHex } from '../../../base/id64.ts'
import { encodeInternalRaftRequest } from '../../pb/etcdserverpb-codec.ts'
import { createInternalRaftRequest, ANONYMOUS_AUTH_INFO } from '../../pb/etcdserverpb.ts'
import { serverRequestTimeout } from '../../../model/recording/config.ts'
import { ROOT_USER_AND_ROLE } from '../auth/auth-store.ts'
import { scheduleLeaseExpiryCheck, isActiveLeasePrimary } from './lease-clock.ts'
import { submitProposal } from '../propose.ts'
import { runReadyLoop } from '../ready-loop.ts'
import type { ServerHost } from '../server-host.ts'
import type { ServerState } from '../server-state.ts'

/** Maximum number of lease revocations in flight at once. */
const MAX_PENDING_REVOKES = 16

/** On the leader, proposes revoking the expired leases. It runs the Ready loop after each proposal. */
export function revokeExpiredLeases(server: ServerState, host: ServerHost): void {
  if (!isActiveLeasePrimary(server, host.now)) return scheduleLeaseExpiryCheck(server, host)
  const { auth } = server.api
  // No client made this request, so run it as root to pass the permission checks.
  const caller = auth.enabled
    ? { username: ROOT_USER_AND_ROLE, authRevision: auth.revision }
    : ANONYMOUS_AUTH_INFO
  const inFlight = [...server.pending.values()].filter(({ kind }) => kind === 'expiry').length
  const expired = server.api.lessor.takeExpired(
    host.now,
    MAX_PENDING_REVOKES - inFlight,
    serverRequestTimeout(server.options.config),
  )
  for (const { lease, isRetry } of expired) {
    const id = server.nextId()
    const data = encodeInternalRaftRequest(
      createInternalRaftRequest(id, { leaseRevoke: { id: lease.id } }, caller),
    )
    // Report the expiry only once, even if a leader without a quorum keeps retrying the revocation.
    if (!isRetry) {
      host.event({ kind: 'lease-expired', lease: idToHex(lease.id), ttl: lease.ttl, keys: lease.keys.size })
    }
    submitProposal(server, { id, data }, { kind: 'expiry' }, host)
    runReadyLoop(server, host)
  }
  scheduleLeaseExpiryCheck(server, host)
}
