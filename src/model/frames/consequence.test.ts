import { expect, test } from 'vitest'

import { createHealthyTestWorld } from '../../../tests/support/worlds.ts'
import { findConsequence } from './consequence.ts'

const healthy = createHealthyTestWorld(3)
/** The leader, n2, is cut off. */
const split = { ...healthy, links: { ...healthy.links, groups: [['n1', 'n3'], ['n2']] } }

test('restoring a link across a partition reconnects nothing', () => {
  const event = { id: 1, at: 0, seq: 0, cause: -1, kind: 'link-restored', from: 'n1', to: 'n2' } as const
  expect(findConsequence({ ...event, stillPartitioned: true }, split)).toBeNull()
})
