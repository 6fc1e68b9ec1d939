import { expect, test } from 'vitest'

import type { MemberView } from '../../../model/frames/world.ts'
import { findExerciseDeadEnd } from './dead-end.ts'

const GOALS = ['nobody has entry 2 of term 2', 'term = 3']
const BALLOTS = { pre: false, term: 3, quorum: 2, voters: ['a', 'b', 'c'], outgoing: [] }
const LOG = { firstIndex: 1, last: { index: 2, term: 2 }, runs: [{ index: 1, term: 2 }] }
const votes = [
  { voter: 'a', granted: true },
  { voter: 'b', granted: false },
]
const CANDIDATE = { vote: 'a', ballots: { ...BALLOTS, votes } }

test.each<[string, Partial<MemberView>, Partial<MemberView>, unknown]>([
  ['a leads with the entry', { role: 'leader' }, {}, { why: 'keeps-entry', member: 'a', index: 2 }],
  ['a leads without it', { role: 'leader', last: { index: 1, term: 2 } }, {}, null],
  ['c can still give a its majority', CANDIDATE, {}, null],
  ['the vote that a needs is down', CANDIDATE, { status: 'down' }, { why: 'lost', member: 'a', term: 3 }],
  ['c can still campaign for the term', { vote: 'a' }, { term: 2 }, null],
  ['a has moved on to a later term', { term: 4 }, {}, { why: 'term-over', term: 3 }],
])('reports a dead end only if the goal is out of reach: %s', (_, a, c, expected) => {
  expect(findExerciseDeadEnd(GOALS, buildMembers(a, c), 1)).toEqual(expected)
})

test.each<[string, Partial<MemberView>, Partial<MemberView>, number, unknown]>([
  ['nobody has campaigned', {}, {}, 0, null],
  ['c can still give a its majority', CANDIDATE, { term: 2 }, 1, null],
  [
    'a has lost, though c is in an earlier term',
    { vote: 'a' },
    { term: 2 },
    1,
    { why: 'lost', member: 'a', term: 3 },
  ],
  [
    'a leads with the entry',
    { role: 'leader', vote: 'a' },
    {},
    1,
    { why: 'keeps-entry', member: 'a', index: 2 },
  ],
  ['c campaigns too', CANDIDATE, { vote: 'c' }, 2, { why: 'second-election' }],
])('a goal that allows one election: %s', (_, a, c, campaigns, expected) => {
  const goals = ['entry 2 of term 2 is overwritten', 'elections so far = 1']
  expect(findExerciseDeadEnd(goals, buildMembers(a, c), campaigns)).toEqual(expected)
})

function buildMembers(a: Partial<MemberView>, c: Partial<MemberView>): readonly MemberView[] {
  const base = { status: 'running', role: 'follower', term: 3, vote: null, lead: null, ballots: null, ...LOG }
  return Object.entries({ a, b: {}, c }).map(
    ([name, own]) => ({ ...base, name, ...own }) as unknown as MemberView,
  )
}
