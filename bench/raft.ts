import { Session, type Profiler } from 'node:inspector'

import { id64, type Id64 } from '../src/base/id64.ts'
import { Rng } from '../src/base/rng.ts'
import { RawNode, type RaftConfig } from '../src/etcd/raft/raw-node.ts'
import { MemoryStorage } from '../src/etcd/raft/storage.ts'
import { BASE_RAFT_OPTIONS } from '../tests/support/plain-options.ts'
import type { BenchResult } from './engine.ts'

/**
 * Benchmarks the Raft core: three RawNodes on memory storage with instant message delivery, one Ready/Advance cycle per
 * round, 100-byte entries and no encoding. Uses CPU time, since the machine may be shared. In the same loop, the Go
 * library commits about 100,000 entries per second with one proposal in flight, 130,000–160,000 with 256, and steps a
 * million messages per second.
 */
export function run(): Promise<BenchResult[]> {
  // Warm up the JIT compiler.
  commit(100_000, 1)
  commit(200_000, 256)
  const one = commit(60_000, 1)
  const pipelined = commit(200_000, 256)
  return Promise.resolve([
    row('three RawNodes, one proposal in flight', one.entries, 'committed / s', 25_000),
    row('three RawNodes, 256 proposals in flight', pipelined.entries, 'committed / s', 30_000),
    row('messages stepped, one in flight', one.messages, 'messages / s', 200_000),
    growth(),
    ...profile(() => commit(100_000, 1)),
  ])
}

function row(name: string, value: number, unit: string, min: number): BenchResult {
  return { name, value, unit, min }
}

/**
 * Appends a million entries to one log and compares the time of the last 100,000 with the first, to catch costs that
 * grow with the log.
 */
function growth(): BenchResult {
  const cluster = new RawCluster()
  const tenths = Array.from({ length: 10 }, () => cpuSeconds(() => cluster.commit(100_000, 256)))
  const [first = 0] = tenths
  const value = (tenths.at(-1) ?? 0) / first
  return {
    name: 'the last 100,000 of 1,000,000 entries, against the first',
    value,
    unit: 'times as long',
    max: 2,
  }
}

/** Profiles `work` and returns the functions with the highest self time. */
function profile(work: () => void): readonly BenchResult[] {
  const session = new Session()
  session.connect()
  session.post('Profiler.enable')
  session.post('Profiler.start')
  work()
  let rows: readonly BenchResult[] = []
  // An in-process inspector session calls back synchronously.
  session.post('Profiler.stop', (_, { profile: cpuProfile }) => (rows = hottestFunctions(cpuProfile)))
  session.disconnect()
  return rows
}

const PROFILE_ROWS = 8

function hottestFunctions({
  nodes,
  samples = [],
  timeDeltas = [],
}: Profiler.Profile): readonly BenchResult[] {
  const names = new Map(nodes.map(({ id, callFrame }) => [id, callFrame.functionName]))
  const times = new Map<string, number>()
  samples.forEach((id, i) => {
    const name = names.get(id) ?? ''
    if (name !== '(idle)') times.set(name, (times.get(name) ?? 0) + (timeDeltas[i] ?? 0))
  })
  const total = [...times.values()].reduce((sum, time) => sum + time, 0)
  return [...times]
    .sort(([, a], [, b]) => b - a)
    .slice(0, PROFILE_ROWS)
    .map(([name, time]) => ({
      name: `  of one in flight, in ${name}`,
      value: (100 * time) / total,
      unit: '% of the time',
    }))
}

/** Commits `entries` on a new cluster and returns the committed entries and stepped messages per CPU second. */
function commit(entries: number, inFlight: number): { readonly entries: number; readonly messages: number } {
  const cluster = new RawCluster()
  const seconds = cpuSeconds(() => cluster.commit(entries, inFlight))
  return { entries: entries / seconds, messages: cluster.stepped / seconds }
}

class RawCluster {
  stepped = 0
  /** Number of entries that the leader has applied. */
  private applied = 0
  private readonly nodes = new Map<Id64, RawNode>()
  private readonly leader: RawNode
  private readonly data = new Uint8Array(100)

  constructor() {
    const ids = [1, 2, 3].map((i) => id64(i))
    for (const id of ids) this.nodes.set(id, new RawNode(createConfig(id, ids)))
    this.leader = this.nodes.get(id64(1)) as RawNode
    this.leader.campaign()
    while (this.round());
    this.stepped = 0
  }

  /** Commits `entries` more entries, keeping up to `inFlightMessageHighlights` proposals outstanding. */
  commit(entries: number, inFlight: number): void {
    const end = this.applied + entries
    let proposed = this.applied
    while (this.applied < end) {
      for (; proposed < end && proposed - this.applied < inFlight; proposed++) this.leader.propose(this.data)
      this.round()
    }
    while (this.round());
  }

  /** Processes the pending Ready of every node. Returns false if no node had one. */
  private round(): boolean {
    let moved = false
    for (const node of this.nodes.values()) {
      if (!node.hasReady()) continue
      const ready = node.ready()
      if (ready.hardState !== null) node.storage.setHardState(ready.hardState)
      node.storage.append(ready.entries)
      for (const m of ready.messages) {
        this.nodes.get(m.to)?.step(m)
        this.stepped++
      }
      if (node === this.leader) this.applied += ready.committedEntries.length
      node.advance(ready)
      node.drainEvents()
      moved = true
    }
    return moved
  }
}

function createConfig(id: Id64, voters: readonly Id64[]): RaftConfig {
  const storage = new MemoryStorage()
  const confState = { voters, learners: [], votersOutgoing: [], learnersNext: [], autoLeave: false }
  storage.applySnapshot({ data: null, metadata: { index: 1, term: 1, confState } })
  return {
    ...BASE_RAFT_OPTIONS,
    id,
    storage,
    applied: 1,
    checkQuorum: true,
    rng: Rng.fromSeed(1).fork(id),
  }
}

/** Returns the user plus system CPU time that `work` takes, in seconds. */
function cpuSeconds(work: () => void): number {
  const start = process.cpuUsage()
  work()
  const { user, system } = process.cpuUsage(start)
  return (user + system) / 1e6
}
