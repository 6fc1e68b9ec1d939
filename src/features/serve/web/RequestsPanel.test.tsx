import { expect, test } from 'vitest'

import { formatClock } from './RequestsPanel.tsx'

test('a request’s time has minutes, seconds and milliseconds, and hours only when nonzero', () => {
  expect(formatClock(12_462_017)).toBe('00:12.462')
  expect(formatClock(0)).toBe('00:00.000')
  expect(formatClock(3_723_004_000)).toBe('1:02:03.004')
})
