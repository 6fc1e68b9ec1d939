import { expect, test } from 'vitest'

import {
  createHealthyTestWorld,
  createTestFlight,
  FIXTURE_TIME,
  drawTestStage,
} from '../../../tests/support/worlds.ts'
import type { Flight, MemberView, World } from '../../model/frames/world.ts'
import { arcPath, overlaps } from '../graphics/geometry.ts'
import { listDrawnItems, shapeMark, textBox, textMark } from '../graphics/mark.ts'
import { hideCoveredText } from './overlays.ts'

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
    ['n1 learner · not started yet'],
    [],
  ],
  [
    { disk: { ...HEALTHY.members[0]!.disk, fsyncMicros: 50_000 } },
    ['n1 follower · term 4', 'slow disk: 50 ms'],
    [],
  ],
])('a member with %j is labeled %j and marked with %j', (changes, texts, badges) => {
  expect(textsOf(withN1(changes), /^member:n1/)).toEqual(texts)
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

test('in free play on a phone, a candidate wears its tally, and a partition has no labels on the links', () => {
  const phone = { isFreePlay: true, size: { width: 390, height: 560 } }
  const ballots = { pre: false, term: 5, quorum: 2, voters: ['n1', 'n2', 'n3'], outgoing: [], votes: [] }
  const items = listDrawnItems(drawTestStage(withN1({ role: 'candidate', ballots }), phone).marks)
  const [tally, disc] = ['quorum:n1', 'member:n1'].map((id) => items.find((item) => item.id === id)!.box)
  expect(tally!.y).toBeLessThan(disc!.y)
  expect(overlaps(tally!, disc!)).toBe(true)
  const split = createHealthyTestWorld(3, [['n1', 'n3'], ['n2']])
  expect(textsOf(split, /^side:/)).toHaveLength(2)
  expect(textsOf(split, /^side:/, phone)).toEqual([])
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

test('a partition dashes the links that cross it, shades the minority, and cuts off its leader', () => {
  const world = createHealthyTestWorld(3, [['n1', 'n3'], ['n2']])
  const { marks } = drawTestStage(world)
  const dashed = marks.filter((mark) => mark.kind === 'shape' && mark.dash.length > 0)
  expect(dashed.map(({ id }) => id)).toEqual(['link:n1:n2', 'link:n2:n3'])
  expect(marks.map(({ id }) => id)).toContain('minority')
  expect(textsOf(world, /^member:n2$/)).toEqual(['n2 leader, cut off · term 4'])
})

test('only the members that a violation names get its badge', () => {
  const violations = [{ invariant: 'election-safety', at: 0, members: ['n3'], detail: '' }]
  const { marks } = drawTestStage({ ...HEALTHY, violations })
  expect(marks.flatMap(({ id }) => /^violation:(\w+)$/.exec(id)?.[1] ?? [])).toEqual(['n3'])
})

test('a timer with one election timeout left is half a circle', () => {
  const timer = { ...HEALTHY.members[0]!.timer!, firesAt: FIXTURE_TIME + 1_000_000 }
  const arc = drawTestStage(withN1({ timer })).marks.find(({ id }) => id === 'member:n1:timer')
  const d = arc?.kind === 'shape' ? arc.d : ''
  expect(d).toBe(arcPath(Number(/A([\d.]+)/.exec(d)?.[1]), 0, 180))
})

test('a callout that covers some text of a one-line card hides that whole card, and no other', () => {
  const command = textMark('client:c1:command:1', 'put x 1', { x: 300, y: 20 })
  const card = (client: string, y: number) =>
    shapeMark(`client:${client}`, '', {
      item: { kind: 'client', client, box: { x: 80, y, width: 300, height: 22 } },
    })
  const below = [
    card('c1', 4),
    textMark('client:c1:name:0', 'c1', { x: 100, y: 20 }),
    command,
    card('c10', 28),
  ]
  const callout = shapeMark('callout', '', { item: { kind: 'callout', text: '', box: textBox(command) } })
  expect(hideCoveredText(below, [callout], true).map(({ id }) => id)).toEqual(['client:c10'])
})
