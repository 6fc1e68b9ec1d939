import { describe, expect, it } from 'vitest'
import { defined } from '../../../base/assert.ts'
import type { Input } from '../../../model/input/input.ts'
import type { SimFlight } from '../flight.ts'
import type { Simulation } from '../simulation.ts'
import {
  createTestCluster,
  traceEventsOfKind,
  followerNames,
  leaderOf,
  putAndWait,
  runSimFor,
  runSimTo,
  runSimUntil,
  runUntilLeader,
} from '../../../../tests/support/runs.ts'
import { needsTakeOver } from './take-over.ts'
import { inputErrorMessage } from '../../script/lab-runner.ts'

function clusterWithLeader(members = 3): Simulation {
  const sim = createTestCluster(members)
  runUntilLeader(sim)
  runSimFor(sim, 1)
  return sim
}

/** Steps until a message is in flight from one member to another, and returns it. */
function flightFrom(sim: Simulation, from: string, to: string): SimFlight {
  const find = (): SimFlight | undefined =>
    [...sim.flights.values()].find((flight) => flight.from === from && flight.to === to)
  runSimUntil(sim, () => find() !== undefined)
  return defined(find(), 'a message is in flight')
}

// The page suggests this to users who look for a rejected vote and find none.
it.each([false, true])(
  'a follower that campaigns while the leader is alive has its votes rejected (pre-vote: %s)',
  (preVote) => {
    const sim = createTestCluster(3, 1, { preVote })
    runUntilLeader(sim)
    runSimFor(sim, 1)
    const [name = ''] = followerNames(sim)
    const from = sim.trace.length
    sim.apply({ kind: 'campaign', member: name })
    runSimFor(sim, 1)
    expect(traceEventsOfKind(sim, 'vote', from).some(({ granted }) => !granted)).toBe(true)
  },
)

const endOfFlight = (sim: Simulation, id: number): string => {
  runSimUntil(sim, () => !sim.flights.has(id))
  const [end] = sim.trace
    .since(id)
    .filter((event) => (event.kind === 'dropped' || event.kind === 'received') && event.msg === id)
  return end?.kind === 'dropped' ? `${end.why} at ${end.at}` : `received at ${end?.at}`
}

describe('an invalid input is rejected with an error message', () => {
  const sim = clusterWithLeader()
  const leaderName = leaderOf(sim).name
  const [up = '', down = ''] = followerNames(sim)
  sim.apply({ kind: 'crash', member: down })
  const flight = flightFrom(sim, leaderName, up)
  it.each<[Input, string]>([
    [{ kind: 'crash', member: 'n9' }, 'there is no member n9'],
    [{ kind: 'crash', member: down }, `${down} is already down`],
    [{ kind: 'restart', member: up }, `${up} is already running`],
    [{ kind: 'pause', member: down }, `${down} is down`],
    [{ kind: 'resume', member: up }, `${up} is not paused`],
    [{ kind: 'campaign', member: leaderName }, `${leaderName} is already the leader`],
    [{ kind: 'heal' }, 'the network is not partitioned'],
    [{ kind: 'cut', from: 'n1', to: 'n1' }, 'n1 has no link to itself'],
    [{ kind: 'restore-link', from: 'n1', to: 'n2' }, 'the link from n1 to n2 is not cut'],
    [
      {
        kind: 'partition',
        groups: [
          ['n1', 'n2'],
          ['n2', 'n3'],
        ],
      },
      'a member can be in only one group',
    ],
    [{ kind: 'partition', groups: [['n1'], ['n2']] }, 'n3 is not in any group'],
    [{ kind: 'partition', groups: [['n1', 'n2', 'n3']] }, 'a partition needs at least two groups'],
    [{ kind: 'drop', message: 0 }, 'message 0 is not in flight'],
    [{ kind: 'delay', message: flight.id, micros: -1 }, '-1 µs is not an integer from 0 to 60000000'],
    [{ kind: 'loss', permille: 1001 }, 'loss must be 0 to 1000 permille'],
    [
      { kind: 'client', client: 'c1', request: { verb: 'del', key: 'a' }, to: [] },
      'a request needs at least one target member',
    ],
    [
      { kind: 'client', client: 'n1', request: { verb: 'del', key: 'a' }, to: ['n1'] },
      '"n1" is not a valid client name',
    ],
  ])('%j', (input, message) => {
    expect(inputErrorMessage(sim, input)).toBe(message)
  })
})

describe('a message', () => {
  it('is never reordered on its link, regardless of jitter', () => {
    const sim = createTestCluster(3, 5, { jitterMs: 80, workload: 20 })
    runSimTo(sim, 10)
    const last = new Map<string, number>()
    for (const { msg, from, to } of traceEventsOfKind(sim, 'received')) {
      if (from.startsWith('c') || to.startsWith('c')) continue
      expect(msg).toBeGreaterThan(last.get(from + to) ?? -1)
      last.set(from + to, msg)
    }
    expect(last.size).toBeGreaterThanOrEqual(4)
  })

  it('is dropped at the midpoint if its link is cut before then, and arrives otherwise', () => {
    for (const late of [false, true]) {
      const sim = clusterWithLeader()
      const { name } = leaderOf(sim)
      const [other = ''] = followerNames(sim)
      const { id, sentAt, arrivesAt } = flightFrom(sim, name, other)
      const middle = sentAt + Math.floor((arrivesAt - sentAt) / 2)
      runSimTo(sim, (late ? middle + 1 : middle - 1) / 1_000_000)
      sim.apply({ kind: 'cut', from: name, to: other })
      expect(endOfFlight(sim, id)).toBe(late ? `received at ${arrivesAt}` : `cut at ${middle}`)
    }
  })

  it('is lost immediately when dropped manually, and arrives that much later when delayed manually', () => {
    const sim = clusterWithLeader()
    const { name } = leaderOf(sim)
    const [other = '', third = ''] = followerNames(sim)
    const dropped = flightFrom(sim, name, other)
    sim.apply({ kind: 'drop', message: dropped.id })
    expect(endOfFlight(sim, dropped.id)).toBe(`user at ${sim.pos.at}`)
    const delayed = flightFrom(sim, name, third)
    sim.apply({ kind: 'delay', message: delayed.id, micros: 30_000 })
    expect(endOfFlight(sim, delayed.id)).toBe(`received at ${delayed.arrivesAt + 30_000}`)
  })

  it('that matches drop-next is dropped at the midpoint, and only the first match is', () => {
    const sim = clusterWithLeader()
    const { name } = leaderOf(sim)
    const [other = ''] = followerNames(sim)
    sim.apply({ kind: 'drop-next', type: 'MsgHeartbeat', from: name, to: other })
    const { length } = sim.trace
    runSimFor(sim, 1)
    const beats = traceEventsOfKind(sim, 'sent', length).filter(
      ({ type, from, to }) => type === 'MsgHeartbeat' && from === name && to === other,
    )
    expect(beats.map(({ why }) => why).slice(0, 3)).toEqual(['user', null, null])
    expect(sim.links.dropNext).toEqual([])
  })

  it('to a member that is down is dropped on arrival, and the sender is notified immediately', () => {
    const sim = clusterWithLeader()
    const { name } = leaderOf(sim)
    const [other = ''] = followerNames(sim)
    const id = sim.member(other).id
    sim.apply({ kind: 'crash', member: other })
    runSimFor(sim, 0.2)
    expect(
      traceEventsOfKind(sim, 'dropped').filter(({ to, why }) => to === other && why === 'down').length,
    ).toBeGreaterThan(0)
    const progress = sim
      .member(name)
      .server?.node.status()
      .progress.find((peer) => peer.id === id)
    expect(progress?.state).toBe('StateProbe')
  })

  it('lost on a silently cut link is noticed by 3.4 after five seconds', () => {
    const sim = createTestCluster(3, 1, { release: '3.4.23' })
    runUntilLeader(sim)
    runSimFor(sim, 1)
    const { name } = leaderOf(sim)
    const [other = ''] = followerNames(sim)
    const id = sim.member(other).id
    const state = (): string | undefined =>
      sim
        .member(name)
        .server?.node.status()
        .progress.find((peer) => peer.id === id)?.state
    sim.apply({ kind: 'cut', from: name, to: other })
    sim.apply({ kind: 'pause', member: other })
    runSimFor(sim, 4.8)
    expect(state()).toBe('StateReplicate')
    runSimFor(sim, 0.5)
    expect(state()).toBe('StateProbe')
  })

  it('sent before its receiver restarted is not delivered to the new process', () => {
    const sim = clusterWithLeader()
    const { name } = leaderOf(sim)
    const [other = ''] = followerNames(sim)
    const { id, arrivesAt } = flightFrom(sim, name, other)
    sim.apply({ kind: 'crash', member: other })
    sim.apply({ kind: 'restart', member: other })
    expect(endOfFlight(sim, id)).toBe(`down at ${arrivesAt}`)
  })
})

it("latency and jitter determine a message's travel time", () => {
  const sim = clusterWithLeader()
  const { name } = leaderOf(sim)
  const [other = '', third = ''] = followerNames(sim)
  sim.apply({ kind: 'jitter', micros: 0 })
  sim.apply({ kind: 'latency', from: name, to: other, micros: 80_000 })
  runSimFor(sim, 0.5)
  const slow = flightFrom(sim, name, other)
  const plain = flightFrom(sim, name, third)
  expect([slow.arrivesAt - slow.sentAt, plain.arrivesAt - plain.sentAt]).toEqual([80_000, 15_000])
})

it('100% loss drops all peer messages, but client requests still arrive', () => {
  const sim = clusterWithLeader()
  sim.apply({ kind: 'loss', permille: 1000 })
  const { length } = sim.trace
  runSimFor(sim, 0.5)
  const { at } = sim.pos
  expect(putAndWait(sim, leaderOf(sim).name, 'a', '1').status).toBe('timeout')
  const arrived = traceEventsOfKind(sim, 'received', length).filter((event) => event.at > at)
  expect(new Set(arrived.map(({ type }) => type))).toEqual(new Set(['ClientRequest']))
})

it("a slow disk delays the member's response, and the member misses ticks meanwhile", () => {
  const sim = clusterWithLeader()
  const [other = ''] = followerNames(sim)
  sim.apply({ kind: 'slow-disk', member: other, micros: 450_000 })
  putAndWait(sim, leaderOf(sim).name, 'a', '1')
  const written = traceEventsOfKind(sim, 'written')
    .filter(({ member, first }) => member === other && first > 0)
    .at(-1)
  runSimFor(sim, 0.6)
  const synced = traceEventsOfKind(sim, 'synced')
    .filter(({ member }) => member === other)
    .at(-1)
  expect((synced?.at ?? 0) - (written?.at ?? 0)).toBe(450_000)
  expect(synced?.cause).toBe(written?.id)
})

it('the workload starts with the first leader and sends its puts to a responsive member', () => {
  const sim = createTestCluster(3, 1, { workload: 5 })
  const first = runUntilLeader(sim)
  const from = sim.pos.at
  runSimFor(sim, 4)
  const sent = traceEventsOfKind(sim, 'client-sent')
  expect([sent.length, sent[0]?.at, sent[0]?.isForeground]).toEqual([20, from + 200_000, false])
  expect(traceEventsOfKind(sim, 'client-done').every(({ status }) => status === 'ok')).toBe(true)
  expect(first.name).toBe(leaderOf(sim).name)
  sim.apply({ kind: 'crash', member: 'n1' })
  runSimFor(sim, 8)
  expect(traceEventsOfKind(sim, 'client-sent').at(-1)?.to).not.toBe('n1')
})

describe('other faults', () => {
  it('a duplicated message has no effect the second time', () => {
    const sim = clusterWithLeader()
    const leaderName = leaderOf(sim).name
    const [other = ''] = followerNames(sim)
    sim.apply({ kind: 'duplicate-next', type: 'MsgApp', from: leaderName, to: other })
    const from = sim.trace.length
    putAndWait(sim, leaderOf(sim).name, 'a', '1')
    runSimFor(sim, 1)
    const arrived = traceEventsOfKind(sim, 'received', from).filter(
      (event) => event.type === 'MsgApp' && event.from === leaderName && event.to === other,
    )
    const sent = traceEventsOfKind(sim, 'sent', from).filter(
      (event) =>
        event.type === 'MsgApp' && event.from === leaderName && event.to === other && event.entries > 0,
    )
    expect(sent).toHaveLength(2)
    expect(arrived.length).toBeGreaterThanOrEqual(2)
    expect(sim.member(other).server?.applied).toBe(sim.member(leaderName).server?.applied)
    expect(sim.links.duplicateNext).toEqual([])
  })

  it('the duplicate of a message that waits at a paused member does not arrive in the past', () => {
    const sim = clusterWithLeader()
    const [other = ''] = followerNames(sim)
    sim.apply({ kind: 'pause', member: other })
    runSimFor(sim, 1)
    sim.apply({
      kind: 'duplicate',
      message: [...sim.flights.values()].find(({ to }) => to === other)?.id ?? 0,
    })
    expect(traceEventsOfKind(sim, 'sent').at(-1)?.arrivesAt).toBeGreaterThan(sim.pos.at)
  })

  it('a message can be duplicated after its sent event was evicted from the trace', () => {
    const sim = clusterWithLeader()
    const [other = ''] = followerNames(sim)
    sim.apply({ kind: 'pause', member: other })
    runSimFor(sim, 1)
    const message = [...sim.flights.values()].find(({ to }) => to === other)?.id ?? 0
    sim.trace.dropBefore(sim.trace.length)
    sim.apply({ kind: 'duplicate', message })
    expect(traceEventsOfKind(sim, 'sent', sim.trace.firstRetainedId).at(-1)).toMatchObject({
      to: other,
      at: sim.pos.at,
    })
  })

  it('a member whose clock runs ten times as fast campaigns despite receiving heartbeats', () => {
    const sim = createTestCluster(3, 1, { preVote: false, checkQuorum: false })
    runUntilLeader(sim)
    runSimFor(sim, 1)
    const [other = ''] = followerNames(sim)
    const from = sim.trace.length
    sim.apply({ kind: 'clock', member: other, percent: 1000 })
    runSimFor(sim, 2)
    expect(traceEventsOfKind(sim, 'campaign', from).some(({ member }) => member === other)).toBe(true)
  })

  it.each([false, true])('synced entries survive a power failure unless fsync lies (lies: %s)', (lies) => {
    const sim = clusterWithLeader()
    const [other = ''] = followerNames(sim)
    sim.apply({ kind: 'fsync-lies', member: other, lies })
    putAndWait(sim, leaderOf(sim).name, 'a', '1')
    runSimFor(sim, 1)
    const durable = sim.member(other).server?.durableIndex ?? 0
    sim.apply({ kind: 'crash', member: other })
    const kept = sim.member(other).diskState?.entries.at(-1)?.index ?? 0
    expect(kept >= durable).toBe(!lies)
  })
})

it('restoring a link leaves the other cuts of its sender and its receiver', () => {
  const sim = createTestCluster(3)
  const others = [
    { from: 'n1', to: 'n3' },
    { from: 'n3', to: 'n2' },
  ]
  for (const link of [{ from: 'n1', to: 'n2' }, ...others]) sim.apply({ kind: 'cut', ...link })
  sim.apply({ kind: 'restore-link', from: 'n1', to: 'n2' })
  expect(sim.links.cuts).toMatchObject(others)
})

it('a restart sets a new quota, or else keeps the previous one', () => {
  const sim = clusterWithLeader(1)
  const quotas = [{ quotaBytes: 1_000_000 }, { quotaBytes: 2_000_000 }, {}].map((flags) => {
    sim.apply({ kind: 'crash', member: 'n1' })
    sim.apply({ kind: 'restart', member: 'n1', ...flags })
    return sim.member('n1').quotaBytes
  })
  expect(quotas).toEqual([1_000_000, 2_000_000, 2_000_000])
})

it('a takeover cancels pending message faults and resets timers and latencies, but keeps cuts and crashes', () => {
  const sim = createTestCluster(3, 1, { heartbeatMs: 1000, electionMs: 50_000 })
  runSimFor(sim, 1)
  const staging: readonly Input[] = [
    { kind: 'drop-next', type: 'MsgPreVote', from: 'n1', to: 'n2' },
    { kind: 'latency', from: 'n1', to: 'n2', micros: 5_000_000 },
    { kind: 'clock', member: 'n2', percent: 20 },
    { kind: 'cut', from: 'n3', to: 'n1' },
    { kind: 'crash', member: 'n3' },
  ]
  for (const input of staging) sim.apply(input)
  expect(needsTakeOver(sim.cluster)).toBe(true)
  sim.apply({ kind: 'take-over' })
  expect(needsTakeOver(sim.cluster)).toBe(false)
  runSimFor(sim, 4)
  expect(sim.leader()).not.toBeNull()
  expect([sim.links.isCut('n3', 'n1'), sim.member('n3').status]).toEqual([true, 'down'])
  expect(sim.leader()!.server!.api.lessor.minTtl).toBe(2)
})

it('a read that has its read index waits for the member to catch up, even beyond the request timeout', () => {
  const sim = clusterWithLeader()
  const from = leaderOf(sim).name
  const [to = ''] = followerNames(sim)
  // The leader resends the entry after every heartbeat, so this holds it back for about 10 s.
  for (let i = 0; i < 100; i++) sim.apply({ kind: 'drop-next', type: 'MsgApp', from, to })
  const put = putAndWait(sim, from, 'a', '1')
  const get = { verb: 'get', key: 'a', serializable: false } as const
  const request = { verb: 'txn', compare: [], success: [get], failure: [] } as const
  sim.apply({ kind: 'client', client: 'c1', request, to: [to], timeoutMicros: 20_000_000 })
  runSimFor(sim, 15)
  const txn = defined(traceEventsOfKind(sim, 'client-done').at(-1), 'the transaction has ended')
  expect([txn.what.verb, txn.status]).toEqual(['txn', 'ok'])
  expect(txn.at - put.at).toBeGreaterThan(8_000_000)
})
