import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { Heap } from './heap.ts'

const numbers = fc.array(fc.integer({ min: 0, max: 50 }), { maxLength: 40 })
const ascending = (a: number, b: number): boolean => a < b

function buildHeap(items: readonly number[]): Heap<number> {
  const heap = new Heap(ascending)
  for (const item of items) heap.push(item)
  return heap
}

function drain(heap: Heap<number>): number[] {
  const out: number[] = []
  while (heap.size > 0) out.push(heap.pop()!)
  return out
}

test('pops items in sorted order regardless of insertion order', async () => {
  await fc.assert(
    fc.property(numbers, (items) => {
      expect(drain(buildHeap(items))).toEqual(items.toSorted((a, b) => a - b))
    }),
  )
})

test('keeps the minimum on top across interleaved pushes and pops', async () => {
  await fc.assert(
    fc.property(fc.array(fc.option(fc.integer({ min: 0, max: 50 }))), (steps) => {
      const heap = new Heap(ascending)
      const model: number[] = []
      for (const step of steps) {
        if (step === null) {
          expect(heap.pop()).toBe(model.shift())
        } else {
          heap.push(step)
          model.push(step)
          model.sort((a, b) => a - b)
        }
        expect(heap.peek()).toBe(model[0])
        expect(heap.sorted()).toEqual(model)
      }
    }),
  )
})

test('modifying a clone does not affect the original', () => {
  const heap = buildHeap([3, 1, 2])
  const copy = heap.clone()
  copy.push(0)
  copy.pop()
  copy.pop()
  expect(drain(heap)).toEqual([1, 2, 3])
  expect(drain(copy)).toEqual([2, 3])
})

test('retain preserves the order of the remaining items', () => {
  const heap = buildHeap([5, 1, 4, 2, 3])
  heap.retain((item) => item % 2 === 1)
  expect(drain(heap)).toEqual([1, 3, 5])
})

test('retain removes exactly the rejected items, at any position in the heap', async () => {
  await fc.assert(
    fc.property(fc.uniqueArray(fc.nat(999)), fc.nat(7), (items, divisor) => {
      const heap = buildHeap(items)
      const keep = (item: number): boolean => item % (divisor + 2) !== 0
      heap.retain(keep)
      expect(drain(heap)).toEqual(items.filter(keep).sort((a, b) => a - b))
    }),
  )
})
