import { expect, test } from 'vitest'

import { logOf, milestoneAt } from '../../../tests/support/milestones.ts'
import { EMPTY_ACTIVITY_LOG } from '../../model/activities/activity.ts'
import { MILESTONES } from '../../model/activities/milestones.ts'
import { buildPlaybackPacing } from './pacing.ts'
import { PLAYBACK_SPEED_SLEW_LIMIT } from './speed-curve.ts'

const [SECOND, MS] = [1_000_000, 1000]

/** Milestones that are close together and far apart, with a leader and without. */
const BUSY = logOf(
  [
    milestoneAt(SECOND, 'campaign'),
    milestoneAt(SECOND + 20 * MS, 'vote-rejected'),
    milestoneAt(SECOND + 60 * MS, 'won'),
    milestoneAt(2 * SECOND, 'request-sent', { status: 'open' }),
    milestoneAt(3 * SECOND, 'failed', { activity: 2 * SECOND, status: 'failed' }),
    milestoneAt(4 * SECOND, 'stepped-down'),
    milestoneAt(4 * SECOND + 1, 'truncated'),
    milestoneAt(6 * SECOND, 'pre-vote'),
  ],
  [
    { kind: 'led', at: SECOND + 60 * MS, seq: 1 },
    { kind: 'heartbeat', at: 1.5 * SECOND, seq: 1, micros: 15 * MS },
    { kind: 'heartbeat', at: 1.6 * SECOND, seq: 1, micros: 15 * MS },
    { kind: 'unled', at: 4 * SECOND, seq: 1 },
    { kind: 'led', at: 6.2 * SECOND, seq: 1 },
  ],
)

test('viewMs is strictly increasing, and atViewMs is its inverse', () => {
  const pacing = buildPlaybackPacing(BUSY)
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
  const pacing = buildPlaybackPacing(BUSY)
  for (const { t0 } of pacing.pieces) {
    for (let at = Math.max(1, Math.floor(t0) - 3); at < t0 + 3; at++) {
      expect(pacing.viewMs(at + 1)).toBeGreaterThan(pacing.viewMs(at))
    }
  }
})

test.each([1, 0.4])(
  'at a factor of %f, a cue lasts as long as its row says, and little longer',
  (cueTimeFactor) => {
    const pacing = buildPlaybackPacing(BUSY, { cueTimeFactor })
    expect(pacing.cues).toHaveLength(BUSY.milestones.length)
    for (const { milestone, from, to } of pacing.cues) {
      const { hold, motion } = { hold: 0, motion: 0, ...MILESTONES[milestone.name] }
      const extra = (pacing.viewMs(to) - pacing.viewMs(from)) / 1000 - cueTimeFactor * (hold + motion)
      expect(extra, milestone.name).toBeGreaterThan(-0.01)
      expect(extra, milestone.name).toBeLessThan(0.5)
    }
  },
)

test('idle speed is 0.1 with a leader, and 0.7 without one', () => {
  const pacing = buildPlaybackPacing(logOf([], [{ kind: 'led', at: 10 * SECOND, seq: 1 }]))
  expect(pacing.speedAt(SECOND)).toEqual({ speed: 0.7, reason: 'leaderless' })
  expect(pacing.speedAt(12 * SECOND)).toEqual({ speed: 0.1, reason: 'idle' })
  expect(buildPlaybackPacing(EMPTY_ACTIVITY_LOG).speedAt(0).reason).toBe('leaderless')
})

test('speed changes at most tenfold per 0.3 s of playback, and slows down before a cue starts', () => {
  const pacing = buildPlaybackPacing(BUSY, { hasHolds: false })
  expect(pacing.speedAt(SECOND - 30 * MS).speed).toBeLessThan(0.5)
  expect(pacing.speedAt(SECOND).speed).toBeCloseTo(0.02 / MILESTONES.campaign.motion, 5)
  for (let ms = 0; ms < 60_000; ms += 11) {
    const [one = NaN, other = NaN] = [ms, ms + 30].map((at) => pacing.speedAt(pacing.atViewMs(at)).speed)
    expect(Math.abs(Math.log10(one / other))).toBeLessThan(0.1 + 1e-6)
  }
  for (const { t0, t1, s0, s1 } of pacing.pieces) {
    if (s0 !== s1) expect(Math.abs(s1 - s0) / (t1 - t0) / PLAYBACK_SPEED_SLEW_LIMIT).toBeCloseTo(1, 6)
  }
})

test('simulating further does not change pacing more than a second before the previous end', () => {
  const whole = buildPlaybackPacing(BUSY)
  for (let simulatedTo = SECOND; simulatedTo < 8 * SECOND; simulatedTo += 37 * MS) {
    const part = buildPlaybackPacing({
      milestones: BUSY.milestones.filter(({ event }) => event.at <= simulatedTo),
      pulses: BUSY.pulses.filter(({ at }) => at <= simulatedTo),
    })
    const stable = simulatedTo - 1.1 * SECOND
    for (let at = 0; at < stable; at += 91 * MS) expect(part.viewMs(at)).toBeCloseTo(whole.viewMs(at), 6)
  }
})

test('the phase of a hold is linear in playback time and invertible', () => {
  const pacing = buildPlaybackPacing(logOf([milestoneAt(SECOND, 'append-rejected')]))
  const ms = pacing.viewMs(SECOND + 0.5)
  expect(ms - pacing.viewMs(SECOND)).toBeCloseTo(500 * MILESTONES['append-rejected'].hold)
  expect(pacing.atViewMs(ms)).toBeCloseTo(SECOND + 0.5, 6)
  expect([-1, 0.5, 1].map((by) => pacing.speedAt(SECOND + by).reason)).toEqual(['cue', 'event-hold', 'cue'])
})
