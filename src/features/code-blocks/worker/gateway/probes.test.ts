import { expect, test } from 'vitest'

import { ID_NONE } from '../../../../base/id64.ts'
import type { CommandShell } from '../../../../etcd/etcdctl/program.ts'
import { playLabScript } from '../../../../../tests/support/play.ts'
import type { Simulation } from '../../../../sim/cluster/simulation.ts'
import { createSimulatedCurl } from './curl.ts'
import { handleHttpProbe } from './probes.ts'

/** Returns a probe's response body, or its read request if it needs one. */
const first = (sim: Simulation, name: string, path: string) =>
  handleHttpProbe(sim, sim.member(name), '127.0.0.1:2379', path, '').next().value

test('/health uses the server’s view of the leader, not the Raft node’s', () => {
  const { sim } = playLabScript('set release=3.7\nwait until healthy')
  sim.member('n1').server!.lead = ID_NONE
  expect(first(sim, 'n1', '/health')).toBe('{"health":"false","reason":"RAFT NO LEADER"}\n')
})

test.each(['3.5', '3.7'])('a %s learner that has not learned of its promotion is not ready', (release) => {
  const { sim } = playLabScript(`set release=${release}
wait until healthy
wait 6s
etcdctl member add n4 --learner --peer-urls=http://127.0.0.1:42380
start n4
wait 6s
partition n4 | n1 n2 n3
etcdctl member promote $n4 --endpoints=127.0.0.1:2379`)
  expect(sim.member('n4').membershipStatus).toBe('voter')
  expect(first(sim, 'n4', '/readyz/non_learner')).toContain('failed: not supported for learner')
  expect(first(sim, 'n1', '/readyz/non_learner')).toBe('ok\n')
  expect(first(sim, 'n4', '/readyz/linearizable_read')).toContain('failed: context deadline exceeded')
  sim.apply({ kind: 'heal' })
  // The API would reject this read on a learner, so it goes to the leader.
  expect(JSON.stringify(first(sim, 'n4', '/readyz/linearizable_read'))).toContain('"serializable":false')
})

test.each(['abc.7', 'Bearer abc.7'])('the gateway finds the token in "Authorization: %s"', (header) => {
  const { sim } = playLabScript('wait until healthy')
  const line = [
    'curl',
    'localhost:2379/v3/kv/range',
    '-H',
    `Authorization: ${header}`,
    '-d',
    '{"key":"YQ=="}',
  ]
  const call = createSimulatedCurl(sim, () => undefined)(line, {} as CommandShell).next().value
  expect(JSON.stringify(call)).toContain('"token":"abc.7"')
})
