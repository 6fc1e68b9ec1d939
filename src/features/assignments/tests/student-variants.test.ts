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
import { gradeSubmissionLine } from '../model/attempts.ts'
import { decodeStoryFromUrl } from '../../../story/guide/guide.ts'
import { gradeExerciseAttempt } from '../../../sim/story/grade-run.ts'
import { predictElections } from '../../../model/raft-logs/elections.ts'

/** Returns the link of a student who lets `candidate` run on the table of `owner` and then writes a key. */
function submit(student: string, owner: string, candidate: string): string {
  const exercise = buildStudentExercise({ classSeed: 7, student: owner })
  const page = formatStoryMarkdown(
    'Logs',
    [{ lines: exercise.lines, texts: ['Solve it.'] }],
    [formatStudentVariant({ classSeed: 7, student })],
  )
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
  const { solved, differs, closest } = defined(result.ok ? result.value : null, 'a grade')
  const hasCredit = closest?.parts.includes(true)
  return { name: attempt.studentName, task: attempt.task, solved, hasCredit, counts: differs.length === 0 }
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
  expect(await grade(`Bob ${submit('Ada', 'Ada', right)}`)).toMatchObject({ name: 'Bob (Ada)' })
})
