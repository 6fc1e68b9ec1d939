import { median as medianOf, sum } from 'd3'
import { expect, test } from 'vitest'

import type { TraceEvent } from '../../src/model/events/trace.ts'
import type { Name } from '../../src/model/name.ts'
import type { RecordedInput } from '../../src/model/recording/recording.ts'
import { posAtEndOfInstant, type Pos } from '../../src/model/position.ts'
import { DEFAULT_RECORDING, PLAYGROUND_START_POS } from '../../src/model/recording/default-recordings.ts'
import { buildPlaybackPacing } from '../../src/playback/speed/pacing.ts'
import { ActionList } from '../../src/playback/action-list.ts'
import { RecordingPlayer } from '../../src/sim/cluster/player.ts'
import { planAddMember } from '../../src/worker/plan/membership.ts'
import { Rehearsal } from '../../src/worker/plan/rehearsal.ts'
import { SeekableRun } from '../../src/worker/run/seekable-run.ts'
import { coveringSeeds } from '../support/seeds.ts'
import { afterHold } from '../../src/model/playhead-time.ts'
import { sampleWrite } from '../../src/worker/plan/storage-actions.ts'
import { buildWorldFromSim } from '../../src/worker/frames/world.ts'
import { caseCount } from '../support/scale.ts'
import { CLOSE_UPS } from '../../src/model/view.ts'

/** Measures how long the reader waits after each action at the Auto speed, in seconds of playback (docs/pacing.md). */

const SECOND = 1_000_000

interface Scene {
  readonly cluster: Rehearsal
  readonly leader: Name
  readonly followers: readonly [Name, Name, Name, Name]
}

interface Row {
  readonly name: string
  /** The most that the median may be. */
  readonly aim: number
  readonly prepare?: (scene: Scene) => void
  /** Performs the action, on the scene's rehearsal or on one that it returns. */
  readonly act: (scene: Scene) => Rehearsal | boolean
  readonly isDone: (event: TraceEvent, scene: Scene) => boolean
}

const crash = ({ cluster }: Scene, ...members: readonly Name[]): boolean =>
  members.every((member) => cluster.act({ kind: 'crash', member }))

const READ = { verb: 'get', key: 'pet', serializable: false } as const

const ROWS: readonly Row[] = [
  {
    name: 'write: the reply',
    aim: 5,
    act: ({ cluster, leader }) => cluster.send(sampleWrite(cluster), leader)() !== undefined,
    isDone: ({ kind }) => kind === 'client-done',
  },
  {
    name: 'read from a follower: the reply',
    aim: 5.5,
    act: ({ cluster, followers }) => cluster.send(READ, followers[0])() !== undefined,
    isDone: ({ kind }) => kind === 'client-done',
  },
  {
    name: 'read its own copy: the reply',
    aim: 2.5,
    act: ({ cluster, followers }) =>
      cluster.send({ ...READ, serializable: true }, followers[0])() !== undefined,
    isDone: ({ kind }) => kind === 'client-done',
  },
  {
    name: 'crash the leader: a new leader',
    aim: 7,
    act: (scene) => crash(scene, scene.leader),
    isDone: (event) => event.kind === 'election' && event.result === 'won' && !event.pre,
  },
  {
    name: 'crash a majority: the leader steps down',
    aim: 4,
    act: (scene) => crash(scene, ...scene.followers.slice(1)),
    isDone: ({ kind }) => kind === 'quorum-lost',
  },
  {
    name: 'cut a leader’s link: the follower times out',
    aim: 4,
    act: ({ cluster, leader, followers }) => cluster.act({ kind: 'cut', from: leader, to: followers[0] }),
    isDone: ({ kind }) => kind === 'campaign',
  },
  {
    name: 'add a member: it has caught up',
    aim: 12,
    // By then, etcd counts every connection as healthy.
    prepare: ({ cluster }) => cluster.wait(2 * SECOND),
    act: ({ cluster }) => {
      const plan = planAddMember(cluster, { kind: 'add-member', learner: false, start: true })
      return plan.ok && plan.value
    },
    isDone: (event) => event.kind === 'progress' && event.peer === 'n6' && event.state === 'StateReplicate',
  },
  {
    name: 'restart a stale member, restoring the quorum: the next commit',
    aim: 14,
    prepare: (scene) => {
      const { cluster, leader, followers } = scene
      crash(scene, followers[0])
      cluster.call(sampleWrite(cluster), leader, SECOND)
      crash(scene, followers[1], followers[2])
      cluster.wait(2.5 * SECOND)
    },
    act: ({ cluster, followers }) => cluster.act({ kind: 'restart', member: followers[0] }),
    isDone: (event) => event.kind === 'committed' && event.leads,
  },
]

const scenes = coveringSeeds(20).map((seed) => {
  const player = RecordingPlayer.start({ ...DEFAULT_RECORDING, seed })
  // The click comes at any point of the heartbeat cycle.
  player.runTo(posAtEndOfInstant(PLAYGROUND_START_POS.at))
  const cluster = new Rehearsal(player.sim)
  cluster.wait((seed % 100) * 7000)
  return { seed, cluster }
})

function createScene(from: Rehearsal): Scene {
  const cluster = from.clone()
  const leader = cluster.sim.leader()?.name ?? ''
  const followers = cluster.voters.flatMap(({ name }) => (name === leader ? [] : name))
  return { cluster, leader, followers: followers as unknown as Scene['followers'] }
}

/** Returns a rehearsal's inputs as the user's actions. */
function listActions({ inputs }: Rehearsal): ActionList {
  const actions: { pos: Pos; tasks: RecordedInput[] }[] = []
  for (const one of inputs)
    if (one.input.kind === 'start') actions.at(-1)?.tasks.push(one)
    else actions.push({ pos: one.pos, tasks: [] })
  return new ActionList(actions)
}

function measure({ prepare, act, isDone }: Row, seed: number, from: Rehearsal): number {
  const scene = createScene(from)
  const { cluster } = scene
  prepare?.(scene)
  const [clickedAt, since] = [cluster.now, cluster.sim.trace.length]
  const result = act(scene)
  const acted = typeof result === 'boolean' ? cluster : result
  const matches = (event: TraceEvent): boolean => isDone(event, scene)
  const done = acted.sim.trace.since(since).find(matches) ?? acted.waitForEvent(matches, 10 * SECOND)
  if (done === null) throw new Error(`it does not happen with seed ${seed}`)
  const run = new SeekableRun(
    { ...DEFAULT_RECORDING, seed, inputs: [...DEFAULT_RECORDING.inputs, ...acted.inputs] },
    [],
  )
  run.moveTo(posAtEndOfInstant(done.at + SECOND))
  const pacing = buildPlaybackPacing(run.listActivities(), { actions: listActions(acted) })
  return (pacing.viewMs(done.at) - pacing.viewMs(clickedAt)) / 1000
}

test.each(ROWS)('$name, within $aim s', (row) => {
  const seconds = scenes.map(({ seed, cluster }) => measure(row, seed, cluster)).toSorted((a, b) => a - b)
  const [median = NaN, worst = NaN] = [seconds[seconds.length >> 1], seconds.at(-1)]
  console.log(`${row.name}: median ${median.toFixed(1)} s, worst ${worst.toFixed(1)} s`)
  expect(median).toBeLessThanOrEqual(row.aim)
})

const isolate = ({ cluster, leader, followers }: Scene, member: Name): boolean =>
  cluster.act({
    kind: 'partition',
    groups: [[member], [leader, ...followers].filter((name) => name !== member)],
  })

interface StuckRow {
  readonly name: string
  readonly to: 'leader' | 'follower'
  readonly fault: (scene: Scene, member: Name) => unknown
  /** Set if a read would succeed. Otherwise, every other seed sends a read. */
  readonly isWriteOnly?: true
  /** An action while the request waits. The time to the timeout is measured from its outcome. */
  readonly meanwhile?: (scene: Scene) => unknown
}

const STUCK_ROWS: readonly StuckRow[] = [
  { name: 'an isolated follower', to: 'follower', fault: isolate },
  { name: 'an isolated leader, during the election', to: 'leader', fault: isolate },
  {
    name: 'a leader whose majority is down',
    to: 'leader',
    fault: (scene) => crash(scene, ...scene.followers.slice(1)),
  },
  { name: 'a member that is down', to: 'leader', fault: crash },
  {
    name: 'a paused member',
    to: 'follower',
    fault: ({ cluster }, member) => cluster.act({ kind: 'pause', member }),
  },
  {
    name: 'a follower that cannot reach the leader',
    to: 'follower',
    fault: ({ cluster, leader }, from) => cluster.act({ kind: 'cut', from, to: leader }),
  },
  {
    name: 'a follower whose leader has just crashed',
    to: 'follower',
    isWriteOnly: true,
    fault: (scene) => crash(scene, scene.leader),
  },
  {
    name: 'a leader with a stalled disk',
    to: 'leader',
    isWriteOnly: true,
    fault: ({ cluster }, member) => cluster.act({ kind: 'slow-disk', member, micros: 6 * SECOND }),
  },
  {
    name: 'a leader that loses every message',
    to: 'leader',
    fault: ({ cluster }) => cluster.act({ kind: 'loss', permille: 1000 }),
  },
  {
    name: 'an isolated follower, and then a write to the leader',
    to: 'follower',
    fault: isolate,
    meanwhile: ({ cluster, leader }) => cluster.send(sampleWrite(cluster), leader),
  },
  {
    name: 'an isolated follower, and then the leader crashes',
    to: 'follower',
    fault: isolate,
    meanwhile: (scene) => crash(scene, scene.leader),
  },
]

test.each(STUCK_ROWS)(
  'a request to $name says why within 2 s and times out within 8, in every view',
  (row) => {
    // The limits apply to every run, so they need fewer runs than a median does.
    const samples = scenes.slice(0, caseCount(6)).flatMap(({ seed, cluster: from }) => {
      const scene = createScene(from)
      const { cluster, leader, followers } = scene
      const member = row.to === 'leader' ? leader : followers[0]
      row.fault(scene, member)
      cluster.wait(10_000)
      const what = row.isWriteOnly === true || seed % 2 === 0 ? sampleWrite(cluster) : READ
      const { request, sentAt, deadline } = cluster.send(what, member)()!
      if (row.meanwhile !== undefined) cluster.wait(20_000)
      row.meanwhile?.(scene)
      const run = new SeekableRun(
        { ...DEFAULT_RECORDING, seed, inputs: [...DEFAULT_RECORDING.inputs, ...cluster.inputs] },
        [],
      )
      const lookAt = (at: number) => {
        run.moveTo(posAtEndOfInstant(at))
        const world = buildWorldFromSim(run.sim, run.analysisAt(run.sim.pos))
        return world.clients[0]!.requests.find((one) => one.request === request)!
      }
      let explainedAt = sentAt
      while (explainedAt < deadline && lookAt(explainedAt).obstacle === undefined) explainedAt += 5000
      expect(lookAt(deadline + SECOND)).toMatchObject({
        doneAt: deadline,
        status: { obstacle: { member: expect.any(String) as string } },
      })
      return [null, ...CLOSE_UPS.map((focus) => ({ member: leader, kind: focus }))].map((opened) => {
        const pacing = buildPlaybackPacing(run.listActivities(), { opened, actions: listActions(cluster) })

        const between = (start: number, end: number): number =>
          (pacing.viewMs(end) - pacing.viewMs(start)) / 1000
        // A newer action comes first, until its last cue.
        const newer = pacing.cues.findLast(
          ({ milestone, from }) => from < deadline && milestone.cause !== null && milestone.cause.at > sentAt,
        )
        const freeAt = row.meanwhile === undefined ? sentAt : (newer?.to ?? cluster.now)
        // A new leader and a lost write are told meanwhile, which is no waiting.
        const told = pacing.cues.filter(
          ({ milestone, from }) =>
            from >= freeAt && from < deadline && ['won', 'write-lost'].includes(milestone.name),
        )
        const timeout = between(freeAt, deadline) - sum(told, ({ from, to }) => between(from, to))
        return { why: between(sentAt, explainedAt), timeout }
      })
    })
    const why = Math.max(...samples.map((one) => one.why))
    const timeouts = samples.map((one) => one.timeout)
    console.log(
      `${row.name}: why ${why.toFixed(1)} s, timeout median ${medianOf(timeouts)!.toFixed(1)} s, worst ${Math.max(...timeouts).toFixed(1)} s`,
    )
    expect(why).toBeLessThanOrEqual(2)
    expect(Math.max(...timeouts)).toBeLessThanOrEqual(8)
  },
)

test('a write has been shown within 6.5 s in a close-up, and within 13 s in the overview', () => {
  const writes = scenes.map(({ seed, cluster: from }) => {
    const cluster = from.clone()
    const [clickedAt, member] = [cluster.now, cluster.sim.leader()?.name ?? '']
    cluster.send(sampleWrite(cluster), member)
    const run = new SeekableRun(
      { ...DEFAULT_RECORDING, seed, inputs: [...DEFAULT_RECORDING.inputs, ...cluster.inputs] },
      [],
    )
    run.moveTo(posAtEndOfInstant(clickedAt + SECOND))
    return { run, member, clickedAt, actions: listActions(cluster) }
  })
  for (const focus of CLOSE_UPS) {
    const seconds = writes.map(({ run, member, clickedAt, actions }) => {
      const pacing = buildPlaybackPacing(run.listActivities(), { opened: { member, kind: focus }, actions })
      const last = pacing.cues.findLast(({ rank }) => rank === 'motion')!
      return (pacing.viewMs(afterHold(last.from)) - pacing.viewMs(clickedAt)) / 1000
    })
    console.log(
      `write in ${focus}: median ${medianOf(seconds)!.toFixed(1)} s, worst ${Math.max(...seconds).toFixed(1)} s`,
    )
    // The overview shows a write's way through two views, one after the other.
    expect(medianOf(seconds), focus).toBeLessThanOrEqual(focus === 'inside' ? 13 : 6.5)
  }
})

test('an idle leader’s heartbeats come about once a second, and take half a second to arrive', () => {
  const run = new SeekableRun(DEFAULT_RECORDING, [])
  run.moveTo(posAtEndOfInstant(8 * SECOND))
  const pacing = buildPlaybackPacing(run.listActivities())
  const flights = run.sim.trace
    .since(0)
    .flatMap((event) =>
      event.kind === 'sent' && event.type === 'MsgHeartbeat' && event.at > 6 * SECOND && event.at < 7 * SECOND
        ? pacing.viewMs(event.arrivesAt) - pacing.viewMs(event.at)
        : [],
    )
  const cycleMs = (pacing.viewMs(7 * SECOND) - pacing.viewMs(6 * SECOND)) / 10
  expect([Math.min(...flights), Math.max(...flights), cycleMs].map((ms) => Math.round(ms / 250) / 4)).toEqual(
    [0.5, 0.5, 1],
  )
})
