import { describe, expect, test } from 'vitest'
import { deepSnapshotObject } from '../../../tests/support/state-snapshot.ts'
import { id64 } from '../../base/id64.ts'
import type { ClusterConfig } from '../../model/recording/config.ts'
import type { Simulation } from './simulation.ts'
import {
  sendRequestAndWait,
  createTestCluster,
  traceEventsOfKind,
  followerNames,
  leaderOf,
  putAndWait,
  runSimFor,
  runSimUntil,
  runUntilLeader,
} from '../../../tests/support/runs.ts'

const LEASE = 'beef'

function withLease(ttl: number, seed = 1, changes: Partial<ClusterConfig> = {}): Simulation {
  const sim = createTestCluster(3, seed, changes)
  const { name } = runUntilLeader(sim)
  sendRequestAndWait(sim, name, { verb: 'lease-grant', ttl, id: LEASE })
  for (const key of ['k2', 'k1'])
    sendRequestAndWait(sim, name, { verb: 'put', key, value: 'v', lease: LEASE })
  return sim
}

const leaseKeyCounts = (sim: Simulation): readonly number[] =>
  sim.members.map(({ server }) => server?.api.lessor.lookup(id64(0xbeef))?.keys.size ?? -1)
const revocations = (sim: Simulation): number =>
  [...(leaderOf(sim).server?.pending.values() ?? [])].filter(({ kind }) => kind === 'expiry').length
const revisions = (sim: Simulation): readonly number[] => sim.members.map(({ server }) => server?.kv.rev ?? 0)

describe('a lease', () => {
  test('expires on the leader, and its keys are deleted on all members in one revision', () => {
    const sim = withLease(3)
    runSimFor(sim, 1)
    expect(leaseKeyCounts(sim)).toEqual([2, 2, 2])
    const [before] = revisions(sim)
    runSimFor(sim, 4)
    expect(leaseKeyCounts(sim)).toEqual([-1, -1, -1])
    expect(revisions(sim)).toEqual([0, 0, 0].map(() => (before ?? 0) + 1))
    const rows = [...(leaderOf(sim).server?.kv.changes((before ?? 0) + 1) ?? [])]
    expect(rows.map(([, row]) => row.kind)).toEqual(['delete', 'delete'])
    expect(traceEventsOfKind(sim, 'lease-expired')).toMatchObject([
      { member: leaderOf(sim).name, lease: LEASE, ttl: 3, keys: 2 },
    ])
  })

  test('that cannot be revoked without a quorum is retried repeatedly but reported once', () => {
    const sim = withLease(3, 1, { checkQuorum: false })
    const { name } = leaderOf(sim)
    for (const other of followerNames(sim)) sim.apply({ kind: 'crash', member: other })
    runSimFor(sim, 12)
    expect(traceEventsOfKind(sim, 'lease-expired')).toMatchObject([{ member: name, lease: LEASE, keys: 2 }])
    expect(revocations(sim)).toBeGreaterThan(1)
  })

  test('survives while it is kept alive, and expires once the keep-alives stop', () => {
    const sim = withLease(3)
    const [follower = ''] = followerNames(sim)
    const request = { verb: 'lease-keep-alive', id: LEASE, once: false } as const
    sim.apply({ kind: 'client', client: 'c1', request, to: [follower] })
    runSimFor(sim, 12)
    expect(leaseKeyCounts(sim)).toEqual([2, 2, 2])
    const received = traceEventsOfKind(sim, 'stream-response')
    expect(received.length).toBeGreaterThan(9)
    const open = received[0]?.request ?? 0
    sim.apply({ kind: 'interrupt', client: 'c1', request: open })
    runSimFor(sim, 5)
    expect(leaseKeyCounts(sim)).toEqual([-1, -1, -1])
  })

  test('is reset to its full TTL by a new leader', () => {
    const sim = withLease(5)
    runSimFor(sim, 3)
    sim.apply({ kind: 'crash', member: leaderOf(sim).name })
    runUntilLeader(sim)
    runSimFor(sim, 4.5)
    const alive = (): boolean => leaseKeyCounts(sim).filter((keys) => keys === 2).length === 2
    expect(alive()).toBe(true)
    expect(traceEventsOfKind(sim, 'leases-restarted')).toMatchObject([
      { member: leaderOf(sim).name, leases: 1 },
    ])
    runSimUntil(sim, () => !alive(), 5)
  })

  test('is recovered with its keys by a member that restarts', () => {
    const sim = withLease(100)
    const [follower = ''] = followerNames(sim)
    runSimFor(sim, 1)
    sim.apply({ kind: 'crash', member: follower })
    runSimFor(sim, 1)
    sim.apply({ kind: 'restart', member: follower })
    runSimFor(sim, 2)
    expect(leaseKeyCounts(sim)).toEqual([2, 2, 2])
    sendRequestAndWait(sim, follower, { verb: 'lease-revoke', id: LEASE })
    runSimFor(sim, 1)
    expect(leaseKeyCounts(sim)).toEqual([-1, -1, -1])
  })

  test('does not expire without a leader', () => {
    const sim = withLease(2)
    for (const name of followerNames(sim)) sim.apply({ kind: 'crash', member: name })
    runSimFor(sim, 10)
    expect(leaseKeyCounts(sim).filter((keys) => keys === 2)).toHaveLength(1)
  })
})

test('any member returns the leader’s remaining TTL under its own member ID', () => {
  const sim = withLease(100)
  for (const name of [leaderOf(sim).name, ...followerNames(sim)]) {
    sendRequestAndWait(sim, name, { verb: 'lease-timetolive', id: LEASE, keys: true })
    const response = sim.clients[0]?.requests.at(-1)?.response
    expect(response).toMatchObject({
      kind: 'lease-timetolive',
      ttl: 99,
      grantedTtl: 100,
      header: { memberId: sim.member(name).id },
    })
  }
})

test('a run with leases and watches continues identically from a clone taken at any point', () => {
  const sim = withLease(4, 2)
  const request = {
    verb: 'watch',
    key: 'k',
    span: { kind: 'prefix' },
    revision: 2,
    prevKv: true,
    filters: [],
    progressNotify: false,
  } as const
  sim.apply({ kind: 'client', client: 'c1', request, to: [followerNames(sim)[0] ?? ''] })
  for (let turn = 0; turn < 30; turn++) {
    const copy = sim.clone()
    for (const run of [sim, copy]) {
      if (turn === 3)
        run.apply({
          kind: 'client',
          client: 'c2',
          request: { verb: 'put', key: 'k9', value: 'v' },
          to: ['n1'],
        })
      runSimFor(run, 0.31)
    }
    expect(deepSnapshotObject(copy)).toEqual(deepSnapshotObject(sim))
    expect(copy.hash()).toBe(sim.hash())
  }
  expect(traceEventsOfKind(sim, 'stream-response').map(({ text }) => text.split('\n')[0])).toEqual([
    '',
    'PUT',
    'PUT',
    'DELETE',
  ])
})

test('a watch on an isolated member receives nothing until the partition heals, then catches up', () => {
  const sim = createTestCluster(3, 4)
  const { name } = runUntilLeader(sim)
  const [follower = ''] = followerNames(sim)
  putAndWait(sim, name, 'a', '1')
  runSimFor(sim, 1)
  const request = {
    verb: 'watch',
    key: 'a',
    revision: 0,
    prevKv: false,
    filters: [],
    progressNotify: false,
  } as const
  sim.apply({ kind: 'client', client: 'c1', request, to: [follower] })
  runSimFor(sim, 1)
  const others = sim.members.map((member) => member.name).filter((other) => other !== follower)
  sim.apply({ kind: 'partition', groups: [[follower], others] })
  putAndWait(sim, name, 'a', '2')
  putAndWait(sim, name, 'a', '3')
  const received = (): readonly string[] => traceEventsOfKind(sim, 'stream-response').map(({ text }) => text)
  expect(received()).toEqual([''])
  sim.apply({ kind: 'heal' })
  runSimFor(sim, 5)
  expect(received()).toEqual(['', 'PUT\na\n2', 'PUT\na\n3'])
})

test('a full backend raises an alarm on all members and rejects writes until there is space again', () => {
  // With the db size of 3.4 and this quota, a put passes the check at the API and fails the one at apply time.
  const sim = createTestCluster(3, 1, { release: '3.4.23', quotaBytes: 60_000 })
  const { name } = runUntilLeader(sim)
  const big = 'x'.repeat(10_000)
  const statuses = ['a', 'b', 'c', 'd', 'e'].map((key) => putAndWait(sim, name, key, big).status)
  expect(statuses.at(-1)).toBe('error')
  runSimFor(sim, 1)
  // The put failed at apply time, so each member raises an alarm for its own backend.
  expect(sim.members.map(({ server }) => server?.api.alarms.length)).toEqual([3, 3, 3])
  const alarmEvents = (): readonly unknown[] =>
    traceEventsOfKind(sim, 'alarm').map(({ subject, raised, left }) => [subject, raised, left])
  expect(new Set(alarmEvents())).toHaveLength(3)
  const [follower = ''] = followerNames(sim)
  expect(putAndWait(sim, follower, 's', 'small').text).toBe(
    'Error: etcdserver: mvcc: database space exceeded',
  )
  sendRequestAndWait(sim, name, { verb: 'del', key: 'a', span: { kind: 'from-key' } })
  sendRequestAndWait(sim, name, {
    verb: 'compaction',
    revision: leaderOf(sim).server?.kv.rev ?? 0,
    physical: false,
  })
  for (const member of sim.members) sendRequestAndWait(sim, member.name, { verb: 'defragment' })
  for (const alarm of leaderOf(sim).server?.api.alarms ?? []) {
    sendRequestAndWait(sim, name, {
      verb: 'alarm-disarm',
      id: alarm.memberId.replace(/^0+/, ''),
      alarm: 'NOSPACE',
    })
  }
  expect(putAndWait(sim, name, 's', 'small').status).toBe('ok')
  expect(alarmEvents()).toHaveLength(6)
  expect(traceEventsOfKind(sim, 'alarm').at(-1)).toMatchObject({ raised: false, left: 0 })
})
