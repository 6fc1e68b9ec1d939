import * as fc from 'fast-check'
import { expect, test } from 'vitest'

import { chooseColumns, edgeOf, type ColumnsRequest, type LogShape } from './columns.ts'

/** Returns a log that ends at `last`, in which each term starts at the given index. */
function log(last: number, starts: Readonly<Record<number, number>> = { 1: 1 }): LogShape {
  const runs = Object.entries(starts).map(([term, index]) => ({ term: Number(term), index }))
  return { runs, firstIndex: 1, last: { index: last, term: runs.at(-1)?.term ?? 0 } }
}

const REQUEST = {
  pins: [],
  end: null,
  width: 700,
  pitch: 100,
  minPitch: 25,
  unfoldedLength: 0,
}

function describeColumns(logs: readonly LogShape[], more: Partial<ColumnsRequest> = {}): string {
  return chooseColumns({ ...REQUEST, logs, ...more })
    .map(({ first, last, isFold }) => (isFold ? `(${first}-${last})` : first))
    .join(' ')
}

test('equal logs show their newest entries', () => {
  expect(describeColumns([log(40), log(40)])).toBe('(1-33) 34 35 36 37 38 39 40')
})

test('a log that is far behind keeps its end in view, and the distance is folded', () => {
  expect(describeColumns([log(400), log(21)])).toBe('(1-19) 20 21 22 (23-397) 398 399 400')
})

test('the last entry of every log has a column (report log-table-hides-a-gap)', () => {
  const ends = [25, 22, 17, 24, 25, 20, 21]
  const columns = describeColumns(
    ends.map((last) => log(last)),
    { width: 270, pitch: 46 },
  ).split(' ')
  expect(columns).toEqual(expect.arrayContaining(ends.map(String)))
})

test('a conflict and the last matching entry get columns, however old they are', () => {
  expect(describeColumns([log(90, { 1: 1, 3: 30 }), log(90, { 1: 1, 2: 30 })])).toMatch(/^\(1-28\) 29 30 \(/)
})

test('short logs are shown whole on request, as in Figure 7 of the paper', () => {
  expect(describeColumns([log(12), log(4)], { unfoldedLength: 16 })).toBe('1 2 3 4 5 6 7 8 9 10 11 12')
})

test('scrolling back folds the newer entries, and stops at the first', () => {
  expect(describeColumns([log(40)], { end: 20 })).toBe('(1-14) 15 16 17 18 19 20 (21-40)')
  expect(describeColumns([log(40)], { end: 2 })).toBe('1 2 3 4 5 6 7 (8-40)')
})

test('pinned indexes keep their columns while scrolled back', () => {
  expect(describeColumns([log(100)], { end: 50, pins: [100, 99] })).toBe('(1-46) 47 48 49 50 (51-98) 99 100')
})

test('any logs are covered exactly once, from left to right, within the width', async () => {
  const lengths = fc.array(fc.nat(300), { minLength: 1, maxLength: 9 })
  await fc.assert(
    fc.property(lengths, fc.integer({ min: 120, max: 1500 }), fc.option(fc.nat(300)), (lasts, width, end) => {
      const spans = chooseColumns({ ...REQUEST, logs: lasts.map((last) => log(last)), width, end })
      expect(spans.map(({ first }) => first)).toEqual(spans.map((_, i) => (spans[i - 1]?.last ?? 0) + 1))
      expect(spans.at(-1)?.last ?? 0).toBe(Math.max(...lasts))
      expect(spans.every((span) => span.width > 0)).toBe(true)
      expect(edgeOf(spans, Infinity)).toBeLessThan(width + 0.01)
    }),
    { seed: 1 },
  )
})
