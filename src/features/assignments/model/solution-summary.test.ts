import { expect, test } from 'vitest'

import { DEFAULT_RECORDING } from '../../../model/recording/default-recordings.ts'
import { toSolutionStats, countTypedCommands } from './solution-summary.ts'

const pos = (at: number) => ({ at, seq: 0 })

test('commands count from the start to the end of an attempt, but control keys and blank lines do not', () => {
  const typed = ['early', 'first', '\u0003', ' ', 'last', 'late'].map((text, at) => ({ text, pos: pos(at) }))
  expect(countTypedCommands({ ...DEFAULT_RECORDING, typed }, pos(1), pos(4))).toBe(2)
})

test('outages add up, and only a solved attempt has a time', () => {
  const outages = [1, 10].map((from) => ({ from, to: from + 2 }))
  const summary = {
    solved: pos(30),
    solvedFingerprint: null,
    took: 20,
    actions: [],
    lines: 1,
    service: 'leader',
    outages,
    failed: 2,
    lost: 3,
  } as const
  expect(toSolutionStats(summary)).toEqual({
    took: 20,
    downtime: 4,
    actions: 0,
    lines: 1,
    failed: 2,
    lost: 3,
  })
  expect(toSolutionStats({ ...summary, solved: null }).took).toBeNull()
})
