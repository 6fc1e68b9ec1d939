import { expect, test } from 'vitest'

import { formatClock, formatPlaybackSpeed } from './PlaybackControls.tsx'

test('the clock shows minutes, seconds and milliseconds, and hours only when nonzero', () => {
  expect(formatClock(12_462_017)).toBe('00:12.462')
  expect(formatClock(0)).toBe('00:00.000')
  expect(formatClock(3_723_004_000)).toBe('1:02:03.004')
})

test('a speed is formatted with at most two significant digits', () => {
  expect([100, 10, 1, 0.5, 0.05, 0.012, 0.0005].map(formatPlaybackSpeed)).toEqual([
    '100×',
    '10×',
    '1×',
    '0.5×',
    '0.05×',
    '0.012×',
    '0.0005×',
  ])
})
