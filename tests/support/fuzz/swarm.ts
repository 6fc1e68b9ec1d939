/**
 * Swarm testing (Groce et al., ISSTA 2012): each seed uses only a few kinds of fault and request, at a pace of its own. With
 * all of them at once, one kind keeps undoing the rare state that another has set up.
 */
import { idToHex } from '../../../src/base/id64.ts'
import type { Rng } from '../../../src/base/rng.ts'
import type { ClientRequest } from '../../../src/model/input/client-request.ts'
import type { Input } from '../../../src/model/input/input.ts'
import type { Name } from '../../../src/model/name.ts'
import type { SimMicros } from '../../../src/model/position.ts'
import { defaultClusterConfig, type ClusterConfig } from '../../../src/model/recording/config.ts'
import type { Simulation } from '../../../src/sim/cluster/simulation.ts'
import { CHAOS_WEIGHTS, ChaosGenerator, type ChaosWeights } from './chaos.ts'

const MS: SimMicros = 1000
const KEYS = ['a', 'b', 'c']
/** The client of the requests that need not wait for each other. */
const CLIENT = 'c7'

/** The state of a run that a move draws from. */
interface Draw {
  readonly rng: Rng
  readonly sim: Simulation
  /** A member, which is the leader half of the time. */
  readonly target: Name
  readonly others: readonly Name[]
  /** The store's revision on that member, and a number that no earlier move has had. */
  readonly revision: number
  readonly serial: number
}

/** A fault or a request that takes more than `ChaosGenerator` offers: several inputs, a long delay or another RPC. */
type Move = (draw: Draw) => readonly Input[]

const send = (to: Name, request: ClientRequest): Input => ({
  kind: 'client',
  client: CLIENT,
  to: [to],
  request,
})
const drawDelay = (rng: Rng): SimMicros => rng.pick([1, 10, 100, 1000]) * rng.between(1, 9) * MS
const drawRevision = ({ rng, revision }: Draw): number =>
  Math.max(1, revision + rng.pick([0, 0, 0, -1, -2, -5, 1, 20]))

const MOVES: Readonly<Record<string, Move>> = {
  // The keys are new, because the linearizability check is exponential in the open writes to one key.
  burst: ({ rng, target, serial }) =>
    Array.from({ length: rng.between(2, 16) }, (_, i) =>
      send(target, { verb: 'put', key: `k${serial}-${i}`, value: 'v' }),
    ),
  isolate: ({ target, others }) => [{ kind: 'partition', groups: [[target], others] }],
  deafen: ({ target, others }) => others.map((from) => ({ kind: 'cut', from, to: target })),
  mute: ({ target, others }) => others.map((to) => ({ kind: 'cut', from: target, to })),
  lag({ rng, target, others }) {
    const micros = drawDelay(rng)
    return others.map((from) => ({ kind: 'latency', from, to: target, micros }))
  },
  stallDisk: ({ rng, target }) => [{ kind: 'slow-disk', member: target, micros: drawDelay(rng) }],
  bounce: ({ target }) => [
    { kind: 'crash', member: target },
    { kind: 'restart', member: target },
  ],
  // Some members lose power together, and some of those that are down get it back.
  outage: ({ rng, sim }) =>
    (['crash', 'restart'] as const).flatMap((kind) =>
      sim.members.filter(() => rng.chance(2, 3)).map(({ name }) => ({ kind, member: name })),
    ),
  compact: (draw) => [
    send(draw.target, { verb: 'compaction', revision: drawRevision(draw), physical: false }),
  ],
  defragment: ({ target }) => [send(target, { verb: 'defragment' })],
  listAlarms: ({ target }) => [send(target, { verb: 'alarm-list' })],
  readInTxn(draw) {
    const put = { verb: 'put', key: `t${draw.serial}`, value: 'v' } as const
    const get = { verb: 'get', key: 'a', serializable: false, revision: drawRevision(draw) } as const
    return [send(draw.target, { verb: 'txn', compare: [], success: [put, get], failure: [] })]
  },
  lease: ({ rng, sim: { lastLease }, target }) => [
    lastLease === null || rng.chance(1, 3)
      ? send(target, { verb: 'lease-grant', ttl: rng.between(2, 8), id: '0' })
      : send(target, { verb: 'lease-keep-alive', id: idToHex(lastLease), once: false }),
  ],
  watch(draw) {
    const [key, revision] = [draw.rng.pick(KEYS), draw.rng.pick([0, drawRevision(draw)])]
    return [
      send(draw.target, { verb: 'watch', key, revision, prevKv: false, filters: [], progressNotify: false }),
    ]
  },
}

/** Draws the cluster of a seed. It is small and snapshots often, so that rare coincidences are not so rare. */
export function drawSwarmConfig(rng: Rng): ClusterConfig {
  return {
    ...defaultClusterConfig(rng.pick([1, 3, 3, 3, 3, 5])),
    preVote: rng.chance(1, 2),
    // Without jitter, a run keeps its timing when it is minimized.
    jitterMs: rng.pick([0, 0, 5]),
    snapshotCount: rng.pick([1, 2, 5, 20, 100]),
    snapshotCatchUpEntries: rng.pick([0, 2, 10, 100]),
    walSegmentBytes: rng.pick([1, 4, 64]) * 1000,
    workload: rng.pick([0, 0, 0, 3]),
  }
}

/** Generates the inputs of one seed from its own mix of `MOVES` and of the actions of `ChaosGenerator`. */
export class SwarmGenerator {
  private readonly rng: Rng
  /** Each move is listed as often as its weight. */
  private readonly moves: readonly Move[]
  private readonly maxGap: SimMicros
  private serial = 0

  constructor(rng: Rng) {
    this.rng = rng
    const rarity = rng.pick([2, 4, 8])
    const drawFactor = (oneIn: number): number => (rng.chance(1, oneIn) ? rng.pick([1, 1, 3]) : 0)
    // No run may be left without requests or repairs.
    const kept = ['put', 'get', 'del', 'heal', 'restart', 'resume']
    const weights = Object.entries(CHAOS_WEIGHTS).map(([kind, weight]) => [
      kind,
      Math.min(weight, 10) * drawFactor(kept.includes(kind) ? 1 : rarity),
    ])
    this.maxGap = rng.pick([400, 3000, 3000]) * MS
    const chaos = new ChaosGenerator(rng, Object.fromEntries(weights) as ChaosWeights, this.maxGap)
    const basic: Move = ({ sim }) => [chaos.next(sim) ?? []].flat()
    this.moves = [
      ...Array.from({ length: rng.pick([3, 6, 12]) }, () => basic),
      ...Object.values(MOVES).flatMap((move) => Array.from({ length: drawFactor(2) }, () => move)),
    ]
  }

  /** Some inputs follow each other within a round trip, however slow the seed's pace is. */
  nextGap(): SimMicros {
    return this.rng.between(MS, this.rng.chance(1, 2) ? 100 * MS : this.maxGap)
  }

  /** Returns the inputs of the next move. Some may be invalid. */
  next(sim: Simulation): readonly Input[] {
    const { rng } = this
    const leader = rng.chance(1, 2) ? sim.leader() : null
    const { name: target, server } = leader ?? rng.pick(sim.members)
    const others = sim.members.map(({ name }) => name).filter((name) => name !== target)
    return rng.pick(this.moves)({
      rng,
      sim,
      target,
      others,
      serial: ++this.serial,
      revision: server?.kv.rev ?? 1,
    })
  }
}
