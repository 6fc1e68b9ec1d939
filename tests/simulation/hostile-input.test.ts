import * as fc from 'fast-check'
import { afterAll, expect, test } from 'vitest'

import { spawnInProcessWorker } from '../support/in-process-worker.ts'
import * as features from '../../src/features/web.ts'
import { MAX_RUN_MICROS } from '../../src/model/position.ts'
import { DEFAULT_RECORDING } from '../../src/model/recording/default-recordings.ts'
import { parseRecording } from '../../src/model/recording/recording-parse.ts'
import { CLUSTER_SETTING_KEYS } from '../../src/model/recording/settings.ts'
import { formatUserError } from '../../src/model/errors/user-error-text.ts'
import { createSession } from '../../src/web/session/create-session.ts'
import { createPublicApi } from '../../src/web/api/js-api.ts'
import { parseUrlHash, resolveRunFromUrlHash, URL_KEY_NAMES } from '../../src/web/session/url/parse-url.ts'
import { installFeatures } from '../../src/web/session/pages/features.ts'
import { listPages, parseRoute } from '../../src/web/session/pages/pages.ts'

installFeatures(features)
afterAll(() => installFeatures({}))

const KEYS = [
  ...URL_KEY_NAMES,
  ...listPages().flatMap(({ keys = {} }) => Object.keys(keys)),
  ...CLUSTER_SETTING_KEYS.map((key) => `set.${key}`),
  `set.${'x'.repeat(5000)}`,
]
const VALUES = [
  ...['', '0', '1', '5', '-1', '1.5', '1e9', '10000', '9'.repeat(16), 'NaN', 'Infinity', 'true', 'periodic'],
  ...['3601s', '36000s', '999m', '1s+', '__proto__', 'a&seed=9', '%', 'http://[', 'http://a:99999'],
  ...['leader=http://a:80', 'a=http://a:80,b=http://a:80', 'a:1,1;b:9', 'x'.repeat(5000), 'x '.repeat(2500)],
]

function open(hash: string) {
  const { state, errors } = parseUrlHash(hash)
  const run = resolveRunFromUrlHash(state)
  return { state, ...run, errors: [...errors, ...run.errors].map(formatUserError) }
}

/** Expects that the page can open a URL with these parameters, and that its other keys still apply. */
function expectUsable(params: readonly (readonly [string, string])[]): void {
  const hash = params.map(([key, value]) => `${key}=${encodeURIComponent(value)}`).join('&')
  const { state, recording, at, errors } = open(`${hash}&seed=7&panel=disk`)
  const label = hash.slice(0, 200)
  expect([recording.seed, state.panel], label).toEqual([7, 'disk'])
  expect(parseRecording(recording), label).toMatchObject({ ok: true })
  expect(at?.at ?? 0, label).toBeLessThanOrEqual(MAX_RUN_MICROS)
  expect(
    (state.allow ?? []).filter((origin) => !URL.canParse(origin)),
    label,
  ).toEqual([])
  expect(errors.length, label).toBeLessThanOrEqual(params.length)
  for (const error of errors) expect(error.length, label).toBeLessThan(800)
}

test('no value of any URL key prevents the run from opening', () => {
  for (const key of KEYS) for (const value of VALUES) expectUsable([[key, value]])
})

test('no combination of values prevents the run from opening', async () => {
  const param = fc.tuple(fc.constantFrom(...KEYS), fc.constantFrom(...VALUES))
  await fc.assert(fc.property(fc.array(param, { minLength: 2, maxLength: 30, size: 'max' }), expectUsable))
})

test.each(['page=teach', 'page=learn', 'create=script'])('a story takes precedence over %s', (key) => {
  expect(parseRoute(open(`lesson=votes&${key}`).state).page).toBe('story')
})

test('a time after the end of a run is one error', () => {
  expect(open('seed=1&t=36000s').errors).toEqual([
    'The URL has an invalid parameter t=36000s: a run lasts at most one hour (3600s).',
  ])
  expect(open('t=3600s').errors).toEqual([])
})

test('of settings that depend on each other, only the invalid one is rejected', () => {
  const { recording, errors } = open('set.electionMs=100&set.autoCompactionRetention=x&set.heartbeatMs=10')
  expect(recording.config).toMatchObject({ electionMs: 100, heartbeatMs: 10 })
  expect(errors).toEqual([expect.stringContaining('set.autoCompactionRetention=x')])
})

test('no argument of an API call halts the simulation or loses the run', async () => {
  const options = { recording: DEFAULT_RECORDING, at: null, view: {}, play: false }
  const session = createSession({ spawn: spawnInProcessWorker, ...options })
  const api = createPublicApi(session)
  await api.ready()
  const values = [null, Number.NaN, Infinity, -1, 0.5, 1e20, [], {}, '', '36000s', '99999.0000001s', 'a&b=1']
  const fields = [
    'seed',
    'script',
    'recording',
    'scene',
    'panel',
    'select',
    'theme',
    'present',
    'lang=zh&theme',
  ]
  const args = [...values, ...fields.flatMap((field) => values.map((value) => ({ [field]: value })))]
  for (const call of ['seek', 'step', 'play', 'act', 'show', 'load'] as const)
    for (const arg of args) {
      await (async () => api[call](arg as never))().catch(() => undefined)
      const { status, moment, view } = session.store.getState()
      const label = `${call}(${JSON.stringify(arg)})`
      expect([status.kind, view.lang], label).toEqual(['ready', 'en'])
      expect(Number.isSafeInteger(moment?.pos.at), label).toBe(true)
    }
  session.dispose()
})
