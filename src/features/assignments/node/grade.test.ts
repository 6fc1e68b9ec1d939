import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'

import { playStoryOrThrow } from '../../../../tests/support/play-story.ts'
import { encodeRecording } from '../../../model/recording/recording-link.ts'
import { main } from '../../../node/cli/main.ts'
import { readGuide } from '../../../node/read-guide.ts'

/** Builds a student's submission link: the exercise's setup followed by `studentLines`, on the given seed. */
function submissionLink(id: string, studentLines: string, seed: number, settings = {}): string {
  const [, start = ''] =
    /```lab\n([^]*?)^goal/m.exec(readGuide('en').cards.get(`exercise-${id}`)?.text ?? '') ?? []
  const [run] = playStoryOrThrow(
    // `layers` keeps the story from being plain, so that its setup has the exercise's timing.
    `# An attempt\n\n~~~lab\nlayers all\n${start.replace(/^free .*/m, '')}${studentLines}\n~~~`,
    {
      seed,
      settings,
    },
  ).runs
  return `https://etcdscope.example/#v=1&exercise=${id}&r=${run === undefined ? '' : encodeRecording(run.recording)}`
}

async function grade(...argv: readonly string[]): Promise<{ readonly out: string; readonly exit: number }> {
  let out = ''
  const exit = await main(['grade', ...argv], { out: (text) => (out += text), err: () => undefined })
  return { out, exit }
}

test('a solution passes on any seed, but a near miss or a changed setting does not', async () => {
  const solution = 'crash n1\ncrash n2\netcdctl put city oslo'
  const nearMiss = `crash n4\n${solution}`
  const { out, exit } = await grade(
    `Ada ${submissionLink('fault-tolerance', solution, 7)}`,
    submissionLink('fault-tolerance', nearMiss, 8),
    submissionLink('fault-tolerance', solution, 9, { checkQuorum: 'false' }),
    '--json',
  )
  expect(exit).toBe(0)
  const { solutions } = JSON.parse(out) as { readonly solutions: readonly object[] }
  expect(solutions).toMatchObject([
    { who: 'Ada', exercise: 'fault-tolerance', solved: true, actions: 3, differs: [] },
    { solved: false, actions: 4, differs: [] },
    { solved: false, at: null, differs: ['checkQuorum'] },
  ])
})

test('a setting that the exercise marks as free may be changed', async () => {
  const { out } = await grade(submissionLink('pre-vote', 'heal', 3, { preVote: 'true' }))
  expect(out).toMatch(/pre-vote +solved after [\d.]+ s in 1 action\n$/)
})

test('a link without an exercise is reported and still gets a CSV row', async () => {
  const { out, exit } = await grade('Bo #v=1&seed=4', '--csv')
  expect(exit).toBe(1)
  expect(out).toBe(
    '\ufeffname,task,solved,seconds,actions,not counted because,same run as,task id,link,version,note\nBo,,false,,0,the link names no exercise,,,#v=1&seed=4,,\n',
  )
})

test.each([
  ['cr.txt', ['Ada', 'Bob']],
  ['one.txt', ['Ada', 'Bob']],
  ['space.txt', ['Ada']],
  ['punctuation.txt', ['Ada', 'Bob', 'Cy', '张三', 'Eve']],
])('every student in the class list %s is graded', async (file, names) => {
  const path = fileURLToPath(new URL(`../tests/class-lists/${file}`, import.meta.url))
  const { out, exit } = await grade('--file', path, '--json')
  expect(JSON.parse(out)).toMatchObject({
    solutions: names.map((who) => ({ who, solved: true })),
    skipped: [],
  })
  expect(exit).toBe(0)
})

test('a header is reported, and a student without a link fails the command', async () => {
  const { out, exit } = await grade('Name,Link', 'Ada,#exercise=pre-vote', 'Bo,', '--json')
  expect(JSON.parse(out)).toMatchObject({
    solutions: [
      {
        who: 'Ada',
        problem: null,
        note: 'the link holds no run: it is the assignment itself, or was cut off',
      },
      { who: 'Bo', problem: 'line 3 has no submission link' },
    ],
    skipped: [{ line: 1, text: 'Name,Link' }],
  })
  expect(exit).toBe(1)
})

test('a label that disagrees with the name in the link is shown with it', async () => {
  const lines = ['Bob', 'ada', 'Group 1: Ada'].map((label) => `${label} #exercise=pre-vote&by=Ada`)
  expect(JSON.parse((await grade(...lines, '--json')).out)).toMatchObject({
    solutions: [
      { who: 'Bob', signedAs: 'Ada' },
      { who: 'ada', signedAs: null },
      { who: 'Group 1: Ada', signedAs: null },
    ],
  })
  expect((await grade(...lines)).out).toMatch(/^Bob \(Ada\) /)
})
