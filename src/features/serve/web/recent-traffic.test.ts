import { expect, test } from 'vitest'

import type { ClientRequest } from '../../../model/input/client-request.ts'
import type { PacingSegment, SlowMotionEpisode } from '../../../model/frames/episode.ts'
import { START_POS } from '../../../model/position.ts'
import { RecentTraffic } from './recent-traffic.ts'

const SECOND = 1_000_000
const PUT: ClientRequest = { verb: 'put', key: 'a', value: '1' }
const START = 10 * SECOND
const SPAN = { from: START, to: START + 100_000 }
const SEGMENTS: readonly PacingSegment[] = [
  {
    from: START_POS,
    to: null,
    episodes: [
      {
        kind: 'write',
        start: SPAN.from,
        end: SPAN.to,
        id: 1,
        root: 1,
        member: 'n1',
        first: false,
        isForeground: false,
      },
    ],
    keyEvents: [],
    leaderIntervals: [],
  },
]

/** Returns the traffic of a client that sends `count` requests from `START` on. */
function send(count: number, perSecond: number, request = PUT): RecentTraffic {
  const traffic = new RecentTraffic()
  const inputs = Array.from({ length: count }, (_, i) => ({
    pos: { at: START + (i * SECOND) / perSecond, seq: 0 },
    input: { kind: 'client', client: '@test', request, to: ['n1'] } as const,
  }))
  traffic.add(inputs, START + (count * SECOND) / perSecond)
  return traffic
}

test('a sparse request plays in slow motion, unless it has ended or was skipped', () => {
  const traffic = send(2, 1)
  expect(traffic.findSlowSpan(SEGMENTS, 0, 0)).toEqual(SPAN)
  expect(traffic.findSlowSpan(SEGMENTS, SPAN.to + 1, 0)).toBeNull()
  expect(traffic.findSlowSpan(SEGMENTS, START + 1, START + 1)).toBeNull()
})

test('the writes of steady traffic, keep-alives and background writes never slow playback', () => {
  const keepAlive: ClientRequest = { verb: 'lease-keep-alive', id: '1', once: true }
  for (const traffic of [send(50, 5), send(500, 50), send(1, 1, keepAlive), send(0, 1)])
    expect(traffic.findSlowSpan(SEGMENTS, 0, 0)).toBeNull()
  expect([send(50, 5), send(500, 50)].map((traffic) => traffic.isHeavy(START + 3 * SECOND))).toEqual([
    false,
    true,
  ])
})

function withKind(kind: SlowMotionEpisode['kind']): readonly PacingSegment[] {
  return SEGMENTS.map((segment) => ({
    ...segment,
    episodes: segment.episodes.map((episode) => ({ ...episode, kind })),
  }))
}

test('an election plays in slow motion under steady traffic, but not under heavy traffic', () => {
  expect(send(50, 5).findSlowSpan(withKind('election'), START, 0)).toEqual(SPAN)
  expect(send(500, 50).findSlowSpan(withKind('election'), START, 0)).toBeNull()
})

test('heartbeats never slow playback', () => {
  expect(send(0, 1).findSlowSpan(withKind('heartbeat'), 0, 0)).toBeNull()
})
