import { expect, test } from 'vitest'

import { createTestCluster, runSimFor, runUntilLeader } from '../../../tests/support/runs.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import { RequestLife } from './request-life.ts'

/** Sends a put to a member, calls `meanwhile` 200 ms later, and returns its life. */
function followPut(sim: Simulation, member: string, meanwhile?: () => void): RequestLife {
  const start = sim.trace.length
  sim.apply({ kind: 'client', client: 'you', request: { verb: 'put', key: 'a', value: '1' }, to: [member] })
  const sent = sim.trace.findLast(({ kind }) => kind === 'client-sent', start)
  if (sent?.kind !== 'client-sent') throw new Error('the put was not sent')
  runSimFor(sim, 0.2)
  meanwhile?.()
  runSimFor(sim, 1)
  const life = new RequestLife(sent.request)
  for (let id = start; id < sim.trace.length; id++) life.observe(sim.trace.at(id))
  return life
}

function listMembers(life: RequestLife, kind: 'synced' | 'applied'): readonly string[] {
  return life.events.flatMap((event) => (event.kind === kind ? [event.member] : [])).toSorted()
}

test('each member syncs and applies a write once, however much traffic follows', () => {
  const sim = createTestCluster(3, 1, { workload: 5 })
  const { name } = runUntilLeader(sim)
  const life = followPut(sim, name)
  expect(life.entry?.leader).toBe(name)
  expect(listMembers(life, 'synced')).toEqual(['n1', 'n2', 'n3'])
  expect(listMembers(life, 'applied')).toEqual(['n1', 'n2', 'n3'])
})

test('a write that waits for a paused member is still followed into the log', () => {
  const sim = createTestCluster(3)
  const { name } = runUntilLeader(sim)
  runSimFor(sim, 1)
  sim.apply({ kind: 'pause', member: name })
  const life = followPut(sim, name, () => sim.apply({ kind: 'resume', member: name }))
  expect(life.find('applied', ({ member }) => member === name)).toBeDefined()
  expect(life.find('client-done')?.status).toBe('ok')
})
