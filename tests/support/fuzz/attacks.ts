import type { Rng } from '../../../src/base/rng.ts'
import type { Simulation } from '../../../src/sim/cluster/simulation.ts'
import type { Name } from '../../../src/model/name.ts'
import type { Input } from '../../../src/model/input/input.ts'
import type { SimMicros } from '../../../src/model/position.ts'
import { inputsToHealAllFaults } from './chaos.ts'

/**
 * One move of a scripted attack. It is made once `isReady` holds; the attack is abandoned if that takes longer than
 * `timeout`.
 */
export interface FuzzAttackStep {
  readonly isReady: (sim: Simulation) => boolean
  readonly timeout: SimMicros
  /** The input to apply. Skipped if it is invalid at that time. */
  readonly input: Input
}

/**
 * Builds a fault sequence that violates an invariant when its Raft rule is off, with random members and timing. Returns
 * null if it does not apply now.
 */
export type FuzzAttack = (rng: Rng, sim: Simulation) => readonly FuzzAttackStep[] | null

const MS: SimMicros = 1000
const MOVE_TIMEOUT: SimMicros = 3_000_000

/**
 * Elects two leaders in one term: a voter votes for the first, forgets its vote in a crash, and votes for the second,
 * which was partitioned away.
 */
export const voteTwiceAttack: FuzzAttack = (rng, sim) => {
  const members = shuffleThreeMembers(rng, sim)
  if (members === null) return null
  const [first, voter, second] = members
  return [
    attackStepNow({ kind: 'heal' }),
    attackStepAfter(rng.between(100, 600) * MS, partition([first, voter], [second])),
    attackStepNow({ kind: 'campaign', member: first }),
    attackStepAfter(rng.between(20, 60) * MS, { kind: 'crash', member: voter }),
    attackStepNow(partition([first], [voter, second])),
    attackStepNow({ kind: 'restart', member: voter }),
    attackStepAfter(rng.between(1, 80) * MS, { kind: 'campaign', member: second }),
    attackStepAfter(rng.between(200, 600) * MS, { kind: 'heal' }),
  ]
}

/**
 * Figure 8 of the Raft paper, with three members: an old leader's entry reaches a majority in a later term, is counted
 * as committed, and is then overwritten by the leader of the term in between.
 */
export const figureEightAttack: FuzzAttack = (rng, sim) => {
  const leader = sim.leader()?.name
  const members = shuffleThreeMembers(rng, sim)
  if (leader === undefined || members === null) return null
  const [between, witness] = members.filter((name) => name !== leader)
  if (between === undefined || witness === undefined) return null
  const lastOf = (name: Name): number => sim.member(name).server?.durableIndex ?? 0
  const old = lastOf(leader)
  return [
    attackStepNow(partition([leader], [between, witness])),
    attackStepNow(put(leader, `old${old}`)),
    attackStepWhen((s) => durable(s, leader) > old, { kind: 'campaign', member: between }),
    attackStepWhen((s) => isLeader(s, between), partition([leader], [between], [witness])),
    attackStepWhen((s) => durable(s, between) > old, partition([leader, witness], [between])),
    ...campaignTwice(leader),
    attackStepWhen((s) => commit(s, leader) > old, partition([leader], [between, witness])),
    ...campaignTwice(between),
    attackStepAfter(rng.between(50, 400) * MS, { kind: 'heal' }),
  ]
}

/** Reads from an isolated leader that has not noticed yet, after the others have elected a new leader and written. */
export const staleReadAttack: FuzzAttack = (rng, sim) => {
  const leader = sim.leader()?.name
  const rest = sim.members.map(({ name }) => name).filter((name) => name !== leader)
  const [next] = rest
  if (leader === undefined || next === undefined || sim.members.some(({ status }) => status !== 'running'))
    return null
  const before = sim.trace.length
  return [
    attackStepNow(partition([leader], rest)),
    ...campaignTwice(next),
    attackStepNow(put(next, `new${before}`, 'c8')),
    attackStepWhen((s) => done(s, 'c8'), get(leader)),
    attackStepAfter(rng.between(100, 500) * MS, { kind: 'heal' }),
  ]
}

/**
 * Crashes the leader when a majority has stored its entry but no follower knows it is committed, then sends no more
 * writes.
 */
export const crashBeforeCommitAttack: FuzzAttack = (rng, sim) => {
  const leader = sim.leader()?.name
  const follower = sim.members.find(({ name }) => name !== leader)?.name
  if (
    leader === undefined ||
    follower === undefined ||
    sim.members.some(({ status }) => status !== 'running')
  )
    return null
  const old = durable(sim, leader)
  return [
    ...inputsToHealAllFaults(sim).map(attackStepNow),
    attackStepNow(put(leader, `last${old}`)),
    attackStepWhen((s) => durable(s, follower) > old, { kind: 'crash', member: leader }),
    attackStepAfter((8000 + rng.between(1, 900)) * MS, { kind: 'restart', member: leader }),
  ]
}

/** Campaigns twice, because the votes of the first term may already be taken. */
function campaignTwice(member: Name): readonly FuzzAttackStep[] {
  const campaign: Input = { kind: 'campaign', member }
  return [attackStepNow(campaign), attackStepAfter(150 * MS, campaign)]
}

function shuffleThreeMembers(rng: Rng, sim: Simulation): [Name, Name, Name] | null {
  if (sim.members.length !== 3 || sim.members.some(({ status }) => status !== 'running')) return null
  const names = sim.members.map(({ name }) => name)
  const first = rng.pick(names)
  const [one = '', other = ''] = names.filter((name) => name !== first)
  return rng.chance(1, 2) ? [first, one, other] : [first, other, one]
}

function partition(...groups: readonly (readonly Name[])[]): Input {
  return { kind: 'partition', groups }
}

function put(to: Name, value: string, client: Name = 'c7'): Input {
  return { kind: 'client', client, request: { verb: 'put', key: 'a', value }, to: [to] }
}

function get(to: Name): Input {
  return { kind: 'client', client: 'c9', request: { verb: 'get', key: 'a', serializable: false }, to: [to] }
}

export function attackStepNow(input: Input): FuzzAttackStep {
  return { isReady: () => true, timeout: 0, input }
}

export function attackStepAfter(micros: SimMicros, input: Input): FuzzAttackStep {
  return { isReady: waited(micros), timeout: micros + 200 * MS, input }
}

export function attackStepWhen(condition: (sim: Simulation) => boolean, input: Input): FuzzAttackStep {
  return { isReady: condition, timeout: MOVE_TIMEOUT, input }
}

/** Returns a predicate that becomes true `micros` after its first call. */
function waited(micros: SimMicros): (sim: Simulation) => boolean {
  let since: SimMicros | null = null
  return (sim) => {
    since ??= sim.pos.at
    return sim.pos.at >= since + micros
  }
}

function isLeader(sim: Simulation, name: Name): boolean {
  return sim.member(name).server?.isLeader === true
}

function durable(sim: Simulation, name: Name): number {
  return sim.member(name).server?.durableIndex ?? 0
}

function commit(sim: Simulation, name: Name): number {
  return sim.member(name).server?.node.status().committed ?? 0
}

function done(sim: Simulation, client: Name): boolean {
  const requests = sim.clients.find(({ name }) => name === client)?.requests ?? []
  return requests.at(-1)?.state === 'ok'
}
