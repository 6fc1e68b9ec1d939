import { expect, test } from 'vitest'

import { defaultClusterConfig } from './config.ts'
import type { Input } from '../input/input.ts'
import { posAtEndOfInstant } from '../position.ts'
import { formatUrlError } from '../errors/user-error-text.ts'
import { decodeRecording, encodeRecording } from './recording-link.ts'
import { recordingToJson, RECORDING_VERSION, type Recording } from './recording.ts'
import { parseClusterConfig, parseRecording } from './recording-parse.ts'

const EVERY_INPUT: readonly Input[] = [
  { kind: 'start', member: 'n1' },
  { kind: 'transfer', member: 'n1' },
  { kind: 'crash', member: 'n1' },
  { kind: 'restart', member: 'n1' },
  { kind: 'pause', member: 'n2' },
  { kind: 'resume', member: 'n2' },
  { kind: 'campaign', member: 'n3' },
  { kind: 'partition', groups: [['n1'], ['n2', 'n3']] },
  { kind: 'heal' },
  { kind: 'cut', from: 'n1', to: 'n2' },
  { kind: 'restore-link', from: 'n1', to: 'n2' },
  { kind: 'drop', message: 12 },
  { kind: 'delay-next', type: 'MsgApp', from: 'n1', to: 'n2', micros: 200_000 },
  { kind: 'drop-next', type: 'MsgVote', from: 'n1', to: 'n3' },
  { kind: 'delay', message: 13, micros: 5000 },
  { kind: 'loss', permille: 50 },
  { kind: 'latency', from: 'n1', to: 'n2', micros: 80_000 },
  { kind: 'jitter', micros: 20_000 },
  { kind: 'slow-disk', member: 'n2', micros: 200_000 },
  { kind: 'stop', member: 'n2' },
  { kind: 'torn-write', member: 'n2' },
  { kind: 'disk-full', member: 'n2', full: true },
  { kind: 'flip-byte', member: 'n2', file: 'wal', offset: 4100 },
  { kind: 'bit-rot', member: 'n2', file: 'db' },
  { kind: 'wipe', member: 'n2' },
  { kind: 'copy-dir', member: 'n2', as: 'A' },
  { kind: 'restore-dir', member: 'n2', copy: 'A' },
  { kind: 'client', client: 'c1', request: { verb: 'put', key: 'k', value: 'ü 值' }, to: ['n1', 'n2'] },
  { kind: 'client', client: 'c1', request: { verb: 'get', key: 'k', serializable: true }, to: ['n1'] },
  { kind: 'client', client: 'c1', request: { verb: 'del', key: 'k' }, to: ['n3'] },
]

const FULL: Recording = {
  version: RECORDING_VERSION,
  seed: 7,
  config: { ...defaultClusterConfig(3), rulesOff: ['no-op', 'persist-vote'] },
  inputs: EVERY_INPUT.map((input, i) => ({
    pos: i % 2 === 0 ? { at: 1000 * i, seq: i } : posAtEndOfInstant(1000 * i),
    input,
  })),
  typed: [{ pos: { at: 1000, seq: 1 }, text: 'get k', client: 'c2', apart: true }],
}

/** Returns the full recording as plain JSON, modified by `how`. */
function changed(how: (copy: { inputs: unknown[] } & Record<string, unknown>) => void): unknown {
  const copy = JSON.parse(JSON.stringify(recordingToJson(FULL))) as { inputs: unknown[] } & Record<
    string,
    unknown
  >
  how(copy)
  return copy
}

test('a recording with every kind of input round-trips through JSON', () => {
  expect(parseRecording(JSON.parse(JSON.stringify(recordingToJson(FULL))))).toEqual({ ok: true, value: FULL })
  expect(parseRecording(JSON.parse(JSON.stringify(FULL)))).toEqual({ ok: true, value: FULL })
})

test('a recording round-trips through a link', () => {
  const link = encodeRecording(FULL)
  expect(link).toMatch(/^[A-Za-z0-9_-]+$/)
  expect(decodeRecording(link)).toEqual({ ok: true, value: FULL })
})

const bad: readonly (readonly [string, unknown, string])[] = [
  ['nothing', null, 'no version'],
  ['a number', 5, 'no version'],
  ['a version that never existed', { version: 0 }, 'version 0'],
  [
    'the next version',
    { ...FULL, version: RECORDING_VERSION + 1 },
    `only plays versions 1 to ${RECORDING_VERSION}`,
  ],
  ['a fractional version', { ...FULL, version: 1.5 }, 'recording.version'],
  ['a later version', { ...FULL, version: 99 }, 'version 99'],
  ['a huge sparse list', { ...FULL, inputs: new Array(2 ** 32 - 1) }, 'recording.inputs has more than'],
  ['a missing field', changed((copy) => delete copy.seed), 'recording.seed is missing'],
  ['an unknown field', changed((copy) => (copy.colour = 'red')), 'recording.colour'],
  ['a seed that is not a number', changed((copy) => (copy.seed = 'x')), 'recording.seed'],
  ['inputs that are not a list', changed((copy) => (copy.inputs = {} as unknown[])), 'recording.inputs'],
  [
    'an unknown input',
    changed((copy) => (copy.inputs = [{ pos: '1s', input: { kind: 'explode' } }])),
    'explode',
  ],
  [
    'an unknown member',
    changed((copy) => (copy.inputs = [{ pos: '1s', input: { kind: 'crash', member: 'n9' } }])),
    'inputs[0].input.member is "n9"',
  ],
  [
    'a member in two groups',
    changed(
      (copy) =>
        (copy.inputs = [
          {
            pos: '1s',
            input: {
              kind: 'partition',
              groups: [
                ['n1', 'n2'],
                ['n2', 'n3'],
              ],
            },
          },
        ]),
    ),
    'must name n2 once',
  ],
  [
    'a time without a unit',
    changed((copy) => (copy.inputs = [{ pos: '12', input: { kind: 'heal' } }])),
    'inputs[0].pos',
  ],
  [
    'inputs out of order',
    changed((copy) => (copy.inputs = ['2s', '1s'].map((pos) => ({ pos, input: { kind: 'heal' } })))),
    'inputs[1].pos comes before',
  ],
  [
    'an invalid timeout',
    changed((copy) => (copy.config = { ...FULL.config, electionMs: 100 })),
    '--election-timeout[100ms] should be at least as 5 times',
  ],
  [
    'an unknown rule',
    changed((copy) => (copy.config = { ...FULL.config, rulesOff: ['gravity'] })),
    'gravity',
  ],
]

test.each(bad)(
  'rejects %s with a one-sentence error that names the problem',
  (_what, value, expectedError) => {
    const result = parseRecording(value)
    expect(result.ok).toBe(false)
    if (result.ok) return
    expect(result.error).toContain(expectedError)
    expect(result.error).toMatch(/^This .*\.$/)
  },
)

test('rejects a broken link with a one-sentence error', () => {
  const link = encodeRecording(FULL)
  for (const text of [
    '',
    '!',
    'AAAA',
    link.slice(0, link.length / 2),
    `${link.slice(0, 40)}x${link.slice(41)}`,
    link.slice(5),
  ]) {
    const result = decodeRecording(text)
    expect(result.ok).toBe(false)
    if (!result.ok) expect(formatUrlError(result.error)).toMatch(/^This [^.]*\.$/)
  }
})

test('rejects a link that inflates to more than 1 MB without inflating all of it', () => {
  const bomb = encodeRecording({ ...FULL, config: { ...FULL.config, token: 'x'.repeat(2_000_000) } })
  expect(decodeRecording(bomb)).toEqual({
    ok: false,
    error: { is: 'large-link' },
  })
})

test('rejects a link with data dirs, which would be inflated a second time', () => {
  const link = encodeRecording({ ...FULL, config: { ...FULL.config, dataDirs: 'AAAA' } })
  expect(decodeRecording(link)).toEqual({ ok: false, error: { is: 'broken-link' } })
})

test('parseConfig accepts a valid config and rejects an invalid one', () => {
  expect(parseClusterConfig(FULL.config)).toEqual({ ok: true, value: FULL.config })
  expect(parseClusterConfig({ ...FULL.config, initialCluster: [] })).toMatchObject({ ok: false })
})

test('inputs may refer to an added member only after it is added', () => {
  const add = {
    kind: 'client',
    client: 'c1',
    request: { verb: 'member-add', name: 'n4', peerURLs: ['http://127.0.0.1:42380'], learner: false },
    to: ['n1'],
  }
  const start = { kind: 'start', member: 'n4' }
  const recorded = (...inputs: readonly unknown[]): unknown => ({
    version: RECORDING_VERSION,
    seed: 1,
    config: defaultClusterConfig(3),
    inputs: inputs.map((input, i) => ({ pos: `${i + 1}s`, input })),
  })
  expect(parseRecording(recorded(add, start)).ok).toBe(true)
  expect(parseRecording(recorded(start, add))).toMatchObject({ ok: false })
  const bad = { ...add, request: { verb: 'member-remove', id: 'n1' } }
  expect(parseRecording(recorded(bad))).toMatchObject({ ok: false })
  const reconfigure = { kind: 'reconfigure', voters: ['n1', 'n4'], explicit: true }
  expect(parseRecording(recorded(reconfigure, start, { kind: 'leave-joint' })).ok).toBe(true)
  expect(parseRecording(recorded({ ...reconfigure, voters: 'n1' }))).toMatchObject({ ok: false })
})
