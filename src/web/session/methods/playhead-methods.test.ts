import { expect, test } from 'vitest'

import { ScrubSeekQueue } from './playhead-methods.ts'

test('a drag seeks one position at a time, and skips those that it has passed or canceled', async () => {
  const sought: number[] = []
  const queue = new ScrubSeekQueue((at) => Promise.resolve(sought.push(at)))
  for (const at of [1, 2, 3]) queue.seekTo(at)
  await Promise.resolve()
  queue.seekTo(4)
  queue.cancelQueued()
  await Promise.resolve()
  queue.seekTo(5)
  expect(sought).toEqual([1, 3, 5])
})
