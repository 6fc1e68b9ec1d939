import { expect, it } from 'vitest'

import type { ClusterView, MembershipView } from '../../../../model/frames/world.ts'
import { previewMemberChanges } from './MemberChangePreviews.tsx'
import { getReleaseBehavior } from '../../../../model/releases/releases.ts'

const voter = (name: string, connectedSince: number | null): MembershipView => ({
  name,
  membership: 'voter',
  unstarted: false,
  peerURLs: [],
  connectedSince,
  countsAfter: connectedSince === null ? null : connectedSince + 5_000_000,
})

function clusterWith(memberships: readonly MembershipView[]): ClusterView {
  return {
    leader: 'n1',
    leaderHasQuorum: true,
    term: 2,
    revision: 1,
    voters: memberships.length,
    quorum: 2,
    running: 2,
    checkers: 12,
    committed: { last: 0, runs: [], lost: [] },
    joint: null,
    contactMember: 'n1',
    memberships,
  }
}

const ALL = ['n1', 'n2', 'n3']

it('with one of three members down, adding first is rejected but removing it first is allowed', () => {
  const cluster = clusterWith([voter('n1', 0), voter('n2', 1_000_000), voter('n3', null)])
  const plans = previewMemberChanges(
    cluster,
    (name) => name !== 'n3',
    ['n1', 'n2'],
    9_000_000,
    true,
    getReleaseBehavior('3.4'),
  )
  expect(plans.map(({ kind, up, needed, rejected }) => [kind, up, needed, rejected])).toEqual([
    ['now', 2, 2, false],
    ['add', 2, 3, true],
    ['remove', 2, 2, false],
  ])
  expect(plans[1]?.disconnected).toEqual(['n3'])
})

it('a connection counts only after five seconds', () => {
  const cluster = clusterWith([voter('n1', 0), voter('n2', 1_000_000), voter('n3', 4_500_000)])
  expect(
    previewMemberChanges(cluster, () => true, ALL, 9_000_000, true, getReleaseBehavior('3.4'))[1],
  ).toMatchObject({
    rejected: true,
    recentlyConnected: ['n3'],
    countsFrom: 9_600_000,
  })
  const young = clusterWith([voter('n1', null), voter('n2', 0), voter('n3', 0)])
  expect(
    previewMemberChanges(young, () => true, ALL, 4_000_000, true, getReleaseBehavior('3.4'))[1]
      ?.recentlyConnected,
  ).toEqual(['n2', 'n3'])
  expect(
    previewMemberChanges(cluster, () => true, ALL, 9_600_000, true, getReleaseBehavior('3.4'))[1],
  ).toMatchObject({
    rejected: false,
    recentlyConnected: [],
  })
  // A disconnected member may never return, so there is no time to wait for.
  const away = clusterWith([voter('n1', 0), voter('n2', 4_500_000), voter('n3', null)])
  expect(
    previewMemberChanges(away, () => true, ALL, 9_000_000, true, getReleaseBehavior('3.4'))[1],
  ).toMatchObject({
    rejected: true,
    countsFrom: null,
  })
})

it('without the strict check, an addition is allowed and loses the quorum', () => {
  const cluster = clusterWith([voter('n1', 0), voter('n2', 0), voter('n3', null)])
  const plan = previewMemberChanges(
    cluster,
    (name) => name !== 'n3',
    ['n1', 'n2'],
    9_000_000,
    false,
    getReleaseBehavior('3.4'),
  )[1]
  expect(plan).toMatchObject({ kind: 'add', up: 2, needed: 3, rejected: false, stuck: false })
})

it('without a quorum, no change can be committed even if it is allowed', () => {
  const cluster = clusterWith([voter('n1', 0), voter('n2', null), voter('n3', null)])
  const plans = previewMemberChanges(
    cluster,
    (name) => name === 'n1',
    ['n1'],
    9_000_000,
    false,
    getReleaseBehavior('3.4'),
  )
  expect(plans.map(({ kind, rejected, stuck }) => [kind, rejected, stuck])).toEqual([
    ['now', false, false],
    ['add', false, true],
    ['remove', false, true],
  ])
})

it('disconnected members are distinguished from recently connected ones', () => {
  const cluster = clusterWith([voter('n1', null), voter('n2', 8_000_000), voter('n3', null)])
  const plan = previewMemberChanges(
    cluster,
    () => true,
    ['n1', 'n2'],
    9_000_000,
    true,
    getReleaseBehavior('3.4'),
  )[1]
  expect(plan).toMatchObject({ up: 2, rejected: true, disconnected: ['n3'], recentlyConnected: ['n2'] })
})
