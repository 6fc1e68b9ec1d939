import { expect, test } from 'vitest'

import { formatGoDuration, parseGoDuration } from './go-duration.ts'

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
