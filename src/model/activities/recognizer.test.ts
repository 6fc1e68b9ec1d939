import { expect, test } from 'vitest'

import { RecordingPlayer } from '../../sim/cluster/player.ts'
import type { TraceEvent } from '../events/trace.ts'
import type { Input } from '../input/input.ts'
import { posAtEndOfInstant } from '../position.ts'
import { DEFAULT_RECORDING } from '../recording/default-recordings.ts'
import { listActivities } from './activity.ts'
import { getMilestoneRow } from './milestones.ts'
import { ActivityRecognizer } from './recognizer.ts'

const START = 3_000_000
/** n3 leads the default run. */
const put = (to = 'n3'): Input => ({
  kind: 'client',
  client: 'you',
  request: { verb: 'put', key: 'k', value: 'v' },
  to: [to],
})
const crash = (member: string): Input => ({ kind: 'crash', member })
type Timed = readonly [ms: number, input: Input]

function trace(inputs: readonly Timed[], seconds: number): readonly TraceEvent[] {
  const player = RecordingPlayer.start({
    ...DEFAULT_RECORDING,
    inputs: inputs.map(([ms, input]) => ({ pos: posAtEndOfInstant(START + 1000 * ms), input })),
  })
  player.runTo(posAtEndOfInstant(START + seconds * 1_000_000))
  return player.sim.trace.since(0)
}

/** Returns a line for each activity after the first input: its kind, its status and its milestones outside the members. */
function describe(inputs: readonly Timed[], seconds = 7): readonly string[] {
  const { milestones } = ActivityRecognizer.start(DEFAULT_RECORDING.config).observe(trace(inputs, seconds))
  const outside = milestones.filter((one) => one.event.at >= START && getMilestoneRow(one).rank !== 'motion')
  return [...listActivities(outside).values()]
    .filter(({ kind }) => kind !== 'storage')
    .map((one) => `${one.kind} ${one.status}: ${one.milestones.map(({ name }) => name).join(' ')}`)
}

test('a write through a follower is one activity, which ends when the followers learn of its commit', () => {
  expect(describe([[0, put('n1')]])).toEqual([
    'request done: request-sent forwarded appended committed learned saved',
  ])
})

test('a crash of the leader, the election and the restart are three activities', () => {
  expect(
    describe([
      [0, crash('n3')],
      [3000, { kind: 'restart', member: 'n3' }],
    ]),
  ).toEqual([
    'fault done: crashed',
    expect.stringMatching(
      /^election done: pre-vote (campaign-again )*votes-requested (campaign-again )*won$/,
    ),
    expect.stringMatching(/^restart done: started .*caught-up$/),
  ])
})

test('puts merge while an earlier one is open, or if two of them went together', () => {
  const kinds = (...ms: number[]) =>
    describe(ms.map((at) => [at, put()])).map((line) => line.split(' ').at(-1))
  expect(kinds(0, 20, 40)).toHaveLength(1)
  expect(kinds(0, 90)).toHaveLength(2)
  expect(kinds(0, 0, 90, 180)).toEqual(['burst-done'])
})

test('a request is open until its client gives up', () => {
  const inputs: Timed[] = [...['n1', 'n2', 'n4'].map((name): Timed => [0, crash(name)]), [1, put()]]
  expect(describe(inputs, 1)).toContain('request open: request-sent appended')
  expect(describe(inputs)).toContain('request failed: request-sent appended failed')
})

test('the campaigns of a stuck cluster merge, and stop adding to a long run', () => {
  const inputs = ['n1', 'n2', 'n3'].map((name): Timed => [0, crash(name)])
  const [long, longer] = [600, 900].map((seconds) => describe(inputs, seconds))
  expect(long?.filter((line) => line.startsWith('election'))).toHaveLength(3)
  expect(longer).toEqual(long)
})

test('a leader counts until it crashes or is cut off, and its successor from its win', () => {
  for (const fault of [
    crash('n3'),
    { kind: 'partition', groups: [['n3'], ['n1', 'n2', 'n4', 'n5']] } as const,
  ]) {
    const { milestones, pulses } = ActivityRecognizer.start(DEFAULT_RECORDING.config).observe(
      trace([[0, fault]], 4),
    )
    const wins = milestones.flatMap(({ name, event }) => (name === 'won' ? event.at : []))
    const states = pulses.filter(({ kind }) => kind !== 'heartbeat').map(({ kind, at }) => [kind, at])
    expect(states).toEqual([
      ['led', wins[0]],
      ['unled', START],
      ['led', wins[1]],
    ])
  }
})

test('a clone continues independently of the original', () => {
  const events = trace(
    [
      [0, put()],
      [30, put()],
      [200, crash('n3')],
    ],
    4,
  )
  const split = events.findIndex(({ at }) => at > START + 40_000)
  const original = ActivityRecognizer.start(DEFAULT_RECORDING.config)
  const { milestones } = original.observe(events.slice(0, split))
  const [fromCopy, fromOriginal] = [original.clone(), original].map((one) => one.observe(events.slice(split)))
  expect(fromCopy).toEqual(fromOriginal)
  expect([...milestones, ...fromCopy!.milestones]).toEqual(
    ActivityRecognizer.start(DEFAULT_RECORDING.config).observe(events).milestones,
  )
})

test('a write whose index a new leader commits with another entry is not committed', () => {
  const isolate: Timed = [0, { kind: 'partition', groups: [['n3'], ['n1', 'n2', 'n4', 'n5']] }]
  const wonAt = trace([isolate], 3).findLast((event) => event.kind === 'role' && event.to === 'leader')!.at
  const lines = describe([isolate, [Math.ceil((wonAt - START) / 1000) + 2, put()]], 9)
  expect(lines).toContain('request failed: request-sent appended write-lost failed')
})

test('only a campaign that a timer has started has timed out', () => {
  const timeouts = (...inputs: Timed[]) =>
    ActivityRecognizer.start(DEFAULT_RECORDING.config)
      .observe(trace(inputs, 3))
      .milestones.flatMap(({ event }) =>
        event.kind === 'campaign' && event.at >= START ? event.trigger === 'timeout' : [],
      )
  expect(timeouts([0, { kind: 'transfer', member: 'n1' }], [8, crash('n5')])).toEqual([false])
  expect(timeouts([0, { kind: 'campaign', member: 'n1' }])).toEqual([false])
  expect(timeouts([0, crash('n3')])).toContain(true)
})

test('a campaign keeps its rejections if a heartbeat ends it before they happen', () => {
  const inputs: Timed[] = [[10, { kind: 'campaign', member: 'n1' }]]
  const first = trace(inputs, 1).find(
    (event) =>
      event.at > START && (event.kind === 'vote' || (event.kind === 'role' && event.to === 'follower')),
  )
  expect(first).toMatchObject({ kind: 'role', why: 'leader-found' })
  expect(describe(inputs, 1)).toEqual([`election done: pre-vote${' vote-rejected'.repeat(4)}`])
})
