import { expect, test } from 'vitest'

import type { MemberView } from '../../../model/frames/world.ts'
import { createTestMemberView, createTestWorld } from '../../../../tests/support/worlds.ts'
import { selectionCard as texts } from '../../../i18n/en/views.ts'
import { explainMemberKnowledge } from './MemberState.tsx'

const PEER = {
  peer: 'n1',
  state: 'StateReplicate',
  next: 20,
  paused: false,
  inflight: 0,
  recentActive: true,
} as const

/** Explains n1 or n2, in a cluster that n2 leads in term 4 and that has committed entry 19. */
function explain(name: 'n1' | 'n2', n1: Partial<MemberView>, n2: Partial<MemberView> = {}) {
  const members = {
    n1: createTestMemberView('n1', n1),
    n2: createTestMemberView('n2', { role: 'leader', ...n2 }),
  }
  const world = createTestWorld(Object.values(members))
  Object.assign(world.cluster.committed, { last: 19 })
  return explainMemberKnowledge(members[name], world, texts)
}

test.each<[Partial<MemberView>, string[]]>([
  [{}, []],
  [{ status: 'down', unstarted: true }, []],
  [{ status: 'down', applied: 0 }, ['n1 is down']],
  [{ status: 'paused' }, ['n1 is paused']],
  [{ lead: null }, ['n2 leads term 4, but n1 does not follow it yet']],
  [{ lead: null, term: 5 }, []],
  [{ lead: 'n3', term: 3 }, ['believes that n3 leads. It has not heard that n2 leads term 4']],
  [{ commit: 18, applied: 16 }, ['up to 19, but n1 knows only of 18. A follower', 'applied entries 17–18']],
])('a follower with %j is explained by %j', (changes, phrases) => {
  expect(explain('n1', changes)).toEqual(phrases.map((phrase): unknown => expect.stringContaining(phrase)))
})

test.each<[number, Partial<MemberView>, string[]]>([
  [19, {}, []],
  [18, {}, ['n1 up to 19']],
  [0, { last: { index: 17, term: 3 } }, ['n1 up to 17']],
  [0, { firstIndex: 14, runs: [{ index: 14, term: 2 }] }, ['n1 up to 14']],
])('a leader with matchIndex %i for a follower with %j is explained by %j', (match, changes, phrases) => {
  const sentences = explain('n2', changes, { progress: [{ ...PEER, match }] })
  expect(sentences).toEqual(phrases.map((phrase): unknown => expect.stringContaining(phrase)))
})
