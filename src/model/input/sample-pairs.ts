import { defined } from '../../base/assert.ts'

/** Keys and their values. Every `key=value` has at most 10 characters, so that it fits a log row on the stage. */
const SAMPLES = [
  ['city', 'oslo', 'lima', 'rome', 'cairo', 'tokyo'],
  ['pet', 'cat', 'dog', 'fish', 'frog'],
  ['size', 'M', 'XL', 'S', 'L'],
] as const

/** Indexes into `SAMPLES`. The order is irregular, so that the keys' histories differ, but any six writes change all three. */
const KEY_ORDER = [0, 1, 0, 2, 2, 1, 0, 1, 2, 0, 0, 1, 2]

/** Returns the n-th sample write, counting from 0. Each one changes the value of its key. */
export function samplePair(n: number): { readonly key: string; readonly value: string } {
  const position = n % KEY_ORDER.length
  const sample = KEY_ORDER[position] ?? 0
  const count = (order: readonly number[]): number => order.filter((one) => one === sample).length
  const earlier = Math.floor(n / KEY_ORDER.length) * count(KEY_ORDER) + count(KEY_ORDER.slice(0, position))
  const [key, ...values] = defined(SAMPLES[sample], 'n is a natural number')
  return { key, value: defined(values[earlier % values.length], 'n is a natural number') }
}
