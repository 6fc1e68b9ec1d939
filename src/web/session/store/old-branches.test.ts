import { expect, test } from 'vitest'

import type { RunResetMessage } from '../../../model/protocol/messages.ts'
import type { TimelineMarker } from '../../../model/protocol/view/timeline-marker.ts'
import { defaultClusterConfig } from '../../../model/recording/config.ts'
import { findRecordingDivergence } from '../../../model/recording/recording-divergence.ts'
import { RECORDING_VERSION, type Recording } from '../../../model/recording/recording.ts'
import type { RunState } from './app-state.ts'
import { createInitialAppState } from './initial-state.ts'
import { MAX_ABANDONED_BRANCHES, updateAbandonedBranches, findAbandonedBranch } from './old-branches.ts'

/** Returns a recording that crashes n1 at the given times. */
function crashes(...at: readonly number[]): Recording {
  const inputs = at.map((time) => ({
    pos: { at: time, seq: 3 },
    input: { kind: 'crash', member: 'n1' } as const,
  }))
  return { version: RECORDING_VERSION, seed: 1, config: defaultClusterConfig(3), inputs }
}

function run(recording: Recording, seenTo: number, change: Partial<RunState> = {}): RunState {
  return { ...createInitialAppState().run, recording, seenTo, ...change }
}

function to(recording: Recording, reason: RunResetMessage['reason'] = 'act'): RunResetMessage {
  return { reason, recording } as RunResetMessage
}

/** Switches through the given runs and returns the resulting old branches, each as its crash times. */
function branchesLeftBy(...steps: readonly (readonly [Recording, number])[]): readonly (readonly number[])[] {
  let branches: RunState['branches'] = []
  steps.forEach(([recording, seenTo], i) => {
    const next = steps[i + 1]
    if (next !== undefined)
      branches = updateAbandonedBranches(run(recording, seenTo, { branches }), to(next[0]))
  })
  return branches.map(({ recording }) => recording.inputs.map(({ pos }) => pos.at))
}

test('two recordings diverge at the first input that only one of them has', () => {
  expect(findRecordingDivergence(crashes(5, 9), crashes(5, 9))).toBeNull()
  expect(findRecordingDivergence(crashes(5, 9), crashes(5))).toEqual({ at: 9, seq: 3 })
  expect(findRecordingDivergence(crashes(5), crashes(5, 9))).toEqual({ at: 9, seq: 3 })
  expect(findRecordingDivergence(crashes(5, 9), crashes(7))).toEqual({ at: 5, seq: 3 })
})

test('acting in the past keeps the already played future as a branch', () => {
  expect(branchesLeftBy([crashes(), 20], [crashes(5), 5])).toEqual([[]])
})

test('acting in the past keeps the dropped inputs as a branch, even if they were never played', () => {
  expect(branchesLeftBy([crashes(8, 15), 10], [crashes(8, 10), 10])).toEqual([[8, 15]])
})

test('acting at the end of the played part creates no branch', () => {
  expect(branchesLeftBy([crashes(), 20], [crashes(20), 20])).toEqual([])
})

test('undo creates a branch with the action, and redo removes it', () => {
  expect(branchesLeftBy([crashes(5), 9], [crashes(), 5])).toEqual([[5]])
  expect(branchesLeftBy([crashes(5), 9], [crashes(), 5], [crashes(5), 9])).toEqual([])
})

test('consecutive undos keep only the longest branch', () => {
  expect(branchesLeftBy([crashes(2, 4, 6), 9], [crashes(2, 4), 6], [crashes(2), 4], [crashes(), 2])).toEqual([
    [2, 4, 6],
  ])
})

test('a run played further after an undo becomes its own branch', () => {
  expect(branchesLeftBy([crashes(2, 4), 9], [crashes(2), 30], [crashes(), 2])).toEqual([[2, 4], [2]])
})

test('restoring a branch turns the current run into a branch', () => {
  expect(branchesLeftBy([crashes(), 20], [crashes(5), 9], [crashes(), 20])).toEqual([[5]])
})

test('only the eight newest branches are kept', () => {
  const starts = Array.from({ length: 12 }, (_, i) => [crashes(i + 1), 50] as const)
  const kept = branchesLeftBy(...starts, [crashes(40), 40])
  expect(kept).toHaveLength(MAX_ABANDONED_BRANCHES)
  expect(kept).toEqual([[5], [6], [7], [8], [9], [10], [11], [12]])
})

test('seeking keeps the branches, loading another run clears them, and reloading the same run keeps them', () => {
  const branches = updateAbandonedBranches(run(crashes(), 20), to(crashes(5)))
  const present = run(crashes(5), 9, { branches })
  expect(updateAbandonedBranches(present, to(crashes(5), 'seek'))).toBe(branches)
  expect(updateAbandonedBranches(present, to({ ...crashes(5), seed: 2 }, 'load'))).toEqual([])
  expect(updateAbandonedBranches(present, to(crashes(5), 'load'))).toBe(branches)
})

test('a branch keeps its markers up to the played time and can be found by its recording', () => {
  const marker = (at: number): TimelineMarker => ({
    id: at,
    at,
    seq: 0,
    kind: 'elected',
    member: 'n1',
    term: 2,
  })
  const branches = updateAbandonedBranches(
    run(crashes(), 20, { markers: [marker(2), marker(15), marker(25)] }),
    to(crashes(5)),
  )
  expect(branches[0]?.markers.map(({ at }) => at)).toEqual([2, 15])
  expect(findAbandonedBranch(branches, crashes())).toBe(branches[0])
  expect(findAbandonedBranch(branches, crashes(5))).toBeUndefined()
})
