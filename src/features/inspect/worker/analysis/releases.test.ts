import { readdirSync, readFileSync } from 'node:fs'
import { expect, it } from 'vitest'

import { byteSourceFromArray } from '../../../../base/byte-source.ts'
import { decodeUtf8 } from '../../../../base/bytes.ts'
import { MINOR_VERSIONS } from '../../../../model/releases/releases.ts'
import { extractIfArchive } from '../../../../etcd/datadir/archive.ts'
import { type OpenedDataDirs, openDataDirs } from './inspect.ts'
import { predictBoot } from './verdict.ts'
import type { BootReport } from './verdicts.ts'
import { sampleEvery } from '../../../../../tests/support/scale.ts'

/** Data directories that were booted on four real etcd releases, all members at once, with the observed results. */
const FIXTURES = new URL('../../../../../tests/fixtures/', import.meta.url)

const TESTED_RELEASES = { '3.4': '3.4.23', '3.5': '3.5.33', '3.6': '3.6.14', '3.7': '3.7.1' } as const

interface Expected {
  readonly by_release: Readonly<Record<string, ExpectedStart>>
}

interface ExpectedStart {
  readonly boots: boolean
  readonly fatal?: string
  /** The value of key `k`. */
  readonly key?: string
  /** Which of a read and a write got a response within ten seconds. */
  readonly answers?: 'all' | 'reads' | 'nothing'
  readonly revision?: number
  readonly keys?: number
}

function openFixture(path: string): OpenedDataDirs & { readonly verdict: BootReport } {
  const files = extractIfArchive(path, byteSourceFromArray(readFileSync(new URL(path, FIXTURES))))
  const dirs = files.ok ? openDataDirs(files.value) : files
  if (!dirs.ok || dirs.value.verdict === null) throw new Error(`${path} holds a data dir`)
  return { ...dirs.value, verdict: dirs.value.verdict }
}

function readJsonFixture<T>(path: string): T {
  return JSON.parse(readFileSync(new URL(path, FIXTURES), 'utf8')) as T
}

const UPGRADED = readdirSync(new URL('upgrade/', FIXTURES)).flatMap(
  (name) => /^(.*)\.tar\.gz$/.exec(name)?.[1] ?? [],
)

it.each(sampleEvery(2, UPGRADED))(
  'predicts which releases boot from %s, with what data, and the fatal errors of the others',
  (name) => {
    const { verdict, members } = openFixture(`upgrade/${name}.tar.gz`)
    const { by_release: real } = readJsonFixture<Expected>(`upgrade/${name}.expected.json`)
    for (const release of MINOR_VERSIONS) {
      const { boots = true, fatal = '', key } = real[release] ?? {}
      expect(verdict.byRelease[release], release).toMatchObject({
        boots,
        answers: boots ? 'all' : 'nothing',
        fatal: boots ? null : (expect.stringContaining(fatal) as unknown),
      })
      const keys = [...(predictBoot(members, TESTED_RELEASES[release]).after?.kv.liveKeyValues() ?? [])]
      const value = keys.find((kv) => decodeUtf8(kv.key) === 'k')?.value
      expect(value && decodeUtf8(value), release).toBe(key)
    }
  },
)

it('reports the last failing patch version when the newest patch of a release boots', () => {
  const { verdict, members } = openFixture('upgrade/g-35-to-36.tar.gz')
  expect(verdict.byRelease['3.7']).toMatchObject({ boots: false, lastFailingPatch: '3.7.3' })
  expect(predictBoot(members, '3.7.4').boots).toBe(true)
})

const STARTED = readJsonFixture<Readonly<Record<string, Expected>>>('started/expected.json')

it.each(sampleEvery(3, Object.keys(STARTED)))(
  'predicts which releases boot from %s, which requests they serve, and the fatal errors of the others',
  (name) => {
    const { verdict } = openFixture(`started/${name}.tar.gz`)
    for (const release of MINOR_VERSIONS) {
      const {
        boots,
        fatal = '',
        answers = 'nothing',
        revision,
        keys,
      } = STARTED[name]?.by_release[release] ?? {}
      expect(verdict.byRelease[release], release).toMatchObject({
        boots,
        answers,
        fatal: boots === true ? null : (expect.stringContaining(fatal) as unknown),
      })
      if (release !== verdict.release || revision === undefined) continue
      expect({ revision: verdict.after?.kv.rev, keys: verdict.after?.kv.keys }).toEqual({ revision, keys })
    }
  },
)
