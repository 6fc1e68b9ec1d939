import { expect, test } from 'vitest'

import { createVoterSet } from '../../../../model/frames/voter-sets.ts'
import type { MemberView } from '../../../../model/frames/world.ts'
import {
  createHealthyTestWorld,
  createTestMemberView,
  createTestWorld,
} from '../../../../../tests/support/worlds.ts'
import { countQuorumNotes, summarizeQuorum } from './quorum-summary.ts'

const member = (name: string, voters: string, changes: Partial<MemberView> = {}) =>
  createTestMemberView(name, { voterSets: [createVoterSet(voters.split(' '))], ...changes })

test.each([
  [
    'a paused voter is not up',
    [member('n1', 'n1 n2', { status: 'paused' }), member('n2', 'n2 n1')],
    1,
    2,
    null,
  ],
  ['the leader’s list counts', [member('n1', 'n1 n2', { applied: 20 }), member('n2', 'n2')], 1, 1, 'n2'],
  [
    'without a leader, the newest list counts',
    [member('n1', 'n1'), member('n3', 'n1 n3', { applied: 20 })],
    2,
    2,
    'n3',
  ],
  [
    'a live member’s list comes first',
    [member('n1', 'n1', { applied: 20, status: 'down' }), member('n3', 'n1 n3')],
    1,
    2,
    'n3',
  ],
])('%s', (_, members, up, voters, countedBy) => {
  expect(summarizeQuorum(createTestWorld(members))).toMatchObject({ sets: [{ up, voters }], countedBy })
})

test('a partition adds a note with the size of its largest side', () => {
  const split = createHealthyTestWorld(3, [['n1'], ['n2', 'n3']])
  expect(summarizeQuorum(split)).toMatchObject({ sets: [{ up: 3, quorum: 2 }], connected: 2 })
  expect([createHealthyTestWorld(3), split].map(countQuorumNotes)).toEqual([0, 1])
})
