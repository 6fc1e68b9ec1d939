import { median as medianOf } from 'd3'
import { expect, test } from 'vitest'

import type { TraceEvent } from '../../src/model/events/trace.ts'
import type { Name } from '../../src/model/name.ts'
import { posAtEndOfInstant } from '../../src/model/position.ts'
import { DEFAULT_RECORDING, PLAYGROUND_START_POS } from '../../src/model/recording/default-recordings.ts'
import { buildPlaybackPacing } from '../../src/playback/speed/pacing.ts'
import { RecordingPlayer } from '../../src/sim/cluster/player.ts'
import { planAddMember } from '../../src/worker/plan/membership.ts'
import { Rehearsal } from '../../src/worker/plan/rehearsal.ts'
import { SeekableRun } from '../../src/worker/run/seekable-run.ts'
import { coveringSeeds } from '../support/seeds.ts'
import { CLOSE_UPS } from '../../src/model/frames/storage.ts'
import { afterHold } from '../../src/model/playhead-time.ts'
import { sampleWrite } from '../../src/worker/plan/storage-actions.ts'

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

const ROWS: readonly Row[] = [
  {
    name: 'write: the reply',
    aim: 5,
    act: ({ cluster, leader }) => cluster.send(sampleWrite(cluster), leader)() !== undefined,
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
  cluster.wait(seed * 7000)
  return { seed, cluster }
})

function measure({ prepare, act, isDone }: Row, seed: number, from: Rehearsal): number {
  const cluster = from.clone()
  const leader = cluster.sim.leader()?.name ?? ''
  const followers = cluster.voters.flatMap(({ name }) => (name === leader ? [] : name))
  const scene = { cluster, leader, followers: followers as unknown as Scene['followers'] }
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
  const pacing = buildPlaybackPacing(run.segmentsFor(null), true)
  return (pacing.viewMs(done.at) - pacing.viewMs(clickedAt)) / 1000
}

test.each(ROWS)('$name, within $aim s', (row) => {
  const seconds = scenes.map(({ seed, cluster }) => measure(row, seed, cluster)).toSorted((a, b) => a - b)
  const [median = NaN, worst = NaN] = [seconds[seconds.length >> 1], seconds.at(-1)]
  console.log(`${row.name}: median ${median.toFixed(1)} s, worst ${worst.toFixed(1)} s`)
  expect(median).toBeLessThanOrEqual(row.aim)
})

// The overview shows a write's way through two views, one after the other.
test.each(CLOSE_UPS.map((focus) => [focus, focus === 'inside' ? 13 : 6.5] as const))(
  'a write in the %s view has been shown within %d s',
  (focus, limit) => {
    const seconds = scenes.map(({ seed, cluster: from }) => {
      const cluster = from.clone()
      const [clickedAt, member] = [cluster.now, cluster.sim.leader()?.name ?? '']
      cluster.send(sampleWrite(cluster), member)
      const run = new SeekableRun(
        { ...DEFAULT_RECORDING, seed, inputs: [...DEFAULT_RECORDING.inputs, ...cluster.inputs] },
        [],
      )
      run.moveTo(posAtEndOfInstant(clickedAt + SECOND))
      const segments = run.segmentsFor({ member, focus })
      const last = segments.at(-1)!.keyEvents.findLast(({ inside }) => inside !== undefined)!
      const pacing = buildPlaybackPacing(segments, true)
      return (pacing.viewMs(afterHold(last.event.at)) - pacing.viewMs(clickedAt)) / 1000
    })
    console.log(
      `write in ${focus}: median ${medianOf(seconds)!.toFixed(1)} s, worst ${Math.max(...seconds).toFixed(1)} s`,
    )
    expect(medianOf(seconds)).toBeLessThanOrEqual(limit)
  },
)

test('an idle leader’s heartbeats come about once a second, and take half a second to arrive', () => {
  const run = new SeekableRun(DEFAULT_RECORDING, [])
  run.moveTo(posAtEndOfInstant(8 * SECOND))
  const pacing = buildPlaybackPacing(run.segmentsFor(null), true)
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
