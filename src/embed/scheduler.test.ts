import { expect, test } from 'vitest'

import { canLoad, chooseAlive, type Candidate } from './scheduler.ts'

const UNSEEN: Candidate = {
  position: 'away',
  isAlive: false,
  isLoading: false,
  isInUse: false,
  arrivedMs: 0,
  lastUsedMs: 0,
}

/** Returns the indexes of the figures that get a frame, in ascending order. */
function choose(...partials: readonly Partial<Candidate>[]): readonly number[] {
  return chooseAlive(partials.map((partial, index) => ({ ...UNSEEN, ...partial, index })))
    .map(({ index }) => index)
    .toSorted((a, b) => a - b)
}

const SHOWN = { position: 'inView' } as const
const RUNNING = { position: 'inView', isAlive: true } as const

test('a figure that is far away gets no frame, but keeps one that nobody needs', () => {
  expect(choose({}, { isAlive: true }, { position: 'near' })).toEqual([1, 2])
})

test('the furthest figure gives up its frame for one that comes near', () => {
  const passed = [1, 2, 3].map((arrivedMs) => ({ isAlive: true, arrivedMs }))
  expect(choose(...passed, { position: 'near' })).toEqual([1, 2, 3])
})

test('the spare frame goes to the figure that comes next, in either direction', () => {
  const [next, passed] = [{ position: 'near' }, { position: 'near', isAlive: true }] as const
  const entering = { position: 'atEdge', isAlive: true, arrivedMs: 2 } as const
  expect(choose(passed, RUNNING, entering, next)).toEqual([1, 2, 3])
  expect(choose(next, entering, RUNNING, passed)).toEqual([0, 1, 2])
  // The reader has turned back.
  expect(choose(next, RUNNING, { ...entering, ...passed }, passed)).toEqual([0, 1, 2])
})

test('of many figures in view, the first ones load, and those that run keep running', () => {
  expect(choose({ position: 'atEdge' }, SHOWN, SHOWN, SHOWN, SHOWN)).toEqual([1, 2, 3])
  expect(choose(SHOWN, SHOWN, RUNNING, RUNNING, RUNNING)).toEqual([2, 3, 4])
})

test('a figure waits for one that is loading, unless it has a stronger claim or a call', () => {
  const shown = { ...UNSEEN, ...SHOWN }
  const loading = { ...shown, isAlive: true, isLoading: true }
  expect(canLoad(shown, [loading])).toBe(false)
  expect(canLoad(shown, [{ ...loading, isLoading: false }])).toBe(true)
  expect(canLoad(shown, [{ ...loading, position: 'near' }])).toBe(true)
  expect(canLoad({ ...UNSEEN, isInUse: true }, [{ ...loading, isInUse: true }])).toBe(true)
})

test('a call takes the frame of the least recently used figure, but never of one in use', () => {
  const running = [2, 1, 3].map((lastUsedMs) => ({ ...RUNNING, lastUsedMs }))
  expect(choose(...running, { isInUse: true })).toEqual([0, 2, 3])
  const focused = { isAlive: true, isInUse: true }
  expect(choose(focused, RUNNING, RUNNING, SHOWN)).toEqual([0, 1, 2])
  expect(choose({ ...SHOWN, isInUse: true }, focused, focused, focused)).toEqual([1, 2, 3])
})
