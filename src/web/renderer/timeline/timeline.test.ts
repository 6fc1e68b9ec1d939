import { expect, test } from 'vitest'

import type { TimelineMarker } from '../../../model/protocol/view/timeline-marker.ts'
import type { Flight } from '../../../model/protocol/view/world.ts'
import { timelineDetailPlayheadFractions, timelineDetailStartMs, timelineOverviewLengthMs } from './axis.ts'
import { buildTimelineLaneSpans, partitionSeparates, buildPartitionSpans } from './lanes.ts'
import { timelineCommitTicks, placeTimelineMarkers } from './markers.ts'
import { speedCurvePaths } from './pacing-line.ts'
import { buildSpaceTimeDiagram } from './space-time.ts'
import { laneCenterY, layoutTimeline } from './timeline-layout.ts'
import { buildTimeAxisTicks } from './ticks.ts'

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
const crash = (at: number): TimelineMarker => ({
  id: 0,
  at,
  seq: 0,
  kind: 'action',
  input: { kind: 'crash', member: 'n1' },
})
const elected = (at: number): TimelineMarker => ({
  id: 0,
  at,
  seq: 0,
  kind: 'elected',
  member: 'n2',
  term: 3,
})

test('the overview keeps its scale until the played part nears its end', () => {
  expect(timelineOverviewLengthMs(0)).toBe(30_000)
  expect(timelineOverviewLengthMs(28_000)).toBe(30_000)
  expect(timelineOverviewLengthMs(29_000)).toBe(37_500)
  expect(timelineOverviewLengthMs(3_600_000)).toBeGreaterThan(3_600_000)
})

test('the detail strip starts at zero and scrolls once the playhead is far enough in', () => {
  expect(timelineDetailStartMs(10_000)).toBe(0)
  expect(timelineDetailStartMs(60_000)).toBe(36_600)
})

test('after seeking back, the detail strip still shows the played part', () => {
  expect(timelineDetailPlayheadFractions(3000, 9000)).toEqual({ head: 0.1, seen: 0.3 })
  expect(timelineDetailPlayheadFractions(9000, 9000)).toEqual({ head: 0.3, seen: 0.3 })
  expect(timelineDetailPlayheadFractions(60_000, 120_000)).toEqual({ head: 0.78, seen: 1 })
  expect(timelineDetailPlayheadFractions(9000, 3000).seen, 'the playhead counts as played').toBe(0.3)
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

test('markers within 8 px merge into one that shows the most important and a count', () => {
  const placed = placeTimelineMarkers(
    [elected(100), crash(104), elected(300)],
    (marker) => marker.at,
    () => 'label',
    400,
  )
  expect(placed.map(({ x, count, marker, label }) => [x, count, marker.kind, label])).toEqual([
    [100, 2, 'action', 'label +1'],
    [300, 1, 'elected', 'label'],
  ])
})

test('a label is dropped where the next marker leaves it no room', () => {
  const placed = placeTimelineMarkers(
    [elected(100), elected(120)],
    (marker) => marker.at,
    () => 't3 n2 elected',
    400,
  )
  expect(placed.map(({ label }) => label)).toEqual([null, 't3 n2 elected'])
})

test('overlapping commits share one notch, but the user’s own are always shown', () => {
  const commit = (at: number, byUser: boolean): TimelineMarker => ({
    id: 0,
    at,
    seq: 0,
    kind: 'commit',
    member: 'n1',
    index: 9,
    byUser,
  })
  expect(
    timelineCommitTicks(
      [commit(0, false), commit(3, false), commit(4, true), commit(20, false)],
      (at) => at,
      6,
    ).map(({ x }) => x),
  ).toEqual([0, 4, 20])
})

test('ticks fall on round times, keep the minimum gap and are finer where playback is slow', () => {
  const x = (at: number): number => (at < S ? (at / S) * 50 : 50 + ((at - S) / (0.2 * S)) * 600)
  const ticks = buildTimeAxisTicks(0, 1.2 * S, x, 48)
  for (let i = 1; i < ticks.length; i++) expect(ticks[i]!.x - ticks[i - 1]!.x).toBeGreaterThanOrEqual(48)
  expect(ticks.map(({ text }) => text)).toContain('0 s')
  expect(ticks.filter(({ at }) => at > S && at < 1.2 * S).length).toBeGreaterThan(3)
})

test('an hour-long run has few ticks', () => {
  expect(buildTimeAxisTicks(0, 3600 * S, (at) => at / S / 4, 48).length).toBeLessThan(20)
})

test('the speed curve is low where playback is slow', () => {
  const time = {
    viewMs: (at: number) => at,
    atViewMs: (ms: number) => (ms < 1000 ? ms * 1000 : 1_000_000 + (ms - 1000)),
  }
  const { line } = speedCurvePaths(time, 0, 2000, { x: (ms) => ms / 10, top: 0, height: 10, every: 20 })
  const ys = line
    .split(/[ML]/)
    .slice(1)
    .map((pair) => Number(pair.split(',')[1]))
  expect(ys[2]).toBe(0)
  expect(ys.at(-1)).toBeGreaterThan(6)
})

test('a dropped message ends partway with a marker, and a term’s heartbeats share one path', () => {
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
  const drawn = buildSpaceTimeDiagram(
    [flight('MsgHeartbeat', null), flight('MsgHeartbeat', null), flight('MsgVote', { at: 50, why: 'cut' })],
    (at) => at,
    (name) => (name === 'n1' ? 0 : 20),
    500,
  )
  expect(drawn.bundles.map(({ style }) => style)).toEqual(['beat', 'request'])
  expect(drawn.drops).toEqual([{ x: 50, y: 10, beat: false }])
})

test.each([
  [252, 5],
  [252, 9],
  [152, 5],
  [152, 9],
  [76, 5],
  [76, 9],
  [40, 5],
])('everything fits in %i px with %i members', (height, members) => {
  const layout = layoutTimeline(1100, height, members, 1)
  expect(laneCenterY(layout.lanes, layout.lanes.count - 1)).toBeLessThan(height)
  expect((layout.ticks?.top ?? 0) + (layout.ticks?.height ?? 0)).toBeLessThanOrEqual(height)
  if (layout.detail !== null) {
    expect(laneCenterY(layout.detail.lanes, layout.detail.lanes.count - 1)).toBeLessThan(
      layout.detail.ticks.top,
    )
  }
  expect(layout.detail === null).toBe(height < 180)
  // Glyphs are at most three quarters of the font size tall, so names in adjacent lanes do not touch.
  for (const { nameSize, pitch } of [layout.lanes, ...(layout.detail === null ? [] : [layout.detail.lanes])])
    expect(nameSize * 0.75 + 2).toBeLessThanOrEqual(pitch)
})
