import { expect, test } from 'vitest'

import { defined } from '../src/base/assert.ts'
import { Rng } from '../src/base/rng.ts'
import { decideLogTable } from '../src/model/raft-logs/decide.ts'
import { predictElections } from '../src/model/raft-logs/elections.ts'
import { buildLogExercise, studentLogTable } from '../src/model/raft-logs/exercise.ts'
import { FIGURE_7, FIGURE_8 } from '../src/model/raft-logs/presets.ts'
import { randomLogTable } from '../src/model/raft-logs/random-table.ts'
import { formatLogTable, parseLogTable, type LogTable } from '../src/model/raft-logs/table.ts'
import { encodeRecording } from '../src/model/recording/encode-recording.ts'
import { compressTextForUrl } from '../src/model/recording/text-link.ts'
import { gradeSubmissionLine } from '../src/model/story/attempts.ts'
import { decodeStoryFromUrl } from '../src/model/story/guide.ts'
import { gradeExerciseAttempt } from '../src/sim/story/grade-run.ts'
import { texts as en } from '../src/features/log-tables/i18n/en/log-table.ts'
import { texts as zh } from '../src/features/log-tables/i18n/zh/log-table.ts'
import { electionStory, exerciseStory, historyStory } from '../src/features/log-tables/web/log-stories.ts'
import { textToUrlValue, urlValueToText } from '../src/features/log-tables/web/table-edits.ts'
import { playStoryOrThrow } from './play-story.ts'
import { fuzzSeeds } from './support/seeds.ts'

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
      expect(playStoryOrThrow(electionStory(table, election, en)).steps).toHaveLength(election.wins ? 3 : 2)
    const verdict = decideLogTable(table)
    const history = defined(verdict.possible === true ? verdict.history : null, 'a history')
    expect(playStoryOrThrow(historyStory(table, history, zh)).steps).toHaveLength(history.length + 2)
    expect(urlValueToText(textToUrlValue(formatLogTable(table)))).toBe(formatLogTable(table))
  },
)

test('random tables can happen, differ from each other, and have the same goal', () => {
  const tables = fuzzSeeds(30).map((seed) => randomLogTable(Rng.fromSeed(seed)))
  for (const table of tables) {
    expect(decideLogTable(table).possible).toBe(true)
    expect(buildLogExercise(table)?.lines.at(-1)).toBe('goal nobody has entry 5 of term 5 and term = 6')
  }
  expect(new Set(tables.map((table) => formatLogTable(table))).size).toBeGreaterThan(0.9 * tables.length)
})

test('a student’s table never changes, because links that were handed out depend on it', () => {
  const table = studentLogTable({ classSeed: 7, student: 'Ada Lovelace' })
  expect(formatLogTable(table, '; ')).toMatchInlineSnapshot(
    `"a: 1 1 1 4 5 5 5; b: 1 1 1 2 2 2 3 3 3; c: 1 1 1 4; d: 1 1 1 4 5 5 5; e: 1 1 1 4 4 4"`,
  )
  expect(studentLogTable({ classSeed: 7, student: ' ada  lovelace' })).toEqual(table)
})

/** Returns the link of a student who lets `candidate` run on `table` and then writes a key. */
function submit(student: string, table: LogTable, candidate: string): string {
  const exercise = defined(buildLogExercise(table), 'an exercise')
  const page = exerciseStory(exercise, 'Grace', { classSeed: 7, student }, zh)
  const lines = [...exercise.lines.slice(0, -1), 'wait 1s', `campaign ${candidate}`, 'wait 1s']
  const text = ['# Run', '```lab', ...lines, 'etcdctl put k v &', 'wait 1s', '```', 'Done.'].join('\n')
  const { recording } = defined(playStoryOrThrow(text).runs[0], 'a run')
  return `#story=${compressTextForUrl(page)}&t=4s&r=${encodeRecording(recording)}`
}

async function grade(line: string) {
  const { attempt, grade: result } = await gradeSubmissionLine(line, (source, run) => {
    const page = decodeStoryFromUrl(source)
    return page.ok ? gradeExerciseAttempt(page.value.text, run) : page
  })
  const { solved, differs } = defined(result.ok ? result.value : null, 'a grade')
  return { name: attempt.studentName, task: attempt.task, solved, counts: differs.length === 0 }
}

test('only the right candidate solves a student’s table, and another student’s table does not count', async () => {
  const table = studentLogTable({ classSeed: 7, student: 'Ada' })
  const right = predictElections(table).find(({ wins, end }) => wins && end.term < 5)?.candidate ?? ''
  for (const { name } of table)
    expect(await grade(submit('Ada', table, name))).toEqual({
      name: 'Ada',
      task: 'logs-7',
      solved: name === right,
      counts: true,
    })
  expect(await grade(submit('Bob', table, right))).toMatchObject({
    task: 'logs-7',
    solved: false,
    counts: false,
  })
  expect(await grade(`Bob ${submit('Ada', table, right)}`)).toMatchObject({ name: 'Bob (Ada)' })
})
