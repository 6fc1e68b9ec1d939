import { expect, onTestFinished, test } from 'vitest'

import { driveSession } from '../../../../tests/support/session-driver.ts'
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

test('each step starts where the previous one ends, even before the worker has answered', async () => {
  const { session } = await driveSession({ play: false })
  onTestFinished(() => session.dispose())
  const start = session.currentPos()
  const stepBack = () => session.step(-1, 'message')
  await Promise.all([stepBack(), stepBack(), stepBack()])
  const afterQuickSteps = session.currentPos()

  await session.seek(start)
  for (let i = 0; i < 3; i++) await stepBack()
  expect(afterQuickSteps).toEqual(session.currentPos())
})
