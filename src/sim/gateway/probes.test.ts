import { expect, test } from 'vitest'

import { ID_NONE } from '../../base/id64.ts'
import type { CommandShell } from '../../etcd/etcdctl/program.ts'
import { play } from '../../../tests/support/play.ts'
import type { Simulation } from '../cluster/simulation.ts'
import { curl } from './curl.ts'
import { probe } from './probes.ts'

/** The body, of a probe that needs no read; else the read. */
const first = (sim: Simulation, name: string, path: string) =>
  probe(sim, sim.member(name), '127.0.0.1:2379', path, '').next().value

test('/health goes by whom the server believes to lead, not by Raft below it', () => {
  const { sim } = play('set release=3.7\nwait until healthy')
  sim.member('n1').server!.lead = ID_NONE
  expect(first(sim, 'n1', '/health')).toBe('{"health":"false","reason":"RAFT NO LEADER"}\n')
})

test.each(['3.5', '3.7'])('a learner of %s that has not heard of its promotion is not ready', (release) => {
  const { sim } = play(`set release=${release}
wait until healthy
wait 6s
etcdctl member add n4 --learner --peer-urls=http://127.0.0.1:42380
start n4
wait 6s
partition n4 | n1 n2 n3
etcdctl member promote $n4 --endpoints=127.0.0.1:2379`)
  expect(sim.member('n4').standing).toBe('voter')
  expect(first(sim, 'n4', '/readyz/non_learner')).toContain('failed: not supported for learner')
  expect(first(sim, 'n1', '/readyz/non_learner')).toBe('ok\n')
  expect(first(sim, 'n4', '/readyz/linearizable_read')).toContain('failed: context deadline exceeded')
  sim.apply({ kind: 'heal' })
  // The API would refuse it this read, so its leader is asked.
  expect(JSON.stringify(first(sim, 'n4', '/readyz/linearizable_read'))).toContain('"serializable":false')
})

test.each(['abc.7', 'Bearer abc.7'])('the gateway finds the token in "Authorization: %s"', (header) => {
  const { sim } = play('wait until healthy')
  const line = [
    'curl',
    'localhost:2379/v3/kv/range',
    '-H',
    `Authorization: ${header}`,
    '-d',
    '{"key":"YQ=="}',
  ]
  const call = curl(sim, () => undefined)(line, {} as CommandShell).next().value
  expect(JSON.stringify(call)).toContain('"token":"abc.7"')
})
