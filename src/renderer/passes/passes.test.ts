import { describe, expect, test } from 'vitest'

import {
  createHealthyTestWorld,
  createTestFlight,
  FIXTURE_TIME,
  drawTestStage,
} from '../../../tests/support/worlds.ts'
import type { Flight, MemberView, World } from '../../model/frames/world.ts'
import { arcPath, boxAround, ORIGIN } from '../graphics/geometry.ts'
import { listDrawnItems, shapeMark, textMark, withRole, transformMarks } from '../graphics/mark.ts'
import { hideCovered } from './overlays.ts'
import { createEmphasis, type FeaturedPart } from '../../model/frames/emphasis.ts'

type Overrides = Parameters<typeof drawTestStage>[1]

const HEALTHY = createHealthyTestWorld(3)
const withN1 = (changes: Partial<MemberView>): World => ({
  ...HEALTHY,
  members: HEALTHY.members.map((member, i) => (i === 0 ? { ...member, ...changes } : member)),
})
const textsOf = (world: World, id: RegExp, overrides: Overrides = {}) =>
  listDrawnItems(drawTestStage(world, overrides).marks).flatMap((item) => (id.test(item.id) ? item.text : []))

test.each<[Partial<MemberView>, string[], string[]]>([
  [{}, ['n1 follower · term 4'], []],
  [{ role: 'leader' }, ['n1 leader · term 4'], ['crown']],
  [{ role: 'leader', status: 'down' }, ['n1 down'], []],
  [{ role: 'candidate' }, ['n1 candidate · term 4'], ['candidacy']],
  [{ status: 'paused' }, ['n1 paused · term 4'], ['paused']],
  [{ isVoter: false, isLearner: true }, ['n1 learner · term 4'], []],
  [{ isVoter: false }, ['n1 removed'], ['strike']],
  [{ status: 'down', unstarted: true }, ['n1 not started yet'], []],
  [
    { status: 'down', unstarted: true, isVoter: false, isLearner: true },
    ['n1 learner', 'not started yet'],
    [],
  ],
  [
    { disk: { ...HEALTHY.members[0]!.disk, fsyncMicros: 50_000 } },
    ['n1 follower · term 4', 'slow disk: 50 ms'],
    [],
  ],
])('a member with %j is labeled %j and marked with %j', (changes, texts, badges) => {
  expect(textsOf(withN1(changes), /^(member|band):n1/)).toEqual(texts)
  const { marks } = drawTestStage(withN1(changes))
  expect(
    marks.flatMap(({ id }) => /^member:n1:(crown|candidacy|paused|strike)$/.exec(id)?.[1] ?? []),
  ).toEqual(badges)
})

test('a candidate counts its own vote once, and a rejection from the other end of the bar', () => {
  const votes = ['n1', 'n3'].map((voter) => ({ voter, granted: voter === 'n1' }))
  const ballots = { pre: false, term: 5, quorum: 2, voters: ['n1', 'n2', 'n3'], outgoing: [], votes }
  const world = withN1({ role: 'candidate', ballots })
  expect(textsOf(world, /^quorum:n1/)).toEqual(['1 vote, 2 needed'])
  const { marks } = drawTestStage(world)
  expect(marks.flatMap(({ id }) => /^quorum:n1:0:(\d):icon/.exec(id)?.[1] ?? [])).toEqual(['0', '2'])
})

describe('a band', () => {
  const voters = ['n1', 'n2', 'n3']
  const ballots = { pre: false, term: 5, quorum: 2, voters, outgoing: [], votes: [] }
  const drawnText = (world: World, overrides: Overrides = {}) =>
    drawTestStage(world, overrides).marks.flatMap((mark) =>
      mark.kind === 'text' && /^(band|quorum):n1:text$/.test(mark.id) ? mark.text : [],
    )

  test('holds one thing: a fault, a vote, a countdown, or else the lag', () => {
    const lagging = { last: { index: 12, term: 2 }, commit: 12, durable: 12 }
    const fault = { disk: { ...HEALTHY.members[0]!.disk, isFull: true as const } }
    const describeN1 = (changes: Partial<MemberView>, parts: readonly FeaturedPart[]) => {
      const { members, cluster, ...rest } = withN1({ ...lagging, ...changes })
      const world = {
        ...rest,
        members: members.map((one) => (one.name === 'n3' ? { ...one, role: 'candidate' as const } : one)),
        cluster: { ...cluster, committed: { last: 19, runs: [], lost: [] } },
      }
      return drawnText(world, { emphasis: createEmphasis({ parts }) })
    }
    const all = ['votes', 'countdowns'] as const
    expect(describeN1({ ...fault, role: 'candidate', ballots }, all)).toEqual([
      '1 vote, 2 needed',
      'disk full',
    ])
    expect(describeN1({ ...fault, vote: 'n3' }, all)).toEqual(['disk full'])
    expect(describeN1({ vote: 'n3' }, all)).toEqual(['voted for n3'])
    expect(describeN1({}, all)).toEqual(['times out in 1.3 s'])
    expect(describeN1({}, [])).toEqual(['7 entries behind'])
  })

  test('falls back to a fraction of the quorum, and has both in a joint configuration', () => {
    const candidate = (changes = {}) => withN1({ role: 'candidate', ballots: { ...ballots, ...changes } })
    expect(drawnText(candidate(), { size: { width: 220, height: 230 } })).toEqual(['1/2 votes'])
    expect(drawnText(candidate({ outgoing: ['n2', 'n3'] }))).toEqual(['1/2 + 0/2 votes'])
  })
})

test('two messages of one type on one link merge where they would overlap', () => {
  const count = (changes: Partial<Flight>) =>
    textsOf(HEALTHY, /^message:/, { flights: [createTestFlight(1), createTestFlight(2, changes)] }).length
  expect(count({})).toBe(1)
  expect(count({ arrivesAt: FIXTURE_TIME + 90_000 })).toBe(2)
  expect(count({ type: 'MsgVote' })).toBe(2)
})

test.each<[Partial<Flight>, string]>([
  [{}, 'heartbeat'],
  [{ reads: true }, 'still leader?'],
  [{ type: 'MsgApp', commit: 20 }, 'commit 20'],
  [{ type: 'MsgApp', commit: 19 }, 'MsgApp'],
  [{ type: 'MsgApp', index: 16, entries: 1 }, 'entry 17'],
  [{ type: 'MsgApp', index: 16, entries: 3 }, 'entry 19 +2'],
  [{ type: 'MsgApp', index: 15, entries: 4 }, '4 entries'],
  [{ type: 'MsgAppResp', index: 19 }, 'ack 19'],
  [{ type: 'MsgAppResp', reject: true }, 'go back'],
  [{ type: 'MsgVote' }, 'RequestVote'],
  [{ type: 'MsgPreVote' }, 'PreVote'],
  [{ type: 'MsgVoteResp' }, 'yes'],
  [{ type: 'MsgVoteResp', reject: true }, 'no'],
])('a message with %j reads "%s"', (changes, text) => {
  expect(textsOf(HEALTHY, /^message:/, { flights: [createTestFlight(1, changes)] })).toEqual([text])
})

test('a partition dashes the links that cross it, tints the walled side, and cuts off its leader', () => {
  const world = createHealthyTestWorld(3, [['n1', 'n3'], ['n2']])
  const { marks } = drawTestStage(world)
  const dashed = marks.filter((mark) => mark.kind === 'shape' && mark.dash.length > 0)
  expect(dashed.map(({ id }) => id)).toEqual(['link:n1:n2', 'link:n2:n3'])
  expect(marks.map(({ id }) => id)).toContain('partition:0:tint')
  expect(textsOf(world, /^member:n2$/)).toEqual(['n2 leader, cut off · term 4'])
})

test('only the members that a violation names get its badge', () => {
  const damage = { kind: 'fatal-exit', member: 'n3', text: '' } as const
  const violations = [{ invariant: 'no-fatal-exit', at: 0, members: ['n3'], damage }] as const
  const { marks } = drawTestStage({ ...HEALTHY, violations })
  expect(marks.flatMap(({ id }) => /^violation:(\w+)$/.exec(id)?.[1] ?? [])).toEqual(['n3'])
})

test('a timer with one election timeout left is half a circle', () => {
  const timer = { ...HEALTHY.members[0]!.timer!, firesAt: FIXTURE_TIME + 1_000_000 }
  const arc = drawTestStage(withN1({ timer })).marks.find(({ id }) => id === 'member:n1:timer')
  const d = arc?.kind === 'shape' ? arc.d : ''
  expect(d).toBe(arcPath(Number(/A([\d.]+)/.exec(d)?.[1]), 0, 180))
})

test('a card hides each row of the request list that it touches, and no other', () => {
  const row = (id: string, y: number) =>
    withRole(
      'request',
      transformMarks(
        [
          shapeMark(id, '', { item: { kind: 'client', box: boxAround(ORIGIN, 300, 22) } }),
          textMark(`${id}:command`, 'put x 1', { x: -100 }),
        ],
        { x: 200, y },
      ),
    )
  const box = { x: 300, y: 0, width: 100, height: 10 }
  const card = shapeMark('callout', '', { roles: ['card'], item: { kind: 'callout', box } })
  expect(hideCovered([...row('a', 15), ...row('b', 40)], [card]).map(({ id }) => id)).toEqual([
    'b',
    'b:command',
  ])
})

test('a wall’s label names its side, unless neither has a majority', () => {
  const labelOf = (groups: string[][]) => textsOf(createHealthyTestWorld(4, groups), /^side:/)
  expect(labelOf([['n1', 'n2', 'n3'], ['n4']])).toEqual(['n4: no majority'])
  expect(
    labelOf([
      ['n1', 'n2'],
      ['n3', 'n4'],
    ]),
  ).toEqual(['neither side has a majority'])
})

test('a stage of any height can be drawn', () => {
  const reserved = [{ x: 0, y: 0, width: 300, height: 48 }]
  for (let height = 41; height < 200; height += 6)
    for (const width of [90, 360, 1000]) {
      const { marks } = drawTestStage(createHealthyTestWorld(5, [['n1'], ['n2', 'n3', 'n4', 'n5']]), {
        size: { width, height },
        reserved,
        rulesOff: ['off'],
      })
      expect(JSON.stringify(marks)).not.toMatch(/NaN|"[xy]":null/)
    }
})
