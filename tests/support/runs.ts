import { defined } from '../../src/base/assert.ts'
import { Rng } from '../../src/base/rng.ts'
import { defaultClusterConfig, type ClusterConfig } from '../../src/model/recording/config.ts'
import type { ClientRequest } from '../../src/model/input/client-request.ts'
import type { Name } from '../../src/model/name.ts'
import type { Input } from '../../src/model/input/input.ts'
import { posAtEndOfInstant, type Pos } from '../../src/model/position.ts'
import { RECORDING_VERSION, type RecordedInput, type Recording } from '../../src/model/recording/recording.ts'
import type { TraceEventKind, TraceEventOf } from '../../src/model/events/trace.ts'
import { InvariantCheckerSet } from '../../src/sim/cluster/checkers/checker-set.ts'
import type { InvariantChecker, InvariantViolation } from '../../src/sim/cluster/checkers/checker.ts'
import { INVARIANT_CHECKERS } from '../../src/sim/cluster/checkers/index.ts'
import type { SimMember } from '../../src/sim/cluster/member.ts'
import { Simulation } from '../../src/sim/cluster/simulation.ts'
import { DEFAULT_RECORDING } from '../../src/model/recording/default-recordings.ts'
import { WORKLOAD_CLIENT_NAME } from '../../src/model/input/client-name.ts'
import { describeDamage } from './describe-damage.ts'

/** Creates a simulated cluster for tests, with the default config plus `changes`. */

export function createTestCluster(members = 3, seed = 1, changes: Partial<ClusterConfig> = {}): Simulation {
  return Simulation.create(seed, { ...defaultClusterConfig(members, changes.release), ...changes })
}

export function createTestRecording(
  inputs: readonly RecordedInput[],
  members = 5,
  seed = 1,
  changes: Partial<ClusterConfig> = {},
): Recording {
  return {
    version: RECORDING_VERSION,
    seed,
    config: { ...defaultClusterConfig(members, changes.release), ...changes },
    inputs,
  }
}

export function runSimTo(sim: Simulation, seconds: number): void {
  const at = Math.round(seconds * 1_000_000)
  while ((sim.nextAt() ?? Infinity) <= at) sim.step()
  sim.advanceTo(at)
}

export function runSimFor(sim: Simulation, seconds: number): void {
  runSimTo(sim, sim.pos.at / 1_000_000 + seconds)
}

/** Steps the simulation until `done` returns true. Throws after `seconds` of simulated time. */
export function runSimUntil(sim: Simulation, done: () => boolean, seconds = 20): void {
  const end = sim.pos.at + seconds * 1_000_000
  while (!done()) {
    if ((sim.nextAt() ?? Infinity) > end) throw new Error(`condition not met within ${seconds} s`)
    sim.step()
  }
}

export function runUntilLeader(sim: Simulation): SimMember {
  runSimUntil(sim, () => sim.leader() !== null)
  return leaderOf(sim)
}

export function leaderOf(sim: Simulation): SimMember {
  return defined(sim.leader(), 'there is a leader')
}

export function followerNames(sim: Simulation): readonly Name[] {
  const { name } = leaderOf(sim)
  return sim.members.filter((member) => member.name !== name).map((member) => member.name)
}

/** Sends a client request, and runs the simulation until it completes. */
export function sendRequestAndWait(
  sim: Simulation,
  to: Name,
  request: ClientRequest,
): TraceEventOf<'client-done'> {
  sim.apply({ kind: 'client', client: 'c1', request, to: [to] })
  const { length } = sim.trace
  let done: TraceEventOf<'client-done'> | undefined
  runSimUntil(sim, () => (done = traceEventsOfKind(sim, 'client-done', length)[0]) !== undefined)
  return defined(done, 'the request has ended')
}

export function putAndWait(
  sim: Simulation,
  to: Name,
  key: string,
  value: string,
): TraceEventOf<'client-done'> {
  return sendRequestAndWait(sim, to, { verb: 'put', key, value })
}

export function getAndWait(
  sim: Simulation,
  to: Name,
  key: string,
  serializable = false,
): TraceEventOf<'client-done'> {
  return sendRequestAndWait(sim, to, { verb: 'get', key, serializable })
}

export function traceEventsOfKind<K extends TraceEventKind>(
  sim: Simulation,
  kind: K,
  from = 0,
): TraceEventOf<K>[] {
  return sim.trace.since(from).filter((event): event is TraceEventOf<K> => event.kind === kind)
}

/** Runs the simulation with all invariant checkers enabled, and returns the violations. */
export function runWithCheckers(
  sim: Simulation,
  until: number,
  inputs: readonly RecordedInput[] = [],
): InvariantViolation[] {
  const checkers = InvariantCheckerSet.of(INVARIANT_CHECKERS)
  const found: InvariantViolation[] = []
  let seen = 0
  const check = (): void => {
    const events = sim.trace.since(seen)
    seen = sim.trace.length
    found.push(...checkers.observe(events, sim))
  }
  for (const { pos, input } of inputs) {
    while ((sim.nextAt() ?? Infinity) <= pos.at) {
      sim.step()
      check()
    }
    sim.advanceTo(pos.at)
    if (sim.validate(input) === null) sim.apply(input)
    check()
  }
  while ((sim.nextAt() ?? Infinity) <= until) {
    sim.step()
    check()
  }
  return found
}

/** Feeds hand-written events to one checker, and returns the details of its violations. */
export function feedEventsToChecker(
  checker: InvariantChecker,
  sim: Simulation,
  events: Parameters<InvariantChecker['observe']>[0],
): readonly string[] {
  return checker.observe(events, sim).map(describeDamage)
}

/**
 * Returns random faults and requests between 1 s and `seconds` for a cluster of `members`. By default, all faults are
 * cleared at the end.
 */
export function randomFaultsAndRequests(
  seed: number,
  members: number,
  seconds: number,
  healAtEnd = true,
): RecordedInput[] {
  const rng = Rng.fromSeed(seed).fork('test inputs')
  const names = Array.from({ length: members }, (_, i) => `n${i + 1}`)
  const inputs: RecordedInput[] = []
  for (let at = 1_000_000; at < seconds * 1_000_000; at += rng.between(1, 900_000)) {
    inputs.push({ pos: posAtEndOfInstant(at), input: randomInput(rng, names) })
  }
  if (!healAtEnd) return inputs
  const end = posAtEndOfInstant(seconds * 1_000_000)
  const last: Input[] = [
    { kind: 'heal' },
    { kind: 'loss', permille: 0 },
    ...names.flatMap((member): Input[] => [
      { kind: 'resume', member },
      { kind: 'restart', member },
      { kind: 'slow-disk', member, micros: 4000 },
    ]),
  ]
  return [...inputs, ...last.map((input) => ({ pos: end, input }))]
}

function randomInput(rng: Rng, names: readonly Name[]): Input {
  const member = rng.pick(names)
  const to = rng.pick(names.filter((name) => name !== member))
  const makers: readonly (() => Input)[] = [
    () => ({ kind: 'crash', member }),
    () => ({ kind: 'restart', member }),
    () => ({ kind: 'restart', member }),
    () => ({ kind: 'pause', member }),
    () => ({ kind: 'resume', member }),
    () => ({ kind: 'campaign', member }),
    () => ({ kind: 'cut', from: member, to }),
    () => ({ kind: 'heal' }),
    () => ({ kind: 'loss', permille: rng.below(200) }),
    () => ({ kind: 'slow-disk', member, micros: rng.below(400_000) }),
    () => ({ kind: 'drop-next', type: 'MsgApp', from: member, to }),
    () => ({
      kind: 'partition',
      groups: [names.filter((_, i) => i % 2 === 0), names.filter((_, i) => i % 2 === 1)],
    }),
    () => ({
      kind: 'client',
      client: 'c1',
      request: { verb: 'put', key: 'a', value: String(rng.below(100)) },
      to: [member],
    }),
    () => ({
      kind: 'client',
      client: 'c2',
      request: { verb: 'get', key: 'a', serializable: false },
      to: [member],
    }),
  ]
  return rng.pick(makers)()
}

/** The default cluster without its history, in which the background client writes once a second from 1.5 s on. */
export const TRAFFIC_RECORDING: Recording = {
  ...DEFAULT_RECORDING,
  config: { ...DEFAULT_RECORDING.config, workload: 1, snapshotCount: 20 },
  inputs: [{ pos: { at: 1_500_000, seq: 0 }, input: { kind: 'traffic', on: true } }],
}

/** The default cluster with five writes right after its first election, and a position just after them. */
export const YOUNG_RECORDING: Recording = {
  ...DEFAULT_RECORDING,
  inputs: ['milk=1', 'eggs=6', 'tea=1', 'milk=2', 'eggs=4'].map((pair, i): RecordedInput => ({
    pos: { at: 1_300_000 + i * 100_000, seq: 0 },
    input: {
      kind: 'client',
      client: WORKLOAD_CLIENT_NAME,
      request: { verb: 'put', key: pair.slice(0, -2), value: pair.slice(-1) },
      to: ['n3'],
    },
  })),
}
export const YOUNG_POS: Pos = { at: 1_900_000, seq: 0 }
