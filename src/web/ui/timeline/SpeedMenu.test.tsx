import { expect, test } from 'vitest'

import { formatPlaybackSpeed } from './SpeedMenu.tsx'

test('a slow speed is a fraction, and no speed has more than two significant digits', () => {
  expect([100, 1, 0.75, 0.5, 0.05, 0.0042].map(formatPlaybackSpeed)).toEqual([
    '100×',
    '1×',
    '0.75×',
    '1/2×',
    '1/20×',
    '1/240×',
  ])
})
