import type { ServerHost } from '../server-host.ts'
import type { ServerState } from '../server-state.ts'

const EXPIRY_MICROS = 500_000

/** Becomes the one for whom leases run out, or no longer is. */
export function leaseLeader(server: ServerState, leads: boolean, host: ServerHost): void {
  const { lessor } = server.api
  if (leads) {
    if (!lessor.isPrimary && lessor.size > 0) host.event({ kind: 'leases-restarted', leases: lessor.size })
    lessor.promote(host.now, server.options.config.electionMs * 1000)
    scheduleExpiry(server, host)
  } else {
    lessor.demote()
    host.unwake('lease-expiry')
  }
}

/** The leader looks for leases that have run out twice a second, while there are leases. */
export function scheduleExpiry(server: ServerState, host: ServerHost): void {
  const { lessor } = server.api
  if (!lessor.isPrimary || lessor.size === 0) return
  host.unwake('lease-expiry')
  host.wake(host.now + EXPIRY_MICROS, 'lease-expiry')
}
