import { expect, test } from 'vitest'

import { createHealthyTestWorld } from '../../../tests/support/worlds.ts'
import { findConsequence, isWriteStuck } from './consequence.ts'

const healthy = createHealthyTestWorld(3)
/** The leader, n2, is cut off. */
const split = { ...healthy, links: { ...healthy.links, groups: [['n1', 'n3'], ['n2']] } }

test('a write is stuck at a leader that is cut off, but not on the side of the majority', () => {
  expect([isWriteStuck('n2', healthy), isWriteStuck('n2', split), isWriteStuck('n1', split)]).toEqual([
    false,
    true,
    false,
  ])
})

test('a write is stuck at a member that cannot reach the leader', () => {
  const world = { ...healthy, links: { ...healthy.links, groups: [['n1'], ['n2', 'n3']] } }
  expect([isWriteStuck('n1', world), isWriteStuck('n3', world)]).toEqual([true, false])
})

test('restoring a link across a partition reconnects nothing', () => {
  const event = { id: 1, at: 0, seq: 0, cause: -1, kind: 'link-restored', from: 'n1', to: 'n2' } as const
  expect(findConsequence({ ...event, stillPartitioned: true }, split)).toBeNull()
})
