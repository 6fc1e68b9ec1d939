import { expect, test } from 'vitest'

import { createTestRecording } from '../../../tests/support/runs.ts'
import type { Input } from '../../model/input/input.ts'
import { isMembershipTask, toTasks } from './backlog.ts'
import { truncateRecording, UndoHistory, listBegunActions, listUnfinishedTasks } from './undo-history.ts'

const pos = (at: number) => ({ at, seq: 0 })
const recordingOf = (...inputs: readonly (readonly [number, Input])[]) =>
  createTestRecording(inputs.map(([at, input]) => ({ pos: pos(at), input })))
const CRASH: Input = { kind: 'crash', member: 'n1' }
const START: Input = { kind: 'start', member: 'n6' }
const ADD: Input = {
  kind: 'client',
  client: 'you',
  to: ['n1'],
  request: { verb: 'member-add', name: 'n6', peerURLs: [], learner: false },
}

test('undoing an action in the past brings back the later action that it displaced', () => {
  const [empty, first, second] = [recordingOf(), recordingOf([20, CRASH]), recordingOf([10, START])]
  const history = new UndoHistory()
  history.recordAction(empty, pos(20), { recording: empty, undoPoints: history.undoPoints, reach: 20 })
  expect(history.hasLeftBranch).toBe(false)
  history.recordAction(empty, pos(10), { recording: first, undoPoints: history.undoPoints, reach: 99 })
  expect(history).toMatchObject({ hasLeftBranch: true, undoPoints: [{ pos: pos(10) }] })
  expect(history.undo(second, null, 50)).toEqual({ recording: first, pos: pos(10), reach: 99 })
  expect(history).toMatchObject({ undoneInput: START, undoPoints: [{ pos: pos(20) }] })
  expect(history.redo()).toMatchObject({ recording: second, reach: 50 })
  expect(history).toMatchObject({ isRedoable: false, undoPoints: [{ pos: pos(10) }] })
})

test('truncating drops a typed line together with its input', () => {
  const typed = [10, 20].map((at) => ({ pos: pos(at), text: 'crash n1' }))
  const recording = { ...recordingOf([10, CRASH], [20, CRASH]), typed }
  expect([1, 2].map((inputs) => truncateRecording(recording, inputs, pos(20)).typed?.length)).toEqual([1, 2])
})

test.each([
  { at: 10, owed: [] },
  { at: 15, owed: [ADD, START] },
  { at: 30, owed: [START] },
  { at: 31, owed: [] },
])('an action at $at keeps the rest of a membership change that has begun', (row) => {
  const recording = recordingOf([10, CRASH], [20, ADD], [25, CRASH], [30, START])
  const tasks = toTasks(recording.inputs).filter(isMembershipTask)
  const undoPoints = [{ tasks, inputs: 0, typed: 0, pos: pos(10) }]
  const begun = listBegunActions({ recording, undoPoints, reach: 0 }, pos(row.at))
  expect(listUnfinishedTasks(recording, begun, pos(row.at))).toMatchObject(
    row.owed.map((input) => ({ input })),
  )
})
