import { expect, test } from 'vitest'

import { createHealthyTestWorld } from '../../../tests/support/worlds.ts'
import { findBlocker } from './blocker.ts'

/** The leader is n2. */
const healthy = createHealthyTestWorld(3)

test.each([
  ['n2', null, undefined],
  ['n2', [['n1', 'n3'], ['n2']], 'no-majority'],
  ['n1', [['n1', 'n3'], ['n2']], 'no-leader'],
  ['n1', [['n1'], ['n2', 'n3']], 'no-majority'],
  ['n3', [['n1'], ['n2', 'n3']], undefined],
])('a write to %s with the partition %j has the blocker %s', (to, groups, kind) => {
  const member = healthy.members.find(({ name }) => name === to)!
  expect(findBlocker(member, 'write', { ...healthy, links: { ...healthy.links, groups } })?.kind).toBe(kind)
})

test('a write that a leader has appended did not lack one', () => {
  const links = { ...healthy.links, groups: [['n1', 'n3'], ['n2']] }
  expect(findBlocker(healthy.members[0]!, 'commit', { ...healthy, links })?.kind).toBe('leader-changed')
})
