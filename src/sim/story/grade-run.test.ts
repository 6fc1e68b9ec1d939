import { expect, test } from 'vitest'

import { played } from '../../../tests/played.ts'
import { defined } from '../../base/assert.ts'
import type { Input } from '../../model/input/input.ts'
import { endOf } from '../../model/position.ts'
import type { Recording } from '../../model/recording/recording.ts'
import { gradeRun } from './grade-run.ts'

const SECOND = 1_000_000

/** Grades a run of the page with these lines, in which things were done and typed so many seconds after it began. */
function graded(lines: string, done: readonly (readonly [number, Input | string])[]) {
  const text = `# A task\n\n~~~lab\ncampaign n1\nwait until everybody is up\n${lines}\n~~~\n\nDo it.\n`
  const { runs, task } = played(text)
  const start = defined(runs[0], 'a task has a run').recording
  const at = (seconds: number) => endOf(defined(task, 'it is a task').begins.at + seconds * SECOND)
  const run: Recording = {
    ...start,
    inputs: [
      ...start.inputs,
      ...done.flatMap(([s, input]) => (typeof input === 'string' ? [] : [{ pos: at(s), input }])),
    ],
    typed: done.flatMap(([s, line]) => (typeof line === 'string' ? [{ pos: at(s), text: line }] : [])),
  }
  const grade = gradeRun(text, run, at(4))
  if (!grade.ok) throw new Error(grade.error)
  const { solved, actions, differs } = grade.value
  return { solved, actions, differs }
}

const crash = (member: string): Input => ({ kind: 'crash', member })
const restart = (member: string): Input => ({ kind: 'restart', member })

test('who acts before the task begins has not solved it, whatever its seed', () => {
  const lines = 'wait 2s\ngoal n2 is down'
  expect(
    graded(lines, [
      [-1, crash('n3')],
      [1, crash('n2')],
    ]).differs,
  ).toEqual(['start'])
  expect(graded(lines, [[1, crash('n2')]]).solved).toBe(true)
})

test('under a cover only what a terminal can do counts', () => {
  const lines = 'show only clients\ngoal n2 is down'
  expect(graded(lines, [[1, crash('n2')]])).toMatchObject({ solved: false, differs: ['cover'] })
  expect(graded(lines, [[1, { kind: 'stop', member: 'n2' }]]).solved).toBe(true)
})

test('what others do has to be in the run at its moment, unless it would do nothing, and is no action of the reader’s', () => {
  const lines = 'crash n3\nafter 1s restart n3\ngoal n2 is down'
  expect(
    graded(lines, [
      [1, restart('n3')],
      [2, crash('n2')],
    ]),
  ).toEqual({ solved: true, actions: 1, differs: [] })
  expect(graded(lines, [[2, crash('n2')]])).toMatchObject({ solved: false, differs: ['after'] })
  expect(
    graded(lines, [
      [1.5, restart('n3')],
      [2, crash('n2')],
    ]).differs,
  ).toEqual(['after'])
  expect(
    graded(lines, [
      [0.5, restart('n3')],
      [2, crash('n2')],
    ]),
  ).toEqual({ solved: true, actions: 2, differs: [] })
  expect(graded(lines, [[0.5, crash('n2')]]).solved).toBe(true)
})

test('a goal may be what etcdctl refuses without asking anybody', () => {
  const lines = 'goal "get" fails with "unknown flag"'
  expect(graded(lines, [[1, 'get a --nonsense']]).solved).toBe(true)
  expect(
    graded(lines, [
      [1, 'get a'],
      [2, 'put a --nonsense'],
    ]).solved,
  ).toBe(false)
})
