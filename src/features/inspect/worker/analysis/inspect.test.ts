import { byteSourceFromArray } from '../../../../base/byte-source.ts'
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'

import { extractIfArchive } from '../../../../etcd/datadir/archive.ts'
import { inspectDataDirs } from './inspect.ts'
import { type Json, parseBigJson, printBigJson } from '../../model/big-json.ts'

const SAMPLES = ['a-single', 'b-three', 'c-snapshots', 'c2-two-segments']
const fixture = (name: string): URL =>
  new URL(`../../../../../tests/fixtures/datadir/${name}`, import.meta.url)

function expected(name: string): { dirs: { [name: string]: Json }; verdict: { [name: string]: Json } } {
  const json = parseBigJson(readFileSync(fixture(`${name}.expected.json`), 'utf8'))
  if (!json.ok) throw new Error(json.error)
  return json.value as unknown as { dirs: { [name: string]: Json }; verdict: { [name: string]: Json } }
}

describe('inspect, on data directories from a real etcd', () => {
  it.each(SAMPLES)('reports the expected contents and boot verdict for %s', (name) => {
    const files = extractIfArchive(name, byteSourceFromArray(readFileSync(fixture(`${name}.tar.gz`))))
    const result = files.ok ? inspectDataDirs(files.value) : files
    if (!result.ok) throw new Error(result.error)
    const { dirs, verdict } = expected(name)
    expect(result.value.dirs).toEqual(dirs)
    const { boots, repaired, fatal, after_boot } = verdict
    expect(result.value.verdict).toMatchObject({ boots, repaired, fatal, after_boot })
  })

  it('distinguishes two directories with the same name', () => {
    const files = extractIfArchive('a', byteSourceFromArray(readFileSync(fixture('a-single.tar.gz'))))
    if (!files.ok) throw new Error(files.error)
    const twice = ['monday', 'tuesday'].flatMap((day) =>
      files.value.map((file) => ({ ...file, path: `/backup/${day}/${file.path}` })),
    )
    const result = inspectDataDirs(twice)
    expect(result.ok && Object.keys(result.value.dirs)).toEqual(['monday/solo', 'tuesday/solo'])
    const once = inspectDataDirs(twice.slice(0, files.value.length))
    expect(once.ok && Object.keys(once.value.dirs)).toEqual(['solo'])
  })

  it('predicts that a directory without a WAL starts a new cluster on the old db, as real etcd does', () => {
    const files = extractIfArchive('a', byteSourceFromArray(readFileSync(fixture('a-single.tar.gz'))))
    if (!files.ok) throw new Error(files.error)
    const result = inspectDataDirs(files.value.filter(({ path }) => !path.endsWith('.wal')))
    if (!result.ok) throw new Error(result.error)
    const { db } = expected('a-single').dirs.solo as {
      db: { keys: Json; hashkv: Json; consistent_index: number }
    }
    expect(result.value.verdict).toMatchObject({
      boots: true,
      fatal: null,
      after_boot: { revision: 19, keys: db.keys, hashkv: db.hashkv },
    })
    expect(printBigJson(result.value.verdict)).toContain(`entries up to ${db.consistent_index} of the log`)
  })

  it('gives no verdict for a standalone db, since there is nothing to boot', () => {
    const files = extractIfArchive('a', byteSourceFromArray(readFileSync(fixture('a-single.tar.gz'))))
    const db = files.ok ? files.value.find(({ path }) => path.endsWith('/db')) : undefined
    const result = inspectDataDirs([
      { path: 'db', source: db?.source ?? byteSourceFromArray(new Uint8Array(0)) },
    ])
    expect(result.ok && result.value.verdict).toBeNull()
  })

  it('prints 64-bit IDs without losing precision', () => {
    const text = '{"id": 7383792418829112008}'
    const json = parseBigJson(text)
    expect(json.ok && printBigJson(json.value).replace(/\s+/g, ' ')).toBe('{ "id": 7383792418829112008 }')
  })
})
