import { expect, test } from 'vitest'

import { recordingWith, type SettingChange } from '../../model/recording/setting-change.ts'
import { defaultConfig } from '../../model/recording/config.ts'
import type { RecordedInput, Recording } from '../../model/recording/recording.ts'
import type { TwoRuns } from '../../model/claims/two-runs.ts'
import { Comparison } from './compare-runs.ts'

const UNTIL = 8_000_000

/** n5 is behind a wall for two seconds: without pre-vote it comes back with a later term. */
const WALL: readonly RecordedInput[] = [
  {
    pos: { at: 2_500_000, seq: 0 },
    input: { kind: 'partition', groups: [['n5'], ['n1', 'n2', 'n3', 'n4']] },
  },
  { pos: { at: 5_500_000, seq: 0 }, input: { kind: 'heal' } },
]

function runOf(inputs: readonly RecordedInput[]): Recording {
  return { version: 1, seed: 7, config: { ...defaultConfig(5), preVote: false, release: '3.7.4' }, inputs }
}

function compared(recording: Recording, change: SettingChange): TwoRuns {
  const again = recordingWith(recording, change)
  if (!again.ok) throw new Error(again.error)
  return new Comparison(recording, again.value).upTo(UNTIL)
}

test('a run beside itself does not part, and costs the same', () => {
  const recording = runOf(WALL)
  const { parting, a, b } = new Comparison(recording, recording).upTo(UNTIL)
  expect(parting).toBeNull()
  expect(a).toEqual(b)
})

test('with pre-vote a member that comes back begins no term, and the leader stays', () => {
  const { parting, a, b } = compared(runOf(WALL), { key: 'preVote', value: 'true' })
  expect(parting?.a).toMatchObject({ kind: 'stands', member: 'n5', term: 3 })
  expect(parting?.b).toBeNull()
  expect([a.leaders, b.leaders]).toEqual([2, 1])
  expect(a.leaderlessMicros).toBeGreaterThan(b.leaderlessMicros)
})

test('what differs by milliseconds only is no difference', () => {
  expect(compared(runOf([]), { key: 'fsyncMs', value: '5' }).parting).toBeNull()
})

test('what comes much later is a difference, and says by how much', () => {
  const { parting } = compared(runOf([]), { key: 'electionMs', value: '3000' })
  expect(parting?.a).toMatchObject({ kind: 'stands' })
  expect(parting?.b?.at).toBeGreaterThan((parting?.a?.at ?? Infinity) + 500_000)
})

test('asked again it plays on, and says the same as if asked at once', () => {
  const recording = runOf(WALL)
  const again = recordingWith(recording, { key: 'members', value: '3' })
  if (!again.ok) throw new Error(again.error)
  const slow = new Comparison(recording, again.value)
  slow.upTo(1_000_000)
  expect(slow.isOf(recording, again.value)).toBe(true)
  expect(slow.isOf(recording, recording)).toBe(false)
  expect(slow.upTo(UNTIL)).toEqual(new Comparison(recording, again.value).upTo(UNTIL))
})
