import { expect, test } from 'vitest'

import { createStaticSession, renderHook } from '../../../../tests/support/static-session.tsx'
import { createTestMemberView, createTestWorld } from '../../../../tests/support/worlds.ts'
import { useVoteOffer } from './use-vote-offer.ts'

test('a stale member is offered to ask for votes, except in a live run or on the page of a task', () => {
  const last = { index: 3, term: 2 }
  const world = createTestWorld([
    createTestMemberView('n1', { status: 'down', last: { index: 1, term: 1 }, commit: 1 }),
    createTestMemberView('n2', { role: 'leader', last }),
    createTestMemberView('n3', { last }),
  ])
  Object.assign(world.cluster.committed, { last: 3 })
  const session = createStaticSession(world)
  expect(renderHook(useVoteOffer, session)).toEqual({ name: 'n1', crashed: 'n2' })
  const { run } = session.store.getState()
  session.store.setState({ run: { ...run, isLive: true } })
  expect(renderHook(useVoteOffer, session)).toBeNull()
  session.store.setState({ run, route: { page: 'teach' } })
  expect(renderHook(useVoteOffer, session)).toBeNull()
})
