import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'

import { playStoryOrThrow } from '../../../../tests/support/play-story.ts'
import { parseHashParams } from '../../../base/hash-params.ts'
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
    '\ufeffname,task,solved,seconds,actions,not counted because,same run as,task id,link,version,note,status,label,line\nBo,,,,0,,,,#v=1&seed=4,,needs review: the link names no exercise,review,Bo,1\n',
  )
})

const TWO_LABELS = { status: 'review', review: ['two-labels'], solved: false, seconds: 0.1 }

test.each([
  ['cr.txt', 1, { ...TWO_LABELS, labels: ['Ada', 'Bob'] }],
  ['one.txt', 1, { ...TWO_LABELS, labels: ['Ada', 'Bob'] }],
  ['punctuation.txt', 1, { ...TWO_LABELS, labels: ['Ada', 'Bob', 'Cy', '张三', 'Eve'] }],
  ['space.txt', 0, { who: 'Ada', solved: true }],
  ['quote.txt', 1, { ...TWO_LABELS, labels: ['[10:32] Ada', '[10:35] Bo'] }],
  ['copied.txt', 1, { status: 'review', review: ['two-labels'], who: 'Ada / Bo' }],
  ['form.csv', 1, { ...TWO_LABELS, labels: ['ada@example.org Ada Lovelace', 'bo@example.org Bo Li'] }],
  ['reply.mbox', 0, { who: '', line: 1, solved: true }],
  ['cut.txt', 1, { who: 'Ada', status: 'review', review: ['cut-off'] }],
  ['apostrophe.txt', 0, { who: "Ala' Haddad", solved: true }],
])('the one link of the class list %s is one row, and the exit code is %d', async (file, code, row) => {
  const path = fileURLToPath(new URL(`../tests/class-lists/${file}`, import.meta.url))
  const { out, exit } = await grade('--file', path, '--json')
  expect(JSON.parse(out)).toMatchObject({ solutions: [row] })
  expect(exit).toBe(code)
})

test('no part of a link, wherever it is cut or split, gets a grade', async () => {
  const link = `#v=1&exercise=n3-leads&inputs=9&t=1s&r=${parseHashParams(submissionLink('n3-leads', 'heal', 1)).get('r')}`
  const ends = [...Array.from({ length: 45 }, (_, i) => i + 3), link.length - 9]
  for (const text of ends.flatMap((end) => [
    link.slice(0, end),
    `${link.slice(0, end)} x ${link.slice(end)}`,
  ]))
    expect(await grade(text), text).toMatchObject({
      exit: 1,
      out: expect.stringMatching(/^(?:.* needs review: .*\n)+$/) as string,
    })
})

test('a header is reported, and a student without a link fails the command', async () => {
  const { out, exit } = await grade(
    'Name,Link',
    `Ada,${submissionLink('pre-vote', 'heal', 3)}`,
    'Bo,',
    '--json',
  )
  expect(JSON.parse(out)).toMatchObject({
    solutions: [
      { who: 'Ada', problem: null },
      { who: 'Bo', status: 'missing', problem: 'line 3 has no submission link' },
    ],
    skipped: [{ line: 1, text: 'Name,Link' }],
  })
  expect(exit).toBe(1)
})

test.each(['/#v', '/#exerc', '/#', '/', ''])(
  'a link that ends after its site with %j is cut off',
  async (rest) => {
    const { out, exit } = await grade(
      `Ada: ${submissionLink('pre-vote', 'heal', 3)}`,
      `Bo: https://etcdscope.example${rest}`,
      'See https://etcdscope.example/docs/ and https://other.example/',
      '--json',
    )
    expect(JSON.parse(out)).toMatchObject({
      solutions: [{ who: 'Ada' }, { who: 'Bo', review: ['cut-off'] }],
      skipped: [{ line: 3 }],
    })
    expect(exit).toBe(1)
  },
)
