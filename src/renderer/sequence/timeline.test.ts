import { expect, test } from 'vitest'

import type { TimelineMarker } from '../../model/frames/timeline-marker.ts'
import type { Flight } from '../../model/frames/world.ts'
import {
  timelineOverviewLengthMs,
  buildTimelineLaneSpans,
  partitionSeparates,
  buildPartitionSpans,
} from './lanes.ts'
import { flightLine } from './space-time.ts'

const S = 1_000_000
const lane = (
  at: number,
  member: string,
  role: 'leader' | 'follower',
  term: number,
  status: 'running' | 'down' = 'running',
): TimelineMarker => ({
  id: 0,
  at,
  seq: 0,
  kind: 'lane',
  member,
  role,
  term,
  status,
})

test('the overview keeps its scale until the played part nears its end', () => {
  expect(timelineOverviewLengthMs(0)).toBe(30_000)
  expect(timelineOverviewLengthMs(28_000)).toBe(30_000)
  expect(timelineOverviewLengthMs(29_000)).toBe(37_500)
  expect(timelineOverviewLengthMs(3_600_000)).toBeGreaterThan(3_600_000)
})

test('a lane is split into spans by role, term and status, merging repeats and omitting the future', () => {
  const markers = [
    lane(0, 'n1', 'follower', 1),
    lane(S, 'n1', 'follower', 1),
    lane(2 * S, 'n1', 'leader', 2),
    lane(9 * S, 'n1', 'leader', 2, 'down'),
  ]
  expect(buildTimelineLaneSpans(markers, 5 * S)).toEqual([
    { member: 'n1', from: 0, to: 2 * S, role: 'follower', term: 1, status: 'running' },
    { member: 'n1', from: 2 * S, to: 5 * S, role: 'leader', term: 2, status: 'running' },
  ])
})

test('a partition span lasts until the next partition or heal', () => {
  const partition = (at: number, ...groups: string[][]): TimelineMarker => ({
    id: 0,
    at,
    seq: 0,
    kind: 'action',
    input: { kind: 'partition', groups },
  })
  const heal: TimelineMarker = { id: 0, at: 9, seq: 0, kind: 'action', input: { kind: 'heal' } }
  const spans = buildPartitionSpans(
    [partition(1, ['n1'], ['n2', 'n3']), partition(4, ['n1', 'n2'], ['n3']), heal],
    20,
  )
  expect(spans.map(({ from, to }) => [from, to])).toEqual([
    [1, 4],
    [4, 9],
  ])
  expect(partitionSeparates(spans[1]!.groups, 'n1', 'n2')).toBe(false)
  expect(partitionSeparates(spans[1]!.groups, 'n2', 'n3')).toBe(true)
})

test('a dropped message ends at its wall or just short of its receiver, and never on another lane', () => {
  const flight = (type: Flight['type'], dropped: Flight['dropped']): Flight => ({
    id: 1,
    type,
    from: 'n1',
    to: 'n2',
    term: 2,
    index: 0,
    logTerm: 0,
    commit: 0,
    entries: 0,
    entriesTerm: 0,
    reject: false,
    reads: false,
    request: 0,
    sent: { at: 0, seq: 0 },
    arrivesAt: 100,
    dropped,
    delayed: false,
  })
  const lost = flight('MsgVote', { at: 50, why: 'cut' })
  const lanes = [1, 2, 3, 4].map((i) => ({ name: `n${i}`, label: '', isClient: false, y: 20 * i }))
  const frame = { x: (at: number) => at, laneY: (name: string) => 20 * Number(name[1]), pitch: 20, lanes }
  expect(flightLine(lost, frame, [])).toEqual({ x1: 0, y1: 20, x2: 50, y2: 33 })
  expect(flightLine({ ...lost, to: 'n3' }, frame, [])?.y2).toBe(53)
  expect(flightLine({ ...lost, from: 'n3', to: 'n1' }, frame, [])?.y2).toBe(27)
  const partitions = [
    {
      from: 0,
      to: Infinity,
      groups: [
        ['n1', 'n2'],
        ['n3', 'n4'],
      ],
    },
  ]
  for (const [from, to] of [
    ['n1', 'n3'],
    ['n1', 'n4'],
    ['n4', 'n1'],
  ] as const)
    expect(flightLine({ ...lost, from, to }, frame, partitions)?.y2).toBe(50)
})
