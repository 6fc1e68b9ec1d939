import { expect, test } from 'vitest'

import { applySettingChange, type ComparisonSettingChange } from '../../model/recording/setting-change.ts'
import { defaultClusterConfig } from '../../model/recording/config.ts'
import { RECORDING_VERSION, type RecordedInput, type Recording } from '../../model/recording/recording.ts'
import type { RunComparisonResult } from '../../model/claims/run-comparison.ts'
import { RunComparison } from './compare-runs.ts'

const UNTIL = 8_000_000

/** Partitions n5 for three seconds. Without PreVote it rejoins with a higher term. */
const PARTITION: readonly RecordedInput[] = [
  {
    pos: { at: 2_500_000, seq: 0 },
    input: { kind: 'partition', groups: [['n5'], ['n1', 'n2', 'n3', 'n4']] },
  },
  { pos: { at: 5_500_000, seq: 0 }, input: { kind: 'heal' } },
]

function runOf(inputs: readonly RecordedInput[]): Recording {
  return {
    version: RECORDING_VERSION,
    seed: 7,
    config: { ...defaultClusterConfig(5), preVote: false, release: '3.7.4' },
    inputs,
  }
}

function compared(recording: Recording, change: ComparisonSettingChange): RunComparisonResult {
  const again = applySettingChange(recording, change)
  if (!again.ok) throw new Error(again.error)
  return new RunComparison(recording, again.value).upTo(UNTIL)
}

test('a run compared with itself does not diverge and has the same metrics', () => {
  const recording = runOf(PARTITION)
  const { divergence, a, b } = new RunComparison(recording, recording).upTo(UNTIL)
  expect(divergence).toBeNull()
  expect(a).toEqual(b)
})

test('with PreVote, a rejoining member starts no new term and the leader stays', () => {
  const { divergence, a, b } = compared(runOf(PARTITION), { key: 'preVote', value: 'true' })
  expect(divergence?.a).toMatchObject({ kind: 'campaigns', member: 'n5', term: 3 })
  expect(divergence?.b).toBeNull()
  expect([a.leaders, b.leaders]).toEqual([2, 1])
  expect(a.leaderlessMicros).toBeGreaterThan(b.leaderlessMicros)
})

test('a difference of a few milliseconds is not a divergence', () => {
  expect(compared(runOf([]), { key: 'fsyncMs', value: '5' }).divergence).toBeNull()
})

test('an event that happens much later is a divergence, reported with both times', () => {
  const { divergence } = compared(runOf([]), { key: 'electionMs', value: '3000' })
  expect(divergence?.a).toMatchObject({ kind: 'campaigns' })
  expect(divergence?.b?.at).toBeGreaterThan((divergence?.a?.at ?? Infinity) + 500_000)
})

test('extending a comparison gives the same result as computing it at once', () => {
  const recording = runOf(PARTITION)
  const again = applySettingChange(recording, { key: 'members', value: '3' })
  if (!again.ok) throw new Error(again.error)
  const slow = new RunComparison(recording, again.value)
  slow.upTo(1_000_000)
  expect(slow.matches(recording, again.value)).toBe(true)
  expect(slow.matches(recording, recording)).toBe(false)
  expect(slow.upTo(UNTIL)).toEqual(new RunComparison(recording, again.value).upTo(UNTIL))
})
