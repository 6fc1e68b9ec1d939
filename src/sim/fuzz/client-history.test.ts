import { expect, test } from 'vitest'

import { sendRequest, createCluster, get, runUntilLeader } from '../../../tests/support/runs.ts'
import { ClientHistory, HISTORY_INVARIANT } from './client-history.ts'
import { runFuzzSeed, type FuzzOptions } from './fuzz-run.ts'

const options: FuzzOptions = { micros: 20_000_000, config: null, rulesOff: [] }

test('a leader that serves reads without confirming a quorum produces a non-linearizable history', () => {
  const without = { ...options, rulesOff: ['read-index-confirmation'] } as const
  const seen = [1, 2].flatMap((seed) => runFuzzSeed(seed, without).violations)
  const ours = seen.filter(({ claim }) => claim === HISTORY_INVARIANT)
  expect(ours.length).toBeGreaterThan(0)
  for (const { detail } of ours) expect(detail).toMatch(/^no order explains .*put a new\d+; c9: get a: /)
  expect(seen.length).toBeGreaterThan(ours.length)
})

test('a value written by a transaction without compares can be read', () => {
  const sim = createCluster()
  const { name } = runUntilLeader(sim)
  sendRequest(sim, name, {
    verb: 'txn',
    compare: [],
    success: [{ verb: 'put', key: 'a', value: '1' }],
    failure: [],
  })
  expect(get(sim, name, 'a').value).toBe('1')
  const history = new ClientHistory()
  history.observe(sim.trace.since(0), sim)
  expect(history.violation()).toBeNull()
})
