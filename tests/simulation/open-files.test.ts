import { readFileSync } from 'node:fs'
import { gzipSync } from 'node:zlib'
import { zipSync } from 'fflate'
import { describe, expect, test } from 'vitest'

import { describeServedState, readFixtureArchive, startFromFiles } from '../support/real-files.ts'
import { unwrap } from '../support/unwrap.ts'
import { caseCount } from '../support/scale.ts'
import { FIRST_FUZZ_SEED } from '../support/seeds.ts'
import { Rng } from '../../src/base/rng.ts'
import { createDataDirFile, type DataDirFile } from '../../src/etcd/datadir/data-file.ts'
import { validateBackupHash } from '../../src/etcd/server/offline/db-file.ts'
import { openFiles } from '../../src/worker/open-files.ts'

const readFixture = (path: string): Uint8Array =>
  new Uint8Array(readFileSync(new URL(`../fixtures/${path}`, import.meta.url)))

/** Returns how the cluster starts, or why the files are rejected. */
function open(...files: readonly DataDirFile[]): unknown {
  const response = openFiles(files)
  return response.ok ? response.value.start : response.error
}

const SOLO = readFixtureArchive('datadir/a-single')
const THREE = readFixtureArchive('datadir/b-three')

describe('data directories', () => {
  test('start on the release that wrote them', () => {
    const archive = createDataDirFile('three.tgz', readFixture('started/three-35.tar.gz'))
    const { config, start } = unwrap(openFiles([archive]))
    expect([config.release.slice(0, 3), config.initialCluster.length, start.kind]).toEqual([
      '3.5',
      3,
      'started',
    ])
  })

  test('report the member that exits, with etcd’s message', () => {
    const damaged = THREE.map((file) =>
      file.path.endsWith('m2/member/snap/db') ? createDataDirFile(file.path, new Uint8Array(32_768)) : file,
    )
    expect(open(...damaged)).toEqual({
      kind: 'exited',
      member: 'm2',
      message: 'failed to open database: invalid database',
    })
    expect(open(...readFixtureArchive('started/removed-alone-36'))).toMatchObject({
      kind: 'exited',
      message: 'the member has been permanently removed from the cluster',
    })
  })

  test('are rejected if they are from two clusters', () => {
    expect(open(...SOLO, ...THREE)).toBe('mixed-clusters')
  })

  test('are rejected unread above 128 MB', () => {
    const source = { size: 8 * 1024 ** 3, read: () => expect.unreachable('the db is not read') }
    expect(open(...SOLO.map((file) => (file.path.endsWith('/db') ? { ...file, source } : file)))).toBe(
      'too-large',
    )
  })
})

describe('a snapshot', () => {
  /** Saved by `etcdctl snapshot save` 3.6.14. */
  const saved = readFixture('backup/saved.db')

  test('is restored under any file name, gzipped, and without its hash', () => {
    for (const file of [
      createDataDirFile('etcd-snapshot-node1-1767225600', saved),
      createDataDirFile('etcd-snapshot-node1-1767225600.gz', gzipSync(saved)),
      createDataDirFile('db', saved.subarray(0, -32)),
    ])
      expect(unwrap(openFiles([file])), file.path).toMatchObject({
        start: { kind: 'restored' },
        config: { release: expect.stringMatching(/^3\.6/) as unknown },
      })
  })

  test('is served with the keys and the revision of its member', () => {
    const { source } = SOLO.find(({ path }) => path.endsWith('/db'))!
    const { revision, hashkv, keys } = describeServedState(startFromFiles(SOLO, '3.4'))!
    expect(describeServedState(startFromFiles([{ path: 'db', source }], '3.4'))).toMatchObject({
      revision,
      hashkv,
      keys,
    })
  })

  test('is rejected if it is changed or truncated', () => {
    const changed = [20, 4200, 9000, saved.length - 1].map((offset) => saved.with(offset, saved[offset]! ^ 1))
    const truncated = [saved.length - 1, saved.length - 40, 15_512, 12_288, 0].map((length) =>
      saved.subarray(0, length),
    )
    for (const [i, bytes] of [...changed, ...truncated, readFixture('backup/cut-short.db')].entries())
      expect(open(createDataDirFile('today.db', bytes)), `case ${i}`).toBe('bad-snapshot')
  })

  test('a hash mismatch gives the same error message as the real snapshot restore', () => {
    expect(validateBackupHash(readFixture('backup/after-hashkv.db'))).toMatch(
      /^expected sha256 \[172 44 48 97 .* 189\], got \[143 205 135 163 .*\]$/,
    )
  })
})

test.each([
  ['etcd.tar.xz', () => Uint8Array.of(0xfd, 0x37, 0x7a, 0x58, 0x5a, 0, 0, 0), 'unsupported-archive'],
  ['cut.tar.gz', () => readFixture('datadir/a-single.tar.gz').subarray(0, 30_000), 'bad-archive'],
  [
    'many.zip',
    () =>
      zipSync(Object.fromEntries(Array.from({ length: 10_001 }, (_, i) => [i, new Uint8Array(0)])), {
        level: 0,
      }),
    'too-many-files',
  ],
])('%s is rejected', (name, bytes, problem) => {
  expect(open(createDataDirFile(name, bytes()))).toBe(problem)
})

/** The rest of a sample's WAL segment is preallocated zeros. */
const WAL_BYTES = 12_288

test.each(['a-single', 'c-snapshots'])(
  'with one file of %s mutated, its member starts or exits, and nothing throws',
  (name) => {
    const files = readFixtureArchive(`datadir/${name}`).map(
      ({ path, source }) => [path, source.read(0, path.endsWith('.wal') ? WAL_BYTES : source.size)] as const,
    )
    const rng = Rng.fromSeed(FIRST_FUZZ_SEED)
    const outcomes = new Set<string>()
    for (let i = 0; i < caseCount(60); i++) {
      const target = rng.below(files.length)
      const mutated = files.map(([path, bytes], j) =>
        createDataDirFile(path, j === target ? mutate(bytes, rng) : bytes),
      )
      expect(() => {
        const response = openFiles(mutated)
        if (response.ok) outcomes.add(response.value.start.kind)
      }, `mutation ${i}`).not.toThrow()
    }
    expect([...outcomes]).toEqual(expect.arrayContaining(['started', 'exited']))
  },
)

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
