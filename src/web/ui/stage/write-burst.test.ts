import { expect, test } from 'vitest'

import type { TraceEvent } from '../../../model/events/trace.ts'
import { isWriteBurst } from './write-burst.ts'

const appends = (count: number, everyMs: number): readonly TraceEvent[] =>
  Array.from({ length: count }, (_, i) => ({
    id: i,
    at: i * everyMs,
    seq: 0,
    cause: -1,
    kind: 'appended',
    member: 'n1',
    first: i + 1,
    last: i + 1,
    term: 2,
    own: true,
    entries: [],
  }))
const ms = { viewMs: (at: number) => at, atViewMs: (to: number) => to }

test('more than 30 entries per real second is a burst, and fewer is not', () => {
  expect(isWriteBurst(appends(100, 25), 99 * 25, ms)).toBe(true)
  expect(isWriteBurst(appends(100, 50), 99 * 50, ms)).toBe(false)
})

test('a burst ends one real second after its last entry', () => {
  expect(isWriteBurst(appends(100, 25), 99 * 25 + 1001, ms)).toBe(false)
})

test('when the event buffer is full, the rate is extrapolated from the events that it holds', () => {
  expect(
    isWriteBurst(
      appends(500, 1).filter((_, i) => i % 2 === 0),
      499,
      ms,
    ),
  ).toBe(true)
  expect(isWriteBurst(appends(20, 1), 19, ms)).toBe(false)
})
