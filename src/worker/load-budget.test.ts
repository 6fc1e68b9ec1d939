import { expect, test } from 'vitest'

import { endOf } from '../model/position.ts'
import { pageConfig } from '../model/recording/config.ts'
import { RECORDING_VERSION, type RecordedInput } from '../model/recording/recording.ts'
import { reachesWithinBudget } from './load-budget.ts'
import { SeekableRun } from './seekable-run.ts'

function reaches(seconds: number, inputs: readonly RecordedInput[] = []): boolean {
  const recording = { version: RECORDING_VERSION, seed: 1, config: pageConfig(3, '3.6'), inputs } as const
  return reachesWithinBudget(new SeekableRun(recording, []), endOf(seconds * 1_000_000), 10_000)
}

test('a link’s moment is reached within a budget, in which each Input counts with what the pacing looks ahead', () => {
  const many = Array.from({ length: 100 }, (_, i): RecordedInput => {
    return { pos: endOf(3_000_000 + i), input: { kind: 'jitter', micros: i } }
  })
  expect([reaches(4), reaches(3600), reaches(4, many)]).toEqual([true, false, false])
})
