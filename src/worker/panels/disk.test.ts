import { unzipSync } from 'fflate'
import { describe, expect, test } from 'vitest'

import { defined } from '../../base/assert.ts'
import { decodeUtf8 } from '../../base/bytes.ts'
import {
  createTestCluster,
  traceEventsOfKind,
  followerNames,
  leaderOf,
  putAndWait,
  runSimFor,
  runSimUntil,
  runUntilLeader,
} from '../../../tests/support/runs.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import type { WalRecordSummary } from '../../model/panels/bytes.ts'
import type { DiskFilesView, DiskPanelQuery } from '../../model/panels/disk.ts'
import type { PanelQuery, PanelResponseOf } from '../../model/panels/panel.ts'
import { buildDiskView } from './disk.ts'
import { handlePanelQuery } from './handle-panel-query.ts'
import { deepSnapshotObject } from '../../../tests/support/state-snapshot.ts'

const SMALL = { snapshotCount: 10, snapshotCatchUpEntries: 5, walSegmentBytes: 2000, maxWals: 2 }

function query<Q extends PanelQuery>(sim: Simulation, request: Q): PanelResponseOf<Q> {
  const hash = sim.hash()
  const state = deepSnapshotObject(sim)
  const view = handlePanelQuery(sim, request)
  if (!view.ok) throw new Error(view.error.why)
  // A query must not change the simulation.
  expect(sim.hash()).toBe(hash)
  expect(deepSnapshotObject(sim)).toEqual(state)
  return view.value as PanelResponseOf<Q>
}

function disk(sim: Simulation, member: string, more: Partial<DiskPanelQuery> = {}): DiskFilesView {
  return query(sim, { about: 'disk', member, selected: null, ...more }).disk
}

/** Lists a segment's records by stepping back from the newest, as the panel's buttons do. */
function recordsOf(sim: Simulation, member: string, path: string): readonly WalRecordSummary[] {
  const around = (offset: number | null) =>
    buildDiskView(sim, sim.member(member), { about: 'disk', member, selected: { path, offset } }).segment!
      .records
  let all = around(null)
  for (let [first] = all; first !== undefined && first.offset > 0; [first] = all) {
    const { offset } = first
    all = [...around(offset).filter((record) => record.offset < offset), ...all]
  }
  return all
}

function segmentFiles(sim: Simulation, member: string): DiskFilesView['files'] {
  return disk(sim, member).files.filter(({ path }) => path.endsWith('.wal'))
}

function records(sim: Simulation, member: string): readonly WalRecordSummary[] {
  return segmentFiles(sim, member).flatMap(({ path }) => recordsOf(sim, member, path))
}

function clusterWithWrites(members: number, puts: number, changes = {}): Simulation {
  const sim = createTestCluster(members, 1, changes)
  runUntilLeader(sim)
  for (let i = 0; i < puts; i++) putAndWait(sim, leaderOf(sim).name, `k${i}`, `v${i}`)
  runSimFor(sim, 1)
  return sim
}

const put1 = (sim: Simulation): void =>
  sim.apply({
    kind: 'client',
    client: 'c1',
    request: { verb: 'put', key: 'last', value: 'x' },
    to: [leaderOf(sim).name],
  })

describe('a data dir', () => {
  test('explains why each file exists, from the first write to a purge', () => {
    const sim = clusterWithWrites(1, 3, SMALL)
    const whys = (): string[] =>
      disk(sim, 'n1').files.map(({ path, why }) => `${path.slice(7, 15)} ${why.kind}`)
    expect(whys()).toEqual(['snap/db db', 'wal/0.tm ready', 'wal/0000 tail'])
    for (let i = 0; i < 60; i++) putAndWait(sim, 'n1', 'more', String(i))
    runSimFor(sim, 1)
    const before = disk(sim, 'n1')
    expect(before.files.filter(({ why }) => why.kind === 'tail').length).toBe(1)
    const released = before.files.filter(({ why }) => why.kind === 'released')
    expect(released.length).toBeGreaterThan(1)
    const goes = released.filter(({ why }) => why.kind === 'released' && why.willBePurged)
    const [first] = goes
    const purgeAt = first?.why.kind === 'released' ? first.why.purgeAt : null
    runSimFor(sim, (defined(purgeAt, 'a purge is set') - sim.pos.at) / 1e6)
    const gone = traceEventsOfKind(sim, 'purged')
      .map(({ path }) => path)
      .filter((path) => path.endsWith('.wal'))
    expect(gone).toEqual(goes.map(({ path }) => path))
  })

  test('lists all records of a WAL segment, with contiguous frames up to its end', () => {
    const sim = clusterWithWrites(3, 8, SMALL)
    for (const { path, bytes } of segmentFiles(sim, 'n1')) {
      let end = 0
      for (const item of recordsOf(sim, 'n1', path)) {
        expect(item.offset).toBe(end)
        end += item.bytes
      }
      expect(end).toBe(bytes)
    }
    const all = records(sim, 'n1')
    expect(new Set(all.map(({ kind }) => kind))).toEqual(
      new Set(['crc', 'metadata', 'snapshot', 'state', 'entry']),
    )
    expect(all.find(({ entry }) => entry?.key === 'k7')?.status).toBe('applied')
  })

  test('lists at most 101 of thousands of records, and stepping back reaches them all', () => {
    const sim = createTestCluster(1, 1, { workload: 1000, walSegmentBytes: 64_000_000, fsyncMs: 0 })
    runUntilLeader(sim)
    runSimFor(sim, 2)
    // `disk` would also compare the whole simulation before and after, which takes seconds at this size.
    const select = (selected: DiskPanelQuery['selected']) =>
      buildDiskView(sim, sim.member('n1'), { about: 'disk', member: 'n1', selected })
    const { path, count } = select(null).segment!
    expect(count).toBeGreaterThan(2000)
    expect(recordsOf(sim, 'n1', path).length).toBe(count)
    const { segment, card } = select({ path, offset: 50_000 })
    expect(segment!.records.length).toBe(101)
    expect(card).toMatchObject({ record: { item: segment!.records[50], crcValid: true } })
  })

  test('marks records that are not yet fsynced or were overwritten', () => {
    const sim = clusterWithWrites(3, 2)
    const old = leaderOf(sim).name
    sim.apply({ kind: 'partition', groups: [[old], followerNames(sim)] })
    put1(sim)
    runSimUntil(sim, () => records(sim, old).some(({ status }) => status === 'buffered'))
    runSimUntil(sim, () => sim.leader()?.name !== old && sim.leader() !== null)
    expect(records(sim, old).find(({ entry }) => entry?.key === 'last')?.status).toBe('durable')
    runSimFor(sim, 2)
    sim.apply({ kind: 'heal' })
    runSimFor(sim, 3)
    expect(records(sim, old).find(({ entry }) => entry?.key === 'last')?.status).toBe('overwritten')
  })

  test('maps an entry to its record and bytes, including long and Chinese keys', () => {
    const sim = clusterWithWrites(1, 1)
    const key = `颜色/${'很长的键'.repeat(60)}`
    putAndWait(sim, 'n1', key, 'v')
    runSimFor(sim, 1)
    const item = defined(
      records(sim, 'n1').find(({ entry }) => entry?.key.startsWith('颜色')),
      'the put',
    )
    expect(Array.from(item.entry!.key).length).toBe(61)
    const { index, term } = item.entry!
    const card = disk(sim, 'n1', { selected: { index, term } }).card
    if (card?.kind !== 'record') throw new Error('a record was meant')
    const { record } = card
    expect(record).toMatchObject({ crcValid: true, item: { offset: item.offset } })
    expect(record.fields.at(0)).toMatchObject({ from: 0, to: 8, name: 'length' })
    expect(record.fields.find(({ name }) => name === 'key')?.value.startsWith('颜色/很长的键')).toBe(true)
    expect(record.fields.reduce((end, { from, to }) => (from === end ? to : -1), 0)).toBe(item.bytes)
  })

  test('describes the contents of a .snap file and a db', () => {
    const sim = clusterWithWrites(1, 30, SMALL)
    const snap = disk(sim, 'n1').files.findLast(({ why }) => why.kind === 'snapshot')
    const snapCard = disk(sim, 'n1', { selected: { path: snap!.path, offset: null } }).card
    expect(snapCard).toMatchObject({ kind: 'snap', snap: { error: null, voters: ['n1'] } })
    const db = disk(sim, 'n1', { selected: { path: 'member/snap/db', offset: null } }).card
    expect(db).toMatchObject({ kind: 'db', db: { error: null, pageSize: 4096 } })
    expect(db?.kind === 'db' && db.db.buckets.find(({ name }) => name === 'key')?.rows).toBe(30)
  })
})

describe('faults and limits', () => {
  test('a corrupt WAL record is marked, and the next start fails on it', () => {
    const sim = clusterWithWrites(3, 6)
    const [name = ''] = followerNames(sim)
    const item = records(sim, name).find(({ entry }) => entry?.key === 'k2')!
    const { path } = disk(sim, name).segment!
    sim.apply({ kind: 'flip-byte', member: name, file: path, offset: item.offset + 20 })
    const text = 'discovery failed: walpb: crc mismatch'
    const damaged = disk(sim, name, { selected: { path, offset: item.offset } })
    expect(damaged.segment!.broken).toMatchObject({ offset: item.offset, kind: 'corrupt' })
    expect(damaged.card).toMatchObject({ kind: 'record', record: { crcValid: false } })
    sim.apply({ kind: 'crash', member: name })
    sim.apply({ kind: 'restart', member: name })
    expect(disk(sim, name).fatalError?.text).toBe(text)
  })

  test('a limit applies from now on, also after a restart, and leaves the existing files alone', () => {
    const sim = clusterWithWrites(1, 20)
    const segments = (): number => segmentFiles(sim, 'n1').length
    const [before, wal] = [sim.clone(), records(sim, 'n1')]
    const limits = { walSegmentBytes: 500, snapshotCount: 30, maxWals: 1 }
    for (const setting of ['walSegmentBytes', 'snapshotCount', 'maxWals'] as const)
      sim.apply({ kind: 'limit', setting, value: limits[setting] })
    expect(disk(sim, 'n1').limits).toEqual(limits)
    expect(records(sim, 'n1')).toEqual(wal)
    expect(before.member('n1').server?.options.config).toMatchObject(before.config)
    for (let i = 0; i < 20; i++) putAndWait(sim, 'n1', 'more', String(i))
    const rotated = segments()
    expect(rotated).toBeGreaterThan(3)
    expect(traceEventsOfKind(sim, 'snapshot-taken').map(({ index }) => index)).toEqual([31])
    runSimFor(sim, 30)
    expect(segments()).toBeLessThan(rotated)
    sim.apply({ kind: 'crash', member: 'n1' })
    sim.apply({ kind: 'restart', member: 'n1' })
    expect(sim.member('n1').server?.options.config).toMatchObject(limits)
    expect(sim.validate({ kind: 'limit', setting: 'walSegmentBytes', value: 0 })).toEqual({
      why: 'bad-limit',
    })
  })
})

test('a downloaded data dir has exactly the disk’s bytes and includes the command to boot it', () => {
  const sim = clusterWithWrites(3, 12, SMALL)
  const { zip, name, commands } = query(sim, { about: 'data-dir', member: null }).dataDir
  const files = unzipSync(zip)
  const wanted = sim.members.flatMap((member) =>
    member.disk
      .paths()
      .filter((path) => !path.endsWith('.tmp'))
      .map((path) => [`${member.name}/${path}`, member.disk.read(path)] as const),
  )
  expect(Object.keys(files).sort()).toEqual(wanted.map(([path]) => path).sort())
  for (const [path, bytes] of wanted) expect(Buffer.from(files[path]!).equals(Buffer.from(bytes))).toBe(true)
  expect(name).toMatch(/^etcd-cluster-.*s\.zip$/)
  expect(commands.length).toBe(3)
  expect(query(sim, { about: 'data-dir', member: 'n2' }).dataDir.commands[0]).toMatch(
    /^etcd --name n2 --data-dir n2 .*--force-new-cluster$/,
  )
  expect(decodeUtf8(zip.subarray(0, 2))).toBe('PK')
})
