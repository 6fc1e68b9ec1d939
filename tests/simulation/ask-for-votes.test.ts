import { expect, test } from 'vitest'

import { DEFAULT_RECORDING, PLAYGROUND_START_POS } from '../../src/model/recording/default-recordings.ts'
import { RecordingPlayer } from '../../src/sim/cluster/player.ts'
import { planGoal } from '../../src/worker/plan/planner.ts'
import { listEvents, Rehearsal, type PlanResult } from '../../src/worker/plan/rehearsal.ts'
import { fuzzSeeds, coveringSeeds } from '../support/seeds.ts'
import {
  CHAOS_WEIGHTS,
  MEMBERSHIP_CHAOS_WEIGHTS,
  ChaosGenerator,
  type ChaosWeights,
} from '../support/fuzz/chaos.ts'
import { Rng } from '../../src/base/rng.ts'
import type { World, MemberView } from '../../src/model/frames/world.ts'
import { buildWorldFromSim } from '../../src/worker/frames/world.ts'
import { RequestTracker } from '../../src/worker/frames/request-tracker.ts'
import { summarizeCluster } from '../../src/model/frames/cluster-status.ts'
import { listVoteOffers } from '../../src/model/frames/vote-offers.ts'
import { isLogBehind } from '../../src/model/events/elections.ts'
import type { Input } from '../../src/model/input/input.ts'
import { isMemberChange } from '../../src/model/input/client-request.ts'
import { sampleWrite } from '../../src/worker/plan/storage-actions.ts'

function openCluster(seed: number): Rehearsal {
  const player = RecordingPlayer.start({ ...DEFAULT_RECORDING, seed })
  player.runTo(PLAYGROUND_START_POS)
  return new Rehearsal(player.sim)
}

function ask({ sim }: Rehearsal, member: string) {
  return planGoal(sim.clone(), { kind: 'ask-for-votes', member })
}

test.each(fuzzSeeds(20))(
  'a follower that missed a write is rejected by all three others (seed %i)',
  (seed) => {
    const cluster = openCluster(seed)
    const leader = cluster.sim.leader()?.name ?? ''
    const stale = cluster.voters.filter(({ name }) => name !== leader)[seed % 4]?.name ?? ''
    cluster.act({ kind: 'crash', member: stale })
    cluster.call(sampleWrite(cluster), leader, cluster.electionMicros)
    cluster.wait(seed * 17_000)
    const plan = ask(cluster, stale)
    if (!plan.ok) throw new Error(plan.error.why)
    plan.value.wait(cluster.heartbeatMicros / 2)
    const votes = listEvents(plan.value, 'vote', cluster.sim.trace.length).filter(
      ({ member }) => member !== stale,
    )
    expect(votes.map(({ candidate, reason }) => [candidate, reason])).toEqual(
      Array(3).fill([stale, 'stale-log']),
    )
  },
)

test.each(fuzzSeeds(20))('a former leader from an older term is rejected in one round (seed %i)', (seed) => {
  const cluster = openCluster(seed)
  const stale = cluster.sim.leader()?.name ?? ''
  cluster.act({ kind: 'crash', member: stale })
  cluster.waitUntil(() => cluster.sim.leader() !== null, 10 * cluster.electionMicros)
  cluster.wait(cluster.electionMicros + (seed % 20) * 17_000)
  const plan = ask(cluster, stale)
  if (!plan.ok) throw new Error(plan.error.why)
  expect(listEvents(plan.value, 'campaign', cluster.sim.trace.length)).toMatchObject([{ member: stale }])
})

/** Faults and repairs as the playground offers them, with writes that leave members behind, and membership changes. */
const WEIGHTS = {
  ...(Object.fromEntries(Object.keys(CHAOS_WEIGHTS).map((kind) => [kind, 0])) as ChaosWeights),
  ...MEMBERSHIP_CHAOS_WEIGHTS,
  'member-update': 0,
  put: 30,
  crash: 25,
  restart: 10,
  pause: 5,
  resume: 5,
  partition: 8,
  cut: 12,
  heal: 4,
}
const STATES_PER_SEED = 12

function changesMembers(input: Input): boolean {
  return input.kind === 'client'
    ? isMemberChange(input.request)
    : ['reconfigure', 'leave-joint'].includes(input.kind)
}

function* listRandomStates(): Generator<{
  readonly name: string
  readonly cluster: Rehearsal
  readonly world: World
}> {
  for (const seed of coveringSeeds(25)) {
    const cluster = openCluster(seed)
    const chaos = new ChaosGenerator(Rng.fromSeed(seed), WEIGHTS, 700_000)
    for (let i = 0; i < STATES_PER_SEED;) {
      const input = chaos.next(cluster.sim)
      if (input === null || !cluster.act(input)) continue
      // The status is about the present membership, so a change gets the time to take effect.
      cluster.wait(chaos.nextGap() + (changesMembers(input) ? 200_000 : 0))
      const analysis = { violations: [], checkers: null, requests: new RequestTracker() }
      for (const event of cluster.sim.trace.since(0)) analysis.requests.observe(event, cluster.sim)
      yield {
        name: `seed ${seed}, state ${i++}`,
        cluster: cluster.clone(),
        world: buildWorldFromSim(cluster.sim, analysis),
      }
    }
  }
}

const STATES = [...listRandomStates()]

/** Returns whether a new write succeeds on any member within some rounds of half a second, if nothing else is done. */
function canWrite(from: Rehearsal, rounds: number): boolean {
  const cluster = from.clone()
  for (let i = 0; i < rounds; i++) {
    const leaders = cluster.members.filter(
      ({ status, server }) => status === 'running' && server?.isLeader === true,
    )
    const writes = leaders.map(({ name }) => cluster.send(sampleWrite(cluster), name))
    if (cluster.waitUntil(() => writes.some((write) => write()?.state === 'ok'), 500_000)) return true
  }
  return false
}

test('over random states, the status says whether a write can commit', () => {
  const [counts, wrong] = [new Map<string, number>(), [] as string[]]
  for (const { name, cluster, world } of STATES) {
    const { status } = summarizeCluster(world)
    const rounds = { 'no-quorum': 8, electing: 30, 'no-leader': 30, split: 1, healthy: 1 }[status]
    if (canWrite(cluster, rounds) === (status === 'no-quorum')) wrong.push(`${name}: ${status}`)
    counts.set(status, (counts.get(status) ?? 0) + 1)
  }
  console.log('statuses:', counts, 'wrong:', wrong.length)
  expect(wrong).toEqual([])
  expect(counts.size).toBe(5)
})

/** Returns the outcome of asking. It begins with `false` if a reason is untrue. */
function askAndVerify(cluster: Rehearsal, world: World, member: MemberView): string {
  const isRejected = (plan: PlanResult): boolean =>
    plan.ok &&
    listEvents(plan.value, 'vote', cluster.sim.trace.length).some(
      ({ candidate, reason }) => candidate === member.name && reason === 'stale-log',
    )
  const verdict = (outcome: string, isTrue: boolean): string => (isTrue ? outcome : `false ${outcome}`)
  const plan = ask(cluster, member.name)
  if (plan.ok) return verdict('rejected', isRejected(plan))
  const obstacle = plan.error
  switch (obstacle.why) {
    case 'nobody-ahead': {
      const others = world.members.filter(
        ({ name, isVoter, status }) => isVoter && status === 'running' && name !== obstacle.leader,
      )
      return verdict(obstacle.why, !others.some(({ last }) => isLogBehind(member.last, last)))
    }
    case 'not-voter':
      return verdict(obstacle.why, !member.isVoter || member.last.index === 0)
    case 'catches-up': {
      const isSent = [...cluster.sim.flights.values()].some(
        ({ type, to }) => type === 'MsgApp' && to === member.name,
      )
      // A paused member's messages wait in its queue.
      return verdict(obstacle.why, isSent || member.status === 'paused')
    }
    default:
      return verdict(obstacle.why, false)
  }
}

test('over random states, Ask for votes on the member that is furthest behind gives a rejection or a true reason', () => {
  const [counts, wrong] = [new Map<string, number>(), [] as string[]]
  for (const { name, cluster, world } of STATES) {
    const [member] = world.members
      .filter(({ unstarted }) => !unstarted)
      .toSorted((a, b) => a.last.index - b.last.index)
    const outcome = askAndVerify(cluster, world, member!)
    if (outcome.startsWith('false')) wrong.push(`${name}, ${member?.name}: ${outcome}`)
    counts.set(outcome, (counts.get(outcome) ?? 0) + 1)
  }
  console.log('outcomes:', counts)
  expect(wrong).toEqual([])
  expect([...counts.keys()]).toEqual(expect.arrayContaining(['rejected', 'nobody-ahead']))
})

test('over random states, every offer of Ask for votes does what its label says', () => {
  const offers = STATES.flatMap((state) => listVoteOffers(state.world).map((offer) => ({ ...state, offer })))
  const wrong = offers.flatMap(({ name, cluster, offer }) => {
    const plan = ask(cluster, offer.name)
    const outcome = plan.ok
      ? (plan.value.inputs.flatMap(({ input }) => (input.kind === 'crash' ? input.member : []))[0] ?? null)
      : plan.error.why
    return outcome === offer.crashed ? [] : `${name}, ${JSON.stringify(offer)}: ${outcome}`
  })
  console.log('offers:', offers.length)
  expect(wrong).toEqual([])
  expect(offers.length).toBeGreaterThan(20)
})
