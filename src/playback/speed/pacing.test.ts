import { expect, test } from 'vitest'

import type { SlowMotionEpisode, SlowMotionEpisodeKind, PacingSegment } from '../../model/frames/episode.ts'
import { buildPlaybackPacing, type PlaybackPacing } from './pacing.ts'
import { PLAYBACK_SPEED_SLEW_LIMIT } from './speed-curve.ts'
import { posAtEndOfInstant, START_POS, type SimMicros } from '../../model/position.ts'

const SECOND = 1_000_000
const MS = 1000

let ids = 0
function episode(
  kind: SlowMotionEpisodeKind,
  start: SimMicros,
  end: SimMicros | null,
  more: Partial<SlowMotionEpisode> = {},
): SlowMotionEpisode {
  const id = ++ids
  return { kind, start, end, id, root: id, member: 'n1', first: false, isForeground: true, ...more }
}

function segment(episodes: readonly SlowMotionEpisode[], more: Partial<PacingSegment> = {}): PacingSegment {
  return {
    from: START_POS,
    to: null,
    episodes,
    keyEvents: [],
    leaderIntervals: [{ from: 0, to: null }],
    ...more,
  }
}

function seconds(pacing: PlaybackPacing, { start, end }: SlowMotionEpisode): number {
  return (pacing.viewMs(end ?? start) - pacing.viewMs(start)) / 1000
}

/** A segment with episodes of several kinds: close together and far apart, nested and not. */
const BUSY = segment(
  [
    episode('election', SECOND, SECOND + 80 * MS, { first: true, root: 5000 }),
    episode('rejection', SECOND + 20 * MS, SECOND + 40 * MS, { root: 5000 }),
    episode('write', 2 * SECOND, 2 * SECOND + 110 * MS),
    episode('write', 2 * SECOND + 60 * MS, 2 * SECOND + 170 * MS),
    episode('step-down', 4 * SECOND, 4 * SECOND + 5 * MS),
    episode('truncation', 4 * SECOND + 50 * MS, 4 * SECOND + 54 * MS),
    episode('election', 6 * SECOND, null),
  ],
  {
    leaderIntervals: [
      { from: SECOND + 60 * MS, to: 4 * SECOND },
      { from: 6.2 * SECOND, to: null },
    ],
  },
)

test('viewMs is strictly increasing, and atViewMs is its inverse', () => {
  const pacing = buildPlaybackPacing([BUSY])
  let before = -1
  for (let at = 0; at < 9 * SECOND; at += 1777) {
    const ms = pacing.viewMs(at)
    expect(ms).toBeGreaterThan(before)
    expect(Math.abs(pacing.atViewMs(ms) - at)).toBeLessThan(0.01)
    before = ms
  }
  for (let ms = 0; ms < 60_000; ms += 97)
    expect(Math.abs(pacing.viewMs(pacing.atViewMs(ms)) - ms)).toBeLessThan(0.01)
})

test('each simulated microsecond advances playback time', () => {
  const pacing = buildPlaybackPacing([BUSY])
  for (const { t0 } of pacing.pieces) {
    for (let at = Math.max(1, Math.floor(t0) - 3); at < t0 + 3; at++) {
      expect(pacing.viewMs(at + 1)).toBeGreaterThan(pacing.viewMs(at))
    }
  }
})

test('an election gets 5 s of playback, the first gets 7 s, and repeats decay to a fifth', () => {
  const elections = [0, 1, 2, 3, 4, 5].map((i) =>
    episode('election', (i + 1) * 3 * SECOND, (i + 1) * 3 * SECOND + 80 * MS, { first: i === 0 }),
  )
  const pacing = buildPlaybackPacing([segment(elections)])
  const taken = elections.map((one) => seconds(pacing, one))
  ;[7, 3, 1.8, 1.08, 1, 1].forEach((budget, i) => expect(taken[i]).toBeCloseTo(budget, 1))
})

test('a user action restores the full budget for the next episode of each kind', () => {
  const before = [1, 2, 3].map((i) => episode('write', i * SECOND, i * SECOND + 100 * MS))
  const after = episode('write', 6 * SECOND, 6 * SECOND + 100 * MS)
  const segments = [
    segment(before, { to: posAtEndOfInstant(5 * SECOND) }),
    segment([...before, after], { from: posAtEndOfInstant(5 * SECOND) }),
  ]
  const pacing = buildPlaybackPacing(segments)
  expect(seconds(pacing, before[2]!)).toBeCloseTo(3.8 * 0.36, 1)
  expect(seconds(pacing, after)).toBeCloseTo(3.8, 1)
})

test('a nested episode gets its own budget only if it has a different causal root', () => {
  const election = episode('election', SECOND, SECOND + 80 * MS, { root: 77 })
  const inner = episode('rejection', SECOND + 20 * MS, SECOND + 22 * MS, { root: 77 })
  const unrelated = episode('rejection', SECOND + 20 * MS, SECOND + 22 * MS, { root: 78 })
  expect(seconds(buildPlaybackPacing([segment([election, inner])]), election)).toBeCloseTo(5, 1)
  expect(seconds(buildPlaybackPacing([segment([election, unrelated])]), election)).toBeGreaterThan(6.5)
})

test('idle speed is 0.1 with a leader, and 0.7 without one', () => {
  const pacing = buildPlaybackPacing([segment([], { leaderIntervals: [{ from: 10 * SECOND, to: null }] })])
  expect(pacing.speedAt(SECOND)).toEqual({ speed: 0.7, reason: 'leaderless' })
  expect(pacing.speedAt(12 * SECOND)).toEqual({ speed: 0.1, reason: 'idle' })
})

test('speed changes at most tenfold per 0.3 s of playback, and slows down before an episode starts', () => {
  const pacing = buildPlaybackPacing([BUSY])
  expect(pacing.speedAt(SECOND - 30 * MS).speed).toBeLessThan(0.5)
  expect(pacing.speedAt(SECOND).speed).toBeCloseTo(0.08 / 7, 5)
  for (let ms = 0; ms < 60_000; ms += 11) {
    const [one, other] = [ms, ms + 30].map((at) => pacing.speedAt(pacing.atViewMs(at)).speed) as [
      number,
      number,
    ]
    expect(Math.abs(Math.log10(one / other))).toBeLessThan(0.1 + 1e-6)
  }
  for (const { t0, t1, s0, s1 } of pacing.pieces) {
    if (s0 !== s1) expect(Math.abs(s1 - s0) / (t1 - t0) / PLAYBACK_SPEED_SLEW_LIMIT).toBeCloseTo(1, 6)
  }
})

test('speed drops immediately at an input, without slowing anything before it', () => {
  const fault = episode('fault', 5 * SECOND, 5 * SECOND + 5 * MS)
  const cut = buildPlaybackPacing([
    segment([], { to: posAtEndOfInstant(5 * SECOND) }),
    segment([fault], { from: posAtEndOfInstant(5 * SECOND) }),
  ])
  const alone = buildPlaybackPacing([segment([])])
  expect(cut.viewMs(5 * SECOND)).toBe(alone.viewMs(5 * SECOND))
  expect(cut.speedAt(5 * SECOND).speed).toBeCloseTo(0.005 / 0.4, 6)
})

test('a long episode is capped at 1 s, and speeds stay within their bounds', () => {
  const pacing = buildPlaybackPacing([segment([episode('write', SECOND, 30 * SECOND)])])
  expect(pacing.speedAt(1.5 * SECOND)).toEqual({ speed: expect.closeTo(1 / 3.8) as number, reason: 'write' })
  expect(pacing.speedAt(3 * SECOND).reason).toBe('idle')
  const tiny = buildPlaybackPacing([segment([episode('truncation', SECOND, SECOND)])])
  expect(tiny.speedAt(SECOND).speed).toBe(1 / 2000)
})

test('an election that drags on gets no more time than one that fails', () => {
  const election = episode('election', SECOND, null)
  expect(seconds(buildPlaybackPacing([segment([election])]), { ...election, end: 2 * SECOND })).toBeLessThan(
    2.5,
  )
})

test('simulating further does not change pacing more than a second before the previous end', () => {
  const all = BUSY.episodes
  const whole = buildPlaybackPacing([BUSY])
  for (let simulatedTo = SECOND; simulatedTo < 8 * SECOND; simulatedTo += 37 * MS) {
    const known = all
      .filter(({ start }) => start <= simulatedTo)
      .map((one) => ({ ...one, end: one.end !== null && one.end <= simulatedTo ? one.end : null }))
    const leaderIntervals = BUSY.leaderIntervals
      .filter(({ from }) => from <= simulatedTo)
      .map(({ from, to }) => ({ from, to: to !== null && to <= simulatedTo ? to : null }))
    const part = buildPlaybackPacing([{ ...BUSY, episodes: known, leaderIntervals }])
    const stable = simulatedTo - 1.1 * SECOND
    for (let at = 0; at < stable; at += 91 * MS) expect(part.viewMs(at)).toBe(whole.viewMs(at))
  }
})

test('falls back to a default speed when there are no segments', () => {
  expect(buildPlaybackPacing([]).viewMs(SECOND)).toBe(2000)
})
