import { expect, test } from 'vitest'

import type { TimelineMarker } from '../../../../model/frames/event-log.ts'
import { createInitialAppState } from '../../../../web/session/store/initial-state.ts'
import { suggestMoment, suggestStretches } from './stretches.ts'

const MARKERS = [
  { kind: 'elected', at: 10_000, member: 'n1' },
  { kind: 'lane', at: 20_000, member: 'n2', role: 'follower', status: 'running' },
  { kind: 'lane', at: 500_000, member: 'n1', role: 'leader', status: 'down' },
  { kind: 'lane', at: 800_000, member: 'n2', role: 'candidate', status: 'running' },
  { kind: 'elected', at: 900_000, member: 'n2' },
] as TimelineMarker[]

test.each([
  [1_000_000, 470_000, 960_000],
  [900_000, 470_000, 900_000],
  [899_999, 0, 70_000],
])('at %i µs, the last election is offered from %i to %i', (now, from, to) => {
  const { run, view } = createInitialAppState()
  expect(suggestStretches({ run: { ...run, markers: MARKERS }, view }, now)).toEqual([
    { preset: 'election', from, to },
    { preset: 'all', from: 0, to: now },
  ])
})

test('an image shows the vote requests of a stretch’s election, or else its end', () => {
  expect(suggestMoment(MARKERS, { from: 0, to: 900_000 })).toBe(830_000)
  expect(suggestMoment(MARKERS, { from: 20_000, to: 850_000 })).toBe(850_000)
})
