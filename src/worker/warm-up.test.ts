import { expect, test } from 'vitest'

import { warmUp } from './warm-up.ts'

function countSlices(abortAfter: number): number {
  const queue: (() => void)[] = []
  const idle = new AbortController()
  warmUp((callback) => queue.push(callback), idle.signal)
  for (const [i, callback] of queue.entries()) {
    if (i === abortAfter) idle.abort()
    callback()
  }
  return queue.length
}

test('the warm-up yields between slices, ends by itself, and stops when it is aborted', () => {
  expect(countSlices(0)).toBe(1)
  expect(countSlices(Infinity)).toBeGreaterThan(countSlices(1) + 2)
})
