import { expect, test, it } from 'vitest'

import { formatGoDuration, parseGoDuration, goQuoteBytes } from './go-format.ts'
import { encodeUtf8 } from './bytes.ts'

test.each([
  ['0s', 0],
  ['999µs', 999],
  ['1ms', 1000],
  ['1.05ms', 1050],
  ['1s', 1_000_000],
  ['1m0.5s', 60_500_000],
  ['59m59s', 3_599_000_000],
  ['1h0m0s', 3_600_000_000],
])('%s is how Go writes %i µs', (text, micros) => {
  expect([formatGoDuration(micros), parseGoDuration(text)]).toEqual([text, micros])
})

it.each([
  [encodeUtf8(''), '""'],
  [encodeUtf8('a "b" \\'), '"a \\"b\\" \\\\"'],
  [encodeUtf8('\n\t\0\x7f'), '"\\n\\t\\x00\\x7f"'],
  [encodeUtf8('é日🙂'), '"é日🙂"'],
  [encodeUtf8('\u00a0\u2028'), '"\\u00a0\\u2028"'],
  [Uint8Array.of(0x61, 0xff, 0xe6, 0x97), '"a\\xff\\xe6\\x97"'],
])('quotes %j as Go does', (bytes, text) => {
  expect(goQuoteBytes(bytes)).toBe(text)
})

test('an inherited property is not a unit', () => {
  expect(parseGoDuration('1constructor')).toEqual({
    error: 'time: unknown unit "constructor" in duration "1constructor"',
  })
})
