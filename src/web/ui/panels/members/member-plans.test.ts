import { expect, it } from 'vitest'

import type { ClusterView, StandingView } from '../../../../model/protocol/view/world.ts'
import { memberPlans, nextMember } from './member-plans.ts'
import { factsOf } from '../../../../model/releases/releases.ts'

const voter = (name: string, connectedSince: number | null): StandingView => ({
  name,
  standing: 'voter',
  unstarted: false,
  release: '3.7.4',
  peerURLs: [],
  connectedSince,
  countsAfter: connectedSince === null ? null : connectedSince + 5_000_000,
})

function clusterOf(standings: readonly StandingView[]): ClusterView {
  return {
    leader: 'n1',
    leaderHasQuorum: true,
    term: 2,
    revision: 1,
    voters: standings.length,
    quorum: 2,
    running: 2,
    checkers: 12,
    committed: { last: 0, runs: [], lost: [] },
    joint: null,
    asked: 'n1',
    standings,
    version: null,
    mixed: null,
  }
}

const ALL = ['n1', 'n2', 'n3']

it('with one of three dead an addition first is refused for it, and its removal first is not', () => {
  const cluster = clusterOf([voter('n1', 0), voter('n2', 1_000_000), voter('n3', null)])
  const plans = memberPlans(cluster, (name) => name !== 'n3', ['n1', 'n2'], 9_000_000, true, factsOf('3.4'))
  expect(plans.map(({ kind, up, needed, refused }) => [kind, up, needed, refused])).toEqual([
    ['now', 2, 2, false],
    ['add', 2, 3, true],
    ['remove', 2, 2, false],
  ])
  expect(plans[1]?.away).toEqual(['n3'])
})

it('a connection counts only after five seconds', () => {
  const cluster = clusterOf([voter('n1', 0), voter('n2', 1_000_000), voter('n3', 4_500_000)])
  expect(memberPlans(cluster, () => true, ALL, 9_000_000, true, factsOf('3.4'))[1]).toMatchObject({
    refused: true,
    young: ['n3'],
    countsFrom: 9_600_000,
  })
  const young = clusterOf([voter('n1', null), voter('n2', 0), voter('n3', 0)])
  expect(memberPlans(young, () => true, ALL, 4_000_000, true, factsOf('3.4'))[1]?.young).toEqual(['n2', 'n3'])
  expect(memberPlans(cluster, () => true, ALL, 9_600_000, true, factsOf('3.4'))[1]).toMatchObject({
    refused: false,
    young: [],
  })
  // Whoever is not connected at all may stay away: then there is no moment to wait for.
  const away = clusterOf([voter('n1', 0), voter('n2', 4_500_000), voter('n3', null)])
  expect(memberPlans(away, () => true, ALL, 9_000_000, true, factsOf('3.4'))[1]).toMatchObject({
    refused: true,
    countsFrom: null,
  })
})

it('without the strict check an addition is not refused, and takes the quorum', () => {
  const cluster = clusterOf([voter('n1', 0), voter('n2', 0), voter('n3', null)])
  const plan = memberPlans(
    cluster,
    (name) => name !== 'n3',
    ['n1', 'n2'],
    9_000_000,
    false,
    factsOf('3.4'),
  )[1]
  expect(plan).toMatchObject({ kind: 'add', up: 2, needed: 3, refused: false, stuck: false })
})

it('once the quorum is lost no change can be committed, allowed or not', () => {
  const cluster = clusterOf([voter('n1', 0), voter('n2', null), voter('n3', null)])
  const plans = memberPlans(cluster, (name) => name === 'n1', ['n1'], 9_000_000, false, factsOf('3.4'))
  expect(plans.map(({ kind, refused, stuck }) => [kind, refused, stuck])).toEqual([
    ['now', false, false],
    ['add', false, true],
    ['remove', false, true],
  ])
})

it('the next name is one that nobody bore', () => {
  expect(nextMember(clusterOf([voter('n1', 0), voter('n3', 0)])).name).toBe('n4')
})

it('who is not connected is told apart from who has been for too short a time', () => {
  const cluster = clusterOf([voter('n1', null), voter('n2', 8_000_000), voter('n3', null)])
  const plan = memberPlans(cluster, () => true, ['n1', 'n2'], 9_000_000, true, factsOf('3.4'))[1]
  expect(plan).toMatchObject({ up: 2, refused: true, away: ['n3'], young: ['n2'] })
})
