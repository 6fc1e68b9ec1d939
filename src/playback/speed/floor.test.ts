import { expect, test } from 'vitest'

import type { TraceEvent } from '../../model/events/trace.ts'
import type { KeyEvent, PacingSegment, SlowMotionEpisode } from '../../model/frames/episode.ts'
import type { Pos } from '../../model/position.ts'
import { ActionList, type PacedAction } from './action-list.ts'
import { buildPlaybackPacing } from './pacing.ts'

const MS = 1000
const pos = (ms: number): Pos => ({ at: ms * MS, seq: 0 })

/** Returns an episode from `start` to `end`, which follows from the input at `owner`. All times are in simulated ms. */
function episode(
  kind: SlowMotionEpisode['kind'],
  start: number,
  end: number,
  owner?: number,
): SlowMotionEpisode {
  const span = { start: start * MS, end: end * MS, ...(owner !== undefined && { owner: pos(owner) }) }
  return { kind, id: start, root: start, member: null, first: false, isForeground: kind === 'write', ...span }
}

function decision(kind: TraceEvent['kind'], at: number, owner: number): KeyEvent {
  return { event: { kind, at: at * MS } as TraceEvent, holdMs: 2500, readMs: 0, owner: pos(owner) }
}

/** Returns the segment of a write, with a leader throughout. */
function write(start: number, end: number, more: Partial<PacingSegment> = {}): PacingSegment {
  const wait = { id: start, request: start, owner: pos(start), end: end * MS, deadline: (start + 5000) * MS }
  return {
    from: pos(start),
    to: null,
    keyEvents: [],
    leaderIntervals: [{ from: 0, to: null }],
    waits: [wait],
    ...more,
    episodes: [episode('write', start, Math.min(end, start + 300), start), ...(more.episodes ?? [])],
  }
}

function pace(segments: readonly PacingSegment[], actions: readonly PacedAction[]) {
  const pacing = buildPlaybackPacing(segments, true, new ActionList(actions))
  const seconds = (from: number, to: number): number =>
    (pacing.viewMs(to * MS) - pacing.viewMs(from * MS)) / 1000
  return { ...pacing, seconds }
}

const TWO_ACTIONS = [{ pos: pos(900) }, { pos: pos(1000) }]

test('an older action gets no time while a request is open, and gets it back after the reply', () => {
  const { seconds } = pace(
    [
      write(1000, 1070, {
        episodes: [episode('snapshot', 1010, 1012, 900), episode('snapshot', 1200, 1202, 900)],
        keyEvents: [decision('truncated', 1020, 900), decision('truncated', 1300, 900)],
      }),
    ],
    TWO_ACTIONS,
  )
  expect(seconds(1000, 1070)).toBeCloseTo(3.8, 1)
  expect(seconds(1200, 1202)).toBeCloseTo(2.2, 1)
  expect(seconds(1300, 1301)).toBeGreaterThan(2.5)
})

test('after a fault, an older action keeps a caption only for the fate of its request', () => {
  const keyEvents = [decision('truncated', 1200, 900), decision('write-lost', 1300, 900)]
  const fault = { ...write(1000, 1070), episodes: [], waits: [], keyEvents }
  expect(pace([fault], TWO_ACTIONS).segments[0]?.keyEvents.map(({ event }) => event.kind)).toEqual([
    'write-lost',
  ])
})

test('a violation holds even while another action has the floor', () => {
  const { seconds } = pace(
    [write(1000, 1070, { keyEvents: [decision('violation', 1020, 900)] })],
    TWO_ACTIONS,
  )
  expect(seconds(1000, 1070)).toBeCloseTo(3.8 + 2.5, 1)
})

test('an election counts as the request’s own only while there is no leader', () => {
  const episodes = [episode('election', 1010, 1030)]
  const leaderless = write(1000, 1070, { episodes, leaderIntervals: [{ from: 1030 * MS, to: null }] })
  expect(pace([leaderless], TWO_ACTIONS).seconds(1010, 1030)).toBeCloseTo(5, 1)
  expect(pace([write(1000, 1070, { episodes })], TWO_ACTIONS).seconds(1000, 1070)).toBeCloseTo(3.8, 1)
})

test('a late input of an older action opens no segment, and the wait for it is skipped', () => {
  const late = { ...write(6000, 6070), waits: [] }
  const pacing = pace(
    [write(1000, 1070, { to: pos(6000) }), late],
    [{ pos: pos(900), tasks: [{ pos: pos(6000) }] }, { pos: pos(1000) }],
  )
  expect(pacing.segments).toHaveLength(1)
  expect(pacing.speedAt(3000 * MS)).toEqual({ speed: 2, reason: 'waiting' })
})

test('the wait for a recorded input is skipped, and what happens during it keeps its time', () => {
  const segment = write(1000, 1070, { keyEvents: [{ ...decision('committed', 1050, 1000), holdMs: 800 }] })
  const pacing = buildPlaybackPacing([segment], true, new ActionList([], [1000 * MS, 6000 * MS]))
  expect(pacing.viewMs(1070 * MS) - pacing.viewMs(1000 * MS)).toBeCloseTo(3800 + 800, -1)
  expect(pacing.speedAt(3000 * MS).reason).toBe('waiting')
})

test('practice shortens the user’s writes, but not those of a story', () => {
  const starts = [1000, 2000, 3000, 4000, 5000]
  const segments = starts.map((start) => write(start, start + 70, { to: pos(start + 1000) }))
  const timeWrites = (actions: readonly PacedAction[]): readonly string[] =>
    starts.map((start) =>
      pace(segments, actions)
        .seconds(start, start + 70)
        .toFixed(1),
    )
  expect(timeWrites(starts.map((start) => ({ pos: pos(start) })))).toEqual([
    '3.8',
    '3.2',
    '2.7',
    '2.3',
    '2.3',
  ])
  expect(timeWrites([])).toEqual(['3.8', '3.8', '3.8', '3.8', '3.8'])
})
