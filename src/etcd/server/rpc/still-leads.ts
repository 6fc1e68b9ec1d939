import type { SimMicros } from '../../../model/position.ts'
import type { ServerState } from '../server-state.ts'

/** So many ticks late, a loop counts as stuck. */
const LATE_TICKS = 3

/**
 * Whether time may run for leases here (etcdserver `ensureLeadership`): whoever leads and is stuck does not hear that another was
 * elected. Such a server asks the others first, which its stuck loop cannot do either: so what it was asked waits for the loop.
 */
export function stillLeads({ api, options, tickedAt }: ServerState, now: SimMicros): boolean {
  if (!api.lessor.isPrimary) return false
  return options.etcd.has('leads-unasked') || now - tickedAt < LATE_TICKS * options.config.heartbeatMs * 1000
}
