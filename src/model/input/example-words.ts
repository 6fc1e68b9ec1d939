/**
 * The keys and values of the examples in stories, buttons and background traffic. None is a color or a number, because
 * the stage colors an entry by its term, and writes its index or revision beside it.
 */
import { defined } from '../../base/assert.ts'

/**
 * Each key's values. The background traffic never writes the reader's, so that those stand out. Every `key=value` has
 * at most 10 characters, so that it fits a log row on the stage.
 */
export const EXAMPLE_WORDS = {
  city: {
    traffic: ['oslo', 'lima', 'rome', 'cairo', 'tokyo'],
    reader: ['bern', 'riga', 'doha', 'suva', 'york', 'baku', 'kobe', 'pune'],
  },
  pet: {
    traffic: ['cat', 'dog', 'fish', 'frog'],
    reader: ['owl', 'fox', 'hen', 'yak', 'eel', 'elk', 'emu', 'bee'],
  },
  size: { traffic: ['M', 'XL', 'S', 'L'] },
  tea: { reader: ['hot', 'mint', 'iced', 'chai', 'sweet', 'lemon', 'milky', 'spicy'] },
} as const

interface ExamplePair {
  readonly key: string
  readonly value: string
}

/** The order is irregular, so that the keys' histories differ, but any six writes change all three. */
const TRAFFIC_KEYS = [
  'city',
  'pet',
  'city',
  'size',
  'size',
  'pet',
  'city',
  'pet',
  'size',
  'city',
  'city',
  'pet',
  'size',
] as const
export const READER_KEYS = ['tea', 'pet', 'city'] as const

/** Returns the n-th write of the background traffic, counting from 0. Each one changes the value of its key. */
export function samplePair(n: number): ExamplePair {
  const position = n % TRAFFIC_KEYS.length
  const key = defined(TRAFFIC_KEYS[position], 'n is a natural number')
  const count = (keys: readonly string[]): number => keys.filter((one) => one === key).length
  const earlier =
    Math.floor(n / TRAFFIC_KEYS.length) * count(TRAFFIC_KEYS) + count(TRAFFIC_KEYS.slice(0, position))
  const values = EXAMPLE_WORDS[key].traffic
  return { key, value: defined(values[earlier % values.length], 'n is a natural number') }
}

/** Returns the reader's n-th write, counting from 0. No value repeats: once the words run out, they get a suffix. */
export function readerPair(n: number): ExamplePair {
  const key = defined(READER_KEYS[n % READER_KEYS.length], 'n is a natural number')
  const values = EXAMPLE_WORDS[key].reader
  const turn = Math.floor(n / READER_KEYS.length)
  const round = Math.floor(turn / values.length)
  return { key, value: `${values[turn % values.length]}${round === 0 ? '' : round + 1}` }
}
