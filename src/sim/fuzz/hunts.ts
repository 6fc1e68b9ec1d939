import type { Rng } from '../../base/rng.ts'
import type { Simulation } from '../cluster/simulation.ts'
import type { ClientRequest } from '../../model/input/client-request.ts'
import type { Input, Name } from '../../model/input/input.ts'
import { after, type Attack, type Move, now, when } from './attacks.ts'
import { healingInputs } from './chaos.ts'

/** Whose watch, and whose lease, outlives the story. */
const WATCHER = 'c9'
const HOLDER = 'c8'
const WRITER = 'c7'
const MS = 1000

/** A transaction that writes also reads what a compaction has taken. */
const readsThePast: Attack = (rng, sim) => {
  const { leader, revision } = placeOf(sim)
  if (leader === null || revision < 3) return null
  const put = { verb: 'put', key: 'hunted', value: `r${revision}` } as const
  const get = { verb: 'get', key: 'hunted', serializable: false, revision: revision - 1 } as const
  const txn = { verb: 'txn', compare: [], success: [put, get], failure: [] } as const
  return [
    now(ask(leader, { verb: 'compaction', revision, physical: false })),
    after(rng.between(50, 300) * MS, ask(anyOf(rng, sim), txn)),
  ]
}

/** Whether it is the transaction of `readsThePast`. */
export function readsOldRevision(input: Input): boolean {
  if (input.kind !== 'client' || input.request.verb !== 'txn') return false
  return input.request.success.some((op) => op.verb === 'get' && (op.revision ?? 0) > 0)
}

/** The newest change is a delete, a compaction takes it, and the power goes. */
const compactsTheLastDelete: Attack = (rng, sim) => {
  const { leader, revision } = placeOf(sim)
  if (leader === null) return null
  return [
    now(ask(leader, { verb: 'put', key: 'hunted', value: 'v' })),
    when(isAnswered, ask(leader, { verb: 'del', key: 'hunted' })),
    when(isAnswered, ask(leader, { verb: 'compaction', revision: revision + 2, physical: false })),
    after(rng.between(20, 90) * MS, { kind: 'crash', member: leader }),
    after(rng.between(100, 900) * MS, { kind: 'restart', member: leader }),
  ]
}

/** The power goes as soon as a write is answered. */
const crashesAfterAnswer: Attack = (rng, sim) => {
  const member = anyOf(rng, sim)
  return [
    now({ kind: 'slow-disk', member, micros: rng.pick([4, 60]) * MS }),
    now(ask(member, { verb: 'put', key: 'hunted', value: `c${sim.pos.at}` })),
    when(isAnswered, { kind: 'crash', member }),
    now({ kind: 'slow-disk', member, micros: 4 * MS }),
    after(rng.between(100, 2000) * MS, { kind: 'restart', member }),
  ]
}

/** Questions for the alarms are entries of the log, too; the next start finds a snapshot behind them. */
const asksForAlarms: Attack = (rng, sim) => {
  const member = anyOf(rng, sim)
  const questions = Array.from({ length: rng.between(4, 12) }, () =>
    when(isAnswered, ask(member, { verb: 'alarm-list' })),
  )
  return [
    now(ask(member, { verb: 'alarm-list' })),
    ...questions,
    when(isAnswered, { kind: 'crash', member }),
    after(300 * MS, { kind: 'restart', member }),
  ]
}

/** Somebody watches at a member that misses so much that it gets a snapshot. */
const watchesThroughSnapshot: Attack = (rng, sim) => {
  const { leader } = placeOf(sim)
  const member = anyOf(rng, sim)
  if (leader === null || member === leader) return null
  const rest = sim.members.map(({ name }) => name).filter((name) => name !== member)
  const put = (value: string): Input => ask(leader, { verb: 'put', key: 'hunted', value })
  const missed = Array.from({ length: rng.between(10, 45) }, (_, i) => when(isAnswered, put(`missed${i}`)))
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
    ...(isBusy(sim, WATCHER) ? [] : [now(ask(member, watch, WATCHER))]),
    after(100 * MS, put('seen')),
    when(isAnswered, put('seen too')),
    after(200 * MS, { kind: 'partition', groups: [rest, [member]] }),
    now(put('missed')),
    ...missed,
    now({ kind: 'heal' }),
    after(rng.between(1000, 3000) * MS, put('later')),
  ]
}

/** A client keeps its lease alive at a follower, while the leader's disk stands still for longer than an election. */
const renewsBesideStuckLeader: Attack = (rng, sim) => {
  const { leader } = placeOf(sim)
  const member = anyOf(rng, sim)
  if (leader === null || member === leader || sim.members.length < 3 || isBusy(sim, HOLDER)) return null
  const ttl = rng.between(4, 7)
  const id = String(1000 + sim.clients.length + Math.floor(sim.pos.at / 1_000_000))
  return [
    now(ask(member, { verb: 'lease-grant', ttl, id })),
    when(isAnswered, ask(member, { verb: 'lease-keep-alive', id, once: false }, HOLDER)),
    after(rng.between(100, 900) * MS, { kind: 'slow-disk', member: leader, micros: (ttl + 5) * 1_000_000 }),
    now(ask(leader, { verb: 'put', key: 'hunted', value: 'stuck' })),
    after(200 * MS, { kind: 'slow-disk', member: leader, micros: 4 * MS }),
    after((ttl + 7) * 1_000_000, { kind: 'heal' }),
  ]
}

/** What a leader hears comes later and later, and then nothing; the others choose another, and write. */
const readsByLateAnswers: Attack = (rng, sim) => {
  const { leader } = placeOf(sim)
  const [next, third] = sim.members.map(({ name }) => name).filter((name) => name !== leader)
  if (leader === null || next === undefined || third === undefined || sim.members.length !== 3) return null
  const late = (ms: number): readonly Move[] =>
    [next, third].map((from) => now({ kind: 'latency', from, to: leader, micros: ms * MS }))
  const read = { verb: 'get', key: 'hunted', serializable: false } as const
  return [
    now({ kind: 'jitter', micros: 0 }),
    now(ask(leader, { verb: 'put', key: 'hunted', value: 'old' })),
    after(300 * MS, { kind: 'heal' }),
    ...late(600),
    after(800 * MS, { kind: 'heal' }),
    ...late(1200),
    after(1400 * MS, { kind: 'heal' }),
    ...late(2000),
    after(2200 * MS, ask(third, read, 'c6')),
    after(rng.between(3100, 3300) * MS, { kind: 'cut', from: leader, to: next }),
    now({ kind: 'cut', from: leader, to: third }),
    after(1050 * MS, { kind: 'campaign', member: next }),
    after(100 * MS, ask(next, { verb: 'put', key: 'hunted', value: `new${sim.pos.at}` })),
    when(isAnswered, ask(leader, read, 'c5')),
    after(3000 * MS, { kind: 'heal' }),
  ]
}

const HUNTS: readonly Attack[] = [
  readsThePast,
  compactsTheLastDelete,
  crashesAfterAnswer,
  asksForAlarms,
  watchesThroughSnapshot,
  renewsBesideStuckLeader,
  readsByLateAnswers,
]

/**
 * A moment in which releases of etcd broke a promise (`run/releases/bugs.ts`), with the seed's own cast and timing, in a cluster that was
 * healed before. A release without the bug comes through it.
 */
export const hunt: Attack = (rng, sim) => rng.pick(HUNTS)(rng, sim)

/** Before a hunt. */
export function calm(sim: Simulation): readonly Move[] {
  return [...healingInputs(sim).map(now), after(1500 * MS, { kind: 'heal' })]
}

function placeOf(sim: Simulation): { readonly leader: Name | null; readonly revision: number } {
  const leader = sim.leader()
  return { leader: leader?.name ?? null, revision: leader?.server?.kv.rev ?? 0 }
}

function anyOf(rng: Rng, sim: Simulation): Name {
  return rng.pick(sim.members.filter(({ standing }) => standing === 'voter')).name
}

function ask(to: Name, request: ClientRequest, client: Name = WRITER): Input {
  return { kind: 'client', client, request, to: [to] }
}

function isBusy(sim: Simulation, client: Name): boolean {
  const requests = sim.clients.find(({ name }) => name === client)?.requests ?? []
  return requests.some(({ state }) => state === 'waiting')
}

/** The writer's last request has ended. */
function isAnswered(sim: Simulation): boolean {
  return !isBusy(sim, WRITER)
}
