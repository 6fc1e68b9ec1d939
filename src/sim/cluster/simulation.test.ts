import { describe, expect, it } from 'vitest'
import { decodeUtf8, encodeUtf8 } from '../../base/bytes.ts'
import { idToHex } from '../../base/id64.ts'
import { summarizeEntryPayload } from '../../etcd/server/payload.ts'
import type { SimMember } from './member.ts'
import { storedEntries } from './checkers/checker.ts'
import {
  sendRequestAndWait,
  createTestCluster,
  traceEventsOfKind,
  followerNames,
  getAndWait,
  leaderOf,
  putAndWait,
  runSimFor,
  runSimTo,
  runSimUntil,
  runUntilLeader,
} from '../../../tests/support/runs.ts'

const valueOn = (member: SimMember, key: string): string | null => {
  const kv = member.server?.kv.range(encodeUtf8(key)).kvs[0]
  return kv === undefined ? null : decodeUtf8(kv.value)
}

describe('a fresh cluster', () => {
  it('elects one leader and has etcd’s twelve initial entries', () => {
    const sim = createTestCluster(5)
    runSimTo(sim, 5)
    const first = leaderOf(sim)
    const names = new Map(sim.members.map(({ id, name }) => [id, name]))
    const facts = storedEntries(first, 1).map((entry) =>
      summarizeEntryPayload(entry, (id) => names.get(id) ?? idToHex(id)),
    )
    expect(facts.map(({ term, kind }) => `${term} ${kind}`)).toEqual([
      ...Array.from({ length: 5 }, () => '1 conf-change'),
      '2 no-op',
      ...Array.from({ length: 5 }, () => '2 attributes'),
      '2 version',
    ])
    expect(facts.at(-1)?.subject).toBe('3.7.0')
    expect(new Set(facts.slice(6, 11).map(({ subject }) => subject))).toEqual(new Set(names.values()))
    expect(sim.members.map(({ server }) => server?.applied)).toEqual([12, 12, 12, 12, 12])
    expect(
      traceEventsOfKind(sim, 'election').filter(({ result, pre }) => result === 'won' && !pre),
    ).toHaveLength(1)
  })

  it('proposes cluster version 3.0.0 while a member is unreachable, and 3.7.0 once it is back', () => {
    const sim = createTestCluster(3, 2)
    runSimTo(sim, 0.5)
    sim.apply({ kind: 'pause', member: 'n3' })
    runUntilLeader(sim)
    runSimFor(sim, 3)
    expect(leaderOf(sim).server?.clusterVersion).toBe('3.0.0')
    sim.apply({ kind: 'resume', member: 'n3' })
    runSimFor(sim, 6)
    expect(leaderOf(sim).server?.clusterVersion).toBe('3.7.0')
  })

  it('logs the raft.node line for its first leader', () => {
    const sim = createTestCluster(3)
    runSimTo(sim, 5)
    const { name, id } = leaderOf(sim)
    const lines = traceEventsOfKind(sim, 'log-line').filter(
      ({ member, text }) => member === name && text.startsWith('raft.node:'),
    )
    expect(lines.map(({ text }) => text)).toEqual([
      `raft.node: ${idToHex(id)} elected leader ${idToHex(id)} at term 2`,
    ])
  })
})

describe('a write', () => {
  it('reaches every member soon after it is acknowledged, whether sent to a follower or the leader', () => {
    const sim = createTestCluster(5)
    runUntilLeader(sim)
    runSimFor(sim, 1)
    const toLeader = putAndWait(sim, leaderOf(sim).name, 'a', '1')
    const toFollower = putAndWait(sim, followerNames(sim)[0] ?? '', 'a', '2')
    expect([toLeader.text, toLeader.revision, toFollower.text, toFollower.revision]).toEqual([
      'OK',
      2,
      'OK',
      3,
    ])
    runSimFor(sim, 1)
    expect(sim.members.map((member) => valueOn(member, 'a'))).toEqual(['2', '2', '2', '2', '2'])
    const [own, forwarded] = traceEventsOfKind(sim, 'proposed')
    expect([own?.outcome, own?.index, forwarded?.outcome]).toEqual(['appended', 13, 'forwarded'])
  })

  it('survives all members crashing at the moment it is acknowledged', () => {
    const sim = createTestCluster(3)
    runUntilLeader(sim)
    runSimFor(sim, 1)
    expect(putAndWait(sim, leaderOf(sim).name, 'a', '1').status).toBe('ok')
    for (const { name } of sim.members) sim.apply({ kind: 'crash', member: name })
    for (const { name } of sim.members) sim.apply({ kind: 'restart', member: name })
    runUntilLeader(sim)
    runSimFor(sim, 1)
    expect(sim.members.map((member) => valueOn(member, 'a'))).toEqual(['1', '1', '1'])
  })

  it('waits for a leader and succeeds if one is elected before the client times out', () => {
    const sim = createTestCluster(3)
    runSimTo(sim, 0.1)
    const done = putAndWait(sim, 'n1', 'a', '1')
    expect(done.status).toBe('ok')
    expect(traceEventsOfKind(sim, 'proposed')[0]?.at).toBeGreaterThan(
      traceEventsOfKind(sim, 'role').find(({ to }) => to === 'leader')?.at ?? Infinity,
    )
  })

  it('without a quorum times out after five seconds with etcdctl’s error', () => {
    const sim = createTestCluster(3)
    runUntilLeader(sim)
    runSimFor(sim, 1)
    const { name } = leaderOf(sim)
    for (const other of followerNames(sim)) sim.apply({ kind: 'crash', member: other })
    const asked = sim.pos.at
    const done = putAndWait(sim, name, 'a', '1')
    expect([done.status, done.text, done.at - asked]).toEqual([
      'timeout',
      'Error: context deadline exceeded',
      5_000_000,
    ])
  })

  it('sent to a member that is down fails as unavailable', () => {
    const sim = createTestCluster(3)
    runUntilLeader(sim)
    sim.apply({ kind: 'crash', member: 'n1' })
    expect(putAndWait(sim, 'n1', 'a', '1').status).toBe('unavailable')
  })

  it('is removed by del, which returns the number of deleted keys', () => {
    const sim = createTestCluster(3)
    runUntilLeader(sim)
    putAndWait(sim, 'n1', 'a', '1')
    expect(sendRequestAndWait(sim, 'n2', { verb: 'del', key: 'a' }).text).toBe('1')
    expect(sendRequestAndWait(sim, 'n2', { verb: 'del', key: 'a' }).text).toBe('0')
    expect(getAndWait(sim, 'n3', 'a').value).toBe(null)
  })
})

describe('a failing leader', () => {
  it('that crashes is replaced by a leader with a higher term', () => {
    const sim = createTestCluster(5)
    const first = runUntilLeader(sim).name
    runSimFor(sim, 1)
    sim.apply({ kind: 'crash', member: first })
    const second = runUntilLeader(sim)
    expect(second.name).not.toBe(first)
    expect(second.server?.node.status().term).toBeGreaterThan(2)
  })

  it('in a minority steps down through CheckQuorum within two election timeouts', () => {
    const sim = createTestCluster(5)
    const { name } = runUntilLeader(sim)
    runSimFor(sim, 1)
    const others = followerNames(sim)
    sim.apply({ kind: 'partition', groups: [[name, others[0] ?? ''], others.slice(1)] })
    runSimFor(sim, 2.2)
    expect(traceEventsOfKind(sim, 'quorum-lost').map(({ member }) => member)).toEqual([name])
    expect(sim.member(name).server?.isLeader).toBe(false)
    runSimFor(sim, 3)
    expect(others.slice(1)).toContain(leaderOf(sim).name)
  })

  it('loses its uncommitted entries when the partition heals', () => {
    const sim = createTestCluster(5)
    const { name } = runUntilLeader(sim)
    runSimFor(sim, 1)
    const others = followerNames(sim)
    sim.apply({ kind: 'partition', groups: [[name], others] })
    sim.apply({
      kind: 'client',
      client: 'c1',
      request: { verb: 'put', key: 'a', value: 'stale' },
      to: [name],
    })
    runSimUntil(sim, () => sim.leader() !== null && leaderOf(sim).name !== name)
    runSimFor(sim, 1)
    expect(putAndWait(sim, leaderOf(sim).name, 'a', 'fresh').status).toBe('ok')
    sim.apply({ kind: 'heal' })
    runSimFor(sim, 3)
    expect(traceEventsOfKind(sim, 'truncated').map(({ member }) => member)).toEqual([name])
    expect(sim.members.map((member) => valueOn(member, 'a'))).toEqual([
      'fresh',
      'fresh',
      'fresh',
      'fresh',
      'fresh',
    ])
  })
})

describe('a read', () => {
  it('from an isolated member is never stale if it is linearizable', () => {
    const sim = createTestCluster(5)
    const { name } = runUntilLeader(sim)
    runSimFor(sim, 1)
    putAndWait(sim, name, 'a', 'old')
    runSimFor(sim, 0.2)
    const others = followerNames(sim)
    sim.apply({ kind: 'partition', groups: [[name], others] })
    sim.apply({
      kind: 'client',
      client: 'c2',
      request: { verb: 'get', key: 'a', serializable: false },
      to: [name],
    })
    runSimUntil(sim, () => sim.leader() !== null && leaderOf(sim).name !== name)
    expect(putAndWait(sim, leaderOf(sim).name, 'a', 'new').status).toBe('ok')
    expect(getAndWait(sim, name, 'a').status).toBe('timeout')
    expect(getAndWait(sim, name, 'a', true).value).toBe('old')
    sim.apply({ kind: 'heal' })
    runSimFor(sim, 3)
    expect(getAndWait(sim, name, 'a').value).toBe('new')
    const stale = traceEventsOfKind(sim, 'client-done').filter(
      ({ what, value }) => what.verb === 'get' && !what.serializable && value === 'old',
    )
    expect(stale).toEqual([])
  })

  it('on a follower is confirmed by a quorum before it returns', () => {
    const sim = createTestCluster(3)
    runUntilLeader(sim)
    runSimFor(sim, 1)
    putAndWait(sim, 'n1', 'a', '1')
    const [follower = ''] = followerNames(sim)
    const done = getAndWait(sim, follower, 'a')
    expect([done.text, done.revision]).toEqual(['a\n1', 2])
    expect(traceEventsOfKind(sim, 'read-index').map(({ member, stage }) => `${member} ${stage}`)).toEqual([
      `${follower} asked`,
      `${follower} confirmed`,
    ])
  })
})

describe('a process', () => {
  it('that restarts recovers from its WAL and publishes its attributes again', () => {
    const sim = createTestCluster(3)
    const { name } = runUntilLeader(sim)
    runSimFor(sim, 1)
    putAndWait(sim, name, 'a', '1')
    runSimFor(sim, 1)
    const { lastIndex } = leaderOf(sim).server?.node.status() ?? { lastIndex: 0 }
    sim.apply({ kind: 'crash', member: name })
    expect(sim.member(name).diskState?.entries.at(-1)?.index).toBe(lastIndex)
    sim.apply({ kind: 'restart', member: name })
    const started = traceEventsOfKind(sim, 'started').at(-1)
    expect([started?.restart, started?.last.index]).toEqual([true, lastIndex])
    runSimFor(sim, 4)
    expect(valueOn(sim.member(name), 'a')).toBe('1')
    const published = traceEventsOfKind(sim, 'appended').flatMap(({ entries }) =>
      entries.filter(({ kind }) => kind === 'attributes'),
    )
    expect(published.filter(({ subject }) => subject === name)).toHaveLength(2)
  })

  it('that crashes during an fsync loses the unsynced entry and never acknowledges it', () => {
    const sim = createTestCluster(3)
    const { name } = runUntilLeader(sim)
    runSimFor(sim, 1)
    const [follower = ''] = followerNames(sim)
    sim.apply({ kind: 'slow-disk', member: follower, micros: 500_000 })
    sim.apply({ kind: 'client', client: 'c1', request: { verb: 'put', key: 'a', value: '1' }, to: [name] })
    runSimUntil(sim, () => sim.member(follower).sync !== null)
    const { length } = sim.trace
    sim.apply({ kind: 'crash', member: follower })
    const [crashed] = traceEventsOfKind(sim, 'crashed')
    expect(crashed?.lostEntries).toBe(1)
    expect(crashed?.lostBytes).toBeGreaterThan(0)
    expect(sim.member(follower).diskState?.entries.at(-1)?.index).toBe(8)
    runSimFor(sim, 1)
    expect(traceEventsOfKind(sim, 'sent', length).filter(({ from }) => from === follower)).toEqual([])
  })

  it('that is paused stays silent, and handles the queued messages when it resumes', () => {
    const sim = createTestCluster(3)
    runUntilLeader(sim)
    runSimFor(sim, 1)
    const [follower = ''] = followerNames(sim)
    sim.apply({ kind: 'pause', member: follower })
    const { length } = sim.trace
    putAndWait(sim, leaderOf(sim).name, 'a', '1')
    runSimFor(sim, 1)
    expect(traceEventsOfKind(sim, 'received', length).filter(({ to }) => to === follower)).toEqual([])
    expect(valueOn(sim.member(follower), 'a')).toBe(null)
    sim.apply({ kind: 'resume', member: follower })
    runSimFor(sim, 0.2)
    expect(valueOn(sim.member(follower), 'a')).toBe('1')
  })
})

it('every event is emitted after its cause', () => {
  const sim = createTestCluster(5, 3, { lossPermille: 50 })
  runSimTo(sim, 8)
  expect(sim.trace.since(0).every(({ id, cause }, i) => id === i && cause < id && cause >= -1)).toBe(true)
})
