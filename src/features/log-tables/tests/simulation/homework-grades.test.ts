import { expect, test } from 'vitest'

import { playStoryOrThrow } from '../../../../../tests/support/play-story.ts'
import { fuzzSeeds } from '../../../../../tests/support/seeds.ts'
import { defined } from '../../../../base/assert.ts'
import { Rng } from '../../../../base/rng.ts'
import { getLanguagePack } from '../../../../i18n/translator.ts'
import type { Input } from '../../../../model/input/input.ts'
import { posAtEndOfInstant } from '../../../../model/position.ts'
import { predictElections } from '../../../../model/raft-logs/elections.ts'
import { buildLogExercise, randomLogTable } from '../../../../model/raft-logs/exercise.ts'
import {
  currentTermOf,
  formatLogTable,
  parseLogTable,
  type LogTable,
} from '../../../../model/raft-logs/table.ts'
import { gradeExerciseRun } from '../../../../sim/story/grade-run.ts'
import { exerciseStory } from '../../web/log-stories.ts'

const STEP_MICROS = 300_000

const campaign = (member: string): Input => ({ kind: 'campaign', member })
const write = (member: string): Input => ({
  kind: 'client',
  client: 'c1',
  request: { verb: 'put', key: 'k', value: 'v' },
  to: [member],
})

/** Returns a function that grades a run of a table's homework. The inputs of one step happen at the same time. */
function assignHomework(table: LogTable): (...steps: readonly (readonly Input[])[]) => boolean {
  const exercise = defined(buildLogExercise(table), 'a server can be elected')
  const page = exerciseStory(exercise, '', null, getLanguagePack('en').logTable)
  const { recording } = defined(playStoryOrThrow(page).runs[0], 'a run')
  const posOf = (step: number) => posAtEndOfInstant((step + 1) * STEP_MICROS)
  return (...steps) => {
    const inputs = steps.flatMap((step, i) => step.map((input) => ({ pos: posOf(i), input })))
    const grade = gradeExerciseRun(page, { ...recording, inputs }, posOf(steps.length + 1))
    expect(grade).toMatchObject({ value: { differs: [] } })
    return grade.ok && grade.value.solved
  }
}

function parseTable(text: string): LogTable {
  const table = parseLogTable(text)
  return defined(table.ok ? table.value : null, 'a valid table')
}

/** Returns one to five rows of a table that Raft can produce. Some are down, and some are in a later term. */
function drawTable(rng: Rng): LogTable {
  const rows = randomLogTable(rng).slice(0, rng.pick([1, 2, 3, 4, 5, 5, 5]))
  const hasCurrentTerms = rng.chance(1, 2)
  const table = rows.map((row) => ({
    ...row,
    isDown: rng.chance(1, 8),
    ...(hasCurrentTerms && { currentTerm: Math.max(...row.terms, rng.between(3, 8)) }),
  }))
  return buildLogExercise(table) === null ? drawTable(rng) : table
}

test('a third election does not solve the homework on the table of the teaching guide', () => {
  const isSolved = assignHomework(
    parseTable('a: 1 1 2 2; b: 1 1; c (down): 1 1 2 4; d: 1 1 3; e (term 5, commit 1): 1'),
  )
  expect(isSolved([campaign('b')], [campaign('e')], [campaign('a')], [write('a')])).toBe(false)
  expect(isSolved([campaign('a')], [write('a')])).toBe(true)
})

test('wiping the only log with the entry does not overwrite it', () => {
  const isSolved = assignHomework(parseTable('a: 1; b: 1; c: 1 2'))
  const wipe: readonly Input[] = [
    { kind: 'crash', member: 'c' },
    { kind: 'wipe', member: 'c' },
  ]
  expect(isSolved(wipe, [campaign('a')], [write('a')])).toBe(false)
  expect(isSolved([campaign('a')], [write('a')])).toBe(true)
})

test.each(fuzzSeeds(16))('a run is solved exactly if it does what the task says (seed %i)', (seed) => {
  const rng = Rng.fromSeed(seed)
  const table = drawTable(rng)
  const { erases } = defined(buildLogExercise(table), 'a server can be elected')
  const holders = table.filter(({ terms }) => erases !== null && terms[erases.index - 1] === erases.term)
  const elections = predictElections(table)
  const right = elections
    .filter(
      ({ wins, candidate, term }) =>
        wins && holders.every((row) => row.name !== candidate && currentTermOf(table, row) <= term),
    )
    .map(({ candidate }) => candidate)
  const isSolved = assignHomework(table)
  const solves = elections
    .map(({ candidate }) => candidate)
    .filter((name) => isSolved([campaign(name)], [write(name)]))
  expect(solves, formatLogTable(table)).toEqual(right)

  const winner = defined(right[0], 'every homework can be solved')
  const finish = [[campaign(winner)], [write(winner)]]
  expect(isSolved([write(winner)])).toBe(false)
  for (const { candidate } of elections.filter((one) => !right.includes(one.candidate))) {
    expect(isSolved([campaign(candidate)], ...finish), `after ${candidate}`).toBe(false)
    expect(isSolved([campaign(winner), campaign(candidate)], [write(winner)]), `with ${candidate}`).toBe(
      false,
    )
  }
})
