import { decodeUtf8 } from '../../base/bytes.ts'
import type { Lease } from '../../etcd/lease/lessor.ts'
import type { SimRequest } from '../../sim/cluster/clients/client-state.ts'
import type { MachineClock } from '../../sim/cluster/machine-clock.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import type { LeasesAndWatchers, LeaseView, WatcherView } from '../../model/panels/leases-and-watchers.ts'
import { maskStoredValue } from '../../model/stored-objects.ts'

const CHANGES_SHOWN = 6
const LEASES_SHOWN = 24
const LEASE_KEYS_SHOWN = 8
/** Lists each running member's leases, and all clients' open and recently ended watches, for a story's figures. */
export function buildLeasesAndWatchers(sim: Simulation): LeasesAndWatchers {
  const leases = sim.members.flatMap(({ name, server, clock }) =>
    server === null ? [] : [[name, listLeases(server.api.lessor.all, clock)] as const],
  )
  const watches = sim.clients.flatMap(({ requests }) => requests.filter(({ what }) => what.verb === 'watch'))
  return { leases: Object.fromEntries(leases), watchers: watches.map(toWatcherView) }
}

function listLeases(leases: readonly Lease[], clock: MachineClock): readonly LeaseView[] {
  return leases.slice(0, LEASES_SHOWN).map(({ ttl, expiry, keys }) => ({
    ttl,
    expiry: expiry === null ? null : clock.toSimTime(expiry),
    keys: [...keys].sort().slice(0, LEASE_KEYS_SHOWN),
  }))
}

function toWatcherView({ request, received }: SimRequest): WatcherView {
  return {
    request,
    changes: received.last
      .flatMap((one) => (one.kind === 'watch' ? one.events : []))
      .slice(-CHANGES_SHOWN)
      .map(({ type, kv }) =>
        `${type} ${decodeUtf8(kv.key)} ${maskStoredValue(kv.key, kv.value) ?? decodeUtf8(kv.value.subarray(0, 64))}`.trim(),
      ),
  }
}
