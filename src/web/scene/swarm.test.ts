import { expect, test } from 'vitest'

import { swarm } from './swarm.ts'

test('dots keep their x, and none lies over another', () => {
  const xs = [10, 10, 10, 12, 300, 11, 10]
  const dots = swarm(xs, 4, 100)
  expect(dots.map(({ x }) => x)).toEqual(xs)
  for (const [i, a] of dots.entries())
    for (const b of dots.slice(i + 1)) expect(Math.hypot(a.x - b.x, a.y - b.y)).toBeGreaterThanOrEqual(8)
  expect(dots[4]?.y).toBe(0)
})

test('where there is no more room they lie over each other, within their row', () => {
  const dots = swarm(
    Array.from({ length: 40 }, () => 5),
    4,
    20,
  )
  expect(Math.max(...dots.map(({ y }) => Math.abs(y)))).toBeLessThanOrEqual(20)
})
