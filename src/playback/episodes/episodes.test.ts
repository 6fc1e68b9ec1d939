import { expect, test } from 'vitest'

import { RecordingPlayer } from '../../sim/cluster/player.ts'
import { defaultClusterConfig, type ClusterConfig } from '../../model/recording/config.ts'
import type { SlowMotionEpisode, SlowMotionEpisodeKind } from '../../model/frames/episode.ts'
import { SlowMotionEpisodeBuilder } from './episodes.ts'
import type { Input } from '../../model/input/input.ts'
import { buildPlaybackPacing } from '../speed/pacing.ts'
import { posAtEndOfInstant, START_POS, type SimMicros } from '../../model/position.ts'
import { RECORDING_VERSION, type Recording } from '../../model/recording/recording.ts'

const SECOND = 1_000_000

function recordingOf(
  inputs: readonly (readonly [SimMicros, Input])[],
  more: Partial<ClusterConfig> = {},
): Recording {
  const config = { ...defaultClusterConfig(3), ...more }
  return {
    version: RECORDING_VERSION,
    seed: 2,
    config,
    inputs: inputs.map(([at, input]) => ({ pos: posAtEndOfInstant(at), input })),
  }
}

function watch(
  recording: Recording,
  until: SimMicros,
): { builder: SlowMotionEpisodeBuilder; kinds: (kind: SlowMotionEpisodeKind) => SlowMotionEpisode[] } {
  const builder = new SlowMotionEpisodeBuilder(recording.config)
  let seen = 0
  RecordingPlayer.start(recording).runTo(posAtEndOfInstant(until), (sim) => {
    for (const event of sim.trace.since(seen)) builder.observe(event)
    seen = sim.trace.length
  })
  return { builder, kinds: (kind) => builder.episodes().filter((episode) => episode.kind === kind) }
}

const leaderOf = (recording: Recording, at: SimMicros): string => {
  const player = RecordingPlayer.start(recording)
  player.runTo(posAtEndOfInstant(at))
  return player.sim.leader()?.name ?? ''
}

test('the first election lasts from its first vote request to the winner’s first commit', () => {
  const { builder, kinds } = watch(recordingOf([]), 4 * SECOND)
  const [election, ...others] = kinds('election')
  expect(others).toEqual([])
  expect(election).toMatchObject({ first: true })
  const length = (election?.end ?? 0) - (election?.start ?? 0)
  expect(length).toBeGreaterThan(50_000)
  expect(length).toBeLessThan(200_000)
  expect(builder.leaderIntervals()).toEqual([{ from: expect.any(Number) as number, to: null }])
  expect(builder.leaderIntervals()[0]?.from).toBeGreaterThan(election?.start ?? 0)
  expect(builder.leaderIntervals()[0]?.from).toBeLessThan(election?.end ?? 0)
})

test('the first election takes 4 to 8 seconds of playback', () => {
  for (const seed of [1, 2, 3, 4, 5]) {
    const recording = { ...recordingOf([]), seed, config: defaultClusterConfig(5) }
    const { builder, kinds } = watch(recording, 6 * SECOND)
    const segment = {
      from: START_POS,
      to: null,
      episodes: builder.episodes(),
      keyEvents: builder.keyEvents(),
      leaderIntervals: builder.leaderIntervals(),
    }
    const pacing = buildPlaybackPacing([segment])
    const [election] = kinds('election')
    const took = pacing.viewMs(election?.end ?? 0) - pacing.viewMs(election?.start ?? 0)
    expect(took).toBeGreaterThan(4000)
    expect(took).toBeLessThan(8000)
  }
})

test('a leader crash yields a fault and an election, and the restart yields a replay', () => {
  const leader = leaderOf(recordingOf([]), 4 * SECOND)
  const crash = [4 * SECOND, { kind: 'crash', member: leader }] as const
  const restart = [8 * SECOND, { kind: 'restart', member: leader }] as const
  const { builder, kinds } = watch(recordingOf([crash, restart]), 12 * SECOND)
  expect(kinds('fault')).toMatchObject([{ start: 4 * SECOND, end: 4 * SECOND + 5000, member: leader }])
  expect(kinds('election').length).toBeGreaterThan(1)
  expect(kinds('election').at(-1)).toMatchObject({ first: false })
  expect(kinds('replay')).toMatchObject([{ start: 8 * SECOND, member: leader }])
  expect(kinds('replay')[0]?.end).not.toBeNull()
  expect(builder.leaderIntervals()).toMatchObject([{ to: 4 * SECOND }, { to: null }])
})

test('a write lasts from request to reply, or 300 ms if there is no reply', () => {
  const request = { verb: 'put', key: 'k', value: 'v' } as const
  const put = { kind: 'client', client: 'c1', request, to: ['n1'] } as const
  const { kinds } = watch(
    recordingOf([
      [4 * SECOND, put],
      [6 * SECOND, { kind: 'partition', groups: [['n1'], ['n2'], ['n3']] }],
      [9 * SECOND, put],
    ]),
    12 * SECOND,
  )
  const [answered, unanswered] = kinds('write')
  expect(answered).toMatchObject({ start: 4 * SECOND, isForeground: true })
  expect((answered?.end ?? 0) - 4 * SECOND).toBeLessThan(200_000)
  expect(unanswered).toMatchObject({ start: 9 * SECOND, end: 9 * SECOND + 300_000 })
})

test('an isolated leader’s interval ends with the partition, and its step-down is an episode', () => {
  const leader = leaderOf(recordingOf([]), 4 * SECOND)
  const rest = ['n1', 'n2', 'n3'].filter((name) => name !== leader)
  const cut = { kind: 'partition', groups: [[leader], rest] } as const
  const { builder, kinds } = watch(recordingOf([[4 * SECOND, cut]]), 8 * SECOND)
  expect(kinds('step-down')).toMatchObject([{ member: leader }])
  const [first] = builder.leaderIntervals()
  expect(first?.to).toBe(4 * SECOND)
})

test('rejections of a stale candidate do not nest in its election', () => {
  const leader = leaderOf(recordingOf([]), 4 * SECOND)
  const stale = ['n1', 'n2', 'n3'].find((name) => name !== leader) ?? ''
  const others = ['n1', 'n2', 'n3'].filter((name) => name !== stale)
  const request = { verb: 'put', key: 'k', value: 'v' } as const
  const { kinds } = watch(
    recordingOf([
      [4 * SECOND, { kind: 'partition', groups: [[stale], others] }],
      [5 * SECOND, { kind: 'client', client: 'c1', request, to: [leader] }],
      [8 * SECOND, { kind: 'heal' }],
      [8 * SECOND + 1, { kind: 'crash', member: leader }],
    ]),
    14 * SECOND,
  )
  const rejections = kinds('rejection')
  expect(rejections.length).toBeGreaterThan(0)
  const roots = new Set(kinds('election').map(({ root }) => root))
  expect(rejections.some(({ id, root }) => root === id && !roots.has(root))).toBe(true)
})

test('a cloned builder continues independently of the original', () => {
  const recording = recordingOf([[4 * SECOND, { kind: 'crash', member: 'n1' }]])
  const player = RecordingPlayer.start(recording)
  player.runTo(posAtEndOfInstant(10 * SECOND))
  const events = player.sim.trace.since(0)
  const whole = new SlowMotionEpisodeBuilder(recording.config)
  for (const event of events) whole.observe(event)
  const half = new SlowMotionEpisodeBuilder(recording.config)
  for (const event of events.slice(0, events.length / 3)) half.observe(event)
  const before = [half.episodes(), half.leaderIntervals()]
  const copy = half.clone()
  for (const event of events.slice(events.length / 3)) copy.observe(event)
  expect([copy.episodes(), copy.leaderIntervals()]).toEqual([whole.episodes(), whole.leaderIntervals()])
  expect([half.episodes(), half.leaderIntervals()]).toEqual(before)
})

test('without a no-op, an election ends at the win', () => {
  const [election] = watch(recordingOf([], { paper: true, preVote: false }), 4 * SECOND).kinds('election')
  expect((election?.end ?? Infinity) - (election?.start ?? 0)).toBeLessThan(SECOND / 10)
})
