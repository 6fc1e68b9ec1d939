import { expect, test } from 'vitest'

import { createStaticSession, renderTexts } from '../../../../tests/support/static-session.tsx'
import { createHealthyTestWorld } from '../../../../tests/support/worlds.ts'
import { ClusterSummary } from './ClusterSummary.tsx'

const MINORITY = [
  ['n1', 'n2'],
  ['n3', 'n4', 'n5'],
]
const JOINT = { incoming: ['n1', 'n2', 'n3'], outgoing: ['n1', 'n2'], outgoingQuorum: 2 }

test.each([
  ['term 4 | leader n2 | 5 voters, quorum 3, can lose 2 | 7 invariants | revision 6', null, {}],
  ['term 5 | leader n2 of term 4 |', null, { term: 5 }],
  ['no leader', null, { leader: null }],
  ['leader n2, without a majority | 5 voters, quorum 3, can lose 0', MINORITY, {}],
  ['5 voters, quorum 3, no majority', [['n1', 'n2'], ['n3', 'n4'], ['n5']], {}],
  ['joint: majority of 3 and of 2', null, { joint: JOINT }],
  ['not checked', null, { checkers: null }],
])('the summary says "%s"', (text, groups, changes) => {
  const world = createHealthyTestWorld(5, groups)
  const session = createStaticSession({ ...world, cluster: { ...world.cluster, ...changes } })
  expect(renderTexts(<ClusterSummary />, session).join(' | ')).toContain(text)
})
