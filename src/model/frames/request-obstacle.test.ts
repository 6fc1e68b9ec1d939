import { expect, test } from 'vitest'

import { createHealthyTestWorld } from '../../../tests/support/worlds.ts'
import { findRequestObstacle } from './request-obstacle.ts'
import type { ClientRequestView } from './world.ts'

/** The leader is n2. */
const healthy = createHealthyTestWorld(3)

test.each([
  ['n2', null, undefined],
  ['n2', [['n1', 'n3'], ['n2']], 'no-majority'],
  ['n1', [['n1', 'n3'], ['n2']], 'no-leader'],
  ['n1', [['n1'], ['n2', 'n3']], 'no-majority'],
  ['n3', [['n1'], ['n2', 'n3']], undefined],
])('a write to %s with the partition %j has the obstacle %s', (to, groups, kind) => {
  const write = { to, state: 'waiting', what: { verb: 'put', key: 'a', value: '1' } } as ClientRequestView
  expect(findRequestObstacle(write, { ...healthy, links: { ...healthy.links, groups } })?.kind).toBe(kind)
})

test('a read waits for a leader that has no entry of its own term', () => {
  const read = { to: 'n1', state: 'waiting', what: { verb: 'get', serializable: false } } as ClientRequestView
  const findAfter = (elections: number) => {
    const members = healthy.members.map((one) => ({ ...one, term: one.last.term + elections }))
    return findRequestObstacle(read, { ...healthy, members })
  }
  expect(findAfter(0)).toBeNull()
  expect(findAfter(1)).toEqual({
    kind: 'read-deferred',
    member: 'n1',
    peer: 'n2',
  })
})

test('a write that a leader has appended did not lack one', () => {
  const write = {
    to: 'n1',
    state: 'waiting',
    what: { verb: 'put' },
    status: { kind: 'appended', entry: { index: 99, term: 4 }, isCommitted: false },
  } as ClientRequestView
  const links = { ...healthy.links, groups: [['n1', 'n3'], ['n2']] }
  expect(findRequestObstacle(write, { ...healthy, links })?.kind).toBe('leader-changed')
})

test.each([
  ['n2', undefined],
  ['n1', undefined],
  ['n3', 'no-majority'],
])('a lease request to %s needs the leader, but no majority', (to, kind) => {
  const world = createHealthyTestWorld(5)
  const request = { to, state: 'waiting', what: { verb: 'lease-timetolive' } } as ClientRequestView
  const links = { ...world.links, groups: [['n1', 'n2'], ['n3'], ['n4', 'n5']] }
  expect(findRequestObstacle(request, { ...world, links })?.kind).toBe(kind)
})

test.each([
  ['user-list', true, 'proposal-lost'],
  ['authenticate', true, 'proposal-lost'],
  ['authenticate', false, 'read-index-lost'],
])('a dropped message of %s (a proposal: %s) is reported as %s', (verb, isProposal, kind) => {
  const status = { kind: 'dropped', isProposal }
  const request = { to: 'n1', state: 'waiting', what: { verb }, status } as ClientRequestView
  const members = healthy.members.map((one) => ({ ...one, term: one.last.term }))
  expect(findRequestObstacle(request, { ...healthy, members })?.kind).toBe(kind)
})
