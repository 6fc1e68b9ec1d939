import { describe, expect, it } from 'vitest'
import { deepSnapshotObject } from '../../../tests/support/state-snapshot.ts'

import { idToHex, ID_NONE } from '../../base/id64.ts'
import type { ClusterConfig } from '../../model/recording/config.ts'
import type { MembershipRequest } from '../../model/input/client-request.ts'
import type { Name } from '../../model/name.ts'
import { posAtEndOfInstant } from '../../model/position.ts'
import type { RecordedInput } from '../../model/recording/recording.ts'
import {
  sendRequestAndWait,
  createTestCluster,
  traceEventsOfKind,
  followerNames,
  getAndWait,
  leaderOf,
  putAndWait,
  runSimFor,
  runSimUntil,
  runUntilLeader,
  runWithCheckers,
} from '../../../tests/support/runs.ts'
import type { Simulation } from './simulation.ts'
import { inputErrorMessage } from '../script/lab-runner.ts'

const ADD_N4 = {
  verb: 'member-add',
  name: 'n4',
  peerURLs: ['http://127.0.0.1:42380'],
  learner: false,
} as const
const ADD_LEARNER = { ...ADD_N4, learner: true } as const
/** For tests that expect the log lines or the stricter health check of 3.4. */
const ETCD_3_4 = { release: '3.4.23' } as const

/** Returns a cluster that has run long enough for every connection to pass the 5 s health check. */
function settledCluster(members = 3, changes: Partial<ClusterConfig> = {}): Simulation {
  const sim = createTestCluster(members, 1, changes)
  runUntilLeader(sim)
  runSimFor(sim, 6)
  return sim
}

function change(sim: Simulation, request: MembershipRequest, to: Name = leaderOf(sim).name): string {
  const { status, text } = sendRequestAndWait(sim, to, request)
  return `${status}: ${text.split('\n')[0] ?? ''}`
}

const idOf = (sim: Simulation, name: Name): string => idToHex(sim.member(name).id)

function firstFollower(sim: Simulation): Name {
  return followerNames(sim)[0] ?? ''
}

describe('an added member', () => {
  it('counts toward the quorum immediately, joins with an empty log and catches up', () => {
    const sim = settledCluster()
    putAndWait(sim, 'n1', 'a', '1')
    expect(change(sim, ADD_N4)).toMatch(/^ok: Member [0-9a-f]{16} added to cluster [ 0-9a-f]{16}$/)
    const n4 = sim.member('n4')
    expect([n4.unstarted, n4.status, n4.membershipStatus]).toEqual([true, 'down', 'voter'])
    expect(traceEventsOfKind(sim, 'configured')).toMatchObject([
      { change: 'added', subject: 'n4', voters: 4, learners: 0, before: { voters: 3, quorum: 2 } },
    ])
    expect(sendRequestAndWait(sim, 'n1', { verb: 'member-list' }).text).toContain(
      `${idOf(sim, 'n4')}, unstarted, , http://127.0.0.1:42380, , false`,
    )
    sim.apply({ kind: 'start', member: 'n4' })
    runSimUntil(sim, () => n4.server?.applied === leaderOf(sim).server?.applied)
    expect(getAndWait(sim, 'n4', 'a', true).value).toBe('1')
    runSimFor(sim, 1)
    expect(sendRequestAndWait(sim, 'n4', { verb: 'member-list' }).text).toContain(
      `${idOf(sim, 'n4')}, started, n4, http://127.0.0.1:42380, http://127.0.0.1:42379, false`,
    )
    expect(n4.server?.node.status().voters.length).toBe(4)
    sim.apply({ kind: 'crash', member: 'n4' })
    sim.apply({ kind: 'restart', member: 'n4' })
    runSimFor(sim, 1)
    expect(n4.server?.membership.members).toEqual(leaderOf(sim).server?.membership.members)
  })

  it('is rejected by every member at apply time if its peer URL is taken', () => {
    const sim = settledCluster()
    expect(change(sim, { ...ADD_N4, peerURLs: ['http://127.0.0.1:2380'] })).toBe(
      'error: Error: etcdserver: Peer URLs already exists',
    )
    expect(traceEventsOfKind(sim, 'configured')).toEqual([])
    const [rejected, ...more] = traceEventsOfKind(sim, 'member-change-rejected')
    expect(rejected).toMatchObject({ reason: 'peer-url-exists', subject: 'n4', missing: [] })
    expect(rejected?.index).toBeGreaterThan(0)
    expect(more).toEqual([])
    expect(putAndWait(sim, 'n1', 'a', '1').status).toBe('ok')
  })

  it('is rejected by 3.4 while another added member has not started and so is not connected', () => {
    const sim = settledCluster(3, ETCD_3_4)
    change(sim, ADD_N4)
    expect(change(sim, { ...ADD_N4, name: 'n5', peerURLs: ['http://127.0.0.1:52380'] })).toBe(
      'error: Error: etcdserver: unhealthy cluster',
    )
  })

  it('as a learner is checked for connectivity only, not for the number of started members', () => {
    const sim = settledCluster(1)
    const n2 = { ...ADD_N4, name: 'n2', peerURLs: ['http://127.0.0.1:22380'] } as const
    const n3 = { ...ADD_N4, name: 'n3', peerURLs: ['http://127.0.0.1:32380'] } as const
    expect(change(sim, n2)).toContain('added')
    expect(change(sim, n3)).toBe(
      'error: Error: etcdserver: re-configuration failed due to not enough started members',
    )
    expect(change(sim, { ...n3, learner: true })).toBe('error: Error: etcdserver: unhealthy cluster')
  })

  it('is rejected in the first five seconds, when no connection is old enough', () => {
    const sim = createTestCluster(3)
    runUntilLeader(sim)
    expect(change(sim, ADD_N4)).toBe('error: Error: etcdserver: unhealthy cluster')
  })
})

describe('a learner', () => {
  it('has no vote, serves only serializable reads, and can be promoted once it has caught up', () => {
    const sim = settledCluster()
    for (let i = 0; i < 12; i++) putAndWait(sim, 'n1', 'a', String(i))
    change(sim, ADD_LEARNER)
    const promote = { verb: 'member-promote', id: idOf(sim, 'n4') } as const
    expect(change(sim, promote)).toBe(
      'error: Error: etcdserver: can only promote a learner member which is in sync with leader',
    )
    expect(traceEventsOfKind(sim, 'member-change-rejected')[0]).toMatchObject({
      subject: 'n4',
      reason: 'learner-not-ready',
      match: 0,
      last: leaderOf(sim).server?.node.status().lastIndex,
    })
    expect(change(sim, { ...ADD_LEARNER, name: 'n5', peerURLs: ['http://127.0.0.1:52380'] })).toBe(
      'error: Error: etcdserver: too many learner members in cluster',
    )
    sim.apply({ kind: 'start', member: 'n4' })
    runSimFor(sim, 2)
    expect(getAndWait(sim, 'n4', 'a', true).value).toBe('11')
    expect(getAndWait(sim, 'n4', 'a').text).toBe('Error: etcdserver: rpc not supported for learner')
    expect(leaderOf(sim).server?.node.status().voters.length).toBe(3)
    expect(change(sim, promote, firstFollower(sim))).toContain('promoted in cluster')
    expect(leaderOf(sim).server?.node.status().voters.length).toBe(4)
    expect(change(sim, promote)).toBe('error: Error: etcdserver: can only promote a learner member')
  })
})

describe('a removed member', () => {
  it('stops a second later, and its ID is no longer found', () => {
    const sim = settledCluster()
    const gone = firstFollower(sim)
    const remove = { verb: 'member-remove', id: idOf(sim, gone) } as const
    expect(change(sim, remove)).toContain('removed from cluster')
    runSimFor(sim, 2)
    expect(traceEventsOfKind(sim, 'stopped')).toMatchObject([{ member: gone, why: 'removed' }])
    expect(sim.member(gone).membershipStatus).toBe('removed')
    expect(change(sim, remove)).toBe('error: Error: etcdserver: member not found')
    expect(putAndWait(sim, leaderOf(sim).name, 'a', '1').status).toBe('ok')
  })

  it('that missed its removal is rejected by its peers and then stops', () => {
    const sim = settledCluster()
    const gone = firstFollower(sim)
    sim.apply({ kind: 'crash', member: gone })
    expect(change(sim, { verb: 'member-remove', id: idOf(sim, gone) })).toContain('removed from cluster')
    sim.apply({ kind: 'restart', member: gone })
    runSimFor(sim, 5)
    expect(traceEventsOfKind(sim, 'stopped')).toMatchObject([{ member: gone }])
  })

  it('does not stop the member that forwards its last proposal', () => {
    const sim = settledCluster(5)
    const old = leaderOf(sim).name
    const [gone = '', next = ''] = followerNames(sim)
    sim.apply({ kind: 'latency', from: gone, to: old, micros: 600_000 })
    sim.apply({ kind: 'client', client: 'c2', request: { verb: 'put', key: 'a', value: '1' }, to: [gone] })
    runSimFor(sim, 0.05)
    sim.apply({ kind: 'transfer', member: next })
    runSimFor(sim, 0.1)
    // The proposal reaches the old leader before it learns of the removal.
    sim.apply({ kind: 'latency', from: next, to: old, micros: 800_000 })
    expect(change(sim, { verb: 'member-remove', id: idOf(sim, gone) })).toContain('removed from cluster')
    runSimFor(sim, 3)
    expect(traceEventsOfKind(sim, 'stopped').map(({ member }) => member)).toEqual([gone])
  })

  it('can be the leader, and the others then elect a new one', () => {
    const sim = settledCluster()
    const old = leaderOf(sim).name
    expect(change(sim, { verb: 'member-remove', id: idOf(sim, old) })).toContain('removed from cluster')
    runSimUntil(sim, () => sim.leader() !== null && leaderOf(sim).name !== old)
    expect(putAndWait(sim, leaderOf(sim).name, 'a', '1').status).toBe('ok')
  })
})

it('with two voters, the remaining one needs the removed one’s vote if it missed the commit (fuzz seed 821)', () => {
  const sim = settledCluster(2, { strictReconfigCheck: false })
  const gone = leaderOf(sim).name
  const [left = ''] = followerNames(sim)
  const request: MembershipRequest = { verb: 'member-remove', id: idOf(sim, gone) }
  sim.apply({ kind: 'client', client: 'c1', request, to: [gone] })
  runSimUntil(sim, () => traceEventsOfKind(sim, 'configured').length > 0)
  sim.apply({ kind: 'partition', groups: [[gone], [left]] })
  runSimFor(sim, 8)
  expect([sim.member(gone).status, sim.leader()]).toEqual(['down', null])
  sim.apply({ kind: 'heal' })
  runSimUntil(
    sim,
    () => {
      if (sim.member(gone).status === 'down') sim.apply({ kind: 'restart', member: gone })
      return sim.leader()?.name === left
    },
    30,
  )
  runSimFor(sim, 2)
  expect(sim.member(left).server?.node.status().voters).toEqual([sim.member(left).id])
  expect(putAndWait(sim, left, 'a', '1').status).toBe('ok')
})

it('the last voter can never be removed, where etcd would panic', () => {
  const sim = settledCluster(1, { strictReconfigCheck: false })
  const remove = (): string => change(sim, { verb: 'member-remove', id: idOf(sim, 'n1') }, 'n1')
  expect(remove()).toBe('error: Error: etcdserver: removed all voters')
  expect(change(sim, ADD_LEARNER)).toContain('added')
  expect(remove()).toBe('error: Error: etcdserver: removed all voters')
  expect(putAndWait(sim, 'n1', 'a', '1').status).toBe('ok')
})

describe('three voters with one down', () => {
  it('removing it and then adding a replacement keeps the cluster writable throughout', () => {
    const sim = settledCluster()
    const dead = firstFollower(sim)
    const writes = (): string => putAndWait(sim, leaderOf(sim).name, 'a', '1').status
    sim.apply({ kind: 'crash', member: dead })
    expect(writes()).toBe('ok')
    expect(change(sim, { verb: 'member-remove', id: idOf(sim, dead) })).toContain('removed')
    expect(writes()).toBe('ok')
    expect(change(sim, ADD_N4)).toContain('added')
    expect(writes()).toBe('ok')
    sim.apply({ kind: 'start', member: 'n4' })
    runSimFor(sim, 2)
    expect(writes()).toBe('ok')
    const { voters } = leaderOf(sim).server?.node.status() ?? { voters: [] }
    expect(voters.length).toBe(3)
    expect(sim.member('n4').server?.applied).toBe(leaderOf(sim).server?.applied)
  })

  it('adding a member first is rejected, and so is removing a healthy one', () => {
    const sim = settledCluster()
    const dead = firstFollower(sim)
    sim.apply({ kind: 'crash', member: dead })
    expect(change(sim, ADD_N4)).toBe('error: Error: etcdserver: unhealthy cluster')
    expect(traceEventsOfKind(sim, 'member-change-rejected')).toMatchObject([
      {
        member: leaderOf(sim).name,
        subject: 'n4',
        reason: 'unhealthy',
        index: 0,
        voters: 3,
        started: 3,
        needs: 3,
        missing: [dead],
      },
    ])
    expect(change(sim, ADD_LEARNER)).toBe('error: Error: etcdserver: unhealthy cluster')
    const healthy = followerNames(sim).find((name) => name !== dead) ?? ''
    expect(change(sim, { verb: 'member-remove', id: idOf(sim, healthy) })).toBe(
      'error: Error: etcdserver: unhealthy cluster',
    )
  })

  it('with the strict check off, adding a member loses the quorum', () => {
    const sim = settledCluster(3, { strictReconfigCheck: false })
    sim.apply({ kind: 'crash', member: firstFollower(sim) })
    const { name } = leaderOf(sim)
    // The old quorum commits the addition. After that, three of four are needed and only two are running.
    expect(change(sim, ADD_N4)).toContain('added')
    expect(putAndWait(sim, name, 'a', '1').status).toBe('timeout')
  })
})

describe('a member re-added under the same name', () => {
  const again = {
    verb: 'member-add',
    name: 'n3',
    peerURLs: ['http://127.0.0.1:32380'],
    learner: false,
  } as const

  /** Returns a cluster from which n3 was removed. Its data dir still exists. */
  function without3(changes: Partial<ClusterConfig> = {}): Simulation {
    const sim = settledCluster(3, changes)
    expect(change(sim, { verb: 'member-remove', id: idOf(sim, 'n3') }, 'n1')).toContain('removed')
    expect(inputErrorMessage(sim, { kind: 'client', client: 'c1', request: again, to: ['n1'] })).toBe(
      'n3 was removed but is still running',
    )
    runSimFor(sim, 6)
    return sim
  }

  it('gets a new ID, starts on an empty data dir and catches up', () => {
    const sim = without3()
    const old = idOf(sim, 'n3')
    putAndWait(sim, 'n1', 'a', '1')
    expect(change(sim, again, leaderOf(sim).name)).toContain('added')
    expect(idOf(sim, 'n3')).not.toBe(old)
    expect([sim.member('n3').membershipStatus, sim.member('n3').unstarted]).toEqual(['voter', true])
    sim.apply({ kind: 'wipe', member: 'n3' })
    sim.apply({ kind: 'start', member: 'n3' })
    runSimUntil(sim, () => sim.member('n3').server?.applied === leaderOf(sim).server?.applied)
    expect(getAndWait(sim, 'n3', 'a', true).value).toBe('1')
    expect(sim.members.length).toBe(3)
  })

  it('exits on the old data dir, whose WAL belongs to the removed ID', () => {
    const sim = without3()
    expect(change(sim, again, leaderOf(sim).name)).toContain('added')
    sim.apply({ kind: 'start', member: 'n3' })
    expect(traceEventsOfKind(sim, 'stopped').at(-1)).toMatchObject({
      member: 'n3',
      why: 'fatal',
      text: 'the member has been permanently removed from the cluster',
    })
  })

  it('if wiped but not re-added, boots under the removed ID, is rejected and stops', () => {
    const sim = without3(ETCD_3_4)
    sim.apply({ kind: 'wipe', member: 'n3' })
    sim.apply({ kind: 'restart', member: 'n3' })
    runSimUntil(sim, () => sim.member('n3').status === 'down')
    expect(traceEventsOfKind(sim, 'stopped').at(-1)).toMatchObject({ member: 'n3', why: 'removed' })
    const lines = traceEventsOfKind(sim, 'log-line').filter(({ member }) => member === 'n3')
    expect(lines.map(({ text }) => text)).toEqual(
      expect.arrayContaining([
        expect.stringMatching(/^rafthttp: failed to dial .* \(the member has been permanently removed/),
        'etcdserver: the member has been permanently removed from the cluster',
      ]),
    )
  })

  it('can be re-added any number of times, because removed members do not count toward the limit', () => {
    const sim = createTestCluster(1)
    runUntilLeader(sim)
    for (let i = 0; i < 18; i++) {
      runSimFor(sim, 1)
      const learner = { ...ADD_N4, name: 'x', learner: true }
      expect(change(sim, learner, 'n1')).toContain('added')
      expect(change(sim, { verb: 'member-remove', id: idOf(sim, 'x') }, 'n1')).toContain('removed')
    }
  })
})

describe('a promotion sent to a member without a leader', () => {
  it('is retried every election timeout and succeeds once there is a leader', () => {
    const sim = settledCluster()
    change(sim, ADD_LEARNER)
    sim.apply({ kind: 'start', member: 'n4' })
    runSimFor(sim, 2)
    const old = leaderOf(sim).name
    const asked = firstFollower(sim)
    sim.apply({ kind: 'crash', member: old })
    runSimUntil(sim, () => sim.member(asked).server?.lead === ID_NONE)
    const promote = { verb: 'member-promote', id: idOf(sim, 'n4') } as const
    const { status, text } = sendRequestAndWait(sim, asked, promote)
    expect(`${status}: ${text}`).toContain('promoted in cluster')
  })
})

describe('a member’s peer URLs', () => {
  it('are where snapshots are sent, so a member whose URLs changed gets none until it restarts', () => {
    const sim = createTestCluster(3, 1, { ...ETCD_3_4, snapshotCount: 20, snapshotCatchUpEntries: 5 })
    runUntilLeader(sim)
    runSimFor(sim, 6)
    const far = firstFollower(sim)
    const moved = { verb: 'member-update', id: idOf(sim, far), peerURLs: ['http://10.9.9.9:2380'] } as const
    sim.apply({
      kind: 'partition',
      groups: [[far], sim.members.map(({ name }) => name).filter((n) => n !== far)],
    })
    runSimFor(sim, 3)
    expect(change(sim, moved)).toContain('updated')
    for (let i = 0; i < 60; i++) putAndWait(sim, leaderOf(sim).name, 'a', String(i))
    sim.apply({ kind: 'heal' })
    runSimFor(sim, 6)
    expect(traceEventsOfKind(sim, 'snapshot-sent').length).toBeGreaterThan(0)
    expect(traceEventsOfKind(sim, 'snapshot-received')).toEqual([])
    expect(traceEventsOfKind(sim, 'log-line').map(({ text }) => text)).toContainEqual(
      expect.stringMatching(
        /^rafthttp: database snapshot \[index: \d+, to: [0-9a-f]+\] failed to be sent out/,
      ),
    )
    // After a restart it listens on the updated URL.
    sim.apply({ kind: 'stop', member: far })
    sim.apply({ kind: 'restart', member: far })
    runSimUntil(sim, () => sim.member(far).server?.applied === leaderOf(sim).server?.applied)
    expect(traceEventsOfKind(sim, 'snapshot-received').length).toBe(1)
  })
})

describe('a leadership transfer', () => {
  it('to an unresponsive member is aborted after an election timeout, and writes resume', () => {
    const sim = settledCluster()
    const [to = '', other = ''] = followerNames(sim)
    const { name } = leaderOf(sim)
    sim.apply({ kind: 'pause', member: to })
    putAndWait(sim, name, 'a', '1')
    sim.apply({ kind: 'transfer', member: to })
    expect(sim.member(name).server?.node.status().leadTransferee).toBe(sim.member(to).id)
    expect(putAndWait(sim, name, 'a', '2').text).toContain('raft proposal dropped')
    runSimUntil(sim, () => traceEventsOfKind(sim, 'transfer').length === 2, 3)
    expect(traceEventsOfKind(sim, 'transfer')).toMatchObject([
      { member: name, to, stage: 'begun' },
      { member: name, to, stage: 'aborted' },
    ])
    expect([leaderOf(sim).name, putAndWait(sim, other, 'a', '3').status]).toEqual([name, 'ok'])
  })
})

it('each server logs its lifecycle with etcd’s messages', () => {
  const sim = settledCluster(3, ETCD_3_4)
  const gone = firstFollower(sim)
  const { name } = leaderOf(sim)
  sim.apply({ kind: 'crash', member: gone })
  runSimFor(sim, 1)
  change(sim, ADD_N4)
  change(sim, { verb: 'member-remove', id: idOf(sim, gone) })
  sim.apply({ kind: 'restart', member: gone })
  runSimFor(sim, 5)
  const linesOf = (member: Name): readonly string[] =>
    traceEventsOfKind(sim, 'log-line')
      .filter((event) => event.member === member)
      .map(({ level, text }) => `${level} ${text}`)
  const self = idOf(sim, name)
  const cluster = /in cluster ([0-9a-f]+)$/.exec(linesOf(name)[0] ?? '')?.[1] ?? ''
  expect(linesOf(name)).toEqual(
    expect.arrayContaining([
      `INFO etcdserver: starting member ${self} in cluster ${cluster}`,
      `INFO ${self} became leader at term 2`,
      `INFO raft.node: ${self} elected leader ${self} at term 2`,
      `INFO etcdserver: published {Name:${name} ClientURLs:[${sim.member(name).identity.clientURLs.join(' ')}]} to cluster ${cluster}`,
      'INFO etcdserver/membership: set the initial cluster version to 3.4',
      `INFO rafthttp: starting peer ${idOf(sim, gone)}...`,
      `INFO rafthttp: added peer ${idOf(sim, gone)}`,
      `INFO rafthttp: peer ${idOf(sim, gone)} became active`,
      `INFO rafthttp: established a TCP streaming connection with peer ${idOf(sim, gone)} (stream Message reader)`,
      `WARN rafthttp: lost the TCP streaming connection with peer ${idOf(sim, gone)} (stream Message reader)`,
      `INFO rafthttp: removed peer ${idOf(sim, gone)}`,
      `WARN rafthttp: rejected the stream from peer ${idOf(sim, gone)} since it was removed`,
      `INFO rafthttp: peer ${idOf(sim, gone)} became inactive (message send to peer failed)`,
      `INFO etcdserver/membership: removed member ${idOf(sim, gone)} from cluster ${cluster}`,
    ]),
  )
  expect(linesOf(name).find((line) => line.startsWith('WARN etcdserver'))).toMatch(
    /^WARN etcdserver: not healthy for reconfigure, rejecting member add \{ID:[0-9a-f]+ RaftAttributes:\{PeerURLs:\[http:\/\/127\.0\.0\.1:42380\] IsLearner:false\} Attributes:\{Name: ClientURLs:\[\]\}\}$/,
  )
  const removedLines = linesOf(gone)
  expect(removedLines.some((line) => line.includes(`restarting member ${idOf(sim, gone)} in cluster`))).toBe(
    true,
  )
  const end = removedLines.indexOf(
    'ERROR etcdserver: the member has been permanently removed from the cluster',
  )
  expect(removedLines[end + 1]).toBe('INFO etcdserver: the data-dir used by this member must be removed.')
})

it('a leader transfers leadership to the named member', () => {
  const sim = settledCluster()
  const next = firstFollower(sim)
  sim.apply({ kind: 'transfer', member: next })
  runSimUntil(sim, () => sim.leader()?.name === next, 2)
  expect(putAndWait(sim, next, 'a', '1').status).toBe('ok')
})

it('adding and removing members violates no invariant, and a clone runs identically', () => {
  const sim = createTestCluster(3)
  const client = (at: number, request: MembershipRequest): RecordedInput => ({
    pos: posAtEndOfInstant(at * 1_000_000),
    input: { kind: 'client', client: 'c1', request, to: ['n1', 'n2', 'n3'] },
  })
  const changes: readonly RecordedInput[] = [
    client(8, ADD_N4),
    { pos: posAtEndOfInstant(9_000_000), input: { kind: 'start', member: 'n4' } },
    client(15, { verb: 'member-remove', id: idOf(sim, 'n1') }),
    client(24, { verb: 'member-remove', id: idOf(sim, 'n2') }),
  ]
  const copy = sim.clone()
  expect(runWithCheckers(sim, 30_000_000, changes)).toEqual([])
  runWithCheckers(copy, 30_000_000, changes)
  expect(traceEventsOfKind(sim, 'configured').map(({ voters }) => voters)).toEqual([4, 3, 2])
  expect(traceEventsOfKind(sim, 'configured').map(({ before }) => before?.voters)).toEqual([3, 4, 3])
  expect(leaderOf(sim).server?.node.status().voters).toEqual(
    [sim.member('n3').id, sim.member('n4').id].sort(),
  )
  expect(copy.hash()).toBe(sim.hash())
  expect(deepSnapshotObject(copy)).toEqual(deepSnapshotObject(sim))
})

it('a paused process keeps its connections but accepts no new ones', () => {
  const sim = settledCluster(3, { release: '3.5.36' })
  const act = (kind: 'crash' | 'restart' | 'pause' | 'resume', member: Name): void => {
    sim.apply({ kind, member })
    runSimFor(sim, 6)
  }
  act('crash', 'n1')
  act('pause', 'n3')
  act('restart', 'n1')
  expect(sim.connectedSince('n1', 'n3')).toBe(null)
  expect(sim.connectedSince('n2', 'n3')).not.toBe(null)
  const resumed = sim.pos.at
  act('resume', 'n3')
  expect(sim.connectedSince('n1', 'n3')).toBe(resumed)
})

it.each(['3.4.23', '3.5.37'] as const)(
  'on %s, peers disconnect from a paused process after five seconds',
  (release) => {
    const sim = settledCluster(3, { release })
    sim.apply({ kind: 'pause', member: 'n3' })
    runSimFor(sim, 4)
    expect(sim.connectedSince('n2', 'n3')).not.toBe(null)
    runSimFor(sim, 2)
    expect(sim.connectedSince('n2', 'n3')).toBe(null)
    sim.apply({ kind: 'resume', member: 'n3' })
    expect(sim.connectedSince('n2', 'n3')).toBe(sim.pos.at)
  },
)
