import { expect, test } from 'vitest'

import type { TraceEvent, TraceEventData } from '../../model/events/trace.ts'
import { START_POS } from '../../model/position.ts'
import type { SlowMotionEpisode } from '../../model/frames/episode.ts'
import { KeyEventTracker } from '../episodes/key-events.ts'
import { buildPlaybackPacing, type PlaybackPacing } from './pacing.ts'

const SECOND = 1_000_000

/** Paces events at the given times, while a leader idles at a tenth of real time. */
function pace(
  events: readonly (readonly [number, TraceEventData])[],
  episodes: readonly SlowMotionEpisode[] = [],
): PlaybackPacing {
  const tracker = new KeyEventTracker()
  for (const [id, [at, data]] of events.entries())
    tracker.observe({ id, at, seq: 1, cause: -1, ...data } satisfies TraceEvent)
  const segment = {
    from: START_POS,
    to: null,
    episodes,
    keyEvents: tracker.keyEvents(),
    leaderIntervals: [{ from: 0, to: null }],
  }
  return buildPlaybackPacing([segment], true)
}

const holdMs = (pacing: PlaybackPacing, at: number): number =>
  Math.round(pacing.viewMs(at + 1) - pacing.viewMs(at))
const heal: TraceEventData = { kind: 'input', input: { kind: 'heal' } }
const rejection = (last: number): TraceEventData => ({
  kind: 'append-rejected',
  member: 'n2',
  leader: 'n1',
  prev: { index: 9, term: 2 },
  ownTerm: 0,
  hint: { index: last, term: 1 },
})

test('a decision is held in full once, then briefly, then not at all until the next user action', () => {
  const events = [1, 2, 3, 4, 5, 6].map((n) => [n * SECOND, n === 5 ? heal : rejection(5)] as const)
  const pacing = pace(events)
  expect(events.map(([at]) => holdMs(pacing, at))).toEqual([2500, 700, 700, 0, 0, 2500])
})

test('the rejection that starts a new member’s catch-up is brief', () => {
  expect(holdMs(pace([[SECOND, rejection(0)]]), SECOND)).toBe(700)
})

test('a hold tops up the time until the next key event to the reading time', () => {
  const pacing = pace([
    [SECOND, heal],
    [SECOND + 50_000, rejection(5)],
  ])
  expect(pacing.viewMs(SECOND + 50_000) - pacing.viewMs(SECOND)).toBeCloseTo(1800, 0)
})

test('the phase is linear in playback time and invertible', () => {
  const pacing = pace([[SECOND, rejection(5)]])
  const ms = pacing.viewMs(SECOND + 0.5)
  expect(ms - pacing.viewMs(SECOND)).toBeCloseTo(1250)
  expect(pacing.atViewMs(ms)).toBeCloseTo(SECOND + 0.5, 6)
  expect([-1, 0.5, 1].map((by) => pacing.speedAt(SECOND + by).reason)).toEqual(['idle', 'event-hold', 'idle'])
})

test('even the first background write takes only 1.2 s', () => {
  const [start, end] = [SECOND, SECOND + 60_000]
  const pacing = pace(
    [],
    [{ kind: 'write', start, end, id: 1, root: 1, member: 'n1', first: false, isForeground: false }],
  )
  expect(pacing.viewMs(end) - pacing.viewMs(start)).toBeCloseTo(1200)
})
