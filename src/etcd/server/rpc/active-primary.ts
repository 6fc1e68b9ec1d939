import type { SimMicros } from '../../../model/position.ts'
import type { ServerState } from '../server-state.ts'

/** Number of missed ticks after which the Ready loop counts as stalled. */
const STALLED_AFTER_TICKS = 3

/**
 * Checks whether this member may renew and expire leases (etcdserver's `ensureLeadership`). A stalled leader would not
 * notice that it was replaced, and cannot confirm with its peers either, so its lease requests wait until the loop
 * resumes.
 */
export function isActiveLeasePrimary({ api, options, lastTickAt }: ServerState, now: SimMicros): boolean {
  if (!api.lessor.isPrimary) return false
  return (
    options.etcd.has('stale-leader-revokes-leases') ||
    now - lastTickAt < STALLED_AFTER_TICKS * options.config.heartbeatMs * 1000
  )
}
