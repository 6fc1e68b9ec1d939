import type { Rng } from '../../../src/base/rng.ts'
import type { Simulation } from '../../../src/sim/cluster/simulation.ts'
import { idToHex } from '../../../src/base/id64.ts'
import type { MembershipRequest } from '../../../src/model/input/client-request.ts'
import { faultResetInputs, randomFuzzInput } from './random-input.ts'
import type { Name } from '../../../src/model/name.ts'
import {
  SIM_INPUT_KINDS,
  getSimInputSpec,
  type Input,
  type SimInputKind,
} from '../../../src/model/input/input.ts'
import type { SimMicros } from '../../../src/model/position.ts'
import { getReleaseBehavior } from '../../../src/model/releases/releases.ts'

/** Relative frequency of each action that the fuzzer can take. */
export type ChaosWeights = Readonly<Record<SimInputKind | KeyAction | MemberAction, number>>

/** A key operation. `txn` is a compare-and-swap. */
type KeyAction = 'put' | 'get' | 'del' | 'txn'
type MemberAction = 'member-add' | 'learner-add' | 'member-remove' | 'member-promote' | 'member-update'

export const CHAOS_WEIGHTS: ChaosWeights = {
  put: 40,
  get: 16,
  del: 5,
  txn: 8,
  ...(Object.fromEntries(SIM_INPUT_KINDS.map((kind) => [kind, getSimInputSpec(kind).fuzzWeight])) as Record<
    SimInputKind,
    number
  >),
  'member-add': 0,
  'learner-add': 0,
  'member-remove': 0,
  'member-promote': 0,
  'member-update': 0,
}

/** Weights to add for runs that include membership changes. */
export const MEMBERSHIP_CHAOS_WEIGHTS = {
  start: 10,
  'member-add': 4,
  'learner-add': 8,
  'member-remove': 5,
  'member-promote': 15,
  'member-update': 2,
  reconfigure: 3,
  'leave-joint': 3,
} as const

/** Maximum number of voters plus learners. Twice as many machines are allowed, counting removed ones. */
const MAX_MEMBERS = 7

const CLIENTS: readonly Name[] = ['c1', 'c2', 'c3', 'c4', 'c5', 'c6']
const KEYS = ['a', 'b', 'c'] as const
const MS: SimMicros = 1000

/** Generates random faults and client requests from a seed. Inspects the simulation only to produce valid inputs. */
export class ChaosGenerator {
  private readonly rng: Rng
  private readonly weights: ChaosWeights
  /** Longest delay between two inputs. */
  private readonly maxGap: SimMicros
  private written = 0
  private introduced = 0

  constructor(rng: Rng, weights: ChaosWeights, maxGap: SimMicros) {
    this.rng = rng
    this.weights = weights
    this.maxGap = maxGap
  }

  nextGap(): SimMicros {
    return this.rng.between(MS, this.maxGap)
  }

  /** Returns a random input, or null if the one drawn is invalid now. */
  next(sim: Simulation): Input | null {
    const input = this.draw(this.kind(), sim)
    return input !== null && sim.validate(input) === null && !duplicatesProposal(input, sim) ? input : null
  }

  private kind(): keyof ChaosWeights {
    const entries = Object.entries(this.weights) as [keyof ChaosWeights, number][]
    let left = this.rng.below(entries.reduce((sum, [, weight]) => sum + weight, 0))
    for (const [kind, weight] of entries) {
      if (left < weight) return kind
      left -= weight
    }
    return 'put'
  }

  private draw(kind: keyof ChaosWeights, sim: Simulation): Input | null {
    const names = sim.members.map(({ name }) => name)
    const { rng } = this
    const member = rng.pick(names)
    switch (kind) {
      case 'put':
      case 'get':
      case 'del':
      case 'txn':
        return this.request(kind, sim, member)
      case 'crash':
      case 'stop':
      case 'torn-write':
      case 'pause': {
        const up = sim.members.filter(({ status }) => status === 'running').length
        // Lose the quorum occasionally, but not for most of the run.
        if (up - 1 <= names.length / 2 && !rng.chance(1, 4)) return null
        return { kind, member }
      }
      case 'restart':
      case 'resume': {
        const status = kind === 'restart' ? 'down' : 'paused'
        const waiting = sim.members.filter((other) => other.status === status && !other.diskTampered)
        return waiting.length === 0 ? null : { kind, member: rng.pick(waiting).name }
      }
      case 'start': {
        const waiting = sim.members.filter(
          (other) => other.unstarted && other.membershipStatus !== 'removed' && !other.diskTampered,
        )
        return waiting.length === 0 ? null : { kind, member: rng.pick(waiting).name }
      }
      case 'member-add':
      case 'learner-add':
      case 'member-remove':
      case 'member-promote':
      case 'member-update':
        return this.memberRequest(kind, sim, member)
      case 'reconfigure':
        return this.reconfigure(sim)
      case 'stall': {
        // Stall one client at a time, so that the others keep sending requests.
        const stalled = sim.clients.find(({ deferredTasks }) => deferredTasks !== null)
        if (stalled !== undefined) return { kind, client: stalled.name, stalled: false }
        return sim.clients.length === 0 ? null : { kind, client: rng.pick(sim.clients).name, stalled: true }
      }
      case 'restore-link':
        return sim.links.cuts.length === 0 ? null : { kind, ...rng.pick(sim.links.cuts) }
      case 'drop':
      case 'duplicate':
      case 'delay': {
        const flights = [...sim.flights.keys()]
        if (flights.length === 0) return null
        const message = rng.pick(flights)
        return kind === 'delay' ? { kind, message, micros: rng.between(1, 400) * MS } : { kind, message }
      }
      default:
        return randomFuzzInput(kind, rng, names)
    }
  }

  /**
   * Draws a joint change that may remove one voter and may add one (a learner or a new member). It may need an explicit
   * leave.
   */
  private reconfigure(sim: Simulation): Input | null {
    const present = sim.members.filter(({ membershipStatus }) => membershipStatus !== 'removed')
    const voters = present
      .filter(({ membershipStatus }) => membershipStatus === 'voter')
      .map(({ name }) => name)
    const gone = canRemoveVoter(sim) && this.rng.chance(1, 2) ? this.rng.pick(voters) : null
    const others = present
      .filter(({ membershipStatus }) => membershipStatus === 'learner')
      .map(({ name }) => name)
    const room = present.length < MAX_MEMBERS && sim.members.length < 2 * MAX_MEMBERS
    if (room) others.push(`n${90 + this.introduced}`)
    const added = others.length > 0 && this.rng.chance(2, 3) ? this.rng.pick(others) : null
    if (added?.startsWith('n9') === true) this.introduced++
    const wanted = voters.filter((name) => name !== gone)
    return {
      kind: 'reconfigure',
      voters: added === null ? wanted : [...wanted, added],
      explicit: this.rng.chance(1, 3),
    }
  }

  /** Draws a membership request for member `to`, which may reject it. */
  private memberRequest(act: MemberAction, sim: Simulation, to: Name): Input | null {
    const client = findIdleClient(sim)
    const present = sim.members.filter(({ membershipStatus }) => membershipStatus !== 'removed')
    if (client === null) return null
    const toInput = (request: MembershipRequest): Input => ({ kind: 'client', client, to: [to], request })
    if (act === 'member-add' || act === 'learner-add') {
      if (present.length >= MAX_MEMBERS || sim.members.length >= 2 * MAX_MEMBERS) return null
      const name = `m${++this.introduced}`
      const peerURLs = [`http://10.0.0.${this.introduced}:2380`]
      return toInput({ verb: 'member-add', name, peerURLs, learner: act === 'learner-add' })
    }
    if (act === 'member-update') {
      const moved = this.rng.pick(present)
      const peerURLs = [`http://10.0.1.${this.rng.between(1, 200)}:2380`]
      // With etcd's issue 21737 an updated learner is listed as a voter. The reconfiguration checks then miscount, and can
      // let the last real voter be removed. That known failure has its own test in `etcd-patches.test.ts`.
      const hasLearnerBug = getReleaseBehavior(sim.config.release).has('update-forgets-learner')
      if (hasLearnerBug && moved.membershipStatus !== 'voter') return null
      return toInput({ verb: act, id: idToHex(moved.id), peerURLs })
    }
    const promotes = act === 'member-promote'
    const subjects = present.filter(({ membershipStatus }) => !promotes || membershipStatus === 'learner')
    if (subjects.length === 0) return null
    const subject = this.rng.pick(subjects)
    if (!promotes && subject.membershipStatus === 'voter' && !canRemoveVoter(sim)) return null
    return toInput({ verb: act, id: idToHex(subject.id) })
  }

  private request(verb: KeyAction, sim: Simulation, to: Name): Input | null {
    const client = findIdleClient(sim)
    if (client === null) return null
    const key = this.rng.pick(KEYS)
    const input = { kind: 'client', client, to: [to] } as const
    const last = `v${this.written}`
    switch (verb) {
      case 'get':
        return { ...input, request: { verb, key, serializable: false } }
      case 'del':
        return { ...input, request: { verb, key } }
      case 'put':
        return { ...input, request: { verb, key, value: `v${++this.written}` } }
      case 'txn': {
        const put = { verb: 'put', key, value: `v${++this.written}` } as const
        const compare = { target: 'VALUE', key, result: 'EQUAL', value: last } as const
        return { ...input, request: { verb, compare: [compare], success: [put], failure: [] } }
      }
    }
  }
}

/**
 * Returns true if the input would duplicate a MsgProp, which would be applied twice. etcd's transport never does this,
 * and Raft does not guard against it.
 */
function duplicatesProposal(input: Input, sim: Simulation): boolean {
  if (input.kind === 'duplicate-next') return input.type === 'MsgProp'
  return input.kind === 'duplicate' && sim.flights.get(input.message)?.type === 'MsgProp'
}

/**
 * Returns true if a voter can safely be removed. With two voters, a removed leader may stop before the other learns of
 * the removal. That one then needs the removed member's vote, whose log may be longer, and cannot recover, here or in
 * etcd.
 */
function canRemoveVoter(sim: Simulation): boolean {
  const removing = sim.clients.some(({ requests }) =>
    requests.some(({ state, what }) => state === 'waiting' && what.verb === 'member-remove'),
  )
  return !removing && sim.members.filter(({ membershipStatus }) => membershipStatus === 'voter').length >= 3
}

/** Returns a fuzzer client with no pending request, or null if all are busy. */
export function findIdleClient(sim: Simulation): Name | null {
  const busy = new Set(
    sim.clients
      .filter(({ requests }) => requests.some(({ state }) => state === 'waiting'))
      .map(({ name }) => name),
  )
  return CLIENTS.find((name) => !busy.has(name)) ?? null
}

/**
 * Returns the inputs that clear all faults: they heal the network, reset disk speeds, and resume or restart members and
 * clients.
 */
export function inputsToHealAllFaults(sim: Simulation): readonly Input[] {
  const { config } = sim
  const names = sim.members.map(({ name }) => name)
  const inputs: Input[] = [
    { kind: 'heal' },
    ...SIM_INPUT_KINDS.flatMap((kind) => faultResetInputs(kind, names)),
    { kind: 'jitter', micros: config.jitterMs * MS },
    ...sim.clients
      .filter(({ deferredTasks }) => deferredTasks !== null)
      .map(({ name }): Input => ({ kind: 'stall', client: name, stalled: false })),
  ]
  for (const from of names) {
    for (const to of names) {
      if (from !== to) inputs.push({ kind: 'latency', from, to, micros: config.latencyMs * MS })
    }
  }
  for (const { name, status, membershipStatus, unstarted } of sim.members) {
    inputs.push({ kind: 'slow-disk', member: name, micros: config.fsyncMs * MS })
    if (status === 'paused') inputs.push({ kind: 'resume', member: name })
    if (status === 'down' && membershipStatus !== 'removed')
      inputs.push({ kind: unstarted ? 'start' : 'restart', member: name })
  }
  return inputs
}
