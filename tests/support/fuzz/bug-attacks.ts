import type { Rng } from '../../../src/base/rng.ts'
import type { Simulation } from '../../../src/sim/cluster/simulation.ts'
import type { ClientRequest } from '../../../src/model/input/client-request.ts'
import type { Name } from '../../../src/model/name.ts'
import type { Input } from '../../../src/model/input/input.ts'
import {
  attackStepAfter,
  type FuzzAttack,
  type FuzzAttackStep,
  attackStepNow,
  attackStepWhen,
} from './attacks.ts'
import { inputsToHealAllFaults } from './chaos.ts'

/** Dedicated clients. The watch and the keep-alive stream stay open after the attack ends. */
const WATCHER = 'c9'
const HOLDER = 'c8'
const WRITER = 'c7'
const MS = 1000

/** Sends a write transaction that also reads a compacted revision. */
const readCompactedInTxn: FuzzAttack = (rng, sim) => {
  const { leader, revision } = leaderState(sim)
  if (leader === null || revision < 3) return null
  const put = { verb: 'put', key: 'hunted', value: `r${revision}` } as const
  const get = { verb: 'get', key: 'hunted', serializable: false, revision: revision - 1 } as const
  const txn = { verb: 'txn', compare: [], success: [put, get], failure: [] } as const
  return [
    attackStepNow(clientInput(leader, { verb: 'compaction', revision, physical: false })),
    attackStepAfter(rng.between(50, 300) * MS, clientInput(randomVoter(rng, sim), txn)),
  ]
}

/** Returns true if the input is a transaction that reads a past revision, as `readCompactedInTxn` sends. */
export function isTxnReadingOldRevision(input: Input): boolean {
  if (input.kind !== 'client' || input.request.verb !== 'txn') return false
  return input.request.success.some((op) => op.verb === 'get' && (op.revision ?? 0) > 0)
}

/** Compacts away a delete that is the newest revision, then crashes the leader. */
const compactLastDelete: FuzzAttack = (rng, sim) => {
  const { leader, revision } = leaderState(sim)
  if (leader === null) return null
  return [
    attackStepNow(clientInput(leader, { verb: 'put', key: 'hunted', value: 'v' })),
    attackStepWhen(isWriterIdle, clientInput(leader, { verb: 'del', key: 'hunted' })),
    attackStepWhen(
      isWriterIdle,
      clientInput(leader, { verb: 'compaction', revision: revision + 2, physical: false }),
    ),
    attackStepAfter(rng.between(20, 90) * MS, { kind: 'crash', member: leader }),
    attackStepAfter(rng.between(100, 900) * MS, { kind: 'restart', member: leader }),
  ]
}

/** Crashes a member as soon as it has acknowledged a write. */
const crashAfterAck: FuzzAttack = (rng, sim) => {
  const member = randomVoter(rng, sim)
  return [
    attackStepNow({ kind: 'slow-disk', member, micros: rng.pick([4, 60]) * MS }),
    attackStepNow(clientInput(member, { verb: 'put', key: 'hunted', value: `c${sim.pos.at}` })),
    attackStepWhen(isWriterIdle, { kind: 'crash', member }),
    attackStepNow({ kind: 'slow-disk', member, micros: 4 * MS }),
    attackStepAfter(rng.between(100, 2000) * MS, { kind: 'restart', member }),
  ]
}

/**
 * Sends `alarm list` requests, which also append log entries, so that the next start finds a snapshot taken after them.
 */
const listAlarmsThenCrash: FuzzAttack = (rng, sim) => {
  const member = randomVoter(rng, sim)
  const requests = Array.from({ length: rng.between(4, 12) }, () =>
    attackStepWhen(isWriterIdle, clientInput(member, { verb: 'alarm-list' })),
  )
  return [
    attackStepNow(clientInput(member, { verb: 'alarm-list' })),
    ...requests,
    attackStepWhen(isWriterIdle, { kind: 'crash', member }),
    attackStepAfter(300 * MS, { kind: 'restart', member }),
  ]
}

/** Opens a watch on a member, then partitions it until it needs a snapshot to catch up. */
const watchThroughSnapshot: FuzzAttack = (rng, sim) => {
  const { leader } = leaderState(sim)
  const member = randomVoter(rng, sim)
  if (leader === null || member === leader) return null
  const rest = sim.members.map(({ name }) => name).filter((name) => name !== member)
  const put = (value: string): Input => clientInput(leader, { verb: 'put', key: 'hunted', value })
  const missed = Array.from({ length: rng.between(10, 45) }, (_, i) =>
    attackStepWhen(isWriterIdle, put(`missed${i}`)),
  )
  const revision = rng.chance(1, 3) ? 1_000_000 : 0
  const watch = {
    verb: 'watch',
    key: 'hunted',
    revision,
    prevKv: false,
    filters: [],
    progressNotify: false,
  } as const
  return [
    ...(isBusy(sim, WATCHER) ? [] : [attackStepNow(clientInput(member, watch, WATCHER))]),
    attackStepAfter(100 * MS, put('seen')),
    attackStepWhen(isWriterIdle, put('seen too')),
    attackStepAfter(200 * MS, { kind: 'partition', groups: [rest, [member]] }),
    attackStepNow(put('missed')),
    ...missed,
    attackStepNow({ kind: 'heal' }),
    attackStepAfter(rng.between(1000, 3000) * MS, put('later')),
  ]
}

/** Keeps a lease alive through a follower while the leader's disk stalls for longer than an election. */
const keepAliveWithStalledLeader: FuzzAttack = (rng, sim) => {
  const { leader } = leaderState(sim)
  const member = randomVoter(rng, sim)
  if (leader === null || member === leader || sim.members.length < 3 || isBusy(sim, HOLDER)) return null
  const ttl = rng.between(4, 7)
  const id = String(1000 + sim.clients.length + Math.floor(sim.pos.at / 1_000_000))
  return [
    attackStepNow(clientInput(member, { verb: 'lease-grant', ttl, id })),
    attackStepWhen(isWriterIdle, clientInput(member, { verb: 'lease-keep-alive', id, once: false }, HOLDER)),
    attackStepAfter(rng.between(100, 900) * MS, {
      kind: 'slow-disk',
      member: leader,
      micros: (ttl + 5) * 1_000_000,
    }),
    attackStepNow(clientInput(leader, { verb: 'put', key: 'hunted', value: 'stuck' })),
    attackStepAfter(200 * MS, { kind: 'slow-disk', member: leader, micros: 4 * MS }),
    attackStepAfter((ttl + 7) * 1_000_000, { kind: 'heal' }),
  ]
}

/**
 * Delays the responses to a leader more and more, then isolates it and reads from it after a new leader has written.
 */
const readWithDelayedResponses: FuzzAttack = (rng, sim) => {
  const { leader } = leaderState(sim)
  const [next, third] = sim.members.map(({ name }) => name).filter((name) => name !== leader)
  if (leader === null || next === undefined || third === undefined || sim.members.length !== 3) return null
  const late = (ms: number): readonly FuzzAttackStep[] =>
    [next, third].map((from) => attackStepNow({ kind: 'latency', from, to: leader, micros: ms * MS }))
  const read = { verb: 'get', key: 'hunted', serializable: false } as const
  return [
    attackStepNow({ kind: 'jitter', micros: 0 }),
    attackStepNow(clientInput(leader, { verb: 'put', key: 'hunted', value: 'old' })),
    attackStepAfter(300 * MS, { kind: 'heal' }),
    ...late(600),
    attackStepAfter(800 * MS, { kind: 'heal' }),
    ...late(1200),
    attackStepAfter(1400 * MS, { kind: 'heal' }),
    ...late(2000),
    attackStepAfter(2200 * MS, clientInput(third, read, 'c6')),
    attackStepAfter(rng.between(3100, 3300) * MS, { kind: 'cut', from: leader, to: next }),
    attackStepNow({ kind: 'cut', from: leader, to: third }),
    attackStepAfter(1050 * MS, { kind: 'campaign', member: next }),
    attackStepAfter(100 * MS, clientInput(next, { verb: 'put', key: 'hunted', value: `new${sim.pos.at}` })),
    attackStepWhen(isWriterIdle, clientInput(leader, read, 'c5')),
    attackStepAfter(3000 * MS, { kind: 'heal' }),
  ]
}

const BUG_ATTACKS: readonly FuzzAttack[] = [
  readCompactedInTxn,
  compactLastDelete,
  crashAfterAck,
  listAlarmsThenCrash,
  watchThroughSnapshot,
  keepAliveWithStalledLeader,
  readWithDelayedResponses,
]

/**
 * Picks a random scenario that triggered a known etcd bug (`src/model/releases/bugs.ts`), with random members and timing. Run
 * it on a healed cluster. A release without the bug passes.
 */
export const knownBugAttack: FuzzAttack = (rng, sim) => rng.pick(BUG_ATTACKS)(rng, sim)

/** Returns the moves that heal the cluster and let it settle before a known-bug attack. */
export function healClusterAttackSteps(sim: Simulation): readonly FuzzAttackStep[] {
  return [...inputsToHealAllFaults(sim).map(attackStepNow), attackStepAfter(1500 * MS, { kind: 'heal' })]
}

function leaderState(sim: Simulation): { readonly leader: Name | null; readonly revision: number } {
  const leader = sim.leader()
  return { leader: leader?.name ?? null, revision: leader?.server?.kv.rev ?? 0 }
}

function randomVoter(rng: Rng, sim: Simulation): Name {
  return rng.pick(sim.members.filter(({ membershipStatus }) => membershipStatus === 'voter')).name
}

function clientInput(to: Name, request: ClientRequest, client: Name = WRITER): Input {
  return { kind: 'client', client, request, to: [to] }
}

function isBusy(sim: Simulation, client: Name): boolean {
  const requests = sim.clients.find(({ name }) => name === client)?.requests ?? []
  return requests.some(({ state }) => state === 'waiting')
}

/** Returns true if the writer client has no pending request. */
function isWriterIdle(sim: Simulation): boolean {
  return !isBusy(sim, WRITER)
}
