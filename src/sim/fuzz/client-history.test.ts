import { expect, test } from 'vitest'

import { ask, cluster, get, runUntilLeader } from '../../../tests/support/runs.ts'
import { ClientHistory, HISTORY_PROMISE } from './client-history.ts'
import { swarmRun, type SwarmOptions } from './swarm-run.ts'

const options: SwarmOptions = { micros: 20_000_000, config: null, rulesOff: [] }

test('a leader that answers reads without asking a quorum tells clients what nobody can explain', () => {
  const without = { ...options, rulesOff: ['read-index-confirmation'] } as const
  const seen = [1, 2].flatMap((seed) => swarmRun(seed, without).violations)
  const ours = seen.filter(({ claim }) => claim === HISTORY_PROMISE)
  expect(ours.length).toBeGreaterThan(0)
  for (const { detail } of ours) expect(detail).toMatch(/^no order explains .*put a new\d+; c9: get a: /)
  expect(seen.length).toBeGreaterThan(ours.length)
})

test('what a transaction without a condition wrote may be read', () => {
  const sim = cluster()
  const { name } = runUntilLeader(sim)
  ask(sim, name, { verb: 'txn', compare: [], success: [{ verb: 'put', key: 'a', value: '1' }], failure: [] })
  expect(get(sim, name, 'a').value).toBe('1')
  const history = new ClientHistory()
  history.observe(sim.trace.since(0), sim)
  expect(history.violation()).toBeNull()
})
