import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'

import { byteSourceFromArray } from '../../src/base/byte-source.ts'
import { idToHex } from '../../src/base/id64.ts'
import type { DataDirFile } from '../../src/etcd/datadir/data-file.ts'
import { LabScriptRunner } from '../../src/sim/script/lab-runner.ts'
import { deepSnapshotObject } from '../support/state-snapshot.ts'
import { dataDirFiles } from '../../src/sim/cluster/export-data-dir.ts'
import { RecordingPlayer } from '../../src/sim/cluster/player.ts'
import type { Simulation } from '../../src/sim/cluster/simulation.ts'
import { scanWalSegment } from '../../src/etcd/wal/scan.ts'
import type { ClusterConfig } from '../../src/model/recording/config.ts'
import { parseLabScript } from '../../src/story/script/lab-script.ts'
import { validateDataDirs } from '../../src/etcd/datadir/parse-data-dirs.ts'
import { posAtEndOfInstant, START_POS } from '../../src/model/position.ts'
import { recordingToJson, RECORDING_VERSION, type Recording } from '../../src/model/recording/recording.ts'
import { parseRecording } from '../../src/model/recording/recording-parse.ts'
import { SeekableRun } from '../../src/worker/run/seekable-run.ts'
import { StorageRecorder } from '../../src/worker/frames/storage-steps.ts'
import { expectPictureToMatchFiles } from '../support/inside-truth.ts'
import { configFromFiles, readFixtureArchive } from '../support/real-files.ts'

interface Served {
  readonly revision: number
  readonly hashkv: number
  readonly keys: readonly { readonly key: string; readonly value: string; readonly version: number }[]
  readonly members: readonly string[]
}

function fixture(name: string): URL {
  return new URL(`../fixtures/datadir/${name}`, import.meta.url)
}

function filesOf(sample: string): readonly DataDirFile[] {
  return readFixtureArchive(`datadir/${sample}`)
}

/** Builds a recording and round-trips it through JSON. */
function recordingOf(config: ClusterConfig): Recording {
  const saved: unknown = JSON.parse(
    JSON.stringify(recordingToJson({ version: RECORDING_VERSION, seed: 3, config, inputs: [] })),
  )
  const recording = parseRecording(saved)
  if (!recording.ok) throw new Error(recording.error)
  expect(validateDataDirs(recording.value.config)).toBeNull()
  return recording.value
}

function afterBoot(sample: string): Served {
  const { verdict } = JSON.parse(readFileSync(fixture(`${sample}.expected.json`), 'utf8')) as {
    verdict: { after_boot: Served }
  }
  return verdict.after_boot
}

/** Runs a lab script from the start of a recording, and returns each line's output. */
function runScript(recording: Recording, script: string): { sim: Simulation; out: readonly string[] } {
  const { sim } = RecordingPlayer.start(recording)
  const runner = new LabScriptRunner(sim)
  const lines = parseLabScript(script)
  if (!lines.ok) throw new Error(lines.error)
  for (const line of lines.value) runner.runLine(line)
  return { sim, out: runner.results().map(({ stdout, stderr }) => stdout + stderr) }
}

function fatalErrors(sim: Simulation): readonly string[] {
  const events = sim.trace.range(0, sim.trace.length)
  return events.flatMap((event) => (event.kind === 'stopped' ? [`${event.member}: ${event.text}`] : []))
}

describe('running a real data dir in the simulator', () => {
  test.each(['a-single', 'b-three', 'c-snapshots', 'c2-two-segments'])(
    '%s elects a leader, serves the same data as the real etcd, and accepts a new put',
    (sample) => {
      const want = afterBoot(sample)
      const recording = recordingOf(configFromFiles(filesOf(sample)))
      const keys = want.keys.filter(({ key }) => !key.startsWith('0x'))
      const { sim, out } = runScript(
        recording,
        'wait until leader\nwait 2s\netcdctl endpoint hashkv\netcdctl get "" --from-key --keys-only -w json\netcdctl member list\netcdctl put lab yes\n',
      )
      expect(out[2]).toContain(`, ${want.hashkv}\n`)
      const got = JSON.parse(out[3] ?? '') as {
        header: { revision: number }
        count: number
        kvs: readonly { key: string; value: string; version: number }[]
      }
      expect([got.header.revision, got.count]).toEqual([want.revision, want.keys.length])
      const byKey = new Map(got.kvs.map((kv) => [Buffer.from(kv.key, 'base64').toString(), kv]))
      expect(keys.length).toBeGreaterThan(0)
      for (const { key, version } of keys) expect(byKey.get(key)?.version).toBe(version)
      const ids = (out[4] ?? '')
        .trim()
        .split('\n')
        .map((line) => line.split(',')[0] ?? '')
      expect(ids.sort()).toEqual([...want.members].sort())
      expect(out[5]).toBe('OK\n')
      expect(sim.leader()?.server?.kv.rev).toBe(want.revision + 1)
    },
  )

  test('members keep their names and IDs, and the run is marked as tampered so that earlier history is not checked', () => {
    const { sim } = runScript(recordingOf(configFromFiles(filesOf('b-three'))), 'wait until leader\n')
    const { dirs } = JSON.parse(readFileSync(fixture('b-three.expected.json'), 'utf8')) as {
      dirs: Record<string, { member_id: string; cluster_id: string; name: string }>
    }
    expect(sim.members.map(({ name, id }) => [name, idToHex(id)])).toEqual(
      Object.values(dirs).map(({ name, member_id }) => [name, member_id]),
    )
    expect(sim.tampered).toBe(true)
  })

  test('the inside view shows the imported files, before and after the start', () => {
    const run = new SeekableRun(recordingOf(configFromFiles(filesOf('b-three'))), [])
    for (const pos of [START_POS, posAtEndOfInstant(3_000_000)]) {
      run.moveTo(pos)
      const step = new StorageRecorder(run, { member: run.sim.members[0]!.name, kind: 'inside' }).recent.at(
        -1,
      )!
      expect(step.view.db?.rows.length).toBeGreaterThan(0)
      expectPictureToMatchFiles(run, step)
    }
  })

  test('the run is deterministic: seeking back or replaying gives an identical state', () => {
    const recording = recordingOf(configFromFiles(filesOf('b-three')))
    const one = RecordingPlayer.start(recording)
    one.runTo(posAtEndOfInstant(3_000_000))
    const state = deepSnapshotObject(one.sim)
    one.runTo(posAtEndOfInstant(6_000_000))
    one.seek(posAtEndOfInstant(500_000))
    one.seek(posAtEndOfInstant(3_000_000))
    expect(deepSnapshotObject(one.sim)).toEqual(state)
    const other = RecordingPlayer.start(recordingOf(configFromFiles(filesOf('b-three'))))
    other.runTo(posAtEndOfInstant(3_000_000))
    expect(other.sim.hash()).toBe(one.sim.hash())
  })
})

describe('with some data dirs missing', () => {
  const oneOfThree = filesOf('b-three').filter(({ path }) => path.includes('m2/'))

  test('with one of three, the others are down but count toward the quorum, so there is no leader', () => {
    const { sim, out } = runScript(recordingOf(configFromFiles(oneOfThree)), 'wait 10s\netcdctl put a 1\n')
    expect(
      sim.members.map(({ name, status, membershipStatus }) => `${name} ${status} ${membershipStatus}`),
    ).toEqual(['m1 down voter', 'm2 running voter', 'm3 down voter'])
    expect(sim.leader()).toBeNull()
    expect(out[1]).toContain('Error: context deadline exceeded')
  })

  test('with one of three and --force-new-cluster, the member leads alone with all its committed data', () => {
    const { sim, out } = runScript(
      recordingOf(configFromFiles(oneOfThree, 0)),
      'wait until leader\netcdctl endpoint hashkv\netcdctl put a 1\netcdctl member list\n',
    )
    expect(out[1]).toContain(`, ${afterBoot('b-three').hashkv}\n`)
    expect(out[2]).toBe('OK\n')
    expect(out[3]).toMatch(/^8ff6bd77b2f3ca88, started, m2, .*\n$/)
    expect(sim.members.map(({ membershipStatus }) => membershipStatus)).toEqual([
      'removed',
      'voter',
      'removed',
    ])
  })

  test('with two of three, a leader is elected and the third stays down', () => {
    const two = filesOf('b-three').filter(({ path }) => !path.includes('m1/'))
    const { sim, out } = runScript(recordingOf(configFromFiles(two)), 'wait until leader\netcdctl put a 1\n')
    expect(out[1]).toBe('OK\n')
    expect(sim.member('m1').status).toBe('down')
  })
})

describe('a damaged data dir behaves as in real etcd', () => {
  const files = filesOf('a-single')
  const changed = (change: (path: string, bytes: Uint8Array) => Uint8Array): readonly DataDirFile[] =>
    files.map(({ path, source }) => ({
      path,
      source: byteSourceFromArray(change(path, source.read(0, source.size).slice())),
    }))

  test('a flipped byte in the middle of the WAL is fatal', () => {
    const flipped = changed((path, bytes) => {
      if (path.endsWith('.wal')) bytes[2900] = (bytes[2900] ?? 0) ^ 0x40
      return bytes
    })
    const { sim } = runScript(recordingOf(configFromFiles(flipped)), 'wait 1s\n')
    expect(fatalErrors(sim)).toEqual(['solo: walpb: crc mismatch'])
    expect(sim.member('solo').status).toBe('down')
  })

  test('an invalid db is fatal', () => {
    const { sim } = runScript(
      recordingOf(configFromFiles(changed((path, bytes) => (path.endsWith('/db') ? bytes.fill(7) : bytes)))),
      'wait 1s\n',
    )
    expect(fatalErrors(sim)).toEqual(['solo: failed to open database: invalid database'])
  })

  test('a torn tail in a preallocated segment is repaired, and the original is kept as .broken', () => {
    // Drop the db, which has applied more entries than remain: etcd would mistake new entries for applied ones.
    const torn = changed((path, bytes) =>
      path.endsWith('.wal') ? bytes.fill(0, sectorInARecord(bytes)) : new Uint8Array(0),
    )
    const { sim, out } = runScript(recordingOf(configFromFiles(torn)), 'wait until leader\netcdctl put a 1\n')
    expect(out[1]).toBe('OK\n')
    const broken = dataDirFiles(sim.member('solo')).filter(({ path }) => path.endsWith('.broken'))
    expect(broken).toHaveLength(1)
  })

  test('a WAL without its first segment is fatal', () => {
    const without = filesOf('c2-two-segments').filter(({ path }) => !path.endsWith('-0000000000000000.wal'))
    const { sim } = runScript(recordingOf(configFromFiles(without)), 'wait 1s\n')
    expect(fatalErrors(sim)[0]).toContain('failed to open WAL: wal: file not found')
  })
})

/** Returns the offset of the last sector boundary that falls inside a WAL record. */
function sectorInARecord(wal: Uint8Array): number {
  const { records } = scanWalSegment(wal, 0, true)
  const split = records.findLast(({ offset, bytes }) => (offset % 512) + bytes > 512)
  if (split === undefined) throw new Error('a record lies across two sectors')
  return Math.ceil((split.offset + 1) / 512) * 512
}

describe('invalid input is rejected with a message', () => {
  test('a recording whose data dirs were tampered with', () => {
    const config = configFromFiles(filesOf('a-single'))
    const { dataDirs = '' } = config
    for (const text of [
      '',
      'AAAA',
      dataDirs.slice(0, -40),
      `${dataDirs.slice(0, 200)}A${dataDirs.slice(201)}`,
    ])
      expect(validateDataDirs({ ...config, dataDirs: text })).toContain('This recording is invalid')
    const renamed = config.initialCluster.map((member) => ({ ...member, name: 'other' }))
    expect(validateDataDirs({ ...config, initialCluster: renamed })).toContain('This recording is invalid')
  })
})

describe('start --force-new-cluster', () => {
  test('recovers a cluster that has lost its quorum', () => {
    const recording: Recording = recordingOf(configFromFiles(filesOf('b-three')))
    const { sim, out } = runScript(
      recording,
      `wait until healthy
etcdctl put kept 1
crash m1
crash m3
wait 3s
crash m2
start m2 --force-new-cluster
wait until leader
etcdctl get kept
etcdctl put again 2
start m2 --force-new-cluster
`,
    )
    expect(out[8]).toBe('kept\n1\n')
    expect(out[9]).toBe('OK\n')
    expect(out[10]).toBe('m2 is already running\n')
    expect(sim.leader()?.name).toBe('m2')
  })
})
