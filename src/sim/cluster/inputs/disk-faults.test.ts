import { describe, expect, it } from 'vitest'

import { Rng } from '../../../base/rng.ts'
import type { Input } from '../../../model/input/input.ts'
import { INVARIANT_CHECKERS } from '../checkers/index.ts'
import { noFatalExitChecker } from '../checkers/no-fatal-exit.ts'
import { inputErrorMessage } from '../../script/lab-runner.ts'
import type { Simulation } from '../simulation.ts'
import {
  createTestCluster,
  traceEventsOfKind,
  followerNames,
  getAndWait,
  feedEventsToChecker,
  leaderOf,
  putAndWait,
  runSimFor,
  runSimUntil,
  runUntilLeader,
} from '../../../../tests/support/runs.ts'
import { fuzzSeeds } from '../../../../tests/support/seeds.ts'

const SMALL = { snapshotCount: 10, snapshotCatchUpEntries: 5, walSegmentBytes: 2000 }

function clusterWithWrites(members = 3, puts = 6, changes = {}): Simulation {
  const sim = createTestCluster(members, 1, changes)
  runUntilLeader(sim)
  for (let i = 0; i < puts; i++) putAndWait(sim, leaderOf(sim).name, `k${i}`, `v${i}`)
  runSimFor(sim, 1)
  return sim
}

function follower(sim: Simulation): string {
  const [name = ''] = followerNames(sim)
  return name
}

const lastExitMessage = (sim: Simulation, name: string): string =>
  traceEventsOfKind(sim, 'stopped').findLast(({ member }) => member === name)?.text ?? 'it did not stop'

describe('a graceful stop', () => {
  it('of the leader transfers leadership first and leaves everything synced to disk', () => {
    const sim = clusterWithWrites()
    const { name } = leaderOf(sim)
    sim.apply({ kind: 'stop', member: name })
    runSimUntil(sim, () => traceEventsOfKind(sim, 'stopped').length > 0)
    expect(traceEventsOfKind(sim, 'stopped')).toMatchObject([{ member: name, why: 'clean', text: '' }])
    expect(leaderOf(sim).name).not.toBe(name)
    expect(
      sim
        .member(name)
        .disk.paths()
        .some((path) => path.endsWith('.tmp')),
    ).toBe(false)
    expect(sim.member(name).disk.clone().crash()).toEqual({ lostBytes: 0, shrankBy: 0 })
    const { length } = sim.trace
    sim.apply({ kind: 'restart', member: name })
    // No puts had to be replayed into the key-value store.
    expect(traceEventsOfKind(sim, 'applied', length).filter(({ entry }) => entry === 'put')).toEqual([])
    runSimFor(sim, 2)
    expect(getAndWait(sim, name, 'k3').value).toBe('v3')
  })
})

describe('a torn write', () => {
  it('leaves whole sectors on disk, and the next start truncates the partial record', () => {
    const sim = clusterWithWrites()
    const name = follower(sim)
    sim.apply({ kind: 'torn-write', member: name })
    putAndWait(sim, leaderOf(sim).name, 'torn', 'x'.repeat(3000))
    runSimFor(sim, 1)
    expect(traceEventsOfKind(sim, 'crashed').map(({ member }) => member)).toEqual([name])
    sim.apply({ kind: 'restart', member: name })
    expect(traceEventsOfKind(sim, 'log-line').some(({ text }) => text === 'repaired WAL')).toBe(true)
    const { disk } = sim.member(name)
    const broken = disk.paths().filter((path) => path.endsWith('.wal.broken'))
    expect(broken.map((path) => disk.fileLength(path) % 512)).toEqual([0])
    runSimFor(sim, 2)
    expect(getAndWait(sim, name, 'torn').value).toBe('x'.repeat(3000))
  })

  it('at random times, mixed with graceful stops, violates no invariant', () => {
    for (const seed of fuzzSeeds(2)) {
      const sim = createTestCluster(3, seed, { ...SMALL, workload: 10, fsyncMs: 12 })
      const rng = Rng.fromSeed(seed)
      const checkers = INVARIANT_CHECKERS.map((kind) => kind.create())
      const found: unknown[] = []
      let seen = 0
      for (let at = 1; at < 12; at++) {
        const end = sim.pos.at + rng.between(200, 900) * 1000
        while ((sim.nextAt() ?? Infinity) <= end) {
          sim.step()
          const events = sim.trace.since(seen)
          seen = sim.trace.length
          for (const checker of checkers) found.push(...checker.observe(events, sim))
        }
        const { name, status } = rng.pick(sim.members)
        const kind =
          status === 'down' ? 'restart' : rng.pick(['torn-write', 'torn-write', 'stop', 'crash'] as const)
        if (sim.validate({ kind, member: name }) === null) sim.apply({ kind, member: name })
      }
      // A member that is stopping may still be transferring leadership.
      runSimFor(sim, 8)
      // Twice, because a torn write that is still armed crashes its member once writes resume.
      for (let round = 0; round < 2; round++) {
        for (const { name, status } of sim.members)
          if (status === 'down') sim.apply({ kind: 'restart', member: name })
        runSimFor(sim, 8)
      }
      expect(found).toEqual([])
      expect(new Set(sim.members.map(({ server }) => server?.kv.hashKv(20))).size).toBe(1)
    }
  })
})

describe('a corrupted disk', () => {
  it('with a bad byte in the middle of the WAL fails the next start with etcd’s error', () => {
    const sim = clusterWithWrites()
    const name = follower(sim)
    sim.apply({ kind: 'flip-byte', member: name, file: 'wal', offset: 300 })
    runSimFor(sim, 1)
    sim.apply({ kind: 'crash', member: name })
    sim.apply({ kind: 'restart', member: name })
    expect(lastExitMessage(sim, name)).toBe('discovery failed: walpb: crc mismatch')
    expect(sim.member(name).status).toBe('down')
    expect(sim.member(name).server).toBeNull()
    runSimFor(sim, 3)
    expect(putAndWait(sim, leaderOf(sim).name, 'a', 'b').status).toBe('ok')
  })

  it('with an unreadable .snap makes 3.4 fall back to the previous one and rename it to .broken', () => {
    const sim = clusterWithWrites(1, 30, { ...SMALL, release: '3.4.23' })
    const paths = sim
      .member('n1')
      .disk.paths()
      .filter((path) => path.endsWith('.snap'))
    expect(paths.length).toBeGreaterThan(1)
    const revision = leaderOf(sim).server?.kv.rev
    sim.apply({ kind: 'flip-byte', member: 'n1', file: 'snap', offset: 60 })
    sim.apply({ kind: 'crash', member: 'n1' })
    sim.apply({ kind: 'restart', member: 'n1' })
    expect(traceEventsOfKind(sim, 'log-line').some(({ text }) => text.endsWith('snap: crc mismatch'))).toBe(
      true,
    )
    expect(sim.member('n1').disk.has(`${paths.at(-1) ?? ''}.broken`)).toBe(true)
    runSimFor(sim, 3)
    expect(leaderOf(sim).server?.kv.rev).toBe(revision)
  })

  it('with bit rot in the db may start, exit or return wrong data, but never crashes the simulator', () => {
    for (const seed of fuzzSeeds(12)) {
      const sim = clusterWithWrites(1, 8 + (seed % 64))
      sim.apply({ kind: 'stop', member: 'n1' })
      sim.apply({ kind: 'bit-rot', member: 'n1', file: 'db' })
      sim.apply({ kind: 'restart', member: 'n1' })
      runSimFor(sim, 3)
      expect(['running', 'down']).toContain(sim.member('n1').status)
    }
  })

  it('with a flipped byte in any file starts or exits with an error, and never crashes the simulator', () => {
    const base = clusterWithWrites(3, 40, SMALL)
    const name = follower(base)
    base.apply({ kind: 'stop', member: name })
    const rng = Rng.fromSeed(3)
    const ends = new Set<string>()
    for (let i = 0; i < 25; i++) {
      const sim = base.clone()
      const { disk } = sim.member(name)
      const file = rng.pick(disk.paths())
      sim.apply({ kind: 'flip-byte', member: name, file, offset: rng.below(disk.fileLength(file)) })
      sim.apply({ kind: 'restart', member: name })
      runSimFor(sim, 2)
      ends.add(sim.member(name).status === 'running' ? 'running' : lastExitMessage(sim, name))
    }
    expect(ends.has('running')).toBe(true)
    expect(ends.has('discovery failed: walpb: crc mismatch')).toBe(true)
    expect(ends.has('')).toBe(false)
  })

  it('that was wiped cannot rejoin, because the member has already been bootstrapped', () => {
    const sim = clusterWithWrites()
    const name = follower(sim)
    expect(inputErrorMessage(sim, { kind: 'wipe', member: name })).toBe(
      `${name} is running: crash or stop it first`,
    )
    sim.apply({ kind: 'crash', member: name })
    sim.apply({ kind: 'wipe', member: name })
    sim.apply({ kind: 'restart', member: name })
    const { id } = sim.member(name)
    const hex = BigInt(`0x${id}`).toString(16)
    expect(lastExitMessage(sim, name)).toBe(`discovery failed: member ${hex} has already been bootstrapped`)
  })

  it('that was wiped boots as a new member when no peer is reachable', () => {
    const sim = clusterWithWrites(1)
    sim.apply({ kind: 'crash', member: 'n1' })
    sim.apply({ kind: 'wipe', member: 'n1' })
    sim.apply({ kind: 'restart', member: 'n1' })
    runSimFor(sim, 3)
    expect(leaderOf(sim).server?.kv.rev).toBe(1)
  })

  it('that was rolled back panics when the leader commits entries it has lost', () => {
    const sim = clusterWithWrites()
    const name = follower(sim)
    const copy: Input = { kind: 'copy-dir', member: name, as: 'A' }
    sim.apply(copy)
    for (let i = 0; i < 4; i++) putAndWait(sim, leaderOf(sim).name, 'more', String(i))
    runSimFor(sim, 1)
    expect(inputErrorMessage(sim, { kind: 'restore-dir', member: name, copy: 'B' })).toBe(
      `${name} is running: crash or stop it first`,
    )
    sim.apply({ kind: 'crash', member: name })
    expect(inputErrorMessage(sim, { kind: 'restore-dir', member: name, copy: 'B' })).toBe(
      'there is no copy "B"',
    )
    sim.apply({ kind: 'restore-dir', member: name, copy: 'A' })
    sim.apply({ kind: 'restart', member: name })
    runSimFor(sim, 3)
    expect(lastExitMessage(sim, name)).toMatch(
      /^panic: tocommit\(\d+\) is out of range \[lastIndex\(\d+\)\]\. Was the raft log corrupted, truncated, or lost\?$/,
    )
    expect(putAndWait(sim, leaderOf(sim).name, 'a', 'b').status).toBe('ok')
  })
})

describe('a full disk', () => {
  it('kills the process when it needs a new file, and a restart succeeds once there is space', () => {
    const sim = clusterWithWrites(1, 5, SMALL)
    sim.apply({ kind: 'disk-full', member: 'n1', full: true })
    for (let i = 0; i < 12 && sim.member('n1').status !== 'down'; i++) {
      sim.apply({
        kind: 'client',
        client: 'c2',
        request: { verb: 'put', key: 'x', value: 'y'.repeat(900) },
        to: ['n1'],
      })
      runSimFor(sim, 6)
    }
    expect(lastExitMessage(sim, 'n1')).toMatch(/: no space left on device$/)
    sim.apply({ kind: 'disk-full', member: 'n1', full: false })
    sim.apply({ kind: 'restart', member: 'n1' })
    runSimFor(sim, 3)
    expect(putAndWait(sim, 'n1', 'a', 'b').status).toBe('ok')
  })
})

describe('the checkers', () => {
  it('report a fatal exit as a violation, unless the disk is full', () => {
    const sim = clusterWithWrites(1)
    const checkExit = (text: string) =>
      feedEventsToChecker(noFatalExitChecker.create(), sim, [
        { id: 0, at: 0, seq: 1, cause: -1, kind: 'stopped', member: 'n1', why: 'fatal', text },
      ])
    expect(checkExit('panic: tocommit(9) is out of range')).toEqual([
      'n1 exits with a fatal error. It logs “panic: tocommit(9) is out of range”.',
    ])
    expect(checkExit('failed to commit tx: write member/snap/db: no space left on device')).toEqual([])
  })

  it('ignore fatal exits once a process has run on a tampered disk', () => {
    const sim = clusterWithWrites()
    const name = follower(sim)
    sim.apply({ kind: 'crash', member: name })
    expect(sim.tampered).toBe(false)
    sim.apply({ kind: 'wipe', member: name })
    expect(sim.tampered).toBe(false)
    sim.apply({ kind: 'restart', member: name })
    expect(sim.clone().tampered).toBe(true)
    const stopped = {
      id: 0,
      at: 0,
      seq: 1,
      cause: -1,
      kind: 'stopped',
      member: 'n1',
      why: 'fatal',
      text: '',
    } as const
    for (const kind of INVARIANT_CHECKERS)
      expect(feedEventsToChecker(kind.create(), sim, [stopped])).toEqual([])
  })
})
