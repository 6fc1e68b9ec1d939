import { describe, expect, it } from 'vitest'
import { deepSnapshotObject } from '../../../tests/support/state-snapshot.ts'

import { majorityVoteResult } from '../../etcd/raft/quorum/majority.ts'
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
  runWithCheckers,
} from '../../../tests/support/runs.ts'
import { posAtEndOfInstant } from '../../model/position.ts'
import { MINOR_VERSIONS, resolveRelease, type ReleaseName } from '../../model/releases/releases.ts'
import type { Name } from '../../model/name.ts'
import type { Simulation } from './simulation.ts'
import { inputErrorMessage } from '../script/lab-runner.ts'

function settledCluster(members = 3, release: ReleaseName = '3.4'): Simulation {
  const sim = createTestCluster(members, 1, { release: resolveRelease(release) })
  runUntilLeader(sim)
  runSimFor(sim, 6)
  return sim
}

const votersOf = (sim: Simulation, ids: readonly string[]): readonly Name[] =>
  sim.members.filter(({ id }) => ids.includes(id)).map(({ name }) => name)
const jointVoters = (sim: Simulation): readonly (readonly Name[])[] => {
  const status = leaderOf(sim).server!.node.status()
  return [votersOf(sim, status.voters), votersOf(sim, status.votersOutgoing)]
}

describe('changing several members at once', () => {
  it('goes through a joint configuration that Raft leaves automatically; removed members stop', () => {
    const sim = settledCluster()
    const [gone = '', stays = ''] = followerNames(sim)
    const old = sim.members.map(({ name }) => name)
    sim.apply({ kind: 'reconfigure', voters: [leaderOf(sim).name, stays, 'n4', 'n5'], explicit: false })
    runSimUntil(sim, () => traceEventsOfKind(sim, 'joint').length > 0)
    sim.apply({ kind: 'start', member: 'n4' })
    sim.apply({ kind: 'start', member: 'n5' })
    runSimUntil(sim, () => traceEventsOfKind(sim, 'joint').length > 1)
    const now = [leaderOf(sim).name, stays, 'n4', 'n5'].sort()
    expect(traceEventsOfKind(sim, 'joint')).toMatchObject([
      { stage: 'entered', voters: now, outgoing: old, auto: true },
      { stage: 'left', voters: now, outgoing: [], auto: false },
    ])
    expect(traceEventsOfKind(sim, 'configured').map(({ change, subject }) => [change, subject])).toEqual([
      ['added', 'n4'],
      ['added', 'n5'],
      ['removed', gone],
    ])
    runSimFor(sim, 3)
    expect(sim.member(gone).status).toBe('down')
    expect(putAndWait(sim, stays, 'a', '1').status).toBe('ok')
    expect(sim.member('n5').server?.applied).toBe(leaderOf(sim).server?.applied)
  })

  it.each(MINOR_VERSIONS)('survives members restarting during the change, on etcd %s', (release) => {
    const sim = settledCluster(3, release)
    const [first = '', second = ''] = followerNames(sim)
    const old = leaderOf(sim).name
    sim.apply({ kind: 'reconfigure', voters: [old, first, 'n4'], explicit: true })
    runSimUntil(sim, () => traceEventsOfKind(sim, 'joint').length > 0)
    sim.apply({ kind: 'start', member: 'n4' })
    runSimFor(sim, 2)
    for (const kind of ['crash', 'restart'] as const)
      for (const member of [first, second]) {
        sim.apply({ kind, member })
        runSimFor(sim, 1)
      }
    expect(putAndWait(sim, leaderOf(sim).name, 'a', '1').status).toBe('ok')
    sim.apply({ kind: 'leave-joint' })
    runSimFor(sim, 3)
    sim.apply({ kind: 'crash', member: first })
    sim.apply({ kind: 'restart', member: first })
    runSimFor(sim, 3)
    expect(jointVoters(sim)).toEqual([[old, first, 'n4'].sort(), []])
    expect(sim.member(first).server?.applied).toBe(leaderOf(sim).server?.applied)
  })

  it('stays in an explicit joint configuration until told to leave it, even across an election', () => {
    const sim = settledCluster()
    const [first = '', second = ''] = followerNames(sim)
    const old = leaderOf(sim).name
    sim.apply({ kind: 'reconfigure', voters: [first, second, 'n4'], explicit: true })
    runSimUntil(sim, () => traceEventsOfKind(sim, 'joint').length > 0)
    sim.apply({ kind: 'start', member: 'n4' })
    runSimFor(sim, 3)
    expect(jointVoters(sim)).toEqual([[first, second, 'n4'], [old, first, second].sort()])
    sim.apply({ kind: 'crash', member: old })
    runSimUntil(sim, () => sim.leader() !== null)
    expect(jointVoters(sim)).toEqual([[first, second, 'n4'], [old, first, second].sort()])
    sim.apply({ kind: 'restart', member: old })
    runSimFor(sim, 1)
    sim.apply({ kind: 'leave-joint' })
    runSimUntil(sim, () => traceEventsOfKind(sim, 'joint').length > 1)
    expect(jointVoters(sim)).toEqual([[first, second, 'n4'], []])
    runSimFor(sim, 3)
    expect([sim.member(old).membershipStatus, sim.member(old).status]).toEqual(['removed', 'down'])
  })

  it('commits nothing and elects no leader while either configuration lacks a majority', () => {
    const sim = settledCluster(5)
    const lead = leaderOf(sim).name
    const [first = '', second = '', third = ''] = followerNames(sim)
    sim.apply({ kind: 'reconfigure', voters: [lead, first, second], explicit: true })
    runSimUntil(sim, () => traceEventsOfKind(sim, 'joint').length > 0)
    runSimFor(sim, 1)
    expect(putAndWait(sim, lead, 'a', '1').status).toBe('ok')
    // Three of five remain: a majority of the outgoing voters, but only one of the three incoming ones.
    sim.apply({ kind: 'crash', member: first })
    sim.apply({ kind: 'crash', member: second })
    expect(putAndWait(sim, lead, 'a', '2').status).toBe('timeout')
    expect(sim.leader()).toBeNull()
    const status = sim.member(third).server!.node.status()
    const all = new Map(
      status.votersOutgoing.map((id) => [id, ![first, second].includes(sim.memberById(id)?.name ?? '')]),
    )
    expect(majorityVoteResult(status.votersOutgoing, all, 3)).toBe('VoteWon')
    sim.apply({ kind: 'restart', member: first })
    runSimUntil(sim, () => sim.leader() !== null)
    expect(putAndWait(sim, leaderOf(sim).name, 'a', '3').status).toBe('ok')
  })

  it('makes Raft drop an ordinary membership change in the meantime', () => {
    const sim = settledCluster()
    const [first = ''] = followerNames(sim)
    sim.apply({ kind: 'reconfigure', voters: [leaderOf(sim).name, first], explicit: true })
    runSimUntil(sim, () => traceEventsOfKind(sim, 'joint').length > 0)
    const added = sendRequestAndWait(sim, leaderOf(sim).name, {
      verb: 'member-add',
      name: 'n4',
      peerURLs: ['http://127.0.0.1:42380'],
      learner: false,
    })
    expect(added.status).toBe('timeout')
    expect(traceEventsOfKind(sim, 'log-line').map(({ text }) => text)).toContainEqual(
      expect.stringMatching(
        /ignoring conf change .* at config .*&&.*: must transition out of joint config first$/,
      ),
    )
  })

  it('restores the joint configuration on a restarted member, from its log or from a snapshot', () => {
    const sim = createTestCluster(3, 1, { snapshotCount: 20, snapshotCatchUpEntries: 5 })
    runUntilLeader(sim)
    runSimFor(sim, 6)
    const [first = '', second = ''] = followerNames(sim)
    sim.apply({ kind: 'reconfigure', voters: [leaderOf(sim).name, first, 'n4'], explicit: true })
    runSimUntil(sim, () => traceEventsOfKind(sim, 'joint').length > 0)
    sim.apply({ kind: 'start', member: 'n4' })
    runSimFor(sim, 2)
    const before = jointVoters(sim)
    for (const name of [second, first]) {
      sim.apply({ kind: 'crash', member: name })
      for (let i = 0; i < 30; i++) putAndWait(sim, leaderOf(sim).name, 'a', String(i))
      sim.apply({ kind: 'restart', member: name })
      runSimFor(sim, 3)
      const status = sim.member(name).server!.node.status()
      expect([votersOf(sim, status.voters), votersOf(sim, status.votersOutgoing)]).toEqual(before)
    }
  })

  it('is rejected without a leader, in a joint configuration, and for an unchanged or invalid voter list', () => {
    const sim = createTestCluster(3)
    expect(inputErrorMessage(sim, { kind: 'reconfigure', voters: ['n1'], explicit: false })).toBe(
      'there is no leader',
    )
    runUntilLeader(sim)
    runSimFor(sim, 6)
    const names = sim.members.map(({ name }) => name)
    const errorFor = (voters: readonly Name[]): string | null =>
      inputErrorMessage(sim, { kind: 'reconfigure', voters, explicit: true })
    expect(errorFor(names)).toBe('these are already the voters')
    expect(errorFor([])).toBe('at least one voter is required')
    expect(errorFor(['n1', 'n1'])).toBe('a voter is listed twice')
    expect(errorFor(['n1', 'c7'])).toBe('"c7" is not a valid member name')
    expect(inputErrorMessage(sim, { kind: 'leave-joint' })).toBe('the configuration is not joint')
    sim.apply({ kind: 'reconfigure', voters: [leaderOf(sim).name], explicit: true })
    runSimUntil(sim, () => traceEventsOfKind(sim, 'joint').length > 0)
    expect(errorFor(['n1', 'n2'])).toBe('the configuration is already joint')
  })

  it('violates no invariant, and a clone runs identically', () => {
    const sim = createTestCluster(3)
    const inputs = [
      {
        pos: posAtEndOfInstant(8_000_000),
        input: { kind: 'reconfigure', voters: ['n1', 'n4', 'n5'], explicit: true },
      },
      { pos: posAtEndOfInstant(9_000_000), input: { kind: 'start', member: 'n4' } },
      { pos: posAtEndOfInstant(9_000_000), input: { kind: 'start', member: 'n5' } },
      { pos: posAtEndOfInstant(12_000_000), input: { kind: 'leave-joint' } },
    ] as const
    const copy = sim.clone()
    expect(runWithCheckers(sim, 20_000_000, inputs)).toEqual([])
    runWithCheckers(copy, 20_000_000, inputs)
    expect(traceEventsOfKind(sim, 'joint').map(({ stage }) => stage)).toEqual(['entered', 'left'])
    expect(copy.hash()).toBe(sim.hash())
    expect(deepSnapshotObject(copy)).toEqual(deepSnapshotObject(sim))
  })
})
