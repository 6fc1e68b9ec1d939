import { expect, it } from 'vitest'
import {
  createTestCluster,
  followerNames,
  leaderOf,
  putAndWait,
  runSimFor,
  runUntilLeader,
  traceEventsOfKind,
} from '../../../tests/support/runs.ts'
import type { ClusterConfig } from '../../model/recording/config.ts'

/** Returns a cluster that has been idle for 5 s, with helpers for the link from the leader to one follower. */
function idleCluster(changes: Partial<ClusterConfig> = {}) {
  const sim = createTestCluster(3, 1, changes)
  runUntilLeader(sim)
  runSimFor(sim, 5)
  const from = leaderOf(sim).name
  const [to = ''] = followerNames(sim)
  return {
    sim,
    setLatency: (millis: number) => sim.apply({ kind: 'latency', from, to, micros: millis * 1000 }),
    /** Writes a key, and returns why the first append on the link is dropped, or null. */
    put: () => {
      const { length } = sim.trace
      putAndWait(sim, from, 'a', '1')
      return traceEventsOfKind(sim, 'sent', length).find((one) => one.type === 'MsgApp' && one.to === to)?.why
    },
  }
}

it.each([
  ['3.4.23', 4000, 'loss'],
  ['3.6.18', 4000, 'loss'],
  ['3.6.18', 3400, 'loss'],
  ['3.6.18', 3300, null],
  ['3.6.17', 4000, null],
] as const)(
  'on %s, an append 2 s after an idle link slows to %i ms is dropped for: %s',
  (release, millis, why) => {
    const { sim, setLatency, put } = idleCluster({ release })
    setLatency(millis)
    runSimFor(sim, 2)
    expect(put()).toBe(why)
  },
)

it('appends arrive again after the redial, at the same latency', () => {
  const { sim, setLatency, put } = idleCluster()
  setLatency(4000)
  runSimFor(sim, 5.1)
  expect(put()).toBeNull()
})

it('a busy stream survives the jump', () => {
  const { sim, setLatency, put } = idleCluster()
  put()
  setLatency(4000)
  put()
  runSimFor(sim, 2)
  expect(put()).toBeNull()
})

it.each([
  [0, 'loss'],
  [2, null],
])('two rises of 2 s that are %i s apart drop an append for: %s', (seconds, why) => {
  const { sim, setLatency, put } = idleCluster()
  setLatency(2000)
  runSimFor(sim, seconds)
  setLatency(4000)
  runSimFor(sim, 2)
  expect(put()).toBe(why)
})
