import { expect, test } from 'vitest'

import type { Milestone } from '../../../../model/activities/activity.ts'
import { createInitialAppState } from '../../../../web/session/store/initial-state.ts'
import { suggestMoment, suggestStretches } from './stretches.ts'

const MILESTONES = [
  { name: 'won', activity: 1, event: { id: 1, kind: 'election', at: 10_000, member: 'n1' } },
  {
    name: 'crashed',
    activity: 2,
    event: { id: 2, kind: 'crashed', at: 500_000, member: 'n1', role: 'leader' },
  },
  { name: 'campaign', activity: 3, event: { id: 3, kind: 'campaign', at: 800_000, member: 'n2' } },
  { name: 'won', activity: 3, event: { id: 4, kind: 'election', at: 900_000, member: 'n2' } },
] as Milestone[]

test.each([
  [1_000_000, 470_000, 960_000],
  [900_000, 470_000, 900_000],
  [899_999, 0, 70_000],
])('at %i µs, the last election is offered from %i to %i', (now, from, to) => {
  const { run, view } = createInitialAppState()
  expect(
    suggestStretches({ run: { ...run, activities: { milestones: MILESTONES, pulses: [] } }, view }, now),
  ).toEqual([
    { preset: 'election', from, to },
    { preset: 'all', from: 0, to: now },
  ])
})

test('an image shows the vote requests of a stretch’s election, or else its end', () => {
  expect(suggestMoment(MILESTONES, { from: 0, to: 900_000 })).toBe(830_000)
  expect(suggestMoment(MILESTONES, { from: 20_000, to: 850_000 })).toBe(850_000)
})
