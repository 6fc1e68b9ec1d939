import * as fc from 'fast-check'
import { expect, test } from 'vitest'

import { playStoryOrThrow } from '../../../../tests/support/play-story.ts'
import { parseEntry, SAMPLE_ASSIGNMENT, sampleSubmissionLinks } from './sample-assignment.ts'
import { defined } from '../../../base/assert.ts'
import { err } from '../../../base/result.ts'
import { posAtEndOfInstant } from '../../../model/position.ts'
import { parseStudentSubmission } from '../model/attempts.ts'
import { formatGradesCsv } from '../model/grade-formats.ts'
import { buildGradeRows } from '../model/grade-rows.ts'
import { labLineCompletions } from '../model/completions.ts'
import { parseStoryCondition } from '../../../story/conditions/parse-condition.ts'
import { proseToText } from '../../../story/page/page.ts'
import { formatStoryMarkdown } from '../../../story/format-story.ts'
import { formatAuthorName, parseAuthorName } from '../../../story/story-ref.ts'
import { WorkBudget, WorkBudgetExceededError } from '../../../sim/story/budget.ts'
import { ExerciseGoalReplayer } from '../../../sim/story/goal-replayer.ts'
import { gradeExerciseAttempt, gradeExerciseRun } from '../../../sim/story/grade-run.ts'
import { playAssignmentSolution } from '../worker/assignment-queries.ts'
import { parseStory, playStory } from '../../../sim/story/play-story.ts'
import { caseCount } from '../../../../tests/support/scale.ts'

test('an author’s name cannot break out of the front matter', () => {
  const page = formatStoryMarkdown('Task', [], formatAuthorName('Ada,\n---\nLovelace'))
  expect(parseAuthorName(page)).toBe('Ada, --- Lovelace')
})

test('a solution that continues from a stale disk reports the lost data', () => {
  const countLost = (member: string): number | undefined => {
    const page = `# Alone

~~~lab
set release=3.6
set members=3
set workload=1
at 3s crash n3
at 5s crash n1
at 6s crash n2
at 9s
goal writes are answered
~~~

Fix it.

~~~lab solution
restart ${member} --force-new-cluster
wait 15s
~~~`
    const played = playAssignmentSolution(page, 5)
    if (!played.ok) throw new Error(played.error)
    return played.value?.summary.lost
  }
  expect(countLost('n3')).toBeGreaterThan(0)
  expect(countLost('n1')).toBe(0)
})

test('any title or caption of a generated story round-trips unchanged', async () => {
  const pieces = [
    '`',
    '```',
    '*',
    '_',
    '#',
    '- ',
    '1. ',
    '[a](b)',
    '<b>',
    '&amp;',
    '{leader}',
    '}',
    '\\',
    '|',
    '---',
    '=',
    '~',
    'www.a.de',
    'http://a.de',
    'a@b.de',
    '!',
    ' ',
    'a',
    '中',
    '> ',
  ]
  const words = fc
    .array(fc.constantFrom(...pieces), { minLength: 1, maxLength: 6 })
    .map((some) => some.join(''))
  await fc.assert(
    fc.property(
      words.filter((text) => text.trim() !== ''),
      (text) => {
        const page = formatStoryMarkdown(text, [{ lines: ['wait 1ms'], texts: [text] }])
        const opened = parseStory(page, true)
        const typed = text.replaceAll(/ +/g, ' ').trim()
        expect(
          opened.ok && [
            opened.value.page.title,
            ...opened.value.outline.captions.map(({ headline }) => proseToText(headline)),
          ],
        ).toEqual([typed, typed])
      },
    ),
    { numRuns: caseCount(500) },
  )
})

test.each([
  ['at 2s\nat 1s', 'this moment has passed: the run is at 2.000s'],
  ['at 1s crash n9', 'it.member is "n9", which is not a member of the run (n1, n2, n3)'],
  ['at 1s {"kind":', 'the text in braces after "at" is not valid JSON'],
  ['at 61m', 'no run is longer than an hour'],
  ['set seed=-1', 'a seed is a whole number, like this: set seed=12'],
])('an invalid recorded line is rejected: %s', (lines, text) => {
  expect(playStory(`# A\n\n~~~lab\n${lines}\n~~~\n\nB.`, { seed: 1 })).toMatchObject({ error: { text } })
})

async function gradeLine(line: string) {
  const attempt = parseStudentSubmission(await parseEntry(line))
  return {
    attempt,
    grade: attempt.run.ok ? gradeExerciseAttempt(SAMPLE_ASSIGNMENT, attempt.run.value) : err(''),
  }
}

test('submissions are graded with one column per condition, and a different seed does not count', async () => {
  const graded = await Promise.all(sampleSubmissionLinks(4).map(gradeLine))
  const rows = formatGradesCsv(buildGradeRows(graded))
    .split('\n')
    .map((row) => row.split(','))
  expect(rows[0]?.slice(5, 7)).toEqual(['writes are answered', 'everybody is up to date'])
  expect(rows.slice(2, 5).map((row) => [row[0], row[2], row[5], row[6]])).toEqual([
    ['student 2', 'true', 'true', 'true'],
    ['student 3', 'false', 'true', 'false'],
    ['student 4', 'false', 'false', 'false'],
  ])
  const start = defined(playStoryOrThrow(SAMPLE_ASSIGNMENT).runs[0], 'it has a run').recording
  expect(gradeExerciseRun(SAMPLE_ASSIGNMENT, { ...start, seed: 13 }, posAtEndOfInstant(0))).toMatchObject({
    value: { differs: ['seed'] },
  })
})

test('one run under two names needs review, and the later row names the first', async () => {
  const [, one = '', other = ''] = sampleSubmissionLinks(3)
  const rows = buildGradeRows(
    await Promise.all([one, other, `${one}&by=Bo`, `${other}&play=0`].map(gradeLine)),
  )
  expect(rows.map(({ status, sameRunAs }) => [status, sameRunAs?.who])).toEqual([
    ['review', undefined],
    ['partial', undefined],
    ['review', 'student 2'],
    ['partial', 'student 3'],
  ])
  expect(formatGradesCsv(rows).split('\n')[3]?.split(',')[8]).toBe('student 2')
})

test('a log as long as the leader’s that ends in a different term is not up to date', () => {
  const page = `# A

~~~lab
set members=3
campaign n1
wait until n1 leads
wait 2s
partition n1 | n2 n3
etcdctl put a 1 &
wait until n2 leads or n3 leads
check not n1 is up to date
~~~

B.`
  expect(playStory(page, { seed: 1 })).toMatchObject({ ok: true })
})

test('an untrusted run is graded within a work budget', () => {
  const never = { update: () => undefined, areReached: false, parts: [] }
  const watch = new ExerciseGoalReplayer(
    defined(playStoryOrThrow(SAMPLE_ASSIGNMENT).runs[0], 'it has a run').recording,
    posAtEndOfInstant(0),
    never,
    undefined,
    new WorkBudget({ steps: 10_000, bytes: Infinity }),
  )
  expect(() => watch.solvedAt(posAtEndOfInstant(3_600_000_000))).toThrow(WorkBudgetExceededError)
})

test('every suggested condition parses', () => {
  const suggested = ['goal n2 ', 'check 3 ', 'wait until n1 leads and not the leader '].flatMap((line) => {
    const { from = 0, words = [] } = labLineCompletions(line) ?? {}
    return words.map((word) => (line.slice(0, from) + word).replace(/^(goal|check|wait until) /, ''))
  })
  expect(suggested).toContain('3 have city=oslo on disk')
  for (const text of suggested) expect(parseStoryCondition(text).text).toBe(text)
})

test('a goal that was true at the start earns credit once it is reached again', () => {
  const setup = '# A\n\n~~~lab\nset members=3\nwait 1ms\n'
  const page = `${setup}goal n2 is down\ngoal not n2 is down\ngoal n3 is down\n~~~\n\nB.`
  const played = playStoryOrThrow(`${setup}crash n2\nwait 1ms\nrestart n2\nwait 1ms\n~~~\n\nB.`)
  const { recording } = defined(played.runs[0], 'it has a run')
  expect(gradeExerciseRun(page, recording, posAtEndOfInstant(1_000_000))).toMatchObject({
    value: { closest: { parts: [true, true, false] } },
  })
})

test.each([
  ['no action', '', [false, false, false]],
  ['one of two crashes', 'crash n2\nrestart n2\nwait 1ms', [false, true, false]],
  ['the solution', 'crash n2\ncrash n3\nwait 1ms', [true, true, true]],
])('a condition that held at the start earns no credit by itself: %s', (_, lines, parts) => {
  const setup = '# A\n\n~~~lab\nset members=3\nwait 1ms\n'
  const page = `${setup}goal 3 are voters and n2 is down and n3 is down\n~~~\n\nB.`
  const { recording } = defined(playStoryOrThrow(`${setup}${lines}\n~~~\n\nB.`).runs[0], 'it has a run')
  expect(gradeExerciseRun(page, recording, posAtEndOfInstant(1_000_000))).toMatchObject({
    value: { closest: { parts } },
  })
})
