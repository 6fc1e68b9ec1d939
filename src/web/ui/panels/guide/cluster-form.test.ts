import { expect, test } from 'vitest'

import { assert } from '../../../../base/assert.ts'
import { chooseRun, parseHash } from '../../../api/url-state.ts'
import { OPENING } from '../../../../model/recording/opening.ts'
import { NEWEST } from '../../../../model/releases/releases.ts'
import { clusterOf, formOf } from './cluster-form.ts'
import type { Recording } from '../../../../model/recording/recording.ts'
import { NOTHING_SHARED, writeHash } from '../../../session/store/share-state.ts'
import { runInAddress } from '../../../session/store/short-address.ts'

const FORM = { ...formOf(OPENING), release: NEWEST }
const hashFor = (recording: Recording): string => writeHash({ ...NOTHING_SHARED, ...runInAddress(recording) })

test('the address of a new cluster opens the run that was started', () => {
  const made = clusterOf({ ...FORM, members: '7', seed: '40', workload: '0', electionMs: '2000' })
  assert(made.ok, 'these settings go together')
  expect(hashFor(made.value)).toContain('set.electionMs=2000')
  const { state, notes, refusals } = parseHash(hashFor(made.value))
  expect([notes, refusals]).toEqual([[], []])
  expect(chooseRun(state).recording).toEqual(made.value)
  expect(made.value.config).toMatchObject({ workload: 0, electionMs: 2000, heartbeatMs: 100 })
  expect(made.value.config.initialCluster).toHaveLength(7)
})

test('a new cluster runs the patch release that was chosen, also when its address is opened', () => {
  const made = clusterOf({ ...FORM, release: '3.5.12' })
  assert(made.ok, 'these settings go together')
  expect(made.value.config.release).toBe('3.5.12')
  expect(chooseRun(parseHash(hashFor(made.value)).state).recording).toEqual(made.value)
})

test('what the page has anyway is not in the address', () => {
  const made = clusterOf(FORM)
  assert(made.ok, 'the defaults are valid')
  expect(hashFor(made.value)).toBe(`v=1&release=${NEWEST}&seed=12&members=5`)
})

test.each([
  [{ heartbeatMs: '300' }, { why: 'too-short', least: 1500 }],
  [{ electionMs: '499' }, { why: 'too-short', least: 500 }],
  [{ workload: '' }, { why: 'not-whole', field: 'workload', least: 0, most: 1000 }],
  [{ snapshotCount: '0' }, { why: 'not-whole', field: 'snapshotCount', least: 1, most: 1_000_000_000 }],
  [{ seed: '1.5' }, { why: 'not-whole', field: 'seed', least: 0, most: 999_999_999 }],
])('%o makes no cluster', (typed, problem) => {
  expect(clusterOf({ ...FORM, ...typed })).toEqual({ ok: false, error: problem })
})

test('time-outs that just fit together are taken', () => {
  expect(clusterOf({ ...FORM, heartbeatMs: '200', electionMs: '1000' }).ok).toBe(true)
})
