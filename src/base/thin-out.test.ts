import { expect, test } from 'vitest'

import { thinOut } from './thin-out.ts'

const thin = (items: readonly number[], count: number, fixed: readonly number[] = []): number[] =>
  thinOut(
    items,
    count,
    (item) => item,
    (item) => !fixed.includes(item),
  )

test('removes items where they are densest', () => {
  expect(thin([0, 10, 20, 21, 22, 30], 2)).toEqual([0, 10, 20, 30])
})

test('keeps the ends and the fixed items', () => {
  expect(thin([0, 1, 2, 3, 4], 9, [3])).toEqual([0, 3, 4])
})
