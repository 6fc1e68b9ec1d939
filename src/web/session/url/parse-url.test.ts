import { expect, test } from 'vitest'

import { defaultClusterConfig } from '../../../model/recording/config.ts'
import { encodeRecording } from '../../../model/recording/recording-link.ts'
import { DEFAULT_RECORDING } from '../../../model/recording/default-recordings.ts'
import { RECORDING_VERSION, type Recording } from '../../../model/recording/recording.ts'
import { formatUrlHash } from './format-url.ts'
import { resolveRunFromUrlHash, viewStateFromUrlHash, parseUrlHash } from './parse-url.ts'
import { MAX_NAME_LENGTH } from '../../../model/input/member-name.ts'
import { EMPTY_URL_HASH_PARAMS } from './url-keys.ts'

const recording: Recording = {
  version: RECORDING_VERSION,
  seed: 7,
  config: defaultClusterConfig(3),
  inputs: [{ pos: { at: 2_000_017, seq: 3 }, input: { kind: 'crash', member: 'n2' } }],
}

test.each([
  ['t=12.480s', { at: { at: 12_480_000, seq: 0x7fff_ffff } }],
  ['select=member:n2', { selection: { kind: 'member', member: 'n2' } }],
  [
    'select=file:n2:member/snap/db',
    { selection: { kind: 'file', member: 'n2', path: 'member/snap/db', offset: null } },
  ],
  [
    'select=file:n2:member/wal/0.tmp@1144',
    { selection: { kind: 'file', member: 'n2', path: 'member/wal/0.tmp', offset: 1144 } },
  ],
  ['select=msg:17', { selection: { kind: 'message', id: 17 } }],
  ['speed=auto', { speed: 'auto' }],
  ['embed=stage%2Bdisk', { embed: ['disk'], controls: 'full', lock: null }],
  ['lock=act&embed=stage', { embed: [], controls: 'full', lock: 'act' }],
  ['panel=log&embed=stage+log', { panel: 'server-log', embed: ['server-log'] }],
  ['tour', { tour: true }],
] as const)('parses %s', (hash, expected) => {
  expect(parseUrlHash(hash).state).toMatchObject(expected)
})

test.each(['member:*', 'file:*:member/snap/db'])('select=%s takes the longest member name', (pattern) => {
  const member = 'n'.repeat(MAX_NAME_LENGTH)
  expect(parseUrlHash(`select=${pattern.replace('*', member)}`).state.selection).toMatchObject({ member })
})

test('an unknown key is reported, and the other keys still apply', () => {
  const { state, errors } = parseUrlHash('#v=1&colour=red&panel=disk')
  expect(state.panel).toBe('disk')
  expect(errors).toEqual([{ why: 'unknown-url-key', key: 'colour' }])
})

test.each([
  't=soon',
  'panel=soup',
  'speed=-1',
  'seed=1.5',
  'members=99',
  'play=yes',
  'r=%%%',
  'r=abc',
  'v=2',
  'select=x:y',
  'allow=javascript:1',
])('%s is rejected with one error and changes nothing', (hash) => {
  const { state, errors } = parseUrlHash(hash)
  expect(errors).toHaveLength(1)
  expect(state).toEqual(EMPTY_URL_HASH_PARAMS)
})

test('a hash cannot reach an inherited property', () => {
  expect(parseUrlHash('constructor=1&__proto__=1&toString=1').errors).toHaveLength(3)
})

test('a recording overrides the seed and settings, with a warning', () => {
  const { state } = parseUrlHash(`seed=3&members=3&${formatUrlHash({ ...EMPTY_URL_HASH_PARAMS, recording })}`)
  const run = resolveRunFromUrlHash(state)
  expect(run.recording).toEqual(recording)
  expect(run.warnings).toHaveLength(1)
})

test('an empty hash selects the default recording, and a seed or setting creates a new run', () => {
  expect(resolveRunFromUrlHash(parseUrlHash('').state).recording).toBe(DEFAULT_RECORDING)
  const made = resolveRunFromUrlHash(parseUrlHash('seed=9&members=3&set.electionMs=2000').state)
  expect(made.recording.seed).toBe(9)
  expect(made.recording.config.initialCluster).toHaveLength(3)
  expect(made.recording.config.electionMs).toBe(2000)
  expect(resolveRunFromUrlHash(parseUrlHash('set.electionMs=never').state).errors).toHaveLength(1)
})

test('the default run starts at a time when members can be added, unless the URL gives a time', () => {
  const begins = (hash: string) => resolveRunFromUrlHash(parseUrlHash(hash).state).at?.at
  expect(begins('panel=console&t=2s')).toBe(2_000_000)
  expect(begins('panel=disk')).toBeGreaterThan(5_000_000)
  expect(begins('panel=disk&seed=9')).toBeUndefined()
  expect(begins('embed=stage')).toBeUndefined()
})

test('only keys present in the URL affect the view', () => {
  expect(viewStateFromUrlHash(parseUrlHash('panel=console').state)).toEqual({ panel: 'console' })
})

test('a link to a run with a disabled rule names the rule in readable form', () => {
  const config = { ...recording.config, rulesOff: ['majority-quorum'] as const }
  const hash = formatUrlHash({ ...EMPTY_URL_HASH_PARAMS, recording: { ...recording, config } })
  expect(hash).toContain('&off=majority-quorum&r=')
  expect(parseUrlHash(hash).errors).toEqual([])
})

test('a hash that is too long or has too many parameters is one error', () => {
  for (const hash of [`by=${'a'.repeat(2_000_000)}`, 'set.preVote=true&'.repeat(201)])
    expect(parseUrlHash(hash).errors).toEqual([{ why: 'long-url' }])
})

test('only one recording of a link is decoded', () => {
  const param = `r=${encodeRecording(recording)}`
  expect(parseUrlHash(`${param}&${param}`).errors).toMatchObject([
    { key: 'r', problem: { is: 'broken-link' } },
  ])
})
