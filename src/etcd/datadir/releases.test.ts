import { readdirSync, readFileSync } from 'node:fs'
import { expect, it } from 'vitest'

import { bytesSource } from '../../base/byte-source.ts'
import { textOf } from '../../base/bytes.ts'
import { MINORS } from '../../model/releases/releases.ts'
import { filesIn, type Opened, openDirs } from './inspect.ts'
import { verdictOf } from './verdict.ts'
import type { Verdicts } from './verdicts.ts'

/** Data dirs that were given to four real servers, all members of a dir at once, and what came of it. */
const FIXTURES = new URL('../../../tests/fixtures/', import.meta.url)

const ASKED = { '3.4': '3.4.23', '3.5': '3.5.33', '3.6': '3.6.14', '3.7': '3.7.1' } as const

interface Expected {
  readonly by_release: Readonly<Record<string, ExpectedStart>>
}

interface ExpectedStart {
  readonly boots: boolean
  readonly fatal?: string
  /** The value of key `k`. */
  readonly key?: string
  /** What a client heard within ten seconds: of a read and a write. */
  readonly answers?: 'all' | 'reads' | 'nothing'
  readonly revision?: number
  readonly keys?: number
}

function opened(path: string): Opened & { readonly verdict: Verdicts } {
  const files = filesIn(path, bytesSource(readFileSync(new URL(path, FIXTURES))))
  const dirs = files.ok ? openDirs(files.value) : files
  if (!dirs.ok || dirs.value.verdict === null) throw new Error(`${path} holds a data dir`)
  return { ...dirs.value, verdict: dirs.value.verdict }
}

function told<T>(path: string): T {
  return JSON.parse(readFileSync(new URL(path, FIXTURES), 'utf8')) as T
}

const UPGRADED = readdirSync(new URL('upgrade/', FIXTURES)).flatMap(
  (name) => /^(.*)\.tar\.gz$/.exec(name)?.[1] ?? [],
)

it.each(UPGRADED)('which releases open %s with which data, and how the others die', (name) => {
  const { verdict, members } = opened(`upgrade/${name}.tar.gz`)
  const { by_release: real } = told<Expected>(`upgrade/${name}.expected.json`)
  for (const release of MINORS) {
    const { boots = true, fatal = '', key } = real[release] ?? {}
    expect(verdict.byRelease[release], release).toMatchObject({
      boots,
      answers: boots ? 'all' : 'nothing',
      fatal: boots ? null : (expect.stringContaining(fatal) as unknown),
    })
    const keys = [...(verdictOf(members, ASKED[release]).after?.kv.living() ?? [])]
    const value = keys.find((kv) => textOf(kv.key) === 'k')?.value
    expect(value && textOf(value), release).toBe(key)
  }
})

it('says up to which patch a release dies, where its newest starts', () => {
  const { verdict, members } = opened('upgrade/g-35-to-36.tar.gz')
  expect(verdict.byRelease['3.7']).toMatchObject({ boots: false, diesUpTo: '3.7.3' })
  expect(verdictOf(members, '3.7.4').boots).toBe(true)
})

const STARTED = told<Readonly<Record<string, Expected>>>('started/expected.json')

it.each(Object.keys(STARTED))('who starts on %s, what clients hear then, and how the others die', (name) => {
  const { verdict } = opened(`started/${name}.tar.gz`)
  for (const release of MINORS) {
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
})
