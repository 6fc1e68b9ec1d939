import { afterEach, describe, expect, test, vi } from 'vitest'

import { Rng } from '../../src/base/rng.ts'
import { Disk, type CrashSurvivingBytes } from '../../src/etcd/disk/disk.ts'
import { DB_PATH } from '../../src/etcd/server/storage/backend.ts'
import { summarizeEntryPayload } from '../../src/etcd/server/payload.ts'
import { recoverFromDisk, type RecoveredState } from '../../src/etcd/server/start/recover.ts'
import { parseLabScript } from '../../src/story/script/lab-script.ts'
import type { EntrySummary } from '../../src/model/events/entry-summary.ts'
import { defaultClusterConfig } from '../../src/model/recording/config.ts'
import type { SimMember } from '../../src/sim/cluster/member.ts'
import { Simulation } from '../../src/sim/cluster/simulation.ts'
import { LabScriptRunner } from '../../src/sim/script/lab-runner.ts'
import { getReleaseBehavior } from '../../src/model/releases/releases.ts'
import { caseCount } from '../support/scale.ts'
import { FIRST_FUZZ_SEED } from '../support/seeds.ts'

/**
 * A long three-member run that exercises every kind of disk write: entries, votes, db commits, WAL rotation, snapshots,
 * releases, purges and a repair. After each disk operation, a copy of the disk loses power, with all, part or none of
 * the last write surviving. Recovery must find everything the member acknowledged and nothing that was never written.
 */
const OPERATIONS = [
  'create',
  'append',
  'replace',
  'truncate',
  'rename',
  'remove',
  'fsync',
  'fsyncDir',
] as const
const SETTINGS = {
  snapshotCount: 10,
  snapshotCatchUpEntries: 5,
  walSegmentBytes: 1500,
  maxWals: 2,
  maxSnapshots: 2,
} as const

const SCRIPT = `wait until leader
${puts(14)}crash n2
wait until leader
${puts(30)}restart n2
wait until healthy
${puts(5)}partition n1 | n2 n3
wait 4s
${puts(6)}heal
wait until leader
wait until healthy
torn-write n3
etcdctl put torn 1
wait until leader
${puts(3)}wait 2s
restart n3
wait until healthy
wait 31s
${puts(12)}wait 1s
stop n2
wait 2s
restart n2
wait until healthy
${puts(4)}wait 2s
`

/**
 * A member's Raft storage. Entries are added after their fsync and before any response, so they must survive a power
 * cut.
 */
interface DurableState {
  readonly term: number
  readonly vote: string
  readonly first: number
  readonly terms: readonly number[]
}

interface PowerCut {
  readonly member: string
  readonly operation: string
  readonly disk: Disk
  readonly surviving: readonly CrashSurvivingBytes[]
}

afterEach(() => vi.restoreAllMocks())

describe('a power cut after every disk operation of a long run', () => {
  test('never loses acknowledged state or recovers state that never existed', () => {
    const run = new WatchedRun()
    run.play(SCRIPT)
    const { kinds, cases, operations } = run
    expect(run.failures).toEqual([])
    for (const kind of ['snapshot-taken', 'snapshot-received', 'snapshot-restored', 'wal-cut', 'purged'])
      expect(kinds.has(kind), kind).toBe(true)
    expect([...operations].sort()).toEqual([...OPERATIONS].sort())
    expect(cases).toBeGreaterThan(2000)
  })
})

class WatchedRun {
  readonly failures: string[] = []
  readonly kinds = new Set<string>()
  readonly operations = new Set<string>()
  cases = 0
  private readonly sim = Simulation.create(7, { ...defaultClusterConfig(3), ...SETTINGS })
  private durable = new Map<string, DurableState>()
  private readonly entries = new Map<string, EntrySummary>()
  private readonly snapshots = new Set<string>()
  private readonly hashes = new Map<number, number>()
  private committed = 0
  private traced = 0
  private cuts: PowerCut[] = []
  private busy = false

  play(script: string): void {
    for (const name of OPERATIONS) this.spy(name)
    const lines = parseLabScript(script)
    if (!lines.ok) throw new Error(lines.error)
    const runner = new LabScriptRunner(this.sim, () => this.afterStep())
    for (const line of lines.value) runner.runLine(line)
    const failed = runner.results().filter(({ line, exit }) => exit !== 0 && !line.includes('put'))
    expect(failed).toEqual([])
  }

  private spy(name: (typeof OPERATIONS)[number]): void {
    const original = Reflect.get(Disk.prototype, name) as (this: Disk, ...args: unknown[]) => unknown
    const after = (disk: Disk, args: readonly unknown[]): void => this.afterOperation(disk, name, args)
    vi.spyOn(Disk.prototype, name).mockImplementation(function (this: Disk, ...args: unknown[]) {
      original.apply(this, args)
      after(this, args)
    })
  }

  private afterOperation(disk: Disk, operation: string, args: readonly unknown[]): void {
    if (this.busy) return
    const member = this.sim.members.find((one) => one.disk === disk)?.name
    if (member === undefined) return
    this.operations.add(operation)
    const cut = (surviving: readonly CrashSurvivingBytes[]): unknown =>
      this.cuts.push({ member, operation, disk: disk.clone(), surviving })
    cut([])
    const [path, bytes] = args
    if (operation === 'append' && bytes instanceof Uint8Array && typeof path === 'string') {
      const { durableBytes = 0, bytes: length = 0 } = disk.list((one) => one === path)[0] ?? {}
      const before = length - bytes.length - durableBytes
      for (const part of survivingLengths(bytes.length))
        if (before + part > 0) cut([{ path, bytes: before + part }])
    }
    if (operation === 'replace') {
      const whole = disk.unsyncedBytes(DB_PATH)
      const meta = whole - 4096
      for (const part of [512, meta >> 1, meta, meta + 17, meta + 60, meta + 512, whole])
        if (part > 0 && part <= whole) cut([{ path: DB_PATH, bytes: part }])
    }
  }

  /** Checks the power cuts of a step once the step has emitted its events. */
  private afterStep(): void {
    const { sim } = this
    for (const event of sim.trace.since(this.traced)) {
      this.kinds.add(event.kind)
      if (event.kind === 'appended')
        for (const entry of event.entries) this.entries.set(`${entry.index}/${entry.term}`, entry)
      if (event.kind === 'committed') this.committed = Math.max(this.committed, event.to)
      if (event.kind === 'snapshot-taken' || event.kind === 'snapshot-received')
        this.snapshots.add(`${event.index}/${event.term}`)
    }
    this.traced = sim.trace.length
    for (const { server } of sim.members)
      if (server !== null) this.hashes.set(server.kv.rev, server.kv.hashKv())
    this.busy = true
    for (const cut of this.cuts) this.check(cut)
    this.busy = false
    this.cuts = []
    for (const member of sim.members) this.recordDurableState(member)
  }

  private recordDurableState(member: SimMember): void {
    const { storage } = member.server?.node ?? {}
    if (storage === undefined) return
    const { term, vote } = storage.hardState
    const first = storage.firstIndex()
    const terms = Array.from({ length: storage.lastIndex() - first + 1 }, (_, i) =>
      Number(storage.term(first + i)),
    )
    this.durable.set(member.name, { term, vote, first, terms })
  }

  private check({ member, operation, disk, surviving }: PowerCut): void {
    this.cases++
    disk.crash(surviving)
    const durable = this.durable.get(member)
    // Nothing is acknowledged before the first Save: a disk without a WAL belongs to a new member.
    if (durable === undefined && !disk.paths().some((path) => path.endsWith('.wal'))) return
    const found = recoverFromDisk(disk, getReleaseBehavior(this.sim.config.release), SETTINGS.walSegmentBytes)
    const problem = found.ok ? this.findProblem(found.value, durable) : found.error
    if (problem === null || this.failures.length > 20) return
    const where = surviving.map(({ path, bytes }) => `${bytes} B of ${path}`).join()
    this.failures.push(`${member} at ${this.sim.pos.at} after ${operation} (${where}): ${problem}`)
  }

  private findProblem(found: RecoveredState, durable: DurableState | undefined): string | null {
    const { hardState, entries, snapshot, backend } = found
    const start = snapshot?.metadata.index ?? 0
    if (snapshot !== null && !this.snapshots.has(`${start}/${snapshot.metadata.term}`))
      return `a snapshot that was never taken: ${start}`
    if (hardState.commit > this.committed && hardState.commit > 3)
      return `commit ${hardState.commit} was never reached`
    for (const entry of entries) {
      const known = this.entries.get(`${entry.index}/${entry.term}`)
      const facts = summarizeEntryPayload(entry, (id) => this.sim.memberById(id)?.name ?? id)
      if (known === undefined || known.key !== facts.key || known.value !== facts.value)
        return `entry ${entry.index} of term ${entry.term} differs from what was written`
    }
    if (backend.consistentIndex < start) return `the db is behind the snapshot at ${start}`
    const hash = this.hashes.get(backend.kv.rev)
    if (hash !== backend.kv.hashKv()) return `a key space that never existed, at revision ${backend.kv.rev}`
    return durable === undefined ? null : findLostState(found, durable, start)
  }
}

function findLostState(
  { hardState, entries }: RecoveredState,
  durable: DurableState,
  start: number,
): string | null {
  const { term, vote, first, terms } = durable
  if (hardState.term < term) return `term ${term} was acknowledged, ${hardState.term} is left`
  if (hardState.term === term && vote !== hardState.vote && !/^0+$/.test(vote))
    return `the vote of term ${term} is lost`
  for (const [i, wanted] of terms.entries()) {
    const index = first + i
    if (index <= start) continue
    const found = entries[index - start - 1]?.term
    // An entry from a newer leader overwrote this one and truncated the rest.
    if (found !== undefined && found > wanted) return null
    if (found !== wanted)
      return `entry ${index} of term ${wanted} was acknowledged, ${found ?? 'nothing'} is left`
  }
  return null
}

const rng = Rng.fromSeed(FIRST_FUZZ_SEED)

/** Returns the lengths of a write's surviving prefix to test: the frame header, half, all, and random ones. */
function survivingLengths(bytes: number): readonly number[] {
  const parts = [8, bytes >> 1, bytes, ...Array.from({ length: caseCount(1) }, () => rng.below(bytes + 1))]
  return [...new Set(parts.filter((part) => part > 0 && part <= bytes))]
}

function puts(count: number): string {
  return Array.from({ length: count }, (_, i) => `etcdctl put k${i % 8} v${count}-${i}\n`).join('')
}
