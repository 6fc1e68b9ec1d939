import { expect, test } from 'vitest'

import { defined } from '../../../base/assert.ts'
import {
  buildStudentExercise,
  formatStudentVariant,
  studentLogTable,
} from '../../../model/raft-logs/exercise.ts'
import { formatStoryMarkdown } from '../../../story/format-story.ts'
import { playStoryOrThrow } from '../../../../tests/support/play-story.ts'
import { compressTextForUrl } from '../../../model/recording/text-link.ts'
import { encodeRecording } from '../../../model/recording/recording-link.ts'
import { gradeClassListEntry, type GradedSubmission } from '../model/attempts.ts'
import { buildGradeRows } from '../model/grade-rows.ts'
import { VARIANT_VERSION } from '../../../migrations/student-variant.ts'
import { posAtEndOfInstant } from '../../../model/position.ts'
import { parseEntry } from './sample-assignment.ts'
import { decodeStoryFromUrl } from '../../../story/guide/guide.ts'
import { gradeExerciseAttempt } from '../../../sim/story/grade-run.ts'
import { predictElections } from '../../../model/raft-logs/elections.ts'

/** Returns the link of a student who lets `candidate` run on the table of `owner` and then writes a key. */
function submit(student: string, owner: string, candidate: string, version = VARIANT_VERSION): string {
  const exercise = buildStudentExercise({ version, classSeed: 7, student: owner })
  const page = formatStoryMarkdown(
    'Logs',
    [{ lines: exercise.lines, texts: ['Solve it.'] }],
    [formatStudentVariant({ version, classSeed: 7, student })],
  )
  const lines = [...exercise.lines.slice(0, -1), 'wait 1s', `campaign ${candidate}`, 'wait 1s']
  const text = ['# Run', '```lab', ...lines, 'etcdctl put k v &', 'wait 1s', '```', 'Done.'].join('\n')
  const { recording } = defined(playStoryOrThrow(text).runs[0], 'a run')
  return `#story=${compressTextForUrl(page)}&t=4s&r=${encodeRecording(recording)}`
}

async function gradeLine(line: string): Promise<GradedSubmission> {
  return gradeClassListEntry(await parseEntry(line), (source, run) => {
    const page = decodeStoryFromUrl(source)
    return page.ok ? gradeExerciseAttempt(page.value.text, run) : page
  })
}

async function grade(line: string) {
  const { attempt, grade: result } = await gradeLine(line)
  const { solved, differs, closest } = defined(result.ok ? result.value : null, 'a grade')
  const hasCredit = closest?.parts.includes(true)
  return { name: attempt.names[0], task: attempt.task, solved, hasCredit, counts: differs.length === 0 }
}

test('only the right candidate solves a student’s table, and another student’s table does not count', async () => {
  const table = studentLogTable({ classSeed: 7, student: 'Ada' })
  const right = predictElections(table).find(({ wins, end }) => wins && end.term < 5)?.candidate ?? ''
  for (const { name } of table)
    expect(await grade(submit('Ada', 'Ada', name))).toEqual({
      name: 'Ada',
      task: 'logs-7',
      solved: name === right,
      hasCredit: name === right,
      counts: true,
    })
  expect(await grade(submit('Bob', 'Ada', right))).toMatchObject({
    task: 'logs-7',
    solved: false,
    counts: false,
  })
  expect(buildGradeRows([await gradeLine(`${submit('Ada', 'Ada', right)}&by=Bob`)])).toMatchObject([
    { who: 'Ada', review: [{ reason: 'two-names', detail: 'Bob' }] },
  ])
})

test('a table with an earlier goal is graded against it, and reported', async () => {
  const { attempt, grade: result } = await gradeLine(submit('Ada', 'Ada', 'a', 1))
  expect(attempt).toMatchObject({ task: 'logs-7', version: 1, isEarlierVersion: true })
  expect(result).toMatchObject({ value: { goals: [{}, { text: 'term = 6' }] } })
})

test.each([
  ['one click while paused', ['Ada', 'Ada'], [1000], 0],
  ['one click on different tables', ['Ada', 'Bo', 'Cy'], [1000], 0],
  ['several clicks while paused', ['Ada', 'Ada'], [1000, 1000, 1000], 0],
  ['round waits', ['Ada', 'Ada'], [501_000, 1_501_000, 2_001_000], 0],
  ['one click during playback', ['Ada', 'Ada'], [1000, 731_417], 0],
  ['two clicks during playback, on different tables', ['Ada', 'Bo'], [312_345, 731_417], 0],
  ['two clicks during playback', ['Ada', 'Ada'], [312_345, 731_417], 1],
])('only a run that is too detailed for a coincidence is the same: %s', async (_, students, times, count) => {
  const graded = students.map((student) => {
    const variant = { version: VARIANT_VERSION, classSeed: 7, student }
    const { lines } = buildStudentExercise(variant)
    const page = formatStoryMarkdown(
      'Logs',
      [{ lines, texts: ['Solve it.'] }],
      [formatStudentVariant(variant)],
    )
    const { recording } = defined(playStoryOrThrow(page).runs[0], 'a run')
    const inputs = times.map((at) => ({
      pos: posAtEndOfInstant(at),
      input: { kind: 'campaign', member: 'a' } as const,
    }))
    return gradeLine(`#story=${compressTextForUrl(page)}&t=3s&r=${encodeRecording({ ...recording, inputs })}`)
  })
  const rows = await Promise.all(graded)
  expect(rows.map(({ grade: result }) => result.ok && result.value.actions > 0)).not.toContain(false)
  expect(buildGradeRows(rows).filter(({ sameRunAs }) => sameRunAs !== null)).toHaveLength(count)
})
