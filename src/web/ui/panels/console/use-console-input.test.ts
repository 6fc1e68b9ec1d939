import { expect, test } from 'vitest'

import { DEFAULT_RECORDING } from '../../../../model/recording/default-recordings.ts'
import { recordingFromSetLines } from './use-console-input.ts'

test.each(['etcdctl get a', 'set latencyMs=80', 'set seed=7\netcdctl get a'])(
  '%j needs no restart',
  (text) => {
    expect(recordingFromSetLines(text, DEFAULT_RECORDING)).toBeNull()
  },
)

test.each([
  ['set preVote=false', { ok: true, value: { seed: 12, config: { preVote: false }, inputs: [] } }],
  ['set seed=7\n set workload=3\nset fsyncMs=9', { ok: true, value: { seed: 7, config: { workload: 3 } } }],
  ['set nothing=1', { ok: false }],
  ['set electionMs=200', { ok: false }],
])('%j restarts with %j', (text, result) => {
  expect(recordingFromSetLines(text, DEFAULT_RECORDING)).toMatchObject(result)
})
