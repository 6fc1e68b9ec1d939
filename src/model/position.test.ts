import { expect, test } from 'vitest'

import { formatPos, parseDurationToMicros, parsePos, posAtEndOfInstant } from './position.ts'

test.each([
  ['12.480s', posAtEndOfInstant(12_480_000)],
  ['0.000017s+3', { at: 17, seq: 3 }],
  ['1.000s+0', { at: 1_000_000, seq: 0 }],
])('the position %s survives a link', (text, pos) => {
  expect([formatPos(pos), parsePos(text)]).toEqual([text, { ok: true, value: pos }])
})

test.each([
  ['15us', 15],
  ['1.5ms', 1500],
  ['2m', 120_000_000],
  ['1.0000010s', 1_000_001],
  ['1.0000001s', null],
  ['1.5m', 90_000_000],
  ['1h', 3_600_000_000],
  ['12', null],
])('the duration %s is %s µs', (text, micros) => {
  const parsed = parseDurationToMicros(text)
  expect(parsed.ok ? parsed.value : null).toBe(micros)
})
