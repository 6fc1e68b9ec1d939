import { expect, test } from 'vitest'

import type { MemberView, World } from '../../../model/frames/world.ts'
import { createCoarseWorldSelector, memoizeWorldIgnoringTimers } from './stable-world.ts'

const member = (name: string, over: Partial<MemberView> = {}): MemberView =>
  ({
    name,
    term: 2,
    timer: { startedAt: 0, firesAt: 10 },
    quorumCheck: null,
    last: { index: 3, term: 2 },
    runs: [{ index: 1, term: 2 }],
    progress: [{ peer: 'n9', match: 3, recentActive: false }],
    ...over,
  }) as unknown as MemberView
const world = (members: readonly MemberView[], over: Partial<World> = {}): World =>
  ({
    members,
    links: { groups: null },
    clients: [],
    cluster: { term: 2 },
    violations: [],
    ...over,
  }) as unknown as World

const first = memoizeWorldIgnoringTimers(world([member('n1'), member('n2')]))

test('a timer reset returns the same world object', () => {
  const beat = {
    timer: { startedAt: 5, firesAt: 15 },
    progress: [{ peer: 'n9', match: 3, recentActive: true }] as never,
  }
  expect(
    memoizeWorldIgnoringTimers(world([member('n1', beat), member('n2')], { cluster: { term: 2 } as never })),
  ).toBe(first)
})

test('any other change returns a new world in which only the changed member is a new object', () => {
  for (const change of [
    { term: 3 },
    { last: { index: 4, term: 2 } },
    { runs: [{ index: 1, term: 3 }] },
    { progress: [{ peer: 'n9', match: 4, recentActive: false }] as never },
    { progress: null },
  ]) {
    const before = memoizeWorldIgnoringTimers(world([member('n1'), member('n2')]))
    const now = memoizeWorldIgnoringTimers(world([member('n1'), member('n2', change)]))
    expect(now.members[0]).toBe(before.members[0])
    expect(now.members[1]).toMatchObject(change)
  }
  const cut = memoizeWorldIgnoringTimers(
    world([member('n1'), member('n2')], { links: { groups: [['n1'], ['n2']] } as never }),
  )
  expect(cut.links.groups).toEqual([['n1'], ['n2']])
})

test('the same world always gives the same result, regardless of calls in between', () => {
  const one = world([member('n1', { term: 7 })])
  const result = memoizeWorldIgnoringTimers(one)
  memoizeWorldIgnoringTimers(world([member('n1', { term: 8 })]))
  expect(memoizeWorldIgnoringTimers(one)).toBe(result)
})

test('during playback, the coarse world follows roles at once and logs once per simulated second', () => {
  const select = createCoarseWorldSelector()
  const show = (at: number, over: Partial<MemberView>, reason = 'idle') =>
    select({
      moment: { pos: { at, seq: 0 }, world: world([member('n1', over)]) },
      playback: { currentSpeed: { speed: 1, reason } },
      run: { epoch: 1 },
    } as never)?.members[0]
  expect(show(0, { commit: 1 })).toMatchObject({ commit: 1 })
  expect(show(10, { commit: 2 })).toMatchObject({ commit: 1 })
  expect(show(20, { commit: 2, role: 'leader' })).toMatchObject({ commit: 2, role: 'leader' })
  expect(show(1_000_000, { commit: 3, role: 'leader' })).toMatchObject({ commit: 3 })
  expect(show(1_000_010, { commit: 4, role: 'leader' }, 'paused')).toMatchObject({ commit: 4 })
})
