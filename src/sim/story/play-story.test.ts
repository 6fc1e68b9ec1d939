import { expect, test } from 'vitest'

import { playStoryOrThrow } from '../../../tests/support/play-story.ts'
import { proseToText } from '../../story/page/page.ts'

const lab = (lines: string, modifier = ''): string => `~~~lab ${modifier}\n${lines}\n~~~`
const indent = (text: string): string => text.replaceAll(/^/gm, '  ')
const START = lab('set members=3\ncampaign n1\nwait until everybody is up')
const play = (...blocks: readonly string[]) => playStoryOrThrow(['# Title', START, ...blocks].join('\n\n'))

test('an answer plays in a run of its own, and the story continues from the question', () => {
  const { steps, runs, summary } = play(
    ...['{leader} leads.', 'Background.', 'Who next?'],
    ...['- [ ] n2', indent(lab('show logs\ncrash n2')), indent('{who is down} is down.'), '- [x] n3'],
    ...['## Later', lab('crash n3'), '{who is down} is down.', 'A note.', '## Summary', 'Done.'],
  )
  const [question, next] = steps
  const [wrong] = question?.answers[0]?.captions ?? []
  expect(steps.map(({ note }) => proseToText(note ?? []))).toEqual(['Who next?', 'A note.'])
  expect(question?.values).toEqual({ leader: { kind: 'member', member: 'n1' } })
  expect(question?.answers.map(({ isCorrect }) => isCorrect)).toEqual([false, true])
  expect(wrong).toMatchObject({ values: { 'who is down': { members: ['n2'] } }, sideView: { view: 'logs' } })
  expect(next).toMatchObject({
    values: { 'who is down': { members: ['n3'] } },
    sideView: { view: 'cluster' },
  })
  expect(runs[wrong?.run ?? 0]?.recording.inputs.at(-1)?.input).toEqual({ kind: 'crash', member: 'n2' })
  expect([next?.chapter ?? [], ...summary].map(proseToText)).toEqual(['Later', 'Done.'])
})

test('a side-by-side step names the changed setting and what the client saw in each run', () => {
  const write = lab('crash n2\ncrash n3\netcdctl put a 1 &\nwait 300ms')
  const { steps } = play('Up.', write, lab('set rulesOff=majority-quorum', 'beside'), 'Compare.')
  expect(steps.map(({ beside }) => beside?.keys)).toEqual([undefined, ['rulesOff']])
  expect(steps[1]?.beside?.differences).toMatchObject([
    { command: 'put a 1', is: [{ status: 'waiting' }, { status: 'ok' }] },
    { key: 'a', is: [[{ members: ['n1'], value: null }], [{ members: ['n1'], value: '1' }]] },
  ])
})

test.each([
  ['n1 leads', [lab('check n2 leads'), 'Wrong.']],
  ['no answer is marked correct', ['Up.', '- [ ] a']],
  ['"set" is allowed only at the start', ['Up.', lab('set members=5')]],
  ['there is none above', ['Up.', lab('heal', 'again')]],
  ['is the value of two keys', [lab('etcdctl put a red\netcdctl put b red'), '{red}']],
])('a mistake is reported to the author: %s', (message, blocks) => {
  expect(() => play(...blocks)).toThrow(message)
})
