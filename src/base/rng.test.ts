import { expect, test } from 'vitest'
import { Rng } from './rng.ts'

const draws = (rng: Rng, count: number): number[] => Array.from({ length: count }, () => rng.next())

test('the sequence for a given seed never changes', () => {
  expect(draws(Rng.fromSeed(1), 4)).toEqual([2308299391, 1950625580, 354034397, 661219729])
  expect(draws(Rng.fromSeed(1).fork('network'), 2)).toEqual([3668188042, 2735336465])
})

test('a fork depends on its name and does not advance its parent', () => {
  const parent = Rng.fromSeed(7)
  const untouched = parent.clone()
  const network = draws(parent.fork('network'), 3)
  expect(draws(parent.fork('disk'), 3)).not.toEqual(network)
  expect(draws(parent.fork('network'), 3)).toEqual(network)
  expect(parent).toEqual(untouched)
})

test('a clone advances independently of the original', () => {
  const rng = Rng.fromSeed(3)
  const copy = rng.clone()
  const expected = draws(copy, 5)
  expect(draws(rng, 5)).toEqual(expected)
})

test('below covers exactly [0, bound), and between includes both ends', () => {
  const rng = Rng.fromSeed(9)
  expect(new Set(Array.from({ length: 400 }, () => rng.below(6)))).toEqual(new Set([0, 1, 2, 3, 4, 5]))
  expect(new Set(Array.from({ length: 200 }, () => rng.between(3, 5)))).toEqual(new Set([3, 4, 5]))
  expect(() => rng.below(0)).toThrow('1..2^32')
})

test('a zero chance does not advance the generator, and a certain chance is always true', () => {
  const rng = Rng.fromSeed(2)
  const before = rng.clone()
  expect(rng.chance(0, 1000)).toBe(false)
  expect(rng).toEqual(before)
  expect(Array.from({ length: 50 }, () => rng.chance(1000, 1000))).not.toContain(false)
})

test('seeds that differ only above 32 bits give different sequences', () => {
  expect(draws(Rng.fromSeed(1), 2)).not.toEqual(draws(Rng.fromSeed(1 + 2 ** 32), 2))
})
