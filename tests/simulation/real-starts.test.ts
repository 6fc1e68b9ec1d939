import { readdirSync, readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'

import { decodeUtf8, encodeUtf8, isAllZeros } from '../../src/base/bytes.ts'
import { createDataDirFile, type DataDirFile } from '../../src/etcd/datadir/data-file.ts'
import { openDataDirs } from '../../src/etcd/datadir/open-data-dirs.ts'
import { MEMBER_REMOVED_ERROR } from '../../src/etcd/server/server-log.ts'
import { MINOR_VERSIONS, type ReleaseName } from '../../src/model/releases/releases.ts'
import { parseLabScript } from '../../src/story/script/lab-script.ts'
import type { Simulation } from '../../src/sim/cluster/simulation.ts'
import { LabScriptRunner } from '../../src/sim/script/lab-runner.ts'
import { parseJsonWith64BitIds } from '../support/json-ids.ts'
import {
  describeDataDir,
  describeServedState,
  readFixtureArchive,
  startFromFiles,
} from '../support/real-files.ts'
import { unwrap } from '../support/unwrap.ts'
import { runSimFor } from '../support/runs.ts'
import { IS_NIGHTLY_SCALE } from '../support/scale.ts'

/** Compares how our members start from real data directories with what real servers did. Each fixture folder has a README. */
const FIXTURES = new URL('../fixtures/', import.meta.url)

const TESTED_RELEASES = { '3.4': '3.4.23', '3.5': '3.5.33', '3.6': '3.6.14', '3.7': '3.7.1' } as const

interface RealStarts {
  readonly by_release: Readonly<Record<string, RealStart>>
}

interface RealStart {
  readonly boots: boolean
  readonly fatal?: string
  /** The value of key `k`. */
  readonly key?: string
  /** Which of a read and a write got a response within ten seconds. */
  readonly answers?: 'all' | 'reads' | 'nothing'
  readonly revision?: number
  readonly keys?: number
}

function readJson<T>(path: string): T {
  return parseJsonWith64BitIds(readFileSync(new URL(path, FIXTURES), 'utf8')) as T
}

/** More than the pages in use in any fixture's db. */
const DB_BYTES = 256 * 1024

/**
 * Reads a fixture. bbolt grows its file by 16 MB of zeros, which take a second to compress, so CI cuts off most of them.
 */
function readFixture(name: string): readonly DataDirFile[] {
  return readFixtureArchive(name).map((file) => {
    const { path, source } = file
    const isPadded =
      path.endsWith('/db') &&
      source.size > DB_BYTES &&
      isAllZeros(source.read(DB_BYTES, source.zerosFrom ?? source.size))
    return isPadded && !IS_NIGHTLY_SCALE ? createDataDirFile(path, source.read(0, DB_BYTES)) : file
  })
}

/** Returns the message of the first member that exited, or null if none did. */
function findExit({ trace }: Simulation): string | null {
  const exit = trace.range(0, trace.length).find((event) => event.kind === 'stopped')
  if (exit === undefined) return null
  return exit.why === 'removed' ? `server error: ${MEMBER_REMOVED_ERROR}` : exit.text
}

function expectSameExit(sim: Simulation, { boots, fatal }: RealStart, release: string): void {
  if (fatal === undefined)
    expect([findExit(sim), boots || sim.leader() === null], release).toEqual([null, true])
  else expect(findExit(sim), release).toContain(fatal)
}

/** Sends a read and a write. Being refused for lack of a user counts as a response. */
function probe(sim: Simulation): RealStart['answers'] {
  const lines = unwrap(parseLabScript('etcdctl get a\netcdctl put probe 1\n'))
  const [reads, writes] = new LabScriptRunner(sim)
    .runScript(lines)
    .map(({ exit, stderr }) => exit === 0 || stderr.includes('user name is empty'))
  return reads === true ? (writes === true ? 'all' : 'reads') : 'nothing'
}

test.each(['a-single', 'b-three', 'c-snapshots', 'c2-two-segments'])(
  'our parsers find in %s what independent ones found, and our members serve what etcd served',
  (name) => {
    const { dirs, verdict } = readJson<{ dirs: object; verdict: { after_boot: object } }>(
      `datadir/${name}.expected.json`,
    )
    const files = readFixtureArchive(`datadir/${name}`)
    const { members } = unwrap(openDataDirs(files))
    expect(members.map(({ dir }) => dir.name)).toEqual(Object.keys(dirs))
    expect(dirs).toMatchObject(
      Object.fromEntries(members.map((member) => [member.dir.name, describeDataDir(member)])),
    )
    const served = describeServedState(startFromFiles(files, '3.4.23'))!
    expect(verdict.after_boot).toMatchObject(served)
  },
)

const UPGRADED = readdirSync(new URL('upgrade/', FIXTURES)).flatMap(
  (name) => /^(.*)\.tar\.gz$/.exec(name)?.[1] ?? [],
)

test.each(UPGRADED)(
  'each release starts from %s with the same data as etcd, or exits with its error',
  (name) => {
    const files = readFixture(`upgrade/${name}`)
    const { by_release } = readJson<RealStarts>(`upgrade/${name}.expected.json`)
    for (const release of MINOR_VERSIONS) {
      const real = by_release[release] ?? { boots: true }
      const sim = startFromFiles(files, TESTED_RELEASES[release])
      expectSameExit(sim, real, release)
      const value = sim.leader()?.server?.kv.range(encodeUtf8('k'), null).kvs[0]?.value
      expect(value && decodeUtf8(value), release).toBe(real.key)
    }
  },
)

const STARTED = readJson<Readonly<Record<string, RealStarts>>>('started/expected.json')

test.each(Object.keys(STARTED))(
  'each release answers the same requests as etcd after starting from %s, or exits with its error',
  (name) => {
    const files = readFixture(`started/${name}`)
    for (const release of MINOR_VERSIONS) {
      const real = STARTED[name]!.by_release[release]!
      const sim = startFromFiles(files, TESTED_RELEASES[release])
      expectSameExit(sim, real, release)
      const served = describeServedState(sim)
      if (real.revision !== undefined)
        expect([served?.revision, served?.keys.length], release).toEqual([real.revision, real.keys])
      expect(probe(sim), release).toBe(real.answers ?? 'nothing')
    }
  },
)

test('members raise the cluster version of older files, and finish a downgrade that the files have begun', () => {
  const versions = (name: string, release: ReleaseName) => {
    const sim = startFromFiles(readFixture(`upgrade/${name}`), release)
    runSimFor(sim, 6)
    const server = sim.leader()?.server
    return [server?.clusterVersion, server?.storageVersion, server?.downgrade?.enabled ?? false]
  }
  expect(versions('i-born-36', '3.7')).toEqual(['3.7.0', '3.7.0', false])
  expect(versions('m-36-downgrade-enabled', '3.5')).toEqual(['3.5.0', null, false])
})

describe('files from operators’ reports', () => {
  test('a 3.6 data dir that was created on 3.5 crashes 3.7.3, but not 3.7.4', () => {
    const files = readFixture('upgrade/g-35-to-36')
    expect(findExit(startFromFiles(files, '3.7.3'))).toContain('unmarshal should never fail')
    expect(findExit(startFromFiles(files, '3.7.4'))).toBeNull()
  })

  test('3.6 does not start from a db that lists two voters as learners', () => {
    expect(findExit(startFromFiles(readFixture('damaged/voters-that-the-db-calls-learners'), '3.6'))).toBe(
      'discovery failed: membership: too many learner members in cluster',
    )
  })

  test('only 3.5.5 and 3.5.6 exit on a torn WAL record that is longer than the rest of its file', () => {
    const files = readFixture('damaged/torn-wal-record')
    const error =
      'discovery failed: wal: max entry size limit exceeded, recBytes: 3045, fileSize(1719) - offset(680) - padBytes(3) = entryLimit(1036)'
    const releases = ['3.5.4', '3.5.5', '3.5.6', '3.5.7'] as const
    expect(releases.map((release) => findExit(startFromFiles(files, release)))).toEqual([
      null,
      error,
      error,
      null,
    ])
  })
})

describe('a damaged data directory', () => {
  const solo = readFixtureArchive('datadir/a-single')
  const withSnapshots = readFixtureArchive('datadir/c-snapshots')

  /** Changes the file whose path ends with `name`. */
  const change = (files: readonly DataDirFile[], name: string, edit: (bytes: Uint8Array) => Uint8Array) =>
    files.map((file) =>
      file.path.endsWith(name)
        ? createDataDirFile(file.path, edit(file.source.read(0, 32_768).slice()))
        : file,
    )
  const start = (files: readonly DataDirFile[]): Simulation => startFromFiles(files, '3.4.23')

  test('is fatal with an unknown WAL record type, whose number is reported', () => {
    const files = change(solo, '.wal', (bytes) => {
      // The snapshot record follows the CRC and metadata records. Its second byte is its type.
      expect(bytes[56 + 9]).toBe(5)
      return bytes.with(56 + 9, 9)
    })
    expect(findExit(start(files))).toBe('failed to read WAL, cannot be repaired: unexpected block type 9')
  })

  test('starts after a torn last WAL record is repaired', () => {
    const sim = start(change(solo, '.wal', (bytes) => bytes.slice(0, 5472 + 12)))
    expect([findExit(sim), sim.leader()?.name]).toEqual([null, 'solo'])
  })

  test('is fatal with a snapshot but neither a db nor a received .snap.db file', () => {
    expect(findExit(start(withSnapshots.filter(({ path }) => !path.endsWith('/db'))))).toBe(
      "failed to recover v3 backend from snapshot: failed to find database snapshot file (snap: snapshot file doesn't exist)",
    )
  })

  test('starts from the previous snapshot if the newest one is corrupt', () => {
    const files = change(withSnapshots, '000000000000004d.snap', (bytes) =>
      bytes.with(300, bytes[300]! ^ 0x40),
    )
    expect(describeServedState(start(files))).toEqual(describeServedState(start(withSnapshots)))
  })

  test('is fatal if the WAL starts after the required index', () => {
    const files = solo.map((file) => ({ ...file, path: file.path.replace('0.wal', '9.wal') }))
    expect(findExit(start(files))).toBe('failed to open WAL: wal: file not found')
  })
})
