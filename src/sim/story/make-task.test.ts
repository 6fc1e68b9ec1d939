import fc from 'fast-check'
import { expect, test } from 'vitest'

import { played } from '../../../tests/played.ts'
import { brokenAndMended, classLinks, classTask, randomTask } from '../../../tests/random-tasks.ts'
import { defined } from '../../base/assert.ts'
import { refuse } from '../../base/result.ts'
import type { Input } from '../../model/input/input.ts'
import { endOf } from '../../model/position.ts'
import { pageConfig } from '../../model/recording/config.ts'
import { RECORDING_VERSION, type Recording } from '../../model/recording/recording.ts'
import { gradesCsv, readAttempt } from '../../model/story/attempts.ts'
import { lineCompletions } from '../../model/story/completions.ts'
import { parseCondition } from '../../model/story/condition.ts'
import type { TaskWish } from '../../model/story/own-task.ts'
import { proseText } from '../../model/story/page.ts'
import { captionedPage } from '../../model/story/write-page.ts'
import { Player } from '../cluster/player.ts'
import { Budget, BudgetSpent } from './budget.ts'
import { GoalWatch } from './goal-watch.ts'
import { gradeAttempt, gradeRun } from './grade-run.ts'
import { makeTask } from './make-task.ts'
import { openStory, playStory } from './play-story.ts'
import { FUZZ_SCALE, seeds } from '../../../tests/support/seeds.ts'

/** Three members; one thing is done each second, from the third on. */
function runOf(...inputs: readonly Input[]): Recording {
  const recorded = inputs.map((input, i) => ({ pos: endOf((3 + i) * 1_000_000), input }))
  return { version: RECORDING_VERSION, seed: 5, config: pageConfig(3, '3.6'), inputs: recorded }
}

function offerOf(recording: Recording, cut: number, wish: Partial<TaskWish> = {}) {
  const offer = makeTask({
    recording,
    cut,
    waitsForAlert: false,
    alert: null,
    goal: null,
    covered: false,
    ...wish,
  })
  if (!offer.ok) throw new Error(offer.error)
  return offer.value
}

const crash = (member: string): Input => ({ kind: 'crash', member })
const restart = (member: string): Input => ({ kind: 'restart', member })

test('tasks of random runs are solved by their own solutions, and open to their authors’ moments', () => {
  expect(seeds(60).flatMap((seed) => randomTask(seed) ?? [])).not.toEqual([])
})

test('a run that mends nothing makes no task, and what comes by itself is no goal', () => {
  expect(offerOf(runOf(crash('n1'), crash('n2'), crash('n3')), 2).made).toBeNull()
  const slow = {
    ...runOf({ kind: 'heal' }),
    inputs: [{ pos: endOf(0), input: { kind: 'jitter', micros: 1000 } as const }],
  }
  const late = { ...slow, config: { ...slow.config, electionMs: 5000 } }
  const { goals, made } = offerOf(late, 0)
  expect(goals.find(({ condition }) => condition === 'somebody leads')?.is).toBe('comes by itself')
  expect(made?.script.goal).not.toBe('somebody leads')
})

test('a task is covered only where a terminal is enough to solve it', () => {
  const apart: Input = { kind: 'partition', groups: [['n1'], ['n2'], ['n3']] }
  expect(offerOf(runOf(apart, { kind: 'heal' }), 1, { covered: true }).made?.script.covered).toBe(false)
})

test('a task may wait for the alert that its author never saw, and his solution waits with it', () => {
  const { begins, made } = offerOf(runOf(crash('n1'), crash('n2'), restart('n1')), 2, {
    waitsForAlert: true,
    covered: true,
  })
  expect(made?.script).toMatchObject({ alert: 'etcdNoLeader', covered: true })
  expect(begins.at).toBeGreaterThan(60_000_000)
})

test('a solution that goes on from an old disk is told what it has lost', () => {
  const alone = (member: string) => {
    const mends: Input = { kind: 'restart', member, forceNewCluster: true }
    const run = runOf(crash('n3'), { kind: 'jitter', micros: 0 }, crash('n1'), crash('n2'), mends)
    return offerOf(run, 4).made?.way.lost
  }
  expect(alone('n3')).toBeGreaterThan(0)
  expect(alone('n1')).toBe(0)
})

test('whatever is typed as a caption is read as it was typed', () => {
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
        const page = captionedPage(runOf(), text, [{ pos: endOf(0), text }])
        const opened = openStory(page.ok ? page.value : '', true)
        const typed = text.replaceAll(/ +/g, ' ').trim()
        expect(
          opened.ok && [
            opened.value.page.title,
            ...opened.value.outline.said.map(({ say }) => proseText(say)),
          ],
        ).toEqual([typed, typed])
      },
    ),
    { numRuns: 500 * FUZZ_SCALE },
  )
})

test('each caption opens to the moment at which it was written, whatever the values of the run', () => {
  const request = { verb: 'put', key: 'a "#b', value: '\\" # \'\n```' } as const
  const run = runOf({ kind: 'client', client: 'you', request, to: ['n1'] }, crash('n2'))
  const moments = [endOf(3_010_000), { at: 4_000_000, seq: 0 }, endOf(4_500_000)]
  const page = captionedPage(
    run,
    'Mine',
    moments.map((pos) => ({ pos, text: 'Look.' })),
  )
  const { stops, runs } = played(page.ok ? page.value : '', { seed: 99 })
  const [own, told] = [Player.start(run), Player.start(defined(runs[0], 'it has a run').recording)]
  for (const [i, pos] of moments.entries()) {
    own.runTo(pos)
    told.runTo(defined(stops[i], 'a caption is a stop').pos)
    expect(told.sim.hash()).toBe(own.sim.hash())
  }
})

test.each([
  ['at 2s\nat 1s', 'this moment is over: the run is at 2.000s'],
  ['at 1s crash n9', 'it.member is "n9", which is not a member of the run (n1, n2, n3)'],
  ['at 1s {"kind":', 'what stands in braces behind "at" is no JSON'],
  ['at 61m', 'no run is longer than an hour'],
  ['set seed=-1', 'a seed is a whole number, like this: set seed=12'],
])('a recorded line that makes no sense is refused: %s', (lines, text) => {
  expect(playStory(`# A\n\n~~~lab\n${lines}\n~~~\n\nB.`, { seed: 1 })).toMatchObject({ error: { text } })
})

test('a class is graded with a column for each condition, and another seed does not count', () => {
  const text = classTask()
  const graded = classLinks(text, 4).map((line) => {
    const attempt = readAttempt(line)
    return { attempt, grade: attempt.run.ok ? gradeAttempt(text, attempt.run.value) : refuse('') }
  })
  const rows = gradesCsv(graded)
    .split('\n')
    .map((row) => row.split(','))
  expect(rows[0]?.slice(5, 7)).toEqual(['writes are answered', 'everybody is up to date'])
  expect(rows.slice(2, 5).map((row) => [row[0], row[2], row[5], row[6]])).toEqual([
    ['student 2', 'true', 'true', 'true'],
    ['student 3', 'false', 'true', 'false'],
    ['student 4', 'false', 'false', 'false'],
  ])
  const start = defined(played(text).runs[0], 'it has a run').recording
  expect(gradeRun(text, { ...start, seed: 13 }, endOf(0))).toMatchObject({
    value: { differs: ['seed'] },
  })
})

test('a run that was sent before is marked with its first sender', () => {
  const text = classTask()
  const [, one = '', other = ''] = classLinks(text, 3)
  const graded = [one, other, one.replace('student 2', 'Bo')].map((line) => {
    const attempt = readAttempt(line)
    return { attempt, grade: attempt.run.ok ? gradeAttempt(text, attempt.run.value) : refuse('') }
  })
  const rows = gradesCsv(graded).trim().split('\n')
  expect(rows.map((row) => row.split(',')[8])).toEqual(['same run as', '', '', 'student 2'])
})

test('a log that is as long as the leader’s, but ends in another term, is not up to date', () => {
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

test('a stranger’s run is judged within a budget', () => {
  const never = { look: () => undefined, areReached: false, parts: [] }
  const watch = new GoalWatch(
    brokenAndMended(),
    endOf(0),
    never,
    undefined,
    new Budget({ steps: 10_000, bytes: Infinity }),
  )
  expect(() => watch.solvedAt(endOf(3_600_000_000))).toThrow(BudgetSpent)
})

test('every condition that is suggested can be read', () => {
  const suggested = ['goal n2 ', 'check 3 ', 'wait until n1 leads and not the leader '].flatMap((line) => {
    const { from = 0, words = [] } = lineCompletions(line) ?? {}
    return words.map((word) => (line.slice(0, from) + word).replace(/^(goal|check|wait until) /, ''))
  })
  expect(suggested).toContain('3 have color=red on disk')
  for (const text of suggested) expect(parseCondition(text).text).toBe(text)
})
