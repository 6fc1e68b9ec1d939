import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

import { caseCount } from '../../../../tests/support/scale.ts'
import { FIRST_FUZZ_SEED } from '../../../../tests/support/seeds.ts'
import { byteSourceFromArray } from '../../../base/byte-source.ts'
import { Rng } from '../../../base/rng.ts'
import { extractIfArchive } from '../../../etcd/datadir/archive.ts'
import { DataDirInspector } from './inspector.ts'

type Files = readonly (readonly [path: string, bytes: Uint8Array])[]

/** The rest of a sample's WAL segment is preallocated zeros. */
const WAL_BYTES = 12_288

test.each(['a-single', 'c-snapshots'])(
  'with one file of %s mutated, Inspect describes or rejects the data directory and never throws',
  (name) => {
    const files = sample(name)
    const rng = Rng.fromSeed(FIRST_FUZZ_SEED)
    const outcomes = new Set<string>()
    for (let i = 0; i < caseCount(200, { quick: 60 }); i++) {
      const target = rng.below(files.length)
      const mutated = files.map(
        ([path, bytes], j) => [path, j === target ? mutate(bytes, rng) : bytes] as const,
      )
      expect(() => outcomes.add(inspect(mutated, i % 40)), `mutation ${i}`).not.toThrow()
    }
    expect([...outcomes]).toEqual(expect.arrayContaining(['boots', 'fatal']))
  },
)

function sample(name: string): Files {
  const url = new URL(`../../../../tests/fixtures/datadir/${name}.tar.gz`, import.meta.url)
  const found = extractIfArchive(name, byteSourceFromArray(readFileSync(url)))
  if (!found.ok) throw new Error(`${name} cannot be read`)
  return found.value.map(({ path, source }) => [
    path,
    source.read(0, path.endsWith('.wal') ? WAL_BYTES : source.size),
  ])
}

/** Returns a copy with a few bytes changed, and sometimes truncated, partly zeroed or partly duplicated. */
function mutate(bytes: Uint8Array, rng: Rng): Uint8Array {
  const out = bytes.slice()
  for (let k = rng.below(4); k >= 0; k--) out[rng.below(out.length)] = rng.below(256)
  const from = rng.below(out.length)
  switch (rng.below(8)) {
    case 0:
      return out.slice(0, from)
    case 1:
      return out.fill(0, from, from + rng.below(4096))
    case 2:
      return out.copyWithin(rng.below(out.length), from, from + rng.below(4096))
    default:
      return out
  }
}

/** Opens the files and sends every kind of request that the Inspect page sends. */
function inspect(files: Files, row: number): 'rejected' | 'fatal' | 'boots' {
  const inspector = new DataDirInspector()
  const opened = inspector.open(files.map(([path, bytes]) => ({ path, source: byteSourceFromArray(bytes) })))
  if (!opened.ok) return 'rejected'
  inspector.query({
    about: 'records',
    member: 0,
    filter: { kind: '', text: 'a', term: null },
    from: 0,
    count: 9,
  })
  inspector.query({ about: 'record', member: 0, row })
  inspector.query({ about: 'key', member: 0, key: 'app/version' })
  inspector.query({ about: 'space', member: 0, depth: 1 })
  if (opened.value.about !== 'open') throw new Error(`The first response is about ${opened.value.about}`)
  return opened.value.opened.verdict?.fatal != null ? 'fatal' : 'boots'
}
