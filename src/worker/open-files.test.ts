import { readFileSync } from 'node:fs'
import { gzipSync, zipSync } from 'fflate'
import { expect, test } from 'vitest'

import { readDataDirFixture } from '../../tests/support/datadir.ts'
import { createDataDirFile } from '../etcd/datadir/data-file.ts'
import { openFiles } from './open-files.ts'

type Files = readonly (readonly [string, Uint8Array])[]

const THREE: Files = [...readDataDirFixture('b-three')]
const only = (pattern: RegExp): Files => THREE.filter(([path]) => pattern.test(path))
/** Saved by `etcdctl snapshot save` 3.6.14. */
const SAVED = new Uint8Array(readFileSync(new URL('../../tests/fixtures/backup/saved.db', import.meta.url)))

test.each<[string, Files, unknown]>([
  ['two of three members', only(/m[23]\//), ['3.4', 3, { kind: 'started' }]],
  [
    'one member in a ZIP',
    [['a.zip', zipSync(Object.fromEntries(only(/m2\//)))]],
    ['3.4', 3, { kind: 'alone', member: 'm2' }],
  ],
  ['a gzipped snapshot', [['backup.gz', gzipSync(SAVED)]], ['3.6', 1, { kind: 'restored' }]],
  ['a snapshot with a wrong hash', [['a.db', SAVED.with(-1, SAVED.at(-1)! ^ 1)]], 'bad-snapshot'],
  [
    'two snapshots',
    [
      ['a.db', SAVED],
      ['b.db', SAVED],
    ],
    'several-snapshots',
  ],
  ['a data directory without a WAL', only(/m2\/member\/snap/), 'no-wal'],
  [
    'two copies of a member',
    only(/m2\//).flatMap((file) => [file, [`copy/${file[0]}`, file[1]]]),
    'duplicate-member',
  ],
  ['another kind of file', [['etcd.log', Uint8Array.of(1)]], 'not-etcd'],
])(
  'opening %s gives the release, the size and the start of the cluster, or the problem',
  (_, files, expected) => {
    const response = openFiles(files.map(([path, bytes]) => createDataDirFile(path, bytes)))
    if (!response.ok) return expect(response.error).toBe(expected)
    const { config, start } = response.value
    expect([config.release.slice(0, 3), config.initialCluster.length, start]).toEqual(expected)
  },
)
