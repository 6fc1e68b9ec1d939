import { expect, test } from 'vitest'

import { RepeatedLogLineGrouper } from './folded-lines.ts'

test('lines that differ only in numbers are merged, counted and ordered by their last occurrence', () => {
  const lines = new RepeatedLogLineGrouper()
  lines.add({ at: 1, member: 'n1', text: 'became candidate at term 3' })
  lines.add({ at: 2, member: 'n1', text: 'lost leader n3' })
  lines.add({ at: 3, member: 'n2', text: 'became candidate at term 4' })
  lines.add({ at: 4, member: 'n1', text: 'became candidate at term 5' })
  expect(lines.last(9)).toEqual([
    { member: 'n1', text: 'lost leader n3', at: 2, count: 1 },
    { member: 'n2', text: 'became candidate at term 4', at: 3, count: 1 },
    { member: 'n1', text: 'became candidate at term 5', at: 4, count: 2 },
  ])
  lines.add({ at: 5, member: 'n1', text: 'became leader at term 5' })
  expect(lines.last(1).map(({ text }) => text)).toEqual(['became leader at term 5'])
})
