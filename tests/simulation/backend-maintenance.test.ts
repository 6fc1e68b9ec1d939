import { describe, expect, it } from 'vitest'

import { DB_PATH } from '../../src/etcd/server/storage/backend.ts'
import { readBackend } from '../../src/etcd/server/storage/backend-image.ts'
import { openBolt } from '../../src/etcd/backend/bolt-reader.ts'
import type { Simulation } from '../../src/sim/cluster/simulation.ts'
import {
  sendRequestAndWait,
  createTestCluster,
  traceEventsOfKind,
  followerNames,
  getAndWait,
  leaderOf,
  putAndWait,
  runSimFor,
  runSimUntil,
  runUntilLeader,
} from '../support/runs.ts'

const BIG = 'x'.repeat(3000)
/** Config for tests that expect etcd 3.4's log lines. */
const ETCD_3_4 = { release: '3.4.23' } as const

function filledCluster(puts: number, changes: Parameters<typeof createTestCluster>[2] = {}): Simulation {
  const sim = createTestCluster(3, 2, changes)
  const { name } = runUntilLeader(sim)
  for (let i = 0; i < puts; i++) putAndWait(sim, name, `k${i % 10}`, BIG)
  runSimFor(sim, 1)
  return sim
}

function sizes(sim: Simulation, name: string): { readonly total: number; readonly inUse: number } {
  return sim.member(name).server?.backend.size ?? { total: 0, inUse: 0 }
}

function logLines(sim: Simulation, part: string): readonly string[] {
  return traceEventsOfKind(sim, 'log-line').flatMap(({ member, text }) =>
    text.includes(part) ? [`${member}: ${text}`] : [],
  )
}

describe('compaction', () => {
  it('frees pages without shrinking the file; defragmentation shrinks it on the target member only', () => {
    const sim = filledCluster(60)
    const { name, server } = leaderOf(sim)
    const full = sizes(sim, name)
    const others = followerNames(sim).map((other) => [other, sizes(sim, other).total] as const)
    const revision = server?.kv.rev ?? 0
    sendRequestAndWait(sim, name, { verb: 'compaction', revision, physical: true })
    expect(traceEventsOfKind(sim, 'compacted')).toMatchObject([{ member: name, revision, auto: false }])
    // Pages freed by the last commit count as in use until the next commit.
    putAndWait(sim, name, 'small', '1')
    runSimFor(sim, 1)
    const compacted = sizes(sim, name)
    expect(compacted.total).toBeGreaterThanOrEqual(full.total)
    expect(compacted.inUse).toBeLessThan(full.inUse / 2)
    expect(sendRequestAndWait(sim, name, { verb: 'defragment' }).status).toBe('ok')
    expect(sizes(sim, name).total).toBeLessThan(full.total / 2)
    const { total: before } = compacted
    expect(traceEventsOfKind(sim, 'defragmented')).toMatchObject([
      { member: name, stage: 'begun' },
      { member: name, stage: 'done', before, after: sizes(sim, name).total },
    ])
    for (const [other, total] of others) expect(sizes(sim, other).total).toBeGreaterThanOrEqual(total)
    expect(sim.member(name).disk.fileLength(DB_PATH)).toBe(sizes(sim, name).total)
  })

  it('interrupted by a crash between its scheduled and finished markers resumes on restart and logs it', () => {
    const sim = filledCluster(2, ETCD_3_4)
    const { name } = leaderOf(sim)
    for (let i = 0; i < 30; i++) {
      const op = (k: number) => ({ verb: 'put', key: `t${i}-${k}`, value: 'v' }) as const
      const ops = Array.from({ length: 100 }, (_, k) => op(k))
      sendRequestAndWait(sim, name, { verb: 'txn', compare: [], success: ops, failure: [] })
    }
    sendRequestAndWait(sim, name, { verb: 'del', key: 't', span: { kind: 'prefix' } })
    runSimFor(sim, 1)
    const revision = leaderOf(sim).server?.kv.rev ?? 0
    sendRequestAndWait(sim, name, { verb: 'compaction', revision, physical: false })
    const [other = ''] = followerNames(sim)
    runSimUntil(sim, () => sim.member(other).server?.kv.isCompacting === true)
    sim.apply({ kind: 'crash', member: other })
    const found = readBackend(sim.member(other).disk.read(DB_PATH))
    expect(found.ok && [found.value.kv.compactRev, found.value.kv.finishedCompactRev]).toEqual([revision, -1])
    sim.apply({ kind: 'restart', member: other })
    runSimFor(sim, 3)
    expect(logLines(sim, 'scheduled compaction').filter((line) => line.startsWith(other))).toEqual([
      `${other}: mvcc: resume scheduled compaction at ${revision}`,
      `${other}: mvcc: finished scheduled compaction at ${revision}`,
    ])
    const hashes = sim.members.map((member) => member.server?.kv.hashKv())
    expect(new Set(hashes).size).toBe(1)
    const rows = sim.members.map(({ disk }) => {
      const file = openBolt(disk.read(DB_PATH))
      return file.ok ? file.value.buckets.get('key')?.length : file.error
    })
    expect(rows).toEqual([2, 2, 2])
  })
})

describe('defragmentation', () => {
  it('blocks key requests on that member only, while Raft keeps running', () => {
    const sim = filledCluster(40, { ...ETCD_3_4, fsyncMs: 400 })
    const [slow = '', other = ''] = followerNames(sim)
    const { name } = leaderOf(sim)
    sim.apply({ kind: 'client', client: 'c2', request: { verb: 'defragment' }, to: [slow] })
    runSimFor(sim, 0.1)
    const before = sim.pos.at
    expect(getAndWait(sim, other, 'k1', true).status).toBe('ok')
    expect(sim.pos.at - before).toBeLessThan(100_000)
    expect(getAndWait(sim, slow, 'k1', true).status).toBe('ok')
    expect(sim.pos.at - before).toBeGreaterThan(1_000_000)
    putAndWait(sim, name, 'later', 'v')
    runSimFor(sim, 3)
    expect(getAndWait(sim, slow, 'later', true).text).toBe('later\nv')
    expect(logLines(sim, 'v3rpc')).toEqual([
      `${slow}: etcdserver/api/v3rpc: starting to defragment the storage backend...`,
      `${slow}: etcdserver/api/v3rpc: finished defragmenting the storage backend`,
    ])
  })

  it('delays entries committed in the meantime and then applies them in order', () => {
    const sim = filledCluster(40, { fsyncMs: 300 })
    const [slow = ''] = followerNames(sim)
    sim.apply({ kind: 'client', client: 'c2', request: { verb: 'defragment' }, to: [slow] })
    runSimFor(sim, 0.1)
    const applied = sim.member(slow).server?.applied
    for (const value of ['1', '2']) {
      sim.apply({
        kind: 'client',
        client: 'c1',
        request: { verb: 'put', key: 'a', value },
        to: [leaderOf(sim).name],
      })
    }
    runSimFor(sim, 0.7)
    expect(sim.member(slow).server?.applied).toBe(applied)
    const copy = sim.clone()
    for (const run of [sim, copy]) runSimFor(run, 5)
    expect(copy.hash()).toBe(sim.hash())
    expect(getAndWait(sim, slow, 'a', true).text).toBe('a\n2')
    expect(new Set(sim.members.map(({ server }) => server?.kv.hashKv())).size).toBe(1)
  })
})

describe('auto-compaction', () => {
  it('periodic mode: once per period, the leader compacts to the revision of one period ago', () => {
    const sim = createTestCluster(3, 2, { ...ETCD_3_4, autoCompactionRetention: '10s' })
    runUntilLeader(sim)
    for (let second = 0; second < 32; second++) {
      putAndWait(sim, leaderOf(sim).name, 'a', String(second))
      runSimFor(sim, 1)
    }
    const { name } = leaderOf(sim)
    const compactorLines = logLines(sim, 'compactor: ')
    expect(compactorLines.every((line) => line.startsWith(`${name}: `))).toBe(true)
    const starts = compactorLines.flatMap(
      (line) => /Starting auto-compaction at revision (\d+) \(retention: 10s\)/.exec(line)?.[1] ?? [],
    )
    expect(starts.length).toBeGreaterThanOrEqual(2)
    expect(compactorLines.filter((line) => line.includes('Finished auto-compaction')).length).toBe(
      starts.length,
    )
    const last = Number(starts.at(-1))
    expect(sim.members.map(({ server }) => server?.kv.compactRev)).toEqual([last, last, last])
  })

  it('revision mode: every five minutes, all but the newest revisions are compacted', () => {
    const sim = createTestCluster(3, 2, {
      ...ETCD_3_4,
      autoCompactionMode: 'revision',
      autoCompactionRetention: '5',
    })
    runUntilLeader(sim)
    for (let i = 0; i < 20; i++) putAndWait(sim, leaderOf(sim).name, 'a', String(i))
    runSimFor(sim, 310)
    expect(sim.members.map(({ server }) => server?.kv.compactRev)).toEqual([16, 16, 16])
    expect(logLines(sim, 'Starting')).toEqual([
      `${leaderOf(sim).name}: compactor: Starting auto-compaction at revision 16 (retention: 5 revisions)`,
    ])
    runSimFor(sim, 300)
    expect(logLines(sim, 'Starting').length).toBe(1)
  })
})

it('a torn db commit leaves a file that opens at the previous commit', () => {
  const sim = createTestCluster(3, 2, { workload: 100 })
  runUntilLeader(sim)
  runSimFor(sim, 1)
  const [victim = ''] = followerNames(sim)
  for (let i = 0; i < 5; i++) {
    const { disk } = sim.member(victim)
    runSimUntil(sim, () => disk.unsyncedBytes(DB_PATH) > 0 && sim.member(victim).sync !== null)
    const copy = sim.clone()
    const written = sim.member(victim).server?.backend.consistentIndex ?? 0
    copy.apply({ kind: 'torn-write', member: victim })
    expect(copy.member(victim).status).toBe('down')
    const found = readBackend(copy.member(victim).disk.read(DB_PATH))
    expect(found.ok && found.value.consistentIndex).toBeLessThan(written)
    expect(found.ok && found.value.consistentIndex).toBeGreaterThan(written - 30)
    copy.apply({ kind: 'restart', member: victim })
    runSimFor(copy, 4)
    const behind = copy.member(victim).server?.applied ?? 0
    expect(behind).toBeGreaterThan(written)
    runSimFor(sim, 0.3)
  }
})
