import { expect, test } from 'vitest'

import { defined } from '../../../base/assert.ts'
import { VARIANT_VERSION } from '../../../migrations/student-variant.ts'
import { decideLogTable } from '../model/decide.ts'
import { predictElections } from '../../../model/raft-logs/elections.ts'
import {
  buildLogExercise,
  buildStudentExercise,
  studentLogTable,
  regenerateStudentVariant,
} from '../../../model/raft-logs/exercise.ts'
import { FIGURE_7, FIGURE_8, textToUrlValue, urlValueToText } from '../web/table-edits.ts'
import { formatLogTable, parseLogTable, type LogTable } from '../../../model/raft-logs/table.ts'
import { electionStory, exerciseStory, historyStory } from '../web/log-stories.ts'
import { playStoryOrThrow } from '../../../../tests/support/play-story.ts'
import { fuzzSeeds } from '../../../../tests/support/seeds.ts'
import { getLanguagePack } from '../../../i18n/translator.ts'

/** The checks that a link to a story of version 4 must pass. */
const CHECKED = { seed: 1, verify: true, checksText: true }
const zh = getLanguagePack('zh').logTable
const en = getLanguagePack('en').logTable
function tableOf(text: string): LogTable {
  const parsed = parseLogTable(text)
  return defined(parsed.ok ? parsed.value : null, 'a valid table')
}

const TABLES = [
  FIGURE_7,
  FIGURE_8,
  tableOf('a:; b:; c:'),
  tableOf('solo: 1 2'),
  tableOf('_x_: 1 3; 2 (term 9): 1; c1 (commit 1): 1 2; and: 1; leader: 1 2'),
]

test.each(TABLES.map((table) => [formatLogTable(table, '; '), table] as const))(
  'the elections and the history of %s play as stories, and the table survives its URL',
  (_, table) => {
    for (const election of predictElections(table))
      expect(playStoryOrThrow(electionStory(table, election, en), CHECKED).steps).toHaveLength(
        election.wins ? 3 : 2,
      )
    const verdict = decideLogTable(table)
    const history = defined(verdict.possible === true ? verdict.history : null, 'a history')
    expect(playStoryOrThrow(historyStory(table, history, zh), CHECKED).steps).toHaveLength(history.length + 2)
    expect(urlValueToText(textToUrlValue(formatLogTable(table)))).toBe(formatLogTable(table))
  },
)

test('random tables can happen, differ from each other, and have the same goal', () => {
  const variants = fuzzSeeds(30).map((classSeed) => ({ version: VARIANT_VERSION, classSeed, student: 'Ada' }))
  const tables = variants.map(studentLogTable)
  for (const table of tables) expect(decideLogTable(table).possible).toBe(true)
  for (const variant of variants)
    expect(buildStudentExercise(variant).lines.at(-1)).toBe(
      'goal entry 5 of term 5 is overwritten and elections so far = 1',
    )
  expect(new Set(tables.map((table) => formatLogTable(table))).size).toBeGreaterThan(0.9 * tables.length)
})

test('the task for Figure 8 is to lose the term-2 entry that is on a majority', () => {
  expect(buildLogExercise(FIGURE_8)?.erases).toEqual({ index: 2, term: 2 })
})

test('a student’s table never changes, because links that were handed out depend on it', () => {
  const table = studentLogTable({ classSeed: 7, student: 'Ada Lovelace' })
  expect(formatLogTable(table, '; ')).toMatchInlineSnapshot(
    `"a: 1 1 1 4 5 5 5; b: 1 1 1 2 2 2 3 3 3; c: 1 1 1 4; d: 1 1 1 4 5 5 5; e: 1 1 1 4 4 4"`,
  )
  expect(studentLogTable({ classSeed: 7, student: ' ada  lovelace' })).toEqual(table)
})

test('grading recognizes a student’s exercise, and regenerates the same lab lines', () => {
  const variant = { version: VARIANT_VERSION, classSeed: 7, student: 'Ada' }
  const exercise = buildStudentExercise(variant)
  const page = exerciseStory(exercise, 'Grace', variant, zh)
  const regenerated = regenerateStudentVariant(page)
  expect(regenerated).toMatchObject(variant)
  for (const text of [page, regenerated?.page]) expect(text).toContain(exercise.lines.join('\n'))
})

test('a student’s exercise without a version keeps its goal', () => {
  expect(regenerateStudentVariant('---\nvariant: 7 2 Ada\n---\n# Logs\n')).toMatchObject({
    version: 1,
    classSeed: 7,
    student: '2 Ada',
    page: expect.stringContaining('\ngoal nobody has entry 5 of term 5 and term = 6\n') as string,
  })
})
