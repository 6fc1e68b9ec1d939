import fc from 'fast-check'
import { expect, test } from 'vitest'

import { playStoryOrThrow } from '../../../../tests/play-story.ts'
import {
  crashAndRestartRecording,
  sampleSubmissionLinks,
  sampleAssignmentPage,
  randomAssignment,
} from '../tests/random-assignments.ts'
import { defined } from '../../../base/assert.ts'
import { err } from '../../../base/result.ts'
import type { Input } from '../../../model/input/input.ts'
import { posAtEndOfInstant } from '../../../model/position.ts'
import { defaultAppClusterConfig } from '../../../model/recording/config.ts'
import { RECORDING_VERSION, type Recording } from '../../../model/recording/recording.ts'
import { formatGradesCsv, parseStudentSubmission } from '../model/attempts.ts'
import { labLineCompletions } from '../model/completions.ts'
import { parseStoryCondition } from '../../../sim/story/condition.ts'
import type { AssignmentOptions } from '../model/assignment.ts'
import { proseToText } from '../../../model/story/page.ts'
import { formatStoryMarkdown } from '../../../model/story/format-story.ts'
import { parseAuthorName } from '../../../model/story/author-name.ts'
import { formatAssignmentMarkdown } from '../model/write-page.ts'
import { StoryWorkBudget, WorkBudgetExceededError } from '../../../sim/story/budget.ts'
import { ExerciseGoalReplayer } from '../../../sim/story/goal-tracker.ts'
import { gradeExerciseAttempt, gradeExerciseRun } from '../../../sim/story/grade-run.ts'
import { makeAssignment } from './make-assignment.ts'
import { parseStory, playStory } from '../../../sim/story/play-story.ts'
import { caseCount } from '../../../../tests/support/scale.ts'
import { fuzzSeeds } from '../../../../tests/support/seeds.ts'

/** Builds a three-member recording with one input per second, starting at 3 s. */
function runOf(...inputs: readonly Input[]): Recording {
  const recorded = inputs.map((input, i) => ({ pos: posAtEndOfInstant((3 + i) * 1_000_000), input }))
  return { version: RECORDING_VERSION, seed: 5, config: defaultAppClusterConfig(3, '3.6'), inputs: recorded }
}

function offerOf(recording: Recording, setupLength: number, options: Partial<AssignmentOptions> = {}) {
  const offer = makeAssignment({
    recording,
    setupLength,
    goal: null,
    ...options,
  })
  if (!offer.ok) throw new Error(offer.error)
  return offer.value
}

const crash = (member: string): Input => ({ kind: 'crash', member })
const restart = (member: string): Input => ({ kind: 'restart', member })

test('assignments made from random runs are solved by their own solutions and open at the author’s position', () => {
  expect(fuzzSeeds(60, { quick: 10 }).flatMap((seed) => randomAssignment(seed) ?? [])).not.toEqual([])
})

test('a run that fixes nothing yields no assignment, and a condition that becomes true by itself is not a goal', () => {
  expect(offerOf(runOf(crash('n1'), crash('n2'), crash('n3')), 2).result).toBeNull()
  const slow = {
    ...runOf({ kind: 'heal' }),
    inputs: [{ pos: posAtEndOfInstant(0), input: { kind: 'jitter', micros: 1000 } as const }],
  }
  const late = { ...slow, config: { ...slow.config, electionMs: 5000 } }
  const { goals, result } = offerOf(late, 0)
  expect(goals.find(({ condition }) => condition === 'somebody leads')?.is).toBe('comes by itself')
  expect(result?.script.goal).not.toBe('somebody leads')
})

test('an assignment can have any sequence of story conditions as its goal', () => {
  const run = runOf(crash('n1'), crash('n2'), restart('n2'), restart('n1'))
  const offer = (customGoal: string) => offerOf(run, 2, { customGoal })
  const { script } = defined(offer('only n1 is down, then 3 are up').result, 'a result')
  const page = formatAssignmentMarkdown(script, {
    title: 'Task',
    assignment: 'Solve it.',
    description: '',
    author: 'Ada,\n---\nLovelace',
    includesSolution: false,
    stats: null,
  })
  expect(playStoryOrThrow(page).task?.goals.map(({ text }) => text)).toEqual(['only n1 is down', '3 are up'])
  expect(parseAuthorName(page)).toBe('Ada, --- Lovelace')
  expect(offer('n3 is down')).toMatchObject({ result: null, customGoal: { value: { is: 'not reached' } } })
  expect(offer('n3 asks for votes').customGoal).toMatchObject({ value: { is: 'comes by itself' } })
  expect(offer('n3 dances')).toMatchObject({ result: null, customGoal: { ok: false } })
})

test('a solution that continues from a stale disk reports the lost data', () => {
  const alone = (member: string) => {
    const repair: Input = { kind: 'restart', member, forceNewCluster: true }
    const run = runOf(crash('n3'), { kind: 'jitter', micros: 0 }, crash('n1'), crash('n2'), repair)
    return offerOf(run, 4).result?.summary.lost
  }
  expect(alone('n3')).toBeGreaterThan(0)
  expect(alone('n1')).toBe(0)
})

test('any title or caption of a generated story round-trips unchanged', () => {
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
  fc.assert(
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

test('submissions are graded with one column per condition, and a different seed does not count', () => {
  const text = sampleAssignmentPage()
  const graded = sampleSubmissionLinks(text, 4).map((line) => {
    const attempt = parseStudentSubmission(line)
    return { attempt, grade: attempt.run.ok ? gradeExerciseAttempt(text, attempt.run.value) : err('') }
  })
  const rows = formatGradesCsv(graded)
    .split('\n')
    .map((row) => row.split(','))
  expect(rows[0]?.slice(5, 7)).toEqual(['writes are answered', 'everybody is up to date'])
  expect(rows.slice(2, 5).map((row) => [row[0], row[2], row[5], row[6]])).toEqual([
    ['student 2', 'true', 'true', 'true'],
    ['student 3', 'false', 'true', 'false'],
    ['student 4', 'false', 'false', 'false'],
  ])
  const start = defined(playStoryOrThrow(text).runs[0], 'it has a run').recording
  expect(gradeExerciseRun(text, { ...start, seed: 13 }, posAtEndOfInstant(0))).toMatchObject({
    value: { differs: ['seed'] },
  })
})

test('a duplicate submission is marked with its first submitter', () => {
  const text = sampleAssignmentPage()
  const [, one = '', other = ''] = sampleSubmissionLinks(text, 3)
  const graded = [one, other, one.replace('student 2', 'Bo')].map((line) => {
    const attempt = parseStudentSubmission(line)
    return { attempt, grade: attempt.run.ok ? gradeExerciseAttempt(text, attempt.run.value) : err('') }
  })
  const rows = formatGradesCsv(graded).trim().split('\n')
  expect(rows.map((row) => row.split(',')[8])).toEqual(['same run as', '', '', 'student 2'])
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
    crashAndRestartRecording(),
    posAtEndOfInstant(0),
    never,
    undefined,
    new StoryWorkBudget({ steps: 10_000, bytes: Infinity }),
  )
  expect(() => watch.solvedAt(posAtEndOfInstant(3_600_000_000))).toThrow(WorkBudgetExceededError)
})

test('every suggested condition parses', () => {
  const suggested = ['goal n2 ', 'check 3 ', 'wait until n1 leads and not the leader '].flatMap((line) => {
    const { from = 0, words = [] } = labLineCompletions(line) ?? {}
    return words.map((word) => (line.slice(0, from) + word).replace(/^(goal|check|wait until) /, ''))
  })
  expect(suggested).toContain('3 have color=red on disk')
  for (const text of suggested) expect(parseStoryCondition(text).text).toBe(text)
})
