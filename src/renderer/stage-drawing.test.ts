import { describe, expect, test } from 'vitest'

import {
  createHealthyTestWorld,
  createTestFlight,
  createTestMemberView,
  createTestWorld,
  drawTestStage,
  FIXTURE_TIME,
  createTestRequest,
} from '../../tests/support/worlds.ts'
import type { TraceEvent, TraceEventData } from '../model/events/trace.ts'
import { STAGE_LAYERS } from '../model/frames/layers.ts'
import type { ClientRequestView, EntryLookup, MemberView, World } from '../model/frames/world.ts'
import { boxCenter, circleOverlapDepth, distance, overlapArea } from './graphics/geometry.ts'
import { listDrawnItems, type DrawnItem } from './graphics/mark.ts'
import { hitTestStage } from './shared/selection.ts'
import { createEmphasis } from '../model/frames/emphasis.ts'

const lostAt = (reportedAt: number) =>
  ({ kind: 'lost', reportedAt, supersededIn: null, obstacle: null }) as const

type Overrides = Parameters<typeof drawTestStage>[1]

const entryAt: EntryLookup = (index, term) => ({
  index,
  term,
  kind: 'put',
  key: 'k',
  value: String(index),
  subject: '',
  bytes: 9,
})
const draw = (world: World, overrides: Overrides = {}) =>
  listDrawnItems(drawTestStage(world, { entryAt, ...overrides }).marks)
const find = (items: readonly DrawnItem[], id: string): DrawnItem => items.find((item) => item.id === id)!
const centerOf = (items: readonly DrawnItem[], id: string) => boxCenter(find(items, id).box)
const happened = (data: TraceEventData): readonly TraceEvent[] => [
  { ...data, id: 1, at: FIXTURE_TIME, seq: 1, cause: -1 },
]
/** The playhead after `ms` of playback. */
const after = (ms: number): number => FIXTURE_TIME + 10 * ms

/** Returns a healthy world of five, led by n2, with some members changed. */
function worldWith(changes: Readonly<Record<string, Partial<MemberView>>>): World {
  const world = createHealthyTestWorld(5)
  return { ...world, members: world.members.map((member) => ({ ...member, ...changes[member.name] })) }
}

describe('a member', () => {
  test('shows its last three entries: filled once committed, outlined on disk, and hatched before', () => {
    const { marks } = drawTestStage(worldWith({ n1: { commit: 17, durable: 18 } }), { entryAt })
    const rows = listDrawnItems(marks).filter(({ kind, member }) => kind === 'entry' && member === 'n1')
    expect(rows.map(({ text }) => text)).toEqual(['17 k=17', '18 k=18', '19 k=19'])
    expect(rows.map(({ id }) => marks.find((mark) => mark.id === id)?.fill)).toEqual(['f3', 'bg2', 'bg2'])
    expect(marks.filter(({ id }) => id.endsWith(':hatch')).map(({ id }) => id)).toEqual(['entry:n1:19:hatch'])
  })

  test.each([
    [{ isFull: true }, 'disk full'],
    [{ fsyncLies: true }, 'lying fsync'],
    [{ tearsNextWrite: true }, 'next write tears'],
    [{ isFull: true, fsyncMicros: 100_000 }, 'disk full +1'],
  ] as const)('names the disk fault %o among six on a phone, also while it is down', (fault, text) => {
    const world = createHealthyTestWorld(6)
    for (const status of ['running', 'down'] as const) {
      const members = world.members.map((one) => ({ ...one, status, disk: { ...one.disk, ...fault } }))
      const items = draw({ ...world, members }, { size: { width: 390, height: 440 } })
      expect(find(items, 'band:n1').text).toBe(text)
    }
  })

  test('is red in the first frame of its crash', () => {
    const events = happened({
      kind: 'crashed',
      member: 'n1',
      role: 'follower',
      lostEntries: 0,
    } as TraceEventData)
    const { marks } = drawTestStage(worldWith({ n1: { status: 'down' } }), { events, at: after(0) })
    expect(marks.find(({ id }) => id === 'member:n1:failure')?.opacity).toBeGreaterThan(0.5)
  })

  test('glides out of the ring in free play once it is removed and has stopped', () => {
    const events = happened({ kind: 'stopped', member: 'n5' } as TraceEventData)
    const positionsOf = (world: World, overrides: Overrides = {}) =>
      drawTestStage(world, { isFreePlay: true, ...overrides }).layout.positions
    const world = worldWith({ n5: { status: 'down', isVoter: false } })
    expect(positionsOf(world, { events, at: after(0) })).toEqual(positionsOf(createHealthyTestWorld(5)))
    expect(positionsOf(world, { events, at: after(700) })).toEqual(positionsOf(createHealthyTestWorld(4)))
  })

  test('announces a snapshot in its band for a moment', () => {
    const events = happened({ kind: 'snapshot-saved', member: 'n1', index: 19 } as TraceEventData)
    const bandAfter = (ms: number) =>
      find(draw(createHealthyTestWorld(5), { events, at: after(ms) }), 'band:n1')
    expect(bandAfter(1500).text).toBe('Snapshot at 19')
    expect(bandAfter(3500)).toBeUndefined()
  })

  test('folds the entries that etcd writes for itself into one row, and on a phone shows only the last write', () => {
    const rowsOf = (kinds: Readonly<Record<number, 'no-op' | 'attributes'>>, width = 1260) =>
      draw(createHealthyTestWorld(5), {
        size: { width, height: 560 },
        entryAt: (index, term) => ({ ...entryAt(index, term)!, subject: 'n2', kind: kinds[index] ?? 'put' }),
      }).flatMap(({ kind, member, text }) => (member === 'n1' && kind !== 'member' ? text : []))
    const restart = { 17: 'no-op', 18: 'attributes', 19: 'no-op' } as const
    expect(rowsOf({ 18: 'attributes' })).toEqual(['17 k=17', '18 n2 starts', '19 k=19'])
    expect(rowsOf(restart)).toEqual(['15 k=15', '16 k=16', '17–19 internal'])
    expect(rowsOf(restart, 390)).toEqual(['16 k=16'])
  })

  test('outlines a fold if a story highlights an entry in it', () => {
    const { marks } = drawTestStage(createHealthyTestWorld(5), {
      entryAt: (index, term) => ({ ...entryAt(index, term)!, kind: index > 16 ? 'no-op' : 'put' }),
      emphasis: createEmphasis({ mode: 'outline', entries: [{ member: 'n1', index: 18, term: 3 }] }),
    })
    expect(marks.filter(({ id }) => id.startsWith('highlight:'))).toHaveLength(1)
  })

  test('has a cross on each of your writes that is lost, in place of the star', () => {
    const listBadges = (fate: Partial<ClientRequestView>) => {
      const what = { verb: 'put', key: 'k', value: 'v' }
      const requests = [18, 19].map(
        (request) =>
          ({
            request,
            what,
            state: 'timeout',
            text: '',
            to: 'n1',
            sentAt: 0,
            doneAt: 0,
            ...fate,
          }) as ClientRequestView,
      )
      const { marks } = drawTestStage(
        { ...worldWith({}), clients: [{ name: 'you', requests }] },
        {
          hasStar: true,
          entryAt: (index, term) => ({ ...entryAt(index, term)!, asked: { client: 'you', request: index } }),
        },
      )
      return marks.map(({ id }) => id).filter((id) => /^(star|lost):entry:n1:\d+$/.test(id))
    }
    expect(listBadges({})).toEqual(['star:entry:n1:19'])
    expect(listBadges({ status: lostAt(0) })).toEqual(['lost:entry:n1:18', 'lost:entry:n1:19'])
  })

  test('keeps its log in view while it is down, and shows a snapshot in place of compacted entries', () => {
    const items = draw(worldWith({ n1: { status: 'down', timer: null }, n3: { firstIndex: 19 } }))
    const textsOf = (name: string) => items.filter(({ member }) => member === name).map(({ text }) => text)
    expect(textsOf('n1')).toEqual(['n1 down', '17 k=17', '18 k=18', '19 k=19'])
    expect(textsOf('n3').slice(1)).toEqual(['≤18 snapshot', '19 k=19'])
  })

  test.each([3, 5, 9].flatMap((count) => [1260, 700, 390].map((width) => [count, width] as const)))(
    'of %i on a stage %i pixels wide keeps its rows inside its disc, and its text readable',
    (count, width) => {
      const { marks } = drawTestStage(createHealthyTestWorld(count), {
        entryAt,
        size: { width, height: 460 },
      })
      const items = listDrawnItems(marks)
      for (const { box, member } of items.filter(({ kind }) => kind === 'entry')) {
        const disc = find(items, `member:${member}`).box
        const corners = [0, box.width].flatMap((dx) =>
          [0, box.height].map((dy) => ({ x: box.x + dx, y: box.y + dy })),
        )
        expect(Math.max(...corners.map((corner) => distance(corner, boxCenter(disc))))).toBeLessThan(
          disc.width / 2,
        )
      }
      expect(items.filter(({ kind }) => kind === 'entry').length).toBeGreaterThanOrEqual(count)
      expect(marks.filter((mark) => mark.kind === 'text' && mark.size * mark.scale < 11)).toEqual([])
    },
  )
})

test('a heartbeat refills a timer by the time since the previous one', () => {
  const beat = (id: number, arrivesAt: number) =>
    createTestFlight(id, {
      sent: { at: arrivesAt - 5000, seq: 0 },
      arrivesAt,
    })
  const timerAfter = (gap: number, ms: number) =>
    drawTestStage(createHealthyTestWorld(3), {
      flights: [beat(1, FIXTURE_TIME - gap), beat(2, FIXTURE_TIME)],
      at: after(ms),
    }).marks.filter(({ id }) => id.startsWith('member:n1:timer'))
  expect(timerAfter(700_000, 50)).not.toEqual(timerAfter(100_000, 50))
  expect(timerAfter(700_000, 1500)).toEqual(timerAfter(100_000, 1500))
  expect(timerAfter(100_000, 50).map(({ id }) => id)).toContain('member:n1:timer:heart')
})

test('a one-way cut points from the sender to the receiver, for every pair of members', () => {
  const world = createHealthyTestWorld(3)
  const names = world.members.map(({ name }) => name)
  const cuts = names.flatMap((from) => names.filter((to) => to !== from).map((to) => ({ from, to })))
  for (const cut of cuts) {
    const { marks } = drawTestStage({ ...world, links: { ...world.links, cuts: [cut] } })
    const items = listDrawnItems(marks)
    const [from, to] = [centerOf(items, `member:${cut.from}`), centerOf(items, `member:${cut.to}`)]
    const arrow = marks.find(({ id }) => id === `link:${cut.from}:${cut.to}:cut`)!
    const deviation = (arrow.rotate * Math.PI) / 180 - Math.atan2(to.y - from.y, to.x - from.x)
    expect(Math.cos(deviation), arrow.id).toBeCloseTo(1)
  }
})

/** Adds a client that is waiting for the member `name` to be added. */
function withAddition(world: World, name: string): World {
  const what = { verb: 'member-add', name, peerURLs: [], learner: false } as const
  const request = {
    request: 1,
    what,
    to: 'n1',
    state: 'waiting',
    sentAt: 0,
    deadline: 0,
    doneAt: null,
    text: '',
    responseCount: 0,
  }
  return { ...world, clients: [{ name: 'you', requests: [request as unknown as ClientRequestView] }] }
}

describe('an election', () => {
  const labelsOf = (world: World, overrides: Overrides = {}) =>
    draw(world, overrides).flatMap(({ kind, member, text }) =>
      kind === 'annotation' || kind === 'quorum' ? `${member} ${text}` : [],
    )
  const campaign = {
    kind: 'campaign',
    trigger: 'timeout',
    member: 'n1',
    type: 'pre',
    term: 5,
    joint: false,
    quorum: 3,
    voters: 5,
    last: { index: 19, term: 3 },
  } as const

  test('marks a timeout, but not a campaign that a won pre-vote starts', () => {
    const world = createHealthyTestWorld(5)
    expect(labelsOf(world, { events: happened(campaign), at: after(500) })).toContain('n1 timed out')
    const won = happened({
      kind: 'election',
      origin: { why: 'told' },
      member: 'n1',
      result: 'won',
      pre: true,
      term: 5,
      joint: false,
      grants: 3,
      quorum: 3,
    })
    const events = [...won, ...happened({ ...campaign, type: 'election' })]
    expect(labelsOf(world, { events, at: after(500) })).not.toContain('n1 timed out')
  })

  test('keeps the count of a lost vote in view for a moment', () => {
    const events = happened({
      kind: 'election',
      origin: { why: 'told' },
      member: 'n1',
      result: 'lost',
      pre: true,
      term: 5,
      joint: false,
      grants: 1,
      quorum: 3,
    })
    const world = createHealthyTestWorld(5)
    expect(labelsOf(world, { events, at: after(500) })).toContain('n1 lost: no majority')
    expect(labelsOf(world, { events, at: after(2000) })).not.toContain('n1 lost: no majority')
  })

  test('draws a pre-vote dashed and a vote solid: the outline, the tally, the request and the response', () => {
    const dashes = (pre: boolean) => {
      const ballots = {
        pre,
        term: 5,
        voters: ['n1', 'n2', 'n3', 'n4', 'n5'],
        outgoing: [],
        quorum: 3,
        votes: [],
      }
      const times = { sent: { at: FIXTURE_TIME - 5000, seq: 0 }, arrivesAt: FIXTURE_TIME + 5000 }
      const { marks } = drawTestStage(
        worldWith({ n1: { role: pre ? 'pre-candidate' : 'candidate', ballots } }),
        {
          flights: [
            createTestFlight(1, { ...times, type: pre ? 'MsgPreVote' : 'MsgVote', from: 'n1', to: 'n3' }),
            createTestFlight(2, {
              ...times,
              type: pre ? 'MsgPreVoteResp' : 'MsgVoteResp',
              from: 'n4',
              to: 'n1',
            }),
          ],
        },
      )
      return ['member:n1:candidacy', 'quorum:n1:0:0:face', 'message:1', 'message:2:face'].map((id) => {
        const mark = marks.find((one) => one.id === id)
        return mark?.kind === 'shape' ? mark.dash.length > 0 : null
      })
    }
    expect(dashes(true)).toEqual([true, true, true, true])
    expect(dashes(false)).toEqual([false, false, false, false])
  })

  test('labels a log that lacks two committed entries, or one that the leader cannot send', () => {
    const behind = (index: number, status: 'running' | 'down') => {
      const world = worldWith({ n1: { last: { index, term: 3 }, commit: index, durable: index, status } })
      const committed = { last: 19, runs: [], lost: [] }
      return labelsOf({ ...world, cluster: { ...world.cluster, committed } }).filter((text) =>
        text.startsWith('n1'),
      )
    }
    expect(behind(18, 'running')).toEqual([])
    expect(behind(17, 'running')).toEqual(['n1 2 entries behind'])
    expect(behind(18, 'down')).toEqual(['n1 1 entry behind'])
    expect(behind(19, 'down')).toEqual([])
  })
})

describe('a write', () => {
  const sent = { at: FIXTURE_TIME - 15_000, seq: 1 }
  const flights = [
    createTestFlight(1, {
      type: 'MsgApp',
      index: 18,
      entries: 1,
      entriesTerm: 3,
      sent,
      arrivesAt: FIXTURE_TIME,
    }),
  ]

  test('is one token that leaves the leader’s row and lands in the follower’s', () => {
    const world = createHealthyTestWorld(5)
    const [start, end] = [sent.at + 5, after(270)].map((at) => draw(world, { flights, at })) as [
      DrawnItem[],
      DrawnItem[],
    ]
    expect(find(start, 'message:1')).toMatchObject({ kind: 'token', text: 'k=19' })
    expect(distance(centerOf(start, 'message:1'), centerOf(start, 'entry:n2:19'))).toBeLessThan(5)
    expect(distance(centerOf(end, 'message:1'), centerOf(end, 'entry:n1:19'))).toBeLessThan(5)
    expect(draw(world, { flights, at: after(400) }).some(({ kind }) => kind === 'token')).toBe(false)
  })

  const peerProgress = (peer: string, match: number) =>
    ({
      peer,
      state: 'StateReplicate',
      match,
      next: 20,
      paused: false,
      inflight: 0,
      recentActive: true,
    }) as const

  test('is counted at the leader by the acknowledgments it has received, not by the followers’ disks', () => {
    const progress = ['n1', 'n3', 'n4', 'n5'].map((peer) => peerProgress(peer, peer === 'n4' ? 19 : 18))
    expect(find(draw(worldWith({ n2: { commit: 18, progress } })), 'quorum:n2').text).toBe(
      'entry 19: 2 of 5 acks',
    )
    // Only an earlier configuration can have committed it with so few, so the count would mislead.
    expect(find(draw(worldWith({ n2: { commit: 19, progress } })), 'quorum:n2')).toBeUndefined()
  })

  test('has its acks in view for a moment after its commit', () => {
    const events = happened({
      kind: 'committed',
      member: 'n2',
      from: 19,
      to: 19,
      term: 3,
      leads: true,
      runs: [],
      stored: ['n1', 'n2', 'n5'],
      voters: 5,
    })
    const progress = ['n1', 'n5'].map((peer) => peerProgress(peer, 19))
    const opacityAfter = (ms: number) =>
      drawTestStage(worldWith({ n2: { progress } }), { events, at: after(ms) }).marks.find(
        ({ id }) => id === 'quorum:n2',
      )?.opacity
    expect([500, 1200, 1600].map(opacityAfter)).toEqual([1, 0.5, undefined])
  })

  const short = { verb: 'put', key: 'k', value: 'v' } as const
  const listRows = (clients: World['clients'], overrides: Overrides = {}) =>
    draw({ ...createHealthyTestWorld(5), clients }, { isFreePlay: true, ...overrides }).flatMap(
      ({ kind, text }) => (kind === 'client' ? text!.replaceAll('\n', ' | ') : []),
    )
  const createRequests = (...changes: readonly Partial<ClientRequestView>[]) =>
    changes.map((change, i) => createTestRequest({ what: short, request: i + 1, ...change }))

  test('has one of three rows, newest first, which names its member and says if it is lost', () => {
    const done = { state: 'ok', doneAt: FIXTURE_TIME, revision: 7 } as const
    const requests = createRequests(
      { to: 'n1' },
      done,
      { to: 'n4', status: lostAt(FIXTURE_TIME) },
      { to: 'n5' },
    )
    const rows = [
      'put k v | → n5 | Sending',
      'put k v | → n4 | Waiting | Write lost via n4',
      'put k v | → n2 | Saved as revision 7',
    ]
    expect(listRows([{ name: 'you', requests }])).toEqual(rows)
    expect(listRows([{ name: 'you', requests }], { hasSelectionCard: true })).toEqual(rows.slice(0, 1))
    expect(listRows([{ name: 'you', requests }], { size: { width: 390, height: 280 } })).toEqual([
      'put k v | → n5 | Sending',
    ])
  })

  test('keeps its row if it is the user’s newest, while watches and other traffic share one', () => {
    const watch = { what: { verb: 'watch', key: 'k' } as ClientRequestView['what'], responseCount: 1 }
    const all = createRequests({}, watch, {}, {}, {}, {}, {})
    const clients = Object.entries({ you: [0], c1: [1, 2, 3, 4], '@go': [5], app: [6] }).map(
      ([name, own]) => ({
        name,
        requests: own.map((i) => all[i]!),
      }),
    )
    expect(listRows(clients).map((row) => row.replace(/^put k v \| |\| sending/gi, '').trim())).toEqual([
      'c1 → n2',
      'c1 → n2',
      'you → n2',
      'app → n2  · +2 more',
    ])
    const strip = listRows(clients, { size: { width: 800, height: 500 } })
    expect(strip.map((row) => /\w+ →/.exec(row)?.[0])).toEqual(['you →', 'app →'])
  })

  test('can be clicked in flight, and so can the link under it', () => {
    const { marks, layout } = drawTestStage(createHealthyTestWorld(5), {
      entryAt,
      flights,
      at: FIXTURE_TIME - 7500,
    })
    const items = listDrawnItems(marks)
    const point = centerOf(items, 'message:1')
    expect(hitTestStage(point, items, layout)).toEqual({ kind: 'message', id: 1 })
    expect(hitTestStage(point, [], layout)).toEqual({ kind: 'link', a: 'n1', b: 'n2' })
    expect(hitTestStage({ x: 2, y: 2 }, items, layout)).toBeNull()
  })
})

describe('a callout', () => {
  const vote = {
    kind: 'vote',
    member: 'n1',
    candidate: 'n4',
    term: 5,
    pre: true,
    granted: false,
    reason: 'stale-log',
    own: { index: 19, term: 3 },
    votedFor: null,
    ownTerm: 4,
    leads: false,
    leaseTicksLeft: 0,
  } as const
  const stale = happened({ ...vote, theirs: { index: 17, term: 3 } })
  /** A pacing that holds for two seconds at the fixture's instant. */
  const viewMs = (at: number): number => at / 10 + 2000 * Math.min(1, Math.max(0, at - FIXTURE_TIME))
  const calloutOf = (
    events: readonly TraceEvent[],
    overrides: Overrides = {},
    world = createHealthyTestWorld(5),
  ) =>
    draw(world, { events, viewMs, at: FIXTURE_TIME + 0.5, ...overrides }).find(
      ({ kind }) => kind === 'callout',
    )

  test('compares the last index of a stale log, or its last term if that is what decides', () => {
    expect(calloutOf(stale)?.member).toBe('n1')
    expect(calloutOf(stale)?.text).toMatch(/Last term 3 = 3 Last index 17 < 19 No: pre-vote rejected$/)
    expect(calloutOf(happened({ ...vote, pre: false, theirs: { index: 30, term: 2 } }))?.text).toMatch(
      /Last term 2 < 3 Term outranks length +No: vote rejected$/,
    )
  })

  test('is open only while playback holds or rests at its event, and only with the decision layer', () => {
    expect(calloutOf(stale, { at: FIXTURE_TIME + 1 })).toBeUndefined()
    expect(calloutOf(stale, { viewMs: (at) => at / 10 })).toBeUndefined()
    expect(
      calloutOf(stale, { viewMs: (at) => at / 10, at: FIXTURE_TIME, restedAt: FIXTURE_TIME }),
    ).toBeDefined()
    expect(
      calloutOf(stale, {
        emphasis: createEmphasis({ layers: STAGE_LAYERS.filter((one) => one !== 'decision') }),
      }),
    ).toBeUndefined()
  })

  test.each(['n1', 'n2', 'n3', 'n5'])('of %s stays out from under the controls on a phone', (member) => {
    const reserved = [
      { x: 0, y: 0, width: 165, height: 96 },
      { x: 295, y: 0, width: 95, height: 52 },
    ]
    const events = happened({ ...vote, member, theirs: { index: 17, term: 3 } })
    const { box } = calloutOf(events, { size: { width: 390, height: 500 }, reserved })!
    expect(reserved.map((control) => overlapArea(control, box))).toEqual([0, 0])
  })

  test('leaves the two members that it is about in view', () => {
    const items = draw(createHealthyTestWorld(5), { events: stale, viewMs, at: FIXTURE_TIME + 0.5 })
    const { box } = items.find(({ kind }) => kind === 'callout')!
    for (const disc of ['n1', 'n4'].map((name) => find(items, `member:${name}`).box))
      expect(circleOverlapDepth(box, boxCenter(disc), disc.width / 2)).toBeLessThan(0)
  })

  test('explains a rejected append, a truncation and a commit', () => {
    const refused = happened({
      kind: 'append-rejected',
      member: 'n1',
      leader: 'n2',
      prev: { index: 19, term: 4 },
      ownTerm: 3,
      hint: { index: 18, term: 3 },
    })
    expect(calloutOf(refused)?.text).toMatch(/entry, 19\? n2 n1 Term 4 ≠ 3 No: the leader must back up$/)
    const truncated = happened({
      kind: 'truncated',
      member: 'n1',
      from: 18,
      last: 20,
      oldTerm: 2,
      newTerm: 3,
      entries: [],
    })
    expect(calloutOf(truncated)?.text).toMatch(
      /entry 18 the leader’s\? n2 n1 Term 3 ≠ 2 No: truncate entries 18–20$/,
    )
    const committed = happened({
      kind: 'committed',
      member: 'n2',
      from: 19,
      to: 19,
      term: 4,
      leads: true,
      runs: [],
      stored: ['n1', 'n2', 'n5'],
      voters: 5,
    })
    // In free play, it opens only if the user has stepped to the commit.
    expect(calloutOf(committed)).toBeUndefined()
    expect(calloutOf(committed, { restedAt: FIXTURE_TIME })?.text).toMatch(
      /Acks from n1, n2, n5 3 acks, 3 needed Yes: entry 19 is committed$/,
    )
  })

  test('shows a refused member as a ghost, with the quorum arithmetic', () => {
    const world = createTestWorld([
      createTestMemberView('n1'),
      createTestMemberView('n2'),
      createTestMemberView('n3', { status: 'down' }),
    ])
    const what = { verb: 'member-add', name: 'n4', peerURLs: [], learner: false } as const
    const events = happened({
      kind: 'member-change-rejected',
      member: 'n1',
      request: 1,
      what,
      subject: 'n4',
      reason: 'unhealthy',
      index: 0,
      voters: 3,
      after: 4,
      quorum: 3,
      started: 3,
      connected: ['n1', 'n2'],
      needs: 3,
      missing: ['n3'],
      match: 0,
      last: 19,
      percent: 0,
    })
    expect(calloutOf(events, {}, world)?.text).toMatch(
      /2 up, 2 needed ✓ With n4 added 2 up, 3 needed ✗ Remove n3 first, then add 2 up, 2 needed ✓ etcdserver: unhealthy cluster$/,
    )
    expect(
      find(draw(withAddition(world, 'n4'), { events, viewMs, at: FIXTURE_TIME + 0.5 }), 'member:n4').text,
    ).toBe('n4 not added')
  })
})

describe('a new member', () => {
  const events = happened({
    kind: 'configured',
    running: 3,
    member: 'n2',
    index: 19,
    change: 'added',
    subject: 'n6',
    voters: 6,
    quorum: 4,
    learners: 0,
    before: { voters: 5, quorum: 3 },
    isNewMachine: true,
  })
  const seatsOf = (items: readonly DrawnItem[]) =>
    ['n1', 'n2', 'n4', 'n5'].map((name) => centerOf(items, `member:${name}`))

  test('makes the others glide from their old seats to their new ones', () => {
    const [five, six] = [createHealthyTestWorld(5), createHealthyTestWorld(6)]
    const [start, middle, end] = [0, 350, 700].map((ms) => seatsOf(draw(six, { events, at: after(ms) })))
    expect(start).toEqual(seatsOf(draw(five)))
    expect(end).toEqual(seatsOf(draw(six)))
    expect(middle![0]!.x).toBeCloseTo((start![0]!.x + end![0]!.x) / 2)
    expect(seatsOf(draw(six, { events, isStill: true }))).toEqual(end)
  })

  test('is a ghost from the request on, and glides from there into its seat', () => {
    const asked = draw(withAddition(createHealthyTestWorld(5), 'n6'))
    const added = draw(withAddition(createHealthyTestWorld(6), 'n6'), { events, at: after(0) })
    expect(find(asked, 'member:n6').text).toBe('n6 joining…')
    expect(seatsOf(asked)).toEqual(seatsOf(draw(createHealthyTestWorld(5))))
    expect(distance(centerOf(added, 'member:n6'), centerOf(asked, 'member:n6'))).toBeCloseTo(0)
    expect(find(added, 'member:n6').box.width).toBeCloseTo(find(asked, 'member:n6').box.width)
  })

  test.each([1260, 390])(
    'changes the quorum on a card that covers no member, on a stage %i pixels wide',
    (width) => {
      const drawAfter = (ms: number) =>
        draw(createHealthyTestWorld(6), { events, size: { width, height: 500 }, at: after(ms) })
      const items = drawAfter(2000)
      const card = find(items, 'seats')
      expect(card.text).toBe(`5 → 6 voters, quorum 3 → 4${width > 390 ? ', 2 may fail' : ''}`)
      for (const { box } of items.filter(({ kind }) => kind === 'member'))
        expect(circleOverlapDepth(card.box, boxCenter(box), box.width / 2)).toBeLessThan(0)
      expect(find(drawAfter(3500), 'seats')).toBeUndefined()
    },
  )

  test('takes the seat of the member that it replaces, and no one else moves', () => {
    const before = worldWith({ n3: { status: 'down', isVoter: false } })
    const now = draw({
      ...before,
      members: [...before.members, createTestMemberView('n6', { replaces: 'n3' })],
    })
    expect(seatsOf(now)).toEqual(seatsOf(draw(before)))
    expect(centerOf(now, 'member:n6')).toEqual(centerOf(draw(before), 'member:n3'))
    expect(now.some(({ id }) => id === 'member:n3')).toBe(false)
  })
})
