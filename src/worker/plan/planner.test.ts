import { describe, expect, it } from 'vitest'

import { fuzzSeeds } from '../../../tests/support/seeds.ts'
import { defined } from '../../base/assert.ts'
import { quorumSize } from '../../base/quorum.ts'
import { Rng } from '../../base/rng.ts'
import { hasWal } from '../../etcd/server/start/recover.ts'
import type { TraceEvent } from '../../model/events/trace.ts'
import type { Input } from '../../model/input/input.ts'
import { posAtEndOfInstant } from '../../model/position.ts'
import {
  SHOW_ME_TOPICS,
  type PlanGoal,
  type PlanObstacle,
  type PlanTopic,
  type ShowMeTopic,
} from '../../model/protocol/view/plan.ts'
import {
  defaultAppClusterConfig,
  defaultClusterConfig,
  type ClusterConfig,
} from '../../model/recording/config.ts'
import { DEFAULT_RECORDING, PLAYGROUND_START_POS } from '../../model/recording/default-recordings.ts'
import { RecordingPlayer } from '../../sim/cluster/player.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import { randomRecording } from '../../sim/fuzz/random-run.ts'
import { findFollowUps } from '../branching.ts'
import { planFollowUps, planGoal } from './planner.ts'
import type { Plan } from './rehearsal.ts'
import { fromBinaryString } from '../../base/binary-string.ts'

const SECOND = 1_000_000
const ADD: PlanGoal = { kind: 'add-member', learner: false, start: true }

const IS_TARGET: Readonly<Record<ShowMeTopic, (event: TraceEvent) => boolean>> = {
  heartbeats: (event) => event.kind === 'received' && event.type === 'MsgHeartbeat',
  election: (event) => event.kind === 'election' && event.result === 'won' && !event.pre,
  'rejected-vote': (event) => event.kind === 'vote' && !event.granted && event.reason === 'stale-log',
  commit: (event) => event.kind === 'committed' && event.leads,
  revisions: (event) => event.kind === 'client-done' && event.what.verb === 'get' && event.value === 'delhi',
  rotation: (event) => event.kind === 'wal-cut',
  snapshot: (event) => event.kind === 'snapshot-saved',
}

/** Returns whether a plan's event is among `events`, in the member that the plan opens if it has one. */
function hasTarget(topic: ShowMeTopic, { inside }: Plan, events: readonly TraceEvent[]): boolean {
  return events.some(
    (event) =>
      IS_TARGET[topic](event) && (inside === undefined || !('member' in event) || event.member === inside),
  )
}

/** Returns the default run where the playground opens it or, with `config`, another cluster at that time. */
function open(config?: ClusterConfig, inputs: readonly Input[] = []): RecordingPlayer {
  const base = config === undefined ? DEFAULT_RECORDING : { ...DEFAULT_RECORDING, config, inputs: [] }
  const pos = PLAYGROUND_START_POS
  const player = RecordingPlayer.start({
    ...base,
    inputs: [...base.inputs, ...inputs.map((input, seq) => ({ pos: { ...pos, seq }, input }))],
  })
  player.runTo(posAtEndOfInstant(pos.at))
  return player
}

/** Replays a plan as part of the recording, up to its target. Returns the new player and the events on the way. */
function replay(from: RecordingPlayer, { inputs, target }: Plan) {
  const { recording, inputsDone, sim } = from
  const player = from.fork(
    { ...recording, inputs: [...recording.inputs.slice(0, inputsDone), ...inputs] },
    sim.pos,
  )
  player.runTo(target)
  const events = player.sim.trace.since(sim.trace.length)
  return { player, events, last: events.filter(({ at, seq }) => at === target.at && seq === target.seq) }
}

/** Plans a goal that must be possible, replays it, and plays on for `after` µs. */
function perform(from: RecordingPlayer, goal: PlanGoal, after = SECOND / 2) {
  const result = planGoal(from.sim.clone(), goal)
  if (!result.ok) throw new Error(result.error.why)
  const played = replay(from, result.value)
  played.player.runTo(posAtEndOfInstant(result.value.target.at + after))
  return { ...played, ...result.value, later: played.player.sim.trace.since(from.sim.trace.length) }
}

function countRunning({ sim }: RecordingPlayer): number {
  return sim.members.filter(({ status }) => status === 'running').length
}

describe('adding and removing members', () => {
  const sendsSnapshot = (event: TraceEvent): boolean => event.kind === 'sent' && event.type === 'MsgSnap'

  it('the default cluster accepts a member at once, which catches up by entries, and later by a snapshot', () => {
    const early = perform(open(), ADD)
    expect(early.phases).toEqual([])
    expect(early.inputs.map(({ input }) => input.kind)).toEqual(['client', 'start'])
    expect(early.player.sim.member('n6').server?.kv.count()).toBeGreaterThan(2)
    expect(early.later.some(sendsSnapshot)).toBe(false)
    const player = open()
    player.runTo(posAtEndOfInstant(12 * SECOND))
    expect(perform(player, ADD).later.some(sendsSnapshot)).toBe(true)
  })

  it.each(['3.4', '3.7'] as const)(
    'on etcd %s, members are added one after another up to the limit',
    (release) => {
      let player = open(defaultClusterConfig(1, release))
      const waits = []
      for (let n = 2; n <= 9; n++) {
        const added = perform(player, ADD)
        player = added.player
        waits.push(...added.phases)
        expect(countRunning(player)).toBe(n)
      }
      expect(waits).toContainEqual(expect.objectContaining({ kind: 'wait', reason: 'connections' }))
      expect(planGoal(player.sim, ADD)).toEqual({ ok: false, error: { why: 'member-limit' } })
    },
  )

  it('a refused member is not started, and a crashed leader is replaced in two actions', () => {
    const config = defaultClusterConfig(3)
    const leader = defined(open(config).sim.leader(), 'there is a leader').name
    const crashed = open(config, [{ kind: 'crash', member: leader }])
    const refused = perform(crashed, ADD)
    expect(refused.inputs).toHaveLength(1)
    expect(refused.later).toContainEqual(
      expect.objectContaining({ kind: 'member-change-rejected', missing: [leader] }),
    )
    const removed = perform(crashed, { kind: 'remove-member', member: leader }, 0)
    const { player } = perform(removed.player, ADD)
    expect(player.sim.member(leader).membershipStatus).toBe('removed')
    expect(countRunning(player)).toBe(3)
  })

  it('one action replaces a dead member, which is removed first', () => {
    const crashed = open(undefined, [{ kind: 'crash', member: 'n1' }])
    const { inputs, player } = perform(crashed, { kind: 'remove-member', member: 'n1', replace: true })
    expect(inputs.map(({ input }) => (input.kind === 'client' ? input.request.verb : input.kind))).toEqual([
      'member-remove',
      'member-add',
      'start',
    ])
    expect(player.sim.member('n1').membershipStatus).toBe('removed')
    expect(countRunning(player)).toBe(5)
  })

  it('a rejection in a young cluster names only the member that is down', () => {
    const player = RecordingPlayer.start({
      ...DEFAULT_RECORDING,
      config: defaultClusterConfig(3),
      inputs: [],
    })
    player.runTo(posAtEndOfInstant(3 * SECOND))
    const leader = defined(player.sim.leader(), 'there is a leader').name
    const member = leader === 'n1' ? 'n2' : 'n1'
    const crash = { pos: player.sim.pos, input: { kind: 'crash', member } } as const
    const crashed = player.fork({ ...player.recording, inputs: [crash] }, player.sim.pos)
    crashed.runTo(posAtEndOfInstant(3.1 * SECOND))
    expect(perform(crashed, ADD).later).toContainEqual(
      expect.objectContaining({ kind: 'member-change-rejected', missing: [member] }),
    )
  })

  it('a change requested at a rejection skips the rest of its hold', () => {
    const config = defaultClusterConfig(3)
    const member = open(config).sim.leader()?.name === 'n1' ? 'n2' : 'n1'
    const crashed = open(config, [{ kind: 'crash', member }])
    const refused = perform(crashed, ADD)
    const rejection = defined(
      refused.later.find(({ kind }) => kind === 'member-change-rejected'),
      'the change is refused',
    )
    const { player } = replay(crashed, { ...refused, target: posAtEndOfInstant(rejection.at) })
    const [first] = perform(player, { kind: 'remove-member', member }).phases
    expect(first?.kind).toBe('idle')
    expect(first?.until).toBeGreaterThan(rejection.at)
  })
})

describe('Show me', () => {
  it.each(SHOW_ME_TOPICS)('%s works repeatedly, and leaves at most one member down', (topic) => {
    for (let player of [open(), open(defaultAppClusterConfig(2)), open(defaultAppClusterConfig(3, '3.4'))])
      for (let press = 0; press < 4; press++) {
        const shown = perform(player, { kind: 'show', topic }, 2 * SECOND)
        player = shown.player
        expect(hasTarget(topic, shown, shown.last)).toBe(true)
        expect(countRunning(player)).toBeGreaterThanOrEqual(player.sim.members.length - 1)
      }
  })

  it('a follower misses heartbeats without starting an election, and gets its link back', () => {
    const { inputs, later } = perform(open(), { kind: 'show', topic: 'heartbeats' }, 5 * SECOND)
    expect(inputs.map(({ input }) => input.kind)).toEqual(['cut', 'restore-link'])
    expect(later.filter(({ kind }) => kind === 'dropped').length).toBeGreaterThan(4)
    expect(later.filter(({ kind }) => kind === 'campaign')).toEqual([])
  })

  it.each([
    ['heartbeats', 'restore-link'],
    ['purge', 'traffic'],
  ] as const)('if the user interrupts “%s”, its last input, %s, still follows', (topic, kind) => {
    const from = open()
    const plan = perform(from, { kind: 'show', topic }, 0)
    const [begun, last] = plan.inputs.slice(-2)
    const acts = [{ pos: from.sim.pos, inputs: from.inputsDone, typed: 0 }]
    const owedAt = ({ sim }: RecordingPlayer) =>
      planFollowUps(sim.clone(), findFollowUps(plan.player.recording, acts, sim.pos)).map(
        ({ input }) => input,
      )
    expect(last?.input.kind).toBe(kind)
    expect(owedAt(replay(from, { ...plan, target: posAtEndOfInstant(begun!.pos.at) }).player)).toEqual([
      last?.input,
    ])
    expect(findFollowUps(plan.player.recording, acts, from.sim.pos)).toEqual([])
  })

  it('explains a single member, a disabled vote check and a wiped majority', () => {
    const explain = (player: RecordingPlayer) =>
      planGoal(player.sim, { kind: 'show', topic: 'rejected-vote' })
    expect(explain(open(defaultClusterConfig(1)))).toMatchObject({ error: { why: 'one-voter' } })
    const unchecked = open({ ...defaultClusterConfig(3), rulesOff: ['stale-log-vote-check'] })
    expect(explain(unchecked)).toMatchObject({ error: { why: 'vote-check-off' } })
    const members = ['n1', 'n2', 'n3']
    const wipes = members.flatMap((member): Input[] => [
      { kind: 'crash', member },
      { kind: 'wipe', member },
    ])
    expect(explain(open(undefined, wipes))).toMatchObject({ error: { why: 'majority-lost', members } })
  })

  it('stays inside the opened member if it can show the event, and otherwise opens the leader', () => {
    const opened = (inputs: readonly Input[]) =>
      perform(open(undefined, inputs), { kind: 'show', topic: 'rotation', inside: 'n1' }).inside
    expect(opened([])).toBe('n1')
    expect(opened([{ kind: 'crash', member: 'n1' }])).toBe('n3')
    expect(opened([{ kind: 'partition', groups: [['n1'], ['n2', 'n3', 'n4', 'n5']] }])).toBe('n3')
  })

  it('a torn write hits the opened member even if it is cut off', () => {
    const cutOff = open(undefined, [{ kind: 'partition', groups: [['n1'], ['n2', 'n3', 'n4', 'n5']] }])
    const { inputs } = perform(cutOff, { kind: 'show', topic: 'torn-write', inside: 'n1' })
    expect(inputs.map(({ input }) => input)).toContainEqual({ kind: 'torn-write', member: 'n1' })
  })

  it('a snapshot is followed by a purge that deletes a segment, and the traffic resumes', () => {
    const { later, player } = perform(open(), { kind: 'show', topic: 'snapshot', inside: 'n1' }, 30 * SECOND)
    const purged = later.flatMap((event) =>
      event.kind === 'purged' && event.member === 'n1' ? event.path : [],
    )
    expect(purged).toContain('member/wal/0000000000000000-0000000000000000.wal')
    expect(player.sim.cluster.workload.traffic).toBe(true)
  })

  it('a later purge needs no writes if a released segment is already waiting', () => {
    const player = open()
    player.runTo({ at: 55 * SECOND, seq: 0 })
    const { inputs } = perform(player, { kind: 'show', topic: 'purge', inside: 'n1' })
    expect(inputs.map(({ input }) => input.kind)).toEqual(['traffic', 'traffic'])
  })

  it('explains limits that would take too many writes', () => {
    const explain = (topic: PlanTopic, config = defaultClusterConfig(3)) =>
      planGoal(open(config).sim, { kind: 'show', topic })
    expect(explain('rotation')).toMatchObject({ error: { why: 'walSegmentBytes', limit: 64_000_000 } })
    expect(explain('snapshot')).toMatchObject({ error: { why: 'snapshotCount' } })
    for (const maxWals of [0, 50])
      expect(explain('purge', { ...DEFAULT_RECORDING.config, maxWals })).toMatchObject({
        error: { why: 'maxWals' },
      })
  })

  it.each(['n1', 'n3'])('the actions inside %s have their effect there', (inside) => {
    const act = (topic: PlanTopic) => perform(open(), { kind: 'show', topic, inside }, 0)
    const has = (events: readonly TraceEvent[], kind: string) =>
      events.some((event) => event.kind === kind && 'member' in event && event.member === inside)
    const ten = act('write-ten')
    expect(ten.inputs).toHaveLength(10)
    expect(has(ten.events, 'wal-cut')).toBe(true)
    expect(has(act('purge').last, 'purged')).toBe(true)
    const transfer = act('snapshot-transfer')
    expect(transfer.last).toContainEqual(expect.objectContaining({ kind: 'snapshot-restored', member: 'n1' }))
    expect(has(act('torn-write').last, 'crashed')).toBe(true)
    const leased = act('lease')
    expect(leased.events.some(({ kind }) => kind === 'lease-expired')).toBe(true)
    expect(leased.player.sim.member(inside).server?.kv.range(fromBinaryString('lock')).count).toBe(0)
  })

  /** Checks an explanation against the state, independently of the planner. */
  function isTrue(obstacle: PlanObstacle, sim: Simulation): boolean {
    const voters = sim.members.filter(({ membershipStatus }) => membershipStatus === 'voter')
    if (obstacle.why === 'one-voter') return voters.length === 1
    if (obstacle.why === 'vote-check-off') return sim.config.rulesOff.includes('stale-log-vote-check')
    if (obstacle.why === 'walSegmentBytes') return sim.config.walSegmentBytes > 8000
    if (obstacle.why === 'snapshotCount') return sim.config.snapshotCount > 100
    if (obstacle.why !== 'majority-lost') return false
    const isDamaged = (name: string): boolean =>
      sim.tampered || sim.member(name).diskTampered || !hasWal(sim.member(name).disk)
    return (
      obstacle.members.every(isDamaged) && voters.length - obstacle.members.length < quorumSize(voters.length)
    )
  }

  /** Returns the newest revision that a client has been told about. */
  function acknowledgedRevision({ trace }: Simulation): number {
    const writes = trace.since(0).filter((event) => event.kind === 'client-done' && event.what.verb === 'put')
    return Math.max(0, ...writes.map((event) => (event.kind === 'client-done' ? event.revision : 0)))
  }

  it('reaches each event from random states, or gives a true reason, and loses no acknowledged write', () => {
    const problems: string[] = []
    let [plans, unexpected] = [0, 0]
    for (const seed of fuzzSeeds(100, { quick: 4 })) {
      const rng = Rng.fromSeed(seed)
      const rulesOff = rng.chance(1, 8)
        ? [rng.pick(['stale-log-vote-check', 'pre-vote', 'no-op'] as const)]
        : []
      const from = RecordingPlayer.start(randomRecording(seed, 12 * SECOND, rulesOff))
      for (const second of [0, 4, 8]) {
        from.runTo(posAtEndOfInstant(second * SECOND + rng.below(4 * SECOND)))
        const { sim } = from
        const acknowledged = acknowledgedRevision(sim)
        const inside = sim.members[(seed + second) % (sim.members.length + 1)]?.name ?? null
        for (const topic of SHOW_ME_TOPICS) {
          const report = (problem: string): number =>
            problems.push(`seed ${seed}, ${sim.pos.at} µs, ${topic}: ${problem}`)
          const result = planGoal(sim.clone(), { kind: 'show', topic, inside })
          plans++
          if (!result.ok) {
            if (!isTrue(result.error, sim)) report(JSON.stringify(result.error))
            if (result.error.why === 'majority-lost') unexpected++
            continue
          }
          const { player, last } = replay(from, result.value)
          if (!hasTarget(topic, result.value, last)) report('the event does not occur')
          const isSafe = !player.sim.tampered && !rulesOff.includes('stale-log-vote-check')
          if (isSafe && !keepsRevision(player, acknowledged)) report('an acknowledged write is lost')
        }
      }
    }
    expect(problems).toEqual([])
    expect(unexpected / plans).toBeLessThan(0.03)
  }, 300_000)

  /** Plays on until some member has applied the revision, for at most 20 s. */
  function keepsRevision(player: RecordingPlayer, revision: number): boolean {
    for (let i = 0; i < 200; i++) {
      if (player.sim.members.some(({ server }) => (server?.kv.rev ?? 0) >= revision)) return true
      player.runTo(posAtEndOfInstant(player.sim.pos.at + SECOND / 10))
    }
    return false
  }
})
