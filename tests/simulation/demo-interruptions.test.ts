import { expect, test } from 'vitest'

import { quorumSize } from '../../src/base/quorum.ts'
import { Rng } from '../../src/base/rng.ts'
import { hasWal } from '../../src/etcd/server/start/recover.ts'
import type { TraceEvent } from '../../src/model/events/trace.ts'
import type { Input } from '../../src/model/input/input.ts'
import { posAtEndOfInstant, type Pos } from '../../src/model/position.ts'
import type { WorkerRequest } from '../../src/model/protocol/messages.ts'
import type { PlanObstacle, PlanOutcome } from '../../src/model/steps/plan.ts'
import { DEFAULT_RECORDING } from '../../src/model/recording/default-recordings.ts'
import { DEMO_IDS, type DemoId } from '../../src/model/steps/demos.ts'
import type { Simulation } from '../../src/sim/cluster/simulation.ts'
import { randomRecording } from '../support/fuzz/random-run.ts'
import { planDemo } from '../../src/worker/plan/demos/plan-demo.ts'
import * as plan from '../../src/worker/plan/planner.ts'
import * as line from '../../src/worker/actions/run-line.ts'
import { SeekableRun } from '../../src/worker/run/seekable-run.ts'
import { UndoHistory } from '../../src/worker/actions/undo-history.ts'
import { UserAction, type ActionKind } from '../../src/worker/actions/user-action.ts'
import { demoGoal } from '../support/plans.ts'
import { fuzzSeeds } from '../support/seeds.ts'

const SECOND = 1_000_000

const SUBJECTS: Readonly<Record<DemoId, (event: TraceEvent) => boolean>> = {
  heartbeats: (event) => event.kind === 'received' && event.type === 'MsgHeartbeat',
  election: (event) => event.kind === 'election' && event.result === 'won' && !event.pre,
  'rejected-vote': (event) => event.kind === 'vote' && event.reason === 'stale-log',
  commit: (event) => event.kind === 'committed' && event.leads,
  'add-member': (event) =>
    event.kind === 'client-done' && event.what.verb === 'member-add' && event.status === 'ok',
  'replace-member': (event) =>
    event.kind === 'client-done' && event.what.verb === 'member-add' && event.status === 'ok',
  'catch-up': ({ kind }) => kind === 'snapshot-restored',
  'revision-history': (event) => event.kind === 'applied' && event.entry === 'put',
  'read-the-past': ({ kind }) => kind === 'read-served',
  compaction: ({ kind }) => kind === 'rows-compacted',
  'wal-rotation': ({ kind }) => kind === 'wal-cut',
  snapshot: ({ kind }) => kind === 'snapshot-saved',
  purge: ({ kind }) => kind === 'purged',
  'crash-recovery': ({ kind }) => kind === 'replayed',
}

/** Describes the faults of a simulation, independently of the planner. Only `names` are looked at. */
function describeFaults(sim: Simulation, names: readonly string[]) {
  const { links, config, cluster } = sim
  const members = sim.members.filter(({ name }) => names.includes(name))
  return {
    traffic: cluster.workload.traffic ?? config.workload > 0,
    limits: [config.walSegmentBytes, config.snapshotCount, config.maxWals],
    noise: [links.lossPermille, links.jitterMicros],
    links: names.flatMap((from) =>
      names.map(
        (to) => `${from}>${to} ${links.isCut(from, to) ? 'cut' : 'up'} ${links.latencyMicros(from, to)}`,
      ),
    ),
    members: members.map(
      // A full disk stops its member at the next write, which may be a demo’s.
      ({ name, status, fsyncMicros, disk }) => `${name} ${disk.full ? 'full' : status} ${fsyncMicros}`,
    ),
  }
}

/** Counts the reader's requests to remove a member that have no reply yet. They go through once the cluster is repaired. */
function countOpenRemovals({ trace }: Simulation): number {
  const count = (kind: 'client-sent' | 'client-done'): number =>
    trace.since(0).filter((event) => event.kind === kind && event.what.verb === 'member-remove').length
  return count('client-sent') - count('client-done')
}

/** Checks an explanation against the state. */
function isTrue(obstacle: PlanObstacle, sim: Simulation): boolean {
  const members = sim.members.filter(({ membershipStatus }) => membershipStatus !== 'removed')
  const voters = members.filter(({ membershipStatus }) => membershipStatus === 'voter')
  const isDamaged = (name: string): boolean =>
    sim.tampered || sim.member(name).diskTampered || !hasWal(sim.member(name).disk)
  switch (obstacle.why) {
    case 'one-voter':
      return voters.length === 1
    case 'no-spare-voter':
      return voters.length - countOpenRemovals(sim) < 3
    case 'joint':
      return sim.isJoint
    case 'member-limit':
      return members.length >= 9
    case 'vote-check-off':
      return sim.config.rulesOff.includes('stale-log-vote-check')
    case 'walSegmentBytes':
    case 'snapshotCount':
    case 'snapshotCatchUpEntries':
    case 'maxWals':
      return obstacle.limit === sim.config[obstacle.why]
    case 'majority-lost':
      return (
        obstacle.members.every(isDamaged) &&
        voters.length - obstacle.members.length < quorumSize(voters.length)
      )
    default:
      return false
  }
}

/** Returns a fault of the reader's own, which must outlast the demo. */
function randomFault(rng: Rng, names: readonly string[]): Input {
  const [one, other] = [rng.pick(names), rng.pick(names)]
  return rng.pick<Input>([
    { kind: 'crash', member: one },
    { kind: 'pause', member: one },
    { kind: 'cut', from: one, to: other },
    { kind: 'partition', groups: [[one], names.filter((name) => name !== one)] },
    { kind: 'slow-disk', member: one, micros: 77_000 },
  ])
}

/** Returns the newest revision that a client has been told about. */
function acknowledgedRevision({ trace }: Simulation): number {
  return Math.max(
    0,
    ...trace
      .since(0)
      .map((event) => (event.kind === 'client-done' && event.what.verb === 'put' ? event.revision : 0)),
  )
}

/** Plays a demo from a random state. Returns how it ended. */
function playDemoFrom(seed: number): 'completed' | 'interrupted' | 'explained' {
  const rng = Rng.fromSeed(seed)
  const random = randomRecording(
    seed,
    12 * SECOND,
    rng.chance(1, 8) ? [rng.pick(['stale-log-vote-check', 'pre-vote', 'no-op'] as const)] : [],
  )
  const { walSegmentBytes, snapshotCount, maxWals, snapshotCatchUpEntries } = DEFAULT_RECORDING.config
  const limits = rng.chance(3, 4) ? { walSegmentBytes, snapshotCount, maxWals, snapshotCatchUpEntries } : {}
  const run = new SeekableRun({ ...random, config: { ...random.config, ...limits } }, [])
  const history = new UndoHistory()
  const perform = (request: WorkerRequest<ActionKind>) =>
    new UserAction(run, history, { plan, demo: planDemo, line }).perform(request).result
  const start = posAtEndOfInstant(rng.below(12 * SECOND))
  run.moveTo(start)
  const before = run.sim.clone()
  const id = DEMO_IDS[seed % DEMO_IDS.length]!
  const inside = before.members[rng.below(before.members.length + 1)]?.name ?? null
  const result = perform({ kind: 'plan', at: start, goal: demoGoal(id, { inside }) })
  if (!result.ok) throw new Error(result.error.why)
  const outcome = result.value as PlanOutcome
  if (outcome.kind === 'impossible') {
    expect(isTrue(outcome.obstacle, before), `${id}: ${JSON.stringify(outcome.obstacle)}`).toBe(true)
    expect(history.undoPoints).toEqual([])
    return 'explained'
  }
  const held = Math.floor(outcome.steps.at(-1)!.to.at)
  const atHeld = run.peek(posAtEndOfInstant(held))
  expect(atHeld.trace.since(before.trace.length).some(SUBJECTS[id]), `${id} shows its subject`).toBe(true)
  if (!atHeld.tampered && atHeld.config.rulesOff.length === 0)
    expect(
      Math.max(...atHeld.members.map(({ server, lastKvStore }) => (server?.kv ?? lastKvStore)?.rev ?? 0)),
    ).toBeGreaterThanOrEqual(acknowledgedRevision(before))

  let end: Pos = history.undoPoints.at(-1)?.demoEnd ?? posAtEndOfInstant(held)
  const isInterrupted = Math.floor(seed / DEMO_IDS.length) % 2 === 1
  if (isInterrupted) {
    const at = posAtEndOfInstant(start.at + rng.below(held - start.at + 1))
    const input = randomFault(
      rng,
      before.members.map(({ name }) => name),
    )
    const canAct =
      before.validate(input) === null && run.peek(at).validate(input) === null && rng.chance(3, 4)
    expect(
      perform(
        canAct ? { kind: 'act', at, inputs: [input] } : { kind: 'plan', at, goal: { kind: 'end-demo' } },
      ).ok,
    ).toBe(true)
    if (canAct) before.apply(input)
    end = posAtEndOfInstant(at.at)
  }
  const after = run.peek(end)
  // A member that was removed, or not yet started, has no faults to compare.
  const names = before.members
    .filter(({ name, unstarted }) => !unstarted && after.member(name).membershipStatus !== 'removed')
    .map(({ name }) => name)
  expect(describeFaults(after, names), id).toEqual(describeFaults(before, names))
  return isInterrupted ? 'interrupted' : 'completed'
}

test('from random states, a demo completes or says why it cannot, and leaves only the reader’s faults', () => {
  const problems: string[] = []
  // Each demo is played to its end once, and interrupted once.
  const endings = fuzzSeeds(2 * DEMO_IDS.length).map((seed) => {
    try {
      return playDemoFrom(seed)
    } catch (error) {
      const { message, actual, expected } = error as Error & { actual?: object; expected?: object }
      const parts = (faults: object | undefined): unknown[] => Object.values(faults ?? {}).flat()
      const extra = parts(actual).filter((part, i) => part !== parts(expected)[i])
      problems.push(`seed ${seed}: ${message} ${extra.join(', ')}`)
      return 'failed'
    }
  })
  expect(problems).toEqual([])
  const share = (ending: string): number => endings.filter((one) => one === ending).length / endings.length
  expect(share('explained')).toBeLessThan(0.3)
  expect(share('interrupted')).toBeGreaterThan(0.3)
})
