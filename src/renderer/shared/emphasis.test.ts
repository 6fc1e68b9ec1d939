import { expect, test } from 'vitest'

import {
  createHealthyTestWorld,
  createTestFlight,
  createTestMemberView,
  drawTestStage,
  FIXTURE_TIME,
} from '../../../tests/support/worlds.ts'
import type {
  EntryLookup,
  EntryView,
  Flight,
  MemberView,
  World,
  ClientRequestView,
} from '../../model/frames/world.ts'
import { createEmphasis, NO_EMPHASIS, type Emphasis } from '../../model/frames/emphasis.ts'
import type { Mark } from '../graphics/mark.ts'
import { isFlightRelevantToCaption } from './emphasis.ts'

const LOGS = { notation: false, end: null, entry: null }
const FLIGHTS = [
  createTestFlight(1),
  createTestFlight(2, { type: 'MsgVote', from: 'n1', to: 'n3' }),
  createTestFlight(3, { type: 'MsgVote', from: 'n4', to: 'n5' }),
]

function spotlight(fields: Partial<Emphasis>): Emphasis {
  return createEmphasis({ mode: 'spotlight' }, fields)
}

function drawIds(emphasis: Emphasis, flights: readonly Flight[], logs?: typeof LOGS): readonly string[] {
  return drawTestStage(createHealthyTestWorld(5), { emphasis, flights, logs }).marks.map(({ id }) => id)
}

test.each([undefined, LOGS])('a spotlight draws only the messages of its types and its subject', (logs) => {
  const messagesOf = (emphasis: Emphasis) =>
    drawIds(emphasis, FLIGHTS, logs)
      .filter((id) => /^message:\d$/.test(id))
      .sort()
  expect(messagesOf(NO_EMPHASIS)).toEqual(['message:1', 'message:2', 'message:3'])
  expect(messagesOf(spotlight({ messages: ['MsgVote'] }))).toEqual(['message:2', 'message:3'])
  expect(messagesOf(spotlight({ messages: ['MsgVote'], subject: 'n1' }))).toEqual(['message:2'])
})

function withMembers(world: World, changes: Readonly<Record<string, Partial<MemberView>>>): World {
  return { ...world, members: world.members.map((member) => ({ ...member, ...changes[member.name] })) }
}

test('a featured cut link is a wall with a cross for each lost entry', () => {
  const healthy = createHealthyTestWorld(5)
  const { last } = healthy.members[0]!
  const world = {
    ...withMembers(healthy, { n5: { last: { ...last, index: last.index - 1 } } }),
    links: { ...healthy.links, cuts: [{ from: 'n2', to: 'n5' }] },
  }
  const wallsOf = (emphasis: Emphasis) =>
    drawTestStage(world, { emphasis, logs: LOGS })
      .marks.map(({ id }) => id)
      .filter((id) => /^cut-wall:n\d(:\d+)?$/.test(id))
  expect(wallsOf(spotlight({ parts: ['cuts'], messages: [] }))).toEqual([
    'cut-wall:n5',
    `cut-wall:n5:${last.index}`,
  ])
  expect(wallsOf(NO_EMPHASIS)).toEqual([])
})

test.each([
  [4, 3, false],
  [5, 3, true],
  // Its own entry 4 conflicts with the committed one.
  [5, 4, true],
])(
  'if the leader’s log starts at %i, a subject with %i entries finds entry 4 gone: %s',
  (firstIndex, last, isGone) => {
    const runs = [{ index: 1, term: 1, leader: 'n5' }]
    const behind = withMembers(createHealthyTestWorld(5), {
      n2: { firstIndex },
      n5: { last: { index: last, term: 1 }, runs, commit: 3, durable: last },
    })
    const committed = { last: 6, runs: [...runs, { index: 4, term: 2, leader: 'n2' }], lost: [] }
    const world = { ...behind, cluster: { ...behind.cluster, committed } }
    const { marks } = drawTestStage(world, {
      emphasis: spotlight({ messages: [], subject: 'n5' }),
      logs: LOGS,
    })
    expect(marks.some(({ id }) => id === 'need:gone')).toBe(isGone)
  },
)

test('a heartbeat that is not drawn still refills the timer', () => {
  const ids = drawIds(spotlight({ messages: [] }), [createTestFlight(1, { arrivesAt: FIXTURE_TIME - 500 })])
  expect(ids).toContain('member:n1:timer:gain')
  expect(ids).not.toContain('message:1')
})

test('featured timers take the place of the logs', () => {
  const ids = drawIds(spotlight({ parts: ['timers'], messages: [] }), [])
  expect(ids).toContain('member:n1:timer:left')
  expect(ids.filter((id) => id.startsWith('entry:'))).toEqual([])
})

test.each([
  [5, [], ['5 voters, 3 needed, 2 may fail']],
  [5, ['n2'], ['if you add one first, 4 needed, no more may fail', '5 voters, 3 needed, 1 more may fail']],
  [4, ['n2'], ['4 voters, 3 needed, no more may fail']],
  [4, ['n1', 'n2'], ['4 voters, 3 needed, no majority']],
])('a featured quorum of %i voters with %j down says %j, and seats those last', (count, down, texts) => {
  const crashes = Object.fromEntries(down.map((name) => [name, { status: 'down' } as const]))
  const world = withMembers(createHealthyTestWorld(count), crashes)
  const { marks } = drawTestStage(world, { emphasis: spotlight({ parts: ['quorum', 'add-first'] }) })
  expect(marks.flatMap(({ id, item }) => (id.startsWith('seats') ? (item?.text ?? []) : []))).toEqual(texts)
  const names = marks
    .toSorted((a, b) => a.x - b.x)
    .flatMap((mark) => (mark.kind === 'text' && /^seats:\d:name$/.test(mark.id) ? mark.text : []))
  expect(names).toHaveLength(count)
  expect(names.slice(count - down.length)).toEqual(down)
})

const HIGHLIGHTS = createEmphasis({
  mode: 'outline',
  members: ['n1', 'n2'],
  logEnds: ['n2'],
  entries: [
    { member: 'n1', index: 18, term: 3 },
    // One entry is not in the log yet, and the other is there with a different term.
    { member: 'n1', index: 20, term: 3 },
    { member: 'n1', index: 17, term: 4 },
  ],
  writes: [],
  targets: [{ kind: 'client', client: 'c1' }],
})

const marksOf = (emphasis: Emphasis): readonly Mark[] =>
  drawTestStage(createHealthyTestWorld(5), { emphasis, isFreePlay: true }).marks

test('highlights never dim a member, which would make it look crashed', () => {
  const glyphs = (emphasis: Emphasis) => marksOf(emphasis).filter(({ id }) => id.startsWith('member:'))
  expect(glyphs(HIGHLIGHTS)).toEqual(glyphs(NO_EMPHASIS))
})

test('during a caption, a message sent at that exact moment is hidden unless it is highlighted', () => {
  const flight = createTestFlight(7, { type: 'MsgProp' })
  const isDrawn = (emphasis: Emphasis, at: number): boolean =>
    drawTestStage(createHealthyTestWorld(5), { emphasis, flights: [flight], at, restedAt: at }).marks.some(
      ({ id }) => id.startsWith('message:7'),
    )
  const { at } = flight.sent
  expect(isDrawn(NO_EMPHASIS, at)).toBe(true)
  expect(isDrawn(HIGHLIGHTS, at)).toBe(false)
  expect(isDrawn(HIGHLIGHTS, at + 1000)).toBe(true)
  expect(isDrawn({ ...HIGHLIGHTS, targets: [{ kind: 'message', id: 7 }] }, at)).toBe(true)
})

test('brackets surround highlighted clients and the highlighted entries that exist', () => {
  const request = { request: 1, what: { verb: 'get', key: 'a' }, to: 'n1', state: 'ok', text: '', value: '1' }
  const clients = [{ name: 'c1', requests: [request as ClientRequestView] }]
  const { marks } = drawTestStage({ ...createHealthyTestWorld(5), clients }, { emphasis: HIGHLIGHTS })
  const highlighted = marks.flatMap(({ id }) => (id.startsWith('highlight:') ? [id] : []))
  expect(highlighted.sort()).toEqual(['highlight:0', 'highlight:entry:n1:18', 'highlight:entry:n2:19'])
})

test('a caption is not about an append of internal entries, even if they span terms', () => {
  const runs = [
    { index: 1, term: 2 },
    { index: 2, term: 3 },
  ]
  const leader = createTestMemberView('n2', { firstIndex: 1, runs, last: { index: 2, term: 3 } })
  const append = createTestFlight(1, { type: 'MsgApp', index: 0, entries: 2, entriesTerm: 3 })
  const isRelevant = (firstKind: EntryView['kind']): boolean => {
    const entryAt: EntryLookup = (index, term) =>
      runs[index - 1]?.term === term ? ({ kind: index === 1 ? firstKind : 'no-op' } as EntryView) : undefined
    return isFlightRelevantToCaption(append, FIXTURE_TIME, [leader], entryAt)
  }
  expect([isRelevant('no-op'), isRelevant('put')]).toEqual([false, true])
})
