import { expect, test } from 'vitest'

import type { ClientRequest } from '../../../model/input/client-request.ts'
import type { MilestoneName } from '../../../model/activities/milestones.ts'
import { buildPlaybackPacing } from '../../../playback/speed/pacing.ts'
import { logOf, milestoneAt } from '../../../../tests/support/milestones.ts'
import { RecentTraffic } from './recent-traffic.ts'

const SECOND = 1_000_000
const PUT: ClientRequest = { verb: 'put', key: 'a', value: '1' }
const START = 10 * SECOND
const cuesOf = (name: MilestoneName) => buildPlaybackPacing(logOf([milestoneAt(START, name)])).cues
const CUES = cuesOf('request-sent')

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
  expect(traffic.findSlowCue(CUES, 0, 0)).toMatchObject({ from: START })
  expect(traffic.findSlowCue(CUES, CUES[0]!.to + 1, 0)).toBeUndefined()
  expect(traffic.findSlowCue(CUES, START + 1, START + 1)).toBeUndefined()
})

test('the writes of steady traffic never slow playback', () => {
  for (const traffic of [send(50, 5), send(500, 50)]) expect(traffic.findSlowCue(CUES, 0, 0)).toBeUndefined()
  expect([send(50, 5), send(500, 50)].map((traffic) => traffic.isHeavy(START + 3 * SECOND))).toEqual([
    false,
    true,
  ])
})

test('keep-alives do not count as traffic', () => {
  const keepAlive: ClientRequest = { verb: 'lease-keep-alive', id: '1', once: true }
  expect(send(50, 5, keepAlive).findSlowCue(CUES, 0, 0)).toBe(CUES[0])
})

test('an election plays in slow motion under steady traffic, but not under heavy traffic', () => {
  expect(send(50, 5).findSlowCue(cuesOf('campaign'), START, 0)).toMatchObject({ from: START })
  expect(send(500, 50).findSlowCue(cuesOf('campaign'), START, 0)).toBeUndefined()
})

test('background writes never slow playback', () => {
  expect(send(0, 1).findSlowCue(cuesOf('traffic'), 0, 0)).toBeUndefined()
})
