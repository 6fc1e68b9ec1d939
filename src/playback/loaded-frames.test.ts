import { expect, test } from 'vitest'

import type { TraceEvent } from '../model/events/trace.ts'
import { findStepInFrames, SimulationLookAhead } from './loaded-frames.ts'

test.each([
  [10, 1, 30],
  [10, 2, 40],
  [40, -1, 30],
  [45, -1, 40],
  [40, -2, 10],
  [25, 0, 25],
  [40, 1, undefined],
  [10, -1, undefined],
])('from %i, %i steps among events at 10, 30 and 40 lead to %s', (at, n, expected) => {
  const frames = [0, 10, 20, 30, 40].map((at) => ({
    pos: { at, seq: 0 },
    events: at === 20 ? [] : [{} as TraceEvent],
  }))
  expect(findStepInFrames(frames, { at, seq: 0 }, n, () => true)?.at).toBe(expected)
})

test.each([
  [0.1, 1_500_000, 0],
  [2, 1_500_000, 0],
  [10, 4_500_000, 80_000],
])('at %f×, the worker is asked once to simulate %i µs ahead, in batches of %i', (speed, until, grain) => {
  const requests: unknown[] = []
  const ahead = new SimulationLookAhead((one) => void requests.push(one))
  for (const at of [0, 1000]) ahead.ensureAhead({ at, seq: 0 }, speed)
  expect(requests).toMatchObject([{ until, grain }])
  expect(ahead.coarse).toBe(grain > 0)
})
