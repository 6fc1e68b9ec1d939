import { readFileSync } from 'node:fs'

import { walSegmentUsedBytes } from '../../src/etcd/datadir/member-dirs.ts'
import { readFixtureArchive } from './real-files.ts'

/**
 * Reads an archive from `fixtures/datadir`, written by a real etcd 3.4.23, as a map from paths such as
 * `<member>/member/wal/…` to bytes. Most of a WAL segment's preallocated zeros are left out.
 */
export function readDataDirFixture(name: string): Map<string, Uint8Array> {
  return new Map(
    readFixtureArchive(`datadir/${name}`).map(({ path, source }) => [
      path.replace(/^\.\//, ''),
      source.read(0, path.endsWith('.wal') ? walSegmentUsedBytes(source) + 4096 : source.size),
    ]),
  )
}

/**
 * Reads the expected contents of a data dir fixture, as found by independent parsers. The fixtures' README describes
 * the format.
 */
export function readExpectedDataDir(name: string): ExpectedDataDir {
  return JSON.parse(readFileSync(fixture(`${name}.expected.json`), 'utf8')) as ExpectedDataDir
}

export interface ExpectedDataDir {
  readonly dirs: Readonly<Record<string, ExpectedDataDirMember>>
}

interface ExpectedDataDirMember {
  readonly cluster_id: string
  readonly member_id: string
  readonly hardstate: { readonly term: number; readonly vote: string; readonly commit: number }
  readonly entries: {
    readonly count: number
    readonly last_index: number
    readonly by_kind: Readonly<Record<string, number>>
    readonly conf_changes: readonly {
      readonly index: number
      readonly node: string
      readonly context: { readonly peerURLs: readonly string[]; readonly name: string } | null
    }[]
  }
  readonly wal: {
    readonly files: readonly {
      readonly name: string
      readonly bytes_used: number
      readonly records: number
    }[]
  }
  readonly db: {
    readonly current_revision: number
    readonly keys: readonly ExpectedDataDirKey[]
    readonly hashkv: number
  }
}

interface ExpectedDataDirKey {
  readonly key: string
  readonly value: string
  readonly create_revision: number
  readonly mod_revision: number
  readonly version: number
}

function fixture(file: string): URL {
  return new URL(`../fixtures/datadir/${file}`, import.meta.url)
}
