import { expect, test } from 'vitest'

import { defaultClusterConfig, type ClusterConfig } from '../../model/recording/config.ts'
import { RECORDING_VERSION, type RecordedInput, type Recording } from '../../model/recording/recording.ts'
import { findRunDivergence } from './find-divergence.ts'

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

function divergenceWith(recording: Recording, change: Partial<ClusterConfig>, until = UNTIL): number | null {
  return findRunDivergence(recording, { ...recording, config: { ...recording.config, ...change } }, until)
}

test('a run compared with itself does not diverge', () => {
  expect(divergenceWith(runOf(PARTITION), {})).toBeNull()
})

test('with PreVote, a run diverges when the partitioned member would start a new term, and no earlier', () => {
  const at = divergenceWith(runOf(PARTITION), { preVote: true }) ?? 0
  expect(at).toBeGreaterThan(3_000_000)
  expect(at).toBeLessThan(4_600_000)
  expect(divergenceWith(runOf(PARTITION), { preVote: true }, at - 1)).toBeNull()
})

test('a difference of a few milliseconds is not a divergence', () => {
  expect(divergenceWith(runOf([]), { fsyncMs: 5 })).toBeNull()
})

test('an event that happens much later is a divergence, reported at the earlier time', () => {
  expect(divergenceWith(runOf([]), { electionMs: 3000 }) ?? Infinity).toBeLessThan(2_000_000)
})
