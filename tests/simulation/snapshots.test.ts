import { describe, expect, it } from 'vitest'
import { deepSnapshotObject } from '../support/state-snapshot.ts'

import { idToHex } from '../../src/base/id64.ts'
import { decodeSnapFile } from '../../src/etcd/snap/snap-file.ts'
import { openBolt } from '../../src/etcd/backend/bolt-reader.ts'
import type { SimMember } from '../../src/sim/cluster/member.ts'
import type { Simulation } from '../../src/sim/cluster/simulation.ts'
import {
  sendRequestAndWait,
  createTestCluster,
  traceEventsOfKind,
  followerNames,
  getAndWait,
  leaderOf,
  putAndWait,
  randomFaultsAndRequests,
  runSimFor,
  runSimUntil,
  runUntilLeader,
  runWithCheckers,
} from '../support/runs.ts'

const SMALL = { snapshotCount: 10, snapshotCatchUpEntries: 5, walSegmentBytes: 1024 }

function clusterWithWrites(members: number, puts: number, changes = {}): Simulation {
  const sim = createTestCluster(members, 1, { ...SMALL, ...changes })
  runUntilLeader(sim)
  write(sim, puts)
  runSimFor(sim, 1)
  return sim
}

function write(sim: Simulation, puts: number): void {
  for (let i = 0; i < puts; i++) putAndWait(sim, leaderOf(sim).name, `k${i % 7}`, `v${sim.trace.length}`)
}

const names = (member: SimMember, ending: string): string[] =>
  member.disk
    .paths()
    .filter((path) => path.endsWith(ending))
    .map((path) => path.slice('member/'.length))

describe('a single member', () => {
  it('takes a snapshot once more than snapshotCount entries are applied, like etcd with a count of 10', () => {
    const sim = clusterWithWrites(1, 42)
    expect(traceEventsOfKind(sim, 'snapshot-taken').map(({ index }) => index)).toEqual([11, 22, 33, 44])
    expect(traceEventsOfKind(sim, 'snapshot-saved').map(({ compacted }) => compacted)).toEqual([
      6, 17, 28, 39,
    ])
    expect(leaderOf(sim).server?.node.storage.firstIndex()).toBe(40)
    expect(names(leaderOf(sim), '.snap')).toEqual([
      'snap/0000000000000002-000000000000000b.snap',
      'snap/0000000000000002-0000000000000016.snap',
      'snap/0000000000000002-0000000000000021.snap',
      'snap/0000000000000002-000000000000002c.snap',
    ])
  })

  it('writes snapshot and db files in etcd’s formats', () => {
    const sim = clusterWithWrites(1, 30)
    const [member] = sim.members
    const file = decodeSnapFile(member!.disk.read('member/snap/0000000000000002-0000000000000016.snap'))
    if (!file.ok) throw new Error(file.error)
    expect(file.value.metadata).toMatchObject({ index: 22, term: 2, confState: { voters: [member!.id] } })
    const text = new TextDecoder().decode(file.value.data!)
    expect(text).toContain(`"Path":"/0/members/${idToHex(member!.id)}/raftAttributes"`)
    expect(text).toContain(
      '"Path":"/0/version","CreatedIndex":0,"ModifiedIndex":0,"ExpireTime":"0001-01-01T00:00:00Z","Value":"3.7.0"',
    )
    const db = openBolt(member!.disk.read('member/snap/db'))
    if (!db.ok) throw new Error(db.error)
    expect(db.value.buckets.get('key')?.length).toBe(30)
    expect([...db.value.buckets.keys()]).toContain('members_removed')
  })

  it('restarts from its snapshot and applies only the entries that its backend lacks', () => {
    const sim = clusterWithWrites(1, 40)
    const [member] = sim.members
    const { kv, applied } = member!.server!
    sim.apply({ kind: 'crash', member: 'n1' })
    const { length } = sim.trace
    sim.apply({ kind: 'restart', member: 'n1' })
    expect(traceEventsOfKind(sim, 'started', length)[0]).toMatchObject({ restart: true })
    expect(member!.server!.node.storage.firstIndex()).toBe(45)
    runSimFor(sim, 3)
    expect(member!.server!.applied).toBeGreaterThan(applied)
    expect(member!.server!.kv.hashKv(kv.rev)).toBe(kv.hashKv())
    expect(traceEventsOfKind(sim, 'applied', length).every(({ index }) => index > applied - 2)).toBe(true)
  })

  it('purges old WAL and snapshot files every 30 s', () => {
    const sim = clusterWithWrites(1, 200, { maxWals: 2, maxSnapshots: 3 })
    runSimFor(sim, 31)
    const purged = traceEventsOfKind(sim, 'purged').map(({ path }) => path)
    expect(
      purged.some((path) => path.endsWith('.wal')) && purged.some((path) => path.endsWith('.snap')),
    ).toBe(true)
    expect(names(leaderOf(sim), '.snap').length).toBe(3)
    expect(names(leaderOf(sim), '.wal').length).toBe(2)
    sim.apply({ kind: 'crash', member: 'n1' })
    sim.apply({ kind: 'restart', member: 'n1' })
    runSimFor(sim, 3)
    expect(leaderOf(sim).server?.kv.rev).toBe(201)
  })
})

describe('a follower that is behind the compacted log', () => {
  function laggingFollower(): { sim: Simulation; name: string; since: number } {
    const sim = clusterWithWrites(3, 8)
    const [name = ''] = followerNames(sim)
    sim.apply({ kind: 'crash', member: name })
    write(sim, 40)
    const since = sim.trace.length
    sim.apply({ kind: 'restart', member: name })
    return { sim, name, since }
  }

  it('receives a snapshot and then matches the other members', () => {
    const { sim, name, since } = laggingFollower()
    runSimUntil(sim, () => traceEventsOfKind(sim, 'snapshot-restored', since).length > 0)
    runSimFor(sim, 2)
    const [sent] = traceEventsOfKind(sim, 'snapshot-sent', since)
    const [restored] = traceEventsOfKind(sim, 'snapshot-restored', since)
    expect(sent).toMatchObject({ member: leaderOf(sim).name, to: name })
    expect(sent!.first).toBeGreaterThan(12)
    expect(restored).toMatchObject({ member: name, index: sent!.index, term: sent!.term })
    expect(traceEventsOfKind(sim, 'sent', since).filter(({ type }) => type === 'MsgSnap').length).toBe(1)
    expect(sim.member(name).server?.kv.hashKv()).toBe(leaderOf(sim).server?.kv.hashKv())
    expect(sim.member(name).server?.membership.members).toEqual(leaderOf(sim).server?.membership.members)
    expect(names(sim.member(name), '.snap.db')).toEqual([])
    putAndWait(sim, name, 'after', 'all')
    expect(getAndWait(sim, name, 'after').value).toBe('all')
  })

  it('restarts from the snapshot it received', () => {
    const { sim, name, since } = laggingFollower()
    runSimUntil(sim, () => traceEventsOfKind(sim, 'snapshot-restored', since).length > 0)
    sim.apply({ kind: 'crash', member: name })
    sim.apply({ kind: 'restart', member: name })
    runSimFor(sim, 3)
    expect(sim.member(name).server?.kv.hashKv()).toBe(leaderOf(sim).server?.kv.hashKv())
  })

  it('catches up even if it crashes at any step of the transfer', () => {
    const { sim, name, since } = laggingFollower()
    const moments: Simulation[] = []
    while (traceEventsOfKind(sim, 'snapshot-restored', since).length === 0) {
      moments.push(sim.clone())
      sim.step()
    }
    for (const moment of moments) {
      if (moment.member(name).status === 'down') continue
      moment.apply({ kind: 'crash', member: name })
      moment.apply({ kind: 'restart', member: name })
      runSimFor(moment, 12)
      expect(moment.member(name).server?.kv.hashKv()).toBe(leaderOf(moment).server?.kv.hashKv())
    }
    expect(moments.length).toBeGreaterThan(5)
  })

  it('receives another snapshot if the first is lost', () => {
    const { sim, name } = laggingFollower()
    sim.apply({ kind: 'drop-next', type: 'MsgSnap', from: leaderOf(sim).name, to: name })
    runSimFor(sim, 12)
    expect(traceEventsOfKind(sim, 'dropped').filter(({ type }) => type === 'MsgSnap').length).toBe(1)
    expect(sim.member(name).server?.kv.hashKv()).toBe(leaderOf(sim).server?.kv.hashKv())
  })
})

it('a member that joins after the first snapshot catches up through a snapshot', () => {
  const sim = clusterWithWrites(3, 30)
  runSimFor(sim, 6)
  const peerURLs = ['http://127.0.0.1:42380']
  expect(
    sendRequestAndWait(sim, leaderOf(sim).name, { verb: 'member-add', name: 'n4', peerURLs, learner: false })
      .status,
  ).toBe('ok')
  sim.apply({ kind: 'start', member: 'n4' })
  runSimUntil(sim, () => traceEventsOfKind(sim, 'snapshot-restored').length > 0)
  runSimFor(sim, 3)
  const joined = sim.member('n4')
  expect(joined.server?.kv.hashKv()).toBe(leaderOf(sim).server?.kv.hashKv())
  expect(joined.server?.membership.members.length).toBe(4)
})

it('a clone taken at any step continues like the original', () => {
  const sim = createTestCluster(3, 5, { ...SMALL, workload: 8 })
  for (let i = 0; i < 6; i++) {
    runSimFor(sim, 1)
    const clone = sim.clone()
    runSimFor(sim, 4)
    runSimFor(clone, 4)
    expect(clone.hash()).toBe(sim.hash())
    expect(deepSnapshotObject(clone)).toEqual(deepSnapshotObject(sim))
  }
})

it('no checker reports a violation on random runs with snapshots', () => {
  for (let seed = 1; seed <= 8; seed++) {
    const sim = createTestCluster(seed % 2 === 0 ? 3 : 5, seed, {
      ...SMALL,
      snapshotCatchUpEntries: seed % 3,
      workload: 8,
    })
    expect(runWithCheckers(sim, 14_000_000, randomFaultsAndRequests(seed, sim.members.length, 10))).toEqual(
      [],
    )
    expect(traceEventsOfKind(sim, 'snapshot-saved').length).toBeGreaterThan(3)
  }
})
