import { defined } from '../../base/assert.ts'

/** Keys with three values each. Every `key=value` has at most 10 characters, so that it fits a log row on the stage. */
const SAMPLES = [
  ['city', 'oslo', 'lima', 'rome'],
  ['pet', 'cat', 'dog', 'fish'],
  ['size', 'M', 'XL', 'S'],
  ['owner', 'ann', 'bob', 'eve'],
  ['day', 'mon', 'wed', 'fri'],
  ['drink', 'tea', 'milk', 'soda'],
  ['mode', 'auto', 'fast', 'safe'],
] as const

/** Returns the n-th sample write, counting from 0. It cycles through the keys, and changes a key's value each time. */
export function samplePair(n: number): { readonly key: string; readonly value: string } {
  const [key, ...values] = defined(SAMPLES[n % SAMPLES.length], 'n is a natural number')
  const value = values[Math.floor(n / SAMPLES.length) % values.length]
  return { key, value: defined(value, 'n is a natural number') }
}
