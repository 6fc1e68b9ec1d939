import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { AppendList } from './append-list.ts'

test('a list never changes when lists derived from it are pushed to', async () => {
  await fc.assert(
    fc.property(fc.array(fc.tuple(fc.nat(1000), fc.nat(9)), { maxLength: 40 }), (pushes) => {
      const lists = [AppendList.of<number>()]
      const expectedLists: number[][] = [[]]
      for (const [pick, item] of pushes) {
        const from = pick % lists.length
        lists.push(lists[from]!.push(item))
        expectedLists.push([...expectedLists[from]!, item])
      }
      expect(lists.map((list) => [...list])).toEqual(expectedLists)
    }),
  )
})

test('partitionPoint counts the leading items that match', () => {
  const list = AppendList.of(1, 3, 5, 7)
  expect([0, 1, 4, 7, 9].map((top) => list.partitionPoint((item) => item <= top))).toEqual([0, 1, 2, 4, 4])
})

test('a list cannot read items past its own length', () => {
  const short = AppendList.of(1)
  const long = short.push(2)
  expect(() => short.at(1)).toThrow('inside the list')
  expect(short.slice(0, 5)).toEqual([1])
  expect(long.slice(1)).toEqual([2])
})
