import { expect, test } from 'vitest'

import { played } from '../../../tests/played.ts'
import { encodeRecording } from '../../model/recording/encode-recording.ts'
import { main } from './main.ts'
import { readGuide } from './our-pages.ts'

/** What a student copies: the beginning of an exercise and his own lines, on a seed of his own. */
function linkOf(id: string, own: string, seed: number, settings = {}): string {
  const [, start = ''] =
    /```lab\n([^]*?)^goal/m.exec(readGuide('en').cards.get(`exercise-${id}`)?.text ?? '') ?? []
  const [run] = played(`# An attempt\n\n~~~lab\n${start.replace(/^free .*/m, '')}${own}\n~~~`, {
    seed,
    settings,
  }).runs
  return `https://etcdscope.example/#v=1&exercise=${id}&r=${run === undefined ? '' : encodeRecording(run.recording)}`
}

async function grade(...argv: readonly string[]): Promise<{ readonly out: string; readonly exit: number }> {
  let out = ''
  const exit = await main(['grade', ...argv], { out: (text) => (out += text), err: () => undefined })
  return { out, exit }
}

test('a solution counts, a near miss and a changed rule do not, on every student’s own seed', async () => {
  const solution = 'crash n1\ncrash n2\netcdctl put color red'
  const nearMiss = `crash n4\n${solution}`
  const { out, exit } = await grade(
    `Ada ${linkOf('as-many-as-you-can', solution, 7)}`,
    linkOf('as-many-as-you-can', nearMiss, 8),
    linkOf('as-many-as-you-can', solution, 9, { checkQuorum: 'false' }),
    '--json',
  )
  expect(exit).toBe(0)
  const { solutions } = JSON.parse(out) as { readonly solutions: readonly object[] }
  expect(solutions).toMatchObject([
    { who: 'Ada', exercise: 'as-many-as-you-can', solved: true, actions: 3, differs: [] },
    { solved: false, actions: 4, differs: [] },
    { solved: false, at: null, differs: ['checkQuorum'] },
  ])
})

test('a setting that is free in an exercise may be changed', async () => {
  const { out } = await grade(linkOf('undisturbed', 'heal', 3, { preVote: 'true' }))
  expect(out).toMatch(/undisturbed +solved after [\d.]+ s in 1 action\n$/)
})

test('a link that names no exercise is told of, and a table has a row for it', async () => {
  const { out, exit } = await grade('Bo #v=1&seed=4', '--csv')
  expect(exit).toBe(1)
  expect(out).toBe(
    'name,task,solved,seconds,actions,not counted because,same run as,task id,link\nBo,,false,,0,the link names no exercise,,,#v=1&seed=4\n',
  )
})
