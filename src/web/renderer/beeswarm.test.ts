import { expect, test } from 'vitest'

import { layoutBeeswarm } from './beeswarm.ts'

test('dots keep their x and do not overlap', () => {
  const xs = [10, 10, 10, 12, 300, 11, 10]
  const dots = layoutBeeswarm(xs, 4, 100)
  expect(dots.map(({ x }) => x)).toEqual(xs)
  for (const [i, a] of dots.entries())
    for (const b of dots.slice(i + 1)) expect(Math.hypot(a.x - b.x, a.y - b.y)).toBeGreaterThanOrEqual(8)
  expect(dots[4]?.y).toBe(0)
})

test('dots overlap instead of leaving their row when it is full', () => {
  const dots = layoutBeeswarm(
    Array.from({ length: 40 }, () => 5),
    4,
    20,
  )
  expect(Math.max(...dots.map(({ y }) => Math.abs(y)))).toBeLessThanOrEqual(20)
})
