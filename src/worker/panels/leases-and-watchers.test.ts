import { expect, test } from 'vitest'

import { parseId64 } from '../../base/id64.ts'
import { ClientApiState } from '../../etcd/server/rpc/api-state.ts'
import { MachineClock } from '../../sim/cluster/machine-clock.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import { buildLeasesAndWatchers } from './leases-and-watchers.ts'

test('a member’s first leases are listed, each with its first keys', () => {
  const api = new ClientApiState(1000)
  api.lessor.promote(0, 0)
  for (let i = 1; i <= 30; i++) api.lessor.grant(parseId64(String(i))!, 60, 0)
  for (let i = 0; i < 12; i++) api.lessor.attach(`k${String.fromCharCode(97 + i)}`, parseId64('1')!)
  const members = [{ name: 'n1', clock: MachineClock.ACCURATE, server: { api } }]
  const { leases } = buildLeasesAndWatchers({ clients: [], members } as unknown as Simulation)
  expect(leases.n1).toHaveLength(24)
  expect(leases.n1?.[0]).toEqual({
    ttl: 60,
    expiry: 60_000_000,
    keys: ['ka', 'kb', 'kc', 'kd', 'ke', 'kf', 'kg', 'kh'],
  })
})
