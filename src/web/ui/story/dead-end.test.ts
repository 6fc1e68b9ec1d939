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
  const base = { status: 'running', role: 'follower', term: 3, vote: null, lead: null, ballots: null, ...LOG }
  const members = Object.entries({ a, b: {}, c }).map(
    ([name, own]) => ({ ...base, name, ...own }) as unknown as MemberView,
  )
  expect(findExerciseDeadEnd(GOALS, members)).toEqual(expected)
})
