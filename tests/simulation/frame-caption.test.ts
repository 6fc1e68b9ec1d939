import { expect, test } from 'vitest'

import { partsToPlainText } from '../../src/i18n/text-part.ts'
import { posAtEndOfInstant } from '../../src/model/position.ts'
import { CLUSTER_VIEW } from '../../src/model/view.ts'
import { explainMilestone } from '../../src/web/ui/captions/milestone-caption.ts'
import { SeekableRun } from '../../src/worker/run/seekable-run.ts'
import { BURST_MICROS } from '../../src/model/input/burst.ts'
import type { Input, SimInputOfKind } from '../../src/model/input/input.ts'
import { configWithLogs } from '../../src/model/raft-logs/config.ts'
import { DEFAULT_RECORDING } from '../../src/model/recording/default-recordings.ts'
import { samplePlayback } from '../support/playback-samples.ts'

const START = 2_000_000
const STEP_MS = 200
/** n3 leads the default run. */
const PUT: SimInputOfKind<'client'> = {
  kind: 'client',
  client: 'you',
  request: { verb: 'put', key: 'a', value: '1' },
  to: ['n3'],
}

test('a setting is announced if the user has changed it', () => {
  const pos = { at: START, seq: 0 }
  const input: Input = { kind: 'limit', setting: 'snapshotCount', value: 25 }
  const samples = samplePlayback(
    { ...DEFAULT_RECORDING, inputs: [{ pos, input }] },
    { from: START - 1000, to: START + 100_000, stepMs: STEP_MS, userActions: [{ inputs: 0, typed: 0, pos }] },
  )
  expect(Array.from(samples, (sample) => sample.captionIfPaused().text).join()).toContain(' 25')
})

const crash = (member: string): Input => ({ kind: 'crash', member })
const cut = (from: string, to: string): Input => ({ kind: 'cut', from, to })
const split = (...sides: string[]): Input => ({
  kind: 'partition',
  groups: sides.map((side) => side.split(' ')),
})

/** Returns the captions after the last of some inputs, which come `gap` simulated microseconds apart. */
function captionsAfter(inputs: readonly Input[], gap: number, micros: number): readonly string[] {
  const timed = inputs.map((input, i) => ({ pos: { at: START + i * gap, seq: gap === 0 ? i : 0 }, input }))
  const from = timed.at(-1)!.pos.at
  const samples = samplePlayback(
    { ...DEFAULT_RECORDING, inputs: timed },
    { from, to: from + micros, stepMs: STEP_MS },
  )
  return [...new Set(Array.from(samples, (sample) => sample.captionIfPaused().text))]
}

test.each<[string, Input[]]>([
  ['n2 is down. The rest carry on. One more crash is survivable.', [crash('n2')]],
  ['That was one crash too many. No write can commit. n3 does not know yet.', ['n1', 'n2', 'n4'].map(crash)],
  ['n5 is down. No write can commit. n3 does not know yet.', ['n1', 'n2', 'n4', 'n5'].map(crash)],
  ['The leader, n3, is down. Writes must wait. The first to time out starts an election.', [crash('n3')]],
  ['n1 cannot reach n3. Writes still commit. But n1 cannot forward one to the leader.', [cut('n1', 'n3')]],
  [
    'n1 and n3 are disconnected. Writes still commit. No heartbeat reaches n1.',
    [cut('n3', 'n1'), cut('n1', 'n3')],
  ],
  [
    'The leader, n3, is cut off. Writes must wait. n3 does not know yet that it has no majority.',
    [split('n1 n4 n5', 'n2 n3')],
  ],
  [
    'n1 is back. There is a majority. The leader, n3, is cut off from it.',
    [crash('n1'), split('n1 n4 n5', 'n2 n3'), { kind: 'restart', member: 'n1' }],
  ],
  ['n4 and n5 are cut off. The rest carry on. No heartbeat reaches n4.', [split('n1 n2 n3', 'n4 n5')]],
  ['Your write cannot commit. n3 cannot reach a majority.', [split('n1 n2', 'n3 n4', 'n5'), PUT]],
])('on the click: %s', (expected, inputs) => {
  expect(captionsAfter(inputs, 0, 1)).toEqual([expected])
})

test.each([
  ['1 1; 1 1 1; 1 1 1 1', 'Two members say no: n1’s log is shorter.'],
  ['1 1; 1 2; 1 2 2', 'Two members say no: n1’s log is older.'],
  [
    '1 1; 1 1 1; 1 2',
    'Two members say no: n1’s log is behind. 1 of their logs ends in a later term, and 1 is longer.',
  ],
])('with the logs %s, the reason for the rejections is true of every voter', (logs, expected) => {
  const table = logs.split('; ').map((log, i) => `n${i + 1}: ${log}`)
  const config = configWithLogs(DEFAULT_RECORDING.config, table.join('\n'))
  if (!config.ok) expect.unreachable(config.error)
  const inputs = [{ pos: { at: 100_000, seq: 0 }, input: { kind: 'campaign', member: 'n1' } } as const]
  const samples = samplePlayback(
    { ...DEFAULT_RECORDING, config: config.value, inputs },
    { from: 100_000, to: 300_000, stepMs: STEP_MS },
  )
  expect(Array.from(samples, (sample) => sample.captionIfPaused().text)).toContainEqual(
    expect.stringContaining(expected),
  )
})

test('a restarted member replays its WAL, and then catches up', () => {
  expect(captionsAfter([crash('n1'), PUT, { kind: 'restart', member: 'n1' }], 500_000, 400_000)).toEqual([
    expect.stringMatching(/^n1 restarts\. It replays its WAL/),
    expect.stringMatching(/^n1’s log now matches the leader’s/),
  ])
})

test('quick writes share their captions', () => {
  expect(captionsAfter(Array<Input>(5).fill(PUT), 5000, 200_000)).toEqual([
    'You have sent 5 writes.',
    'Your 5 writes succeeded. Each has its own revision, up to 6.',
  ])
})

test('a rotation that quick writes cause does not interrupt them', () => {
  expect(captionsAfter(Array<Input>(16).fill(PUT), 1000, 200_000)).toEqual([
    'You have sent 16 writes.',
    expect.stringContaining('Your 16 writes succeeded'),
  ])
})

test('a planned burst is counted in full, whatever the user does meanwhile', () => {
  const limit: Input = { kind: 'limit', setting: 'snapshotCount', value: 25 }
  const inputs = [PUT, PUT, PUT, limit, PUT].map((input, i) => ({
    pos: i < 2 ? { at: START, seq: i } : { at: START + i * 10_000, seq: 0 },
    input,
  }))
  const span = { from: START, to: START + 400_000, stepMs: STEP_MS }
  const samples = samplePlayback({ ...DEFAULT_RECORDING, inputs }, span)
  expect(Array.from(samples, ({ caption }) => caption.text).join()).toContain('Your 4 writes succeeded')
})

test('between the writes of a planned burst, the caption keeps their total', () => {
  const inputs = [0, 0, 1, 2].map((gaps, i) => ({
    pos: { at: START + gaps * BURST_MICROS, seq: i === 1 ? 1 : 0 },
    input: PUT,
  }))
  const span = { from: START + 1, to: START + 2 * BURST_MICROS - 1, stepMs: 50 }
  const samples = samplePlayback({ ...DEFAULT_RECORDING, inputs }, span)
  expect(new Set(Array.from(samples, ({ caption }) => caption.text))).toEqual(
    new Set([2, 3].map((count) => `You have sent ${count} writes.`)),
  )
})

test('a request that cannot finish yields only to the new leader on the other side', () => {
  expect(captionsAfter([split('n1 n4 n5', 'n2 n3'), PUT], 1000, 2_500_000).slice(0, 3)).toEqual([
    'Your write cannot commit. n3 cannot reach a majority.',
    expect.stringContaining('n4 is elected leader'),
    expect.stringContaining('put a 1 is lost.'),
  ])
})

test('the loss of a write outranks the resumption of the member that discards it', () => {
  const at = START + 5_100_000
  const inputs = [
    { pos: { at: START, seq: 0 }, input: { kind: 'pause', member: 'n1' } },
    { pos: { at: START, seq: 1 }, input: { ...PUT, to: ['n1'] } },
    { pos: { at, seq: 0 }, input: { kind: 'resume', member: 'n1' } },
  ] as const
  const samples = samplePlayback(
    { ...DEFAULT_RECORDING, inputs },
    { from: at, to: at + 200_000, stepMs: STEP_MS },
  )
  expect(Array.from(samples, ({ caption }) => caption.text).join()).toContain('put a 1 is lost.')
})

test('a lost write says so even if nothing is committed at its index yet', () => {
  const captions = captionsAfter([split('n1 n4 n5', 'n2 n3'), PUT, PUT], 1000, 2_500_000)
  expect(captions).toContainEqual(expect.stringContaining('2 of your writes are lost.'))
})

test('a stuck request is not mistaken for a later one that succeeds', () => {
  const captions = captionsAfter(
    [split('n1', 'n2 n3 n4 n5'), { ...PUT, to: ['n1'] }, PUT],
    200_000,
    4_000_000,
  )
  expect(captions[0]).toBe('You send put a 1 to n3.')
  expect(captions.join()).not.toContain('Your write cannot')
})

test('the timeout of a lost write says so', () => {
  const lose = [split('n1 n4 n5', 'n2 n3'), PUT]
  expect(captionsAfter(lose, 1000, 5_200_000).join()).toContain('put a 1 got no response, and is lost.')
})

test.each([{ countOnly: true }, { keysOnly: true }] as const)('a read with %o claims no value', (option) => {
  const get: Input = { ...PUT, request: { verb: 'get', key: 'a', serializable: false, ...option } }
  expect(captionsAfter([PUT, get], 200_000, 200_000).at(-1)).toContain('succeeded')
})

test('a fault that the majority survives gives way to a write, and then returns', () => {
  const captions = captionsAfter([crash('n2'), PUT], 1000, 2_000_000)
  expect(captions.slice(-2)).toEqual([
    expect.stringContaining('put a 1 succeeded'),
    expect.stringContaining('n2 is down'),
  ])
})

test('a second leader is captioned with the first', () => {
  expect(captionsAfter([split('n1 n4 n5', 'n2 n3')], 0, 2_000_000)).toContainEqual(
    expect.stringMatching(/is elected leader of term 3\. n3 was not told/),
  )
})

test('the success of an earlier write is not captioned once the quorum is lost', () => {
  const captions = captionsAfter([PUT, split('n1 n2', 'n3 n4', 'n5')], 65_000, 200_000)
  expect(captions[0]).toBe('No side has a majority. No write can commit. n3 does not know yet.')
  expect(captions.join()).not.toContain('succeeded')
})

test.each<[string, Input[]]>([
  ['put a 1 timed out. .* n3 could not reach a majority.$', [...['n1', 'n2', 'n4'].map(crash), PUT]],
  ['put a 1 timed out. .* n3 was paused.$', [{ kind: 'pause', member: 'n3' }, PUT]],
  [
    'put a 1 committed after all. .* n1 could not hear the leader.$',
    [cut('n3', 'n1'), { ...PUT, to: ['n1'] }],
  ],
])('a request that fails has its cause: %s', (expected, inputs) => {
  expect(captionsAfter(inputs, 1000, 5_500_000)).toContainEqual(expect.stringMatching(expected))
})

const pause: SimInputOfKind<'pause'> = { kind: 'pause', member: 'n1' }

test.each<[string, Record<number, Input[]>]>([
  [
    'n1 forwarded it to n3, but their link was cut',
    { 0: [cut('n1', 'n3'), { ...PUT, to: ['n1'] }], 1000: [{ kind: 'heal' }], 4900: [pause] },
  ],
  [
    'n3 could not reach a majority',
    { 0: [...['n1', 'n2', 'n4'].map(crash), PUT], 4950: [{ kind: 'restart', member: 'n4' }] },
  ],
  [
    'n1 forwarded it to n3, but their link was cut',
    {
      0: [pause, { ...PUT, to: ['n1'] }],
      2800: [cut('n1', 'n3'), { kind: 'resume', member: 'n1' }],
      3000: [{ kind: 'heal' }],
    },
  ],
  [
    'n3 was paused',
    {
      0: [
        { kind: 'pause', member: 'n3' },
        { ...PUT, to: ['n1'] },
      ],
    },
  ],
  [
    'n3 was paused',
    {
      0: [...['n1', 'n2', 'n3', 'n4', 'n5'].map((member) => ({ ...pause, member })), PUT],
      4700: [{ kind: 'resume', member: 'n3' }],
    },
  ],
  [
    'n5 was paused',
    {
      0: [...['n1', 'n2', 'n4'].map(crash), { ...PUT, to: ['n5'] }],
      2000: [{ kind: 'pause', member: 'n5' }],
    },
  ],
  ['n1 was paused', { 0: [pause, { ...PUT, to: ['n1'] }], 4999: [{ kind: 'resume', member: 'n1' }] }],
])('a timeout’s cause is not what happened just before it: %s', (expected, byMs) => {
  const inputs = Object.entries(byMs).flatMap(([ms, all]) =>
    all.map((input, seq) => ({ pos: { at: START + 1000 * Number(ms), seq }, input })),
  )
  const run = new SeekableRun({ ...DEFAULT_RECORDING, inputs }, [])
  run.moveTo(posAtEndOfInstant(START + 5_100_000))
  const failures = run.listActivities().milestones.filter(({ summary }) => summary?.kind === 'blocked')
  const texts = failures.map((one) => partsToPlainText(explainMilestone(one, { stage: CLUSTER_VIEW }, 'en')!))
  expect(texts).toContainEqual(expect.stringContaining(expected))
})

test.each([
  ['en', 'n3 could not reach a majority.'],
  ['zh', '当时 n3 联系不上过半成员。'],
] as const)('a dropped retry does not deny that a leader got the first attempt, in %s', (lang, expected) => {
  const isolate = split('n3', 'n1 n2 n4 n5')
  const byMs: Record<number, Input> = {
    0: isolate,
    1: { ...PUT, request: { verb: 'lease-grant', ttl: 60, id: '0' }, timeoutMicros: 10_000_000 },
    4000: { kind: 'heal' },
    6900: isolate,
    7200: { kind: 'heal' },
  }
  const inputs = Object.entries(byMs).map(([ms, input]) => ({
    pos: { at: START + 1000 * Number(ms), seq: 0 },
    input,
  }))
  const run = new SeekableRun({ ...DEFAULT_RECORDING, inputs }, [])
  run.moveTo(posAtEndOfInstant(START + 10_100_000))
  const failure = run.listActivities().milestones.findLast(({ summary }) => summary?.kind === 'blocked')!
  expect(partsToPlainText(explainMilestone(failure, { stage: CLUSTER_VIEW }, lang)!)).toContain(expected)
})
