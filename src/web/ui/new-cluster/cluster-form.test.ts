import { expect, test } from 'vitest'

import { assert } from '../../../base/assert.ts'
import { resolveRunFromUrlHash, parseUrlHash } from '../../session/url/parse-url.ts'
import { DEFAULT_RECORDING } from '../../../model/recording/default-recordings.ts'
import { DEFAULT_RELEASE } from '../../../model/releases/releases.ts'
import { parseClusterForm, recordingToClusterForm, resizeNames } from './cluster-form.ts'
import type { Recording } from '../../../model/recording/recording.ts'
import { formatUrlHash, runToUrlFields } from '../../session/url/format-url.ts'
import { EMPTY_URL_HASH_PARAMS } from '../../session/url/url-keys.ts'

const FORM = { ...recordingToClusterForm(DEFAULT_RECORDING), release: DEFAULT_RELEASE }
const hashFor = (recording: Recording): string =>
  formatUrlHash({ ...EMPTY_URL_HASH_PARAMS, ...runToUrlFields(recording) })

test('the URL of a new cluster opens the same run', () => {
  const parsed = parseClusterForm({
    ...FORM,
    names: resizeNames('cp-1 cp-2', 7),
    seed: '40',
    workload: '0',
    electionMs: '2000',
  })
  assert(parsed.ok, 'these settings go together')
  expect(hashFor(parsed.value)).toContain('set.electionMs=2000')
  const { state, errors } = parseUrlHash(hashFor(parsed.value))
  expect(errors).toEqual([])
  expect(resolveRunFromUrlHash(state).recording).toEqual(parsed.value)
  expect(parsed.value.config).toMatchObject({ workload: 0, electionMs: 2000, heartbeatMs: 100 })
  expect(parsed.value.config.initialCluster).toHaveLength(7)
})

test('a new cluster runs the chosen patch release, also when opened from its URL', () => {
  const parsed = parseClusterForm({ ...FORM, release: '3.5.12' })
  assert(parsed.ok, 'these settings go together')
  expect(parsed.value.config.release).toBe('3.5.12')
  expect(hashFor(parsed.value)).toContain('history=1')
  expect(resolveRunFromUrlHash(parseUrlHash(hashFor(parsed.value)).state).recording).toEqual(parsed.value)
})

test('an unchanged form starts the playground’s own run', () => {
  expect(parseClusterForm(FORM)).toEqual({ ok: true, value: DEFAULT_RECORDING })
})

test('the names in real files do not reach a new cluster, which has a URL', () => {
  const { recording } = resolveRunFromUrlHash(parseUrlHash('members=etcd.corp.example').state)
  const config = { ...recording.config, dataDirs: '' }
  expect(recordingToClusterForm({ ...recording, config }).names).toBe('n1')
})

test('the form accepts the largest seed that a URL can have', () => {
  const { recording } = resolveRunFromUrlHash(parseUrlHash(`seed=${Number.MAX_SAFE_INTEGER}`).state)
  expect(parseClusterForm(recordingToClusterForm(recording))).toMatchObject({
    value: { seed: recording.seed },
  })
})

test('default settings are omitted from the URL', () => {
  const parsed = parseClusterForm({ ...FORM, workload: '1', snapshotCount: '50', walSegmentBytes: '4096' })
  assert(parsed.ok, 'the defaults are valid')
  expect(hashFor(parsed.value)).toBe(`v=1&release=${DEFAULT_RELEASE}&seed=12&members=5`)
})

test.each(['members', 'set.members'])('%s alone names the members of the usual playground', (key) => {
  const { recording, at } = resolveRunFromUrlHash(parseUrlHash(`${key}=cp-1,cp-2`).state)
  expect(recordingToClusterForm(recording)).toEqual({
    ...recordingToClusterForm(DEFAULT_RECORDING),
    names: 'cp-1, cp-2',
  })
  expect([recording.inputs.length, at?.at]).toEqual([7, 5_500_000])
  expect(resolveRunFromUrlHash(parseUrlHash(hashFor(recording)).state).recording).toEqual(recording)
})

test.each([
  [{ names: 'a, b, a' }, { why: 'duplicate', name: 'a' }],
  [{ names: 'app' }, { why: 'reserved', name: 'app' }],
  [{ names: '3' }, { why: 'malformed', name: '3' }],
  [{ names: ' ' }, { why: 'name-count' }],
  [{ heartbeatMs: '300' }, { why: 'too-short', min: 1500 }],
  [{ electionMs: '499' }, { why: 'too-short', min: 500 }],
  [{ workload: '' }, { why: 'not-integer', field: 'workload', min: 0, max: 1000 }],
  [{ snapshotCount: '0' }, { why: 'not-integer', field: 'snapshotCount', min: 1, max: 1_000_000_000 }],
  [{ seed: '1.5' }, { why: 'not-integer', field: 'seed', min: 0, max: Number.MAX_SAFE_INTEGER }],
])('rejects %o', (typed, problem) => {
  expect(parseClusterForm({ ...FORM, ...typed })).toEqual({ ok: false, error: problem })
})

test('accepts an election timeout of exactly five heartbeats', () => {
  expect(parseClusterForm({ ...FORM, heartbeatMs: '200', electionMs: '1000' }).ok).toBe(true)
})
