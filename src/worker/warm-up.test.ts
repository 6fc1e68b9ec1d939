import { expect, test } from 'vitest'

import { START_POS } from '../model/position.ts'
import type { MessageFromWorker } from '../model/protocol/messages.ts'
import { DEFAULT_RECORDING, PLAYGROUND_START_POS } from '../model/recording/default-recordings.ts'
import { WorkerHost } from './host.ts'
import { warmUp, type TakeWarmRun } from './warm-up.ts'

/** Starts a warm-up, and runs at most this many of its slices. */
function warmUpFor(maxSlices: number) {
  const queue: (() => void)[] = []
  const take = warmUp((callback) => queue.push(callback))
  let slices = 0
  for (; slices < maxSlices && queue.length > 0; slices++) queue.shift()?.()
  return { take, slices, queue }
}

/** Returns all that a worker posts when it opens the playground and plays a second of it. */
function openPlayground(takeWarmRun: TakeWarmRun): readonly MessageFromWorker[] {
  const posted: MessageFromWorker[] = []
  const queue: (() => void)[] = []
  const host = new WorkerHost({
    post: (message) => posted.push(message),
    defer: (callback) => queue.push(callback),
    chunks: {},
    takeWarmRun,
  })
  const at = PLAYGROUND_START_POS
  host.handleMessage({ kind: 'request', id: 1, request: { kind: 'load', recording: DEFAULT_RECORDING, at } })
  host.handleMessage({ kind: 'simulate-ahead', playhead: at, until: at.at + 1_000_000, grain: 0 })
  while (queue.length > 0) queue.shift()?.()
  return posted
}

test('the warm-up yields between slices, ends by itself, and stops when its run is taken', () => {
  const { slices } = warmUpFor(1000)
  expect(slices).toBeGreaterThan(10)
  expect(slices).toBeLessThan(1000)
  const { take, queue } = warmUpFor(3)
  expect(take(structuredClone(DEFAULT_RECORDING), PLAYGROUND_START_POS)).not.toBeNull()
  queue.shift()?.()
  expect(queue).toEqual([])
  expect(take(DEFAULT_RECORDING, PLAYGROUND_START_POS)).toBeNull()
})

test.each([0, 32, 1000])('after %i slices, the page gets the same messages as from a new run', (slices) => {
  expect(openPlayground(warmUpFor(slices).take)).toEqual(openPlayground(() => null))
})

test('another recording, or an earlier position, gets a run of its own', () => {
  expect(warmUpFor(3).take({ ...DEFAULT_RECORDING, seed: 1 }, PLAYGROUND_START_POS)).toBeNull()
  expect(warmUpFor(3).take(DEFAULT_RECORDING, START_POS)).toBeNull()
})
