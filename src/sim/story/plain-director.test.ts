import { expect, test } from 'vitest'

import { RecordingPlayer } from '../cluster/player.ts'
import { branch, lab, page, plainSteps, playground } from '../../../tests/support/story-text.ts'
import type { PlayedStory } from '../../story/story.ts'
import { checkStory } from './check-story.ts'
import { playStory } from './play-story.ts'

function play(...parts: readonly string[]): PlayedStory {
  const played = playStory(page(...parts), { seed: 1 })
  if (!played.ok) throw new Error(played.error.text)
  return played.value
}

const playSteps = (...steps: readonly string[]): PlayedStory => play(...plainSteps(...steps))
const checkSteps = (...steps: readonly string[]) => checkStory(page(...plainSteps(...steps)), { seed: 1 })

/** Returns the simulated milliseconds from the end of a line to the end of the first step. */
const measureSettling = ({ steps, runs }: PlayedStory, text: string): number =>
  (steps[0]!.pos.at - runs[0]!.lines.find((line) => line.text === text)!.to.at) / 1000

test('it opens after its setup, and each action is strictly within its own step', () => {
  const { steps, runs } = play(lab('wait until healthy', 'crash n2'), 'Down.', lab('restart n2'), 'Up.')
  const [crash, restart] = runs[0]!.recording.inputs.map(({ pos }) => pos.at)
  const times = [
    runs[0]!.lines[0]!.to.at,
    steps[0]!.begins!.at,
    crash!,
    steps[0]!.pos.at,
    restart!,
    steps[1]!.pos.at,
  ]
  expect(times).toEqual([...new Set(times)].sort((a, b) => a - b))
})

test.each([['crash n2'], ['check n1 leads'], []])(
  'a first block without a caption is setup before %s',
  (...lines) => {
    const setup = playground('transfer n1', 'wait until n1 leads', 'etcdctl put tea hot')
    const { steps, runs } = play(setup, lab(...lines), 'Text.')
    const put = runs[0]!.lines.find(({ text }) => text.includes('tea'))!
    expect(steps[0]!.begins!.at).toBeGreaterThan(put.to.at)
    expect(steps[0]!.emphasis!.requests).toEqual([])
    expect(steps[0]!.emphasis!.parts).not.toContain('votes')
  },
)

test.each([
  ['a directive', [playground('layers all', 'crash n2'), 'Down.']],
  ['lab new', [lab('wait until healthy', 'crash n2').replace('lab', 'lab new'), 'Down.']],
])('a story with %s is left as it is written', (_, parts) => {
  const story = play(...parts)
  expect([measureSettling(story, 'crash n2'), story.steps[0]!.emphasis]).toEqual([0, undefined])
})

test.each([
  ['its own condition', 'crash n3; wait until somebody asks for votes', 'wait 1s'],
  ['what the next step awaits', 'etcdctl put tea hot &', 'wait until somebody has tea=hot'],
  ['a race', 'etcdctl put tea hot; wait until n3 has tea=hot in the log', 'crash n3'],
  ['an exact wait', 'etcdctl put tea hot &; wait 1ms', 'wait 1s'],
  ['an exact time', 'at 9s crash n1', 'at 9.005s crash n2'],
])('a step does not play past %s', (_, first, second) => {
  const last = first.split('; ').at(-1)!.replace('at 9s ', '')
  expect(measureSettling(playSteps(first, second), last)).toBeLessThanOrEqual(10)
})

const QUIZ = [
  playground('etcdctl put tea hot'),
  'Saved.',
  branch('And a read?', lab('etcdctl get tea'), 'Read.'),
  lab('crash n3', 'wait until somebody asks for votes'),
  'Down.',
  'Who wins?',
  branch('[ ] Nobody', lab('wait until somebody leads'), 'Elected.'),
  branch('[ ] n3', lab('wait until healthy', 'crash n2').replace('lab', 'lab new'), 'Another cluster.'),
  branch('[x] The first', 'Yes.'),
  lab('wait until somebody leads'),
  'Elected.',
]

test.each(['etcdctl put tea hot &', 'restart n3', 'campaign n1'])(
  'a question after "%s" stops before the effect',
  (line) => {
    const setup = playground('crash n3', 'wait until somebody leads', 'transfer n2', 'wait until n2 leads')
    const story = play(setup, lab(line), 'Now.', 'What next?', branch('[x] Something'))
    expect(story.isPlain).toBe(true)
    expect(measureSettling(story, line)).toBeLessThanOrEqual(10)
  },
)

test('the picture of a question does not announce the election in the next step', () => {
  const next = [lab('wait until somebody leads'), 'Elected.']
  const listParts = (...question: readonly string[]) =>
    play(playground('crash n3'), 'Down.', ...question, ...next).steps[0]!.emphasis!.parts
  expect(listParts()).toContain('timers')
  expect(listParts('What next?', branch('[x] An election'))).not.toContain('timers')
})

test('answers and follow-ups are directed too, and play on from the picture of their step', () => {
  const [saved, question] = play(...QUIZ).steps
  const [read] = saved!.followUps[0]!.captions
  const [elected, other, inline] = question!.answers.map(({ captions }) => captions[0]!)
  expect([read!.begins, elected!.begins, inline!.pos]).toEqual([saved!.pos, question!.pos, question!.pos])
  expect(read!.emphasis!.messages).toContain('MsgReadIndex')
  expect(elected!.emphasis!.parts).toEqual(expect.arrayContaining(['quorum', 'timers']))
  expect(other!.begins!.at).toBeLessThan(other!.pos.at)
})

test('exact times stay, and the wait between them is hurried', () => {
  const { steps, runs } = playSteps('at 9s crash n1', 'at 15s restart n1')
  expect(runs[0]!.recording.inputs.slice(-2).map(({ pos }) => pos.at)).toEqual([9e6, 15e6])
  expect(steps[0]!.begins!.at).toBeCloseTo(9e6, -3)
  expect(steps[1]!.beats![0]).toMatchObject({ until: 15e6, maxMs: expect.closeTo(600) as number })
})

test.each([
  [['crash n3', 'wait until somebody leads'], 'cluster quorum timers votes'],
  [['etcdctl put tea hot', 'etcdctl member remove $n5'], 'cluster'],
  [['crash n5', 'etcdctl put tea hot\netcdctl member remove $n5'], 'cluster'],
  [['crash n5', 'write 10', 'restart n5'], 'logs'],
  [['etcdctl put tea hot', 'write 10'], 'wal'],
  [['etcdctl put tea hot', 'etcdctl compaction 9'], 'revisions'],
  [['transfer n1; wait until only n1 leads'], 'cluster'],
  [['partition n3 | n1 n2 n4 n5; wait until 2 lead'], 'cluster timers'],
  [['etcdctl defrag'], 'db'],
  [['set quota-backend-bytes=65536; write 6 of 700 bytes', 'write 60 of 700 bytes'], 'db'],
  [['show cluster; write 10'], 'cluster'],
  [['show wal n1 with purge; write 10'], 'wal purge'],
])('all steps of %j show %s', (steps, picture) => {
  for (const { sideView, emphasis } of playSteps(...steps).steps)
    expect([sideView.view, ...new Set(emphasis!.parts)].join(' ')).toBe(picture)
})

test.each([
  ['crash n3; wait until somebody leads; etcdctl put tea hot', 5.2],
  ['show cluster; write 30; wait 20s', 5.2],
  ['show db n1; etcdctl compaction 8; etcdctl defrag --cluster', 6.7],
])('"%s" takes at most %f s', (step, seconds) => {
  const total = playSteps(step).steps[0]!.beats!.reduce((ms, { maxMs }) => ms + maxMs, 0)
  expect(total).toBeGreaterThan(4000)
  expect(Math.round(total)).toBeLessThanOrEqual(1000 * seconds)
})

test('only a story that opens a member has WAL gauges', () => {
  expect(playSteps('crash n1').steps[0]!.emphasis!.layers).not.toContain('wal')
  expect(playSteps('crash n1', 'show wal n2').steps[0]!.emphasis!.layers).toBeUndefined()
})

const SPLIT = 'partition n3 n4 | n1 n2 n5'
const BLOCKED = 'etcdctl --endpoints=n3 put tea hot # fails'
const ELECT = 'wait until n1 leads or n2 leads or n5 leads'

test.each(['', '; check "put tea" waits'])(
  'a blocked write leaves the election to the step that awaits it%s',
  (check) => {
    const steps = [SPLIT, BLOCKED + check, `show cluster; ${ELECT}`, 'heal; wait until n3 is up to date']
    const played = playSteps(...steps)
    const player = RecordingPlayer.start(played.runs[0]!.recording)
    const leaders = played.steps.map(({ pos }) => (player.runTo(pos), player.sim.leader()?.name))
    expect(leaders.map((name) => name === 'n3')).toEqual([true, true, false, false])
    expect(checkSteps(...steps)).toMatchObject({ fault: null, notes: { warnings: [] } })
  },
)

test('a write that is left waiting times out before the next action, or a check of its result', () => {
  expect(checkSteps(SPLIT, BLOCKED, ELECT, 'heal; check "put tea" got no answer').fault).toBeNull()
  expect(checkSteps(SPLIT, BLOCKED, ELECT, 'check "put tea" got no answer').fault).toBeNull()
  const [, blocked, last] = playSteps(SPLIT, BLOCKED, 'wait until 2 lead').steps
  expect(last!.pos.at - blocked!.pos.at).toBeLessThan(2_000_000)
})

test('a write in the background must still fail', () => {
  const { fault } = checkSteps(SPLIT, `${BLOCKED}; wait until heartbeats go out; heal; wait 1ms`)
  expect(fault?.text).toMatch(/succeeds, but it is marked.*time out first/)
  expect(checkSteps(BLOCKED, 'wait until heartbeats go out').fault?.text).toMatch(/marked "# fails"$/)
})

test('a step about a request has no tallies of campaigns that cannot win', () => {
  const { steps } = playSteps(SPLIT, ELECT, BLOCKED)
  expect(steps.slice(1).map(({ emphasis }) => emphasis!.layers!.includes('votes'))).toEqual([true, false])
})

test.each([
  [
    `${BLOCKED}; check "put tea" got no answer`,
    ELECT,
    /during line \d+ \(etcdctl.*hot\): end that line with "&"/,
  ],
  ['wait 5s; crash n4', ELECT, /\(wait 5s\): shorten/],
  ['wait until not n3 leads', ELECT, /\(wait until not n3 leads\): join the two conditions/],
  ['crash n4', 'wait until n1 is up', /nothing\. Wait for something that changes/],
])('after "%s", "%s" is already true, and has a remedy', (step, wait, remedy) => {
  expect(checkSteps(SPLIT, step, wait)).toMatchObject({
    fault: null,
    notes: { warnings: [{ text: expect.stringMatching(remedy) as string }] },
  })
})

test.each(['n1', 'n3'])('the setup can choose %s as the leader, whether or not it leads already', (name) => {
  const text = page(playground(`transfer ${name}`, `wait until ${name} leads`), lab('crash n2'), 'Text.')
  expect(checkStory(text, { seed: 1 })).toMatchObject({ fault: null, notes: { warnings: [] } })
})
