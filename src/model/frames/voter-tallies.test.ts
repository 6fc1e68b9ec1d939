import { expect, test } from 'vitest'

import { createVoterSet } from './voter-sets.ts'
import { countPips, countQuorum, voteStateOf } from './voter-tallies.ts'

test('each half of a joint configuration is counted on its own, and a non-voter in neither', () => {
  const votes = [
    { voter: 'n1', granted: true },
    { voter: 'n2', granted: true },
    { voter: 'n4', granted: false },
    { voter: 'n9', granted: true },
  ]
  const halves = [createVoterSet(['n1', 'n2', 'n3']), createVoterSet(['n1', 'n4', 'n5', 'n6'])] as const
  const counts = countQuorum(halves, (voter) => voteStateOf(voter, votes))
  expect(counts.map((count) => [countPips(count), countPips(count, 'down'), count.quorum])).toEqual([
    [2, 0, 2],
    [1, 1, 3],
  ])
})
