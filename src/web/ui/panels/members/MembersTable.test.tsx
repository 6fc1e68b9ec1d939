import { expect, test } from 'vitest'

import type { MembershipView, MemberView } from '../../../../model/frames/world.ts'
import { createStaticSession, renderTexts } from '../../../../../tests/support/static-session.tsx'
import { createTestMemberView, createTestWorld } from '../../../../../tests/support/worlds.ts'
import { MemberRow } from './MembersTable.tsx'

const PROGRESS = {
  peer: 'n1',
  state: 'StateReplicate',
  match: 17,
  next: 18,
  paused: false,
  inflight: 0,
  recentActive: true,
} as const
const VOTER: MembershipView = {
  name: 'n1',
  membership: 'voter',
  unstarted: false,
  peerURLs: [],
  connectedSince: 1_000_000,
  countsAfter: 6_000_000,
}

/** Renders the selected row of n1, a follower of n2, at 6 s. */
function render(changes: Partial<MemberView>, membership: Partial<MembershipView>): string {
  const member = createTestMemberView('n1', { applied: 18, ...changes })
  const world = createTestWorld([member, createTestMemberView('n2', { progress: [PROGRESS] })])
  Object.assign(world.cluster, { memberships: [{ ...VOTER, ...membership }] })
  const session = createStaticSession(world, { selection: { kind: 'member', member: 'n1' } })
  return renderTexts(<MemberRow member={member} world={world} at={6_000_000} details={null} />, session).join(
    ' | ',
  )
}

test.each<[string, Partial<MemberView>, Partial<MembershipView>]>([
  ['follower | 19 | 18 | 5.0 / 5 s', {}, {}],
  ['| 4.9 / 5 s', {}, { connectedSince: 1_010_000 }],
  ['down | 19 | – | not connected', { status: 'down' }, { connectedSince: null }],
  ['removed | 19 | 18 | –', {}, { membership: 'removed' }],
  ['17 of 19 entries (89%)', {}, { membership: 'learner' }],
])('the row says "%s"', (text, changes, membership) => {
  expect(render(changes, membership)).toContain(text)
})

test.each<[Partial<MemberView>, Partial<MembershipView>, string[] | null]>([
  [{}, {}, ['remove', 'leader', 'election']],
  [{ status: 'paused' }, {}, ['remove']],
  [{}, { membership: 'learner' }, ['promote', 'remove']],
  [{ status: 'down' }, { membership: 'learner', unstarted: true }, ['start n1', 'remove']],
])('a member with %j and %j has buttons about %j', (changes, membership, words) => {
  expect(
    render(changes, membership)
      .toLowerCase()
      .match(/\b(start n1|promote|remove|leader|election)(?=\b|ship)/g),
  ).toEqual(words)
})
