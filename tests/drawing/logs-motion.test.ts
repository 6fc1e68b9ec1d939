import { expect, test } from 'vitest'

import type { TraceEvent } from '../../src/model/events/trace.ts'
import type { ClusterConfig } from '../../src/model/recording/config.ts'
import { parseLabScript } from '../../src/story/script/lab-script.ts'
import { Simulation } from '../../src/sim/cluster/simulation.ts'
import { LabScriptRunner } from '../../src/sim/script/lab-runner.ts'
import { boxCenter } from '../../src/renderer/graphics/geometry.ts'
import { listDrawnItems, type DrawnItem, type Mark } from '../../src/renderer/graphics/mark.ts'
import { entryIndexTermKey } from '../../src/web/session/store/entry-store.ts'
import { samplePlayback } from '../support/playback-samples.ts'
import { createTestRecording } from '../support/runs.ts'
import {
  createHealthyTestWorld,
  createTestMemberView,
  createTestWorld,
  drawTestStage,
  FIXTURE_TIME,
} from '../support/worlds.ts'

/** Checks that each motion of the Logs view shows its cause, on real runs in which n2 leads five members. */

const LOGS = { notation: false, end: null, entry: null }
const SETUP = ['wait until leader', 'wait 500ms', 'etcdctl put size S', 'transfer n2', 'wait 5s']
const put = (key: string): string => `etcdctl --endpoints=127.0.0.1:22379 put ${key} 1`
/** Leaves n2 with three entries that the others, under a new leader, do not have. */
const STRAND = ['partition n2 | n1 n3 n4 n5', ...['a', 'b', 'c'].map((key) => `${put(key)} &`), 'wait 5s']
/** Lets the followers' leases on the crashed leader expire before anyone's election timer does. */
const CRASH_LEADER = ['crash leader', 'wait 300ms', 'long-timers', 'wait 800ms']

interface Picture {
  readonly marks: readonly Mark[]
  /** Returns the item whose kind and text, joined by a space, match. */
  readonly find: (pattern: RegExp, member?: string) => DrawnItem | undefined
}

/** Plays a script, and returns a function that draws the frame some playback milliseconds after the first matching event. */
function play(
  lines: readonly string[],
  isEvent: (event: TraceEvent) => boolean,
  config: Partial<ClusterConfig> = {},
): (ms: number) => Picture {
  const recording = createTestRecording([], 5, 12, config)
  const sim = Simulation.create(recording.seed, recording.config)
  const runner = new LabScriptRunner(sim, () => undefined)
  const script = parseLabScript([...SETUP, ...lines, 'wait 3s'].join('\n'))
  if (!script.ok) throw new Error('the script can be read')
  runner.runScript(script.value)
  const instant = sim.trace.since(0).find((event) => event.at > 5_000_000 && isEvent(event))!.at
  const span = { from: instant - 100_000, to: instant + 300_000, stepMs: 50 }
  const samples = [...samplePlayback({ ...recording, inputs: runner.inputs }, span)]
  return (ms) => {
    const { flights, entries, ...moment } = samples.find(
      ({ at, viewMs }) => viewMs(at) >= viewMs(instant) + ms,
    )!
    const { marks } = drawTestStage(moment.world, {
      ...moment,
      logs: LOGS,
      flights: flights.values(),
      entryAt: (index, term, member) => entries.get(entryIndexTermKey(index, term), member),
    })
    const items = listDrawnItems(marks)
    return {
      marks,
      find: (pattern, member) =>
        items.find(
          (item) => pattern.test(`${item.kind} ${item.text}`) && (member ?? item.member) === item.member,
        ),
    }
  }
}

const markOf = ({ marks }: Picture, id: string): Mark | undefined => marks.find((mark) => mark.id === id)

test('a write travels along its column, and the bracket closes before the followers’ commit bars advance', () => {
  const at = play([put('bread')], ({ kind }) => kind === 'committed')
  const copies = [-1450, -1300, -1150, -1000].flatMap((ms) => at(ms).find(/^token bread=1/) ?? [])
  const [before, after] = [at(-400), at(700)]
  const cell = after.find(/^entry \d+ bread=1/, 'n2')!
  expect(
    copies.filter(({ box }) => Math.abs(boxCenter(box).x - boxCenter(cell.box).x) < 1).length,
  ).toBeGreaterThan(1)
  expect(before.find(/^quorum/)?.text).toMatch(/^[12] of 5: acks at n2, 3 needed/)
  expect(markOf(before, 'bracket:closed')).toBeUndefined()
  expect(after.find(/^quorum/)?.text).toBe('3 of 5: a majority: committed')
  expect(markOf(after, 'bracket:closed')).toBeDefined()
  expect(markOf(after, 'commit:n2')!.x).toBeGreaterThan(cell.box.x + cell.box.width)
  expect(markOf(after, 'commit:n1')!.x).toBeLessThan(cell.box.x)
})

test('an entry of an old term on a majority does not close the bracket', () => {
  const progress = ['n1', 'n3'].map(
    (peer) =>
      ({
        peer,
        state: 'StateReplicate',
        match: peer === 'n1' ? 19 : 0,
        next: 21,
        paused: false,
        inflight: 0,
        recentActive: true,
      }) as const,
  )
  const runs = [
    { index: 1, term: 3 },
    { index: 20, term: 4 },
  ]
  const leader = createTestMemberView('n2', {
    role: 'leader',
    runs,
    last: { index: 20, term: 4 },
    durable: 20,
    commit: 18,
    progress,
  })
  const world = createTestWorld([
    createTestMemberView('n1', { commit: 18 }),
    leader,
    createTestMemberView('n3', { commit: 18 }),
  ])
  const { marks } = drawTestStage(world, { logs: { ...LOGS, notation: true } })
  const texts = listDrawnItems(marks).map(({ member, text }) => `${member} ${text}`)
  expect(texts).toEqual(
    expect.arrayContaining(['n2 2 of 3: a majority, but an old term', 'n1 matchIndex 19', 'n1 nextIndex 21']),
  )
  expect(marks.map(({ id }) => id)).not.toContain('bracket:closed')
})

test('a fold fills only its committed entries, and hatches those that are not on disk', () => {
  const member = createTestMemberView('n1', {
    runs: [{ index: 1, term: 3 }],
    last: { index: 100, term: 3 },
    commit: 80,
    durable: 90,
  })
  const { marks } = drawTestStage(createTestWorld([member]), { logs: { ...LOGS, end: 50 } })
  const pieces = marks
    .filter(({ id }) => /^fold:n1:51-100:\d/.test(id))
    .map(({ id, fill }) => `${id.slice(15)} ${fill}`)
  expect(pieces).toEqual(['51 f3', '81 bg2', '91 bg2', '91:hatch null'])
})

test('when the view changes, the discs glide into a column and the rows unroll from them', () => {
  const world = createHealthyTestWorld(5)
  const from = drawTestStage(world).layout
  const [start, middle, end] = [0.1, 0.55, 1].map((share) =>
    drawTestStage(world, { logs: LOGS }, { from, share }),
  )
  const boxOf = (drawing: typeof start, id: string) =>
    listDrawnItems(drawing!.marks).find((item) => item.id === id)!.box
  const reach = (drawing: typeof start): number =>
    boxOf(drawing, 'entry:n2:19').x - boxOf(drawing, 'member:n2').x
  expect(start!.marks.find(({ id }) => id === 'tail:entry:n2:19')!.opacity).toBeGreaterThan(0.9)
  expect(reach(middle)).toBeGreaterThan(reach(start))
  expect(reach(end)).toBeGreaterThan(reach(middle))
  expect(new Set([...end!.layout.positions.values()].map(({ x }) => x)).size).toBe(1)
})

const isStaleVote = (event: TraceEvent): boolean => event.kind === 'vote' && event.reason === 'stale-log'

test('a rejected vote shows the gap between the two last entries, and its figures cover no row', () => {
  const held = play(
    ['crash n5', put('a'), put('b'), 'crash n2', 'restart n5', ...CRASH_LEADER.slice(1), 'campaign n5'],
    isStaleVote,
  )(1500)
  const [gap, card] = [held.find(/^label missing/)!.box, held.find(/^callout .*Last index/)!.box]
  const [first, last] = [/^entry \d+ a=1/, /^entry \d+ b=1/].map((pattern) => held.find(pattern, 'n1')!.box)
  expect(gap.x).toBeCloseTo(first!.x)
  expect(gap.x + gap.width).toBeCloseTo(last!.x + last!.width)
  expect(boxCenter(gap).y).toBeCloseTo(boxCenter(held.find(/^member n5/)!.box).y)
  expect(card.x).toBeGreaterThan(last!.x + last!.width)
})

test('a longer log with an older last term is tagged as such, and has no gap', () => {
  const held = play(
    [...STRAND, ...CRASH_LEADER, 'heal', 'campaign n2', 'wait 100ms', 'campaign n2'],
    isStaleVote,
  )(1500)
  expect(held.find(/^label older term/)!.box.x).toBeGreaterThan(held.find(/^label newer term/)!.box.x)
  expect(held.find(/^label missing/)).toBeUndefined()
  expect(held.find(/^callout/)!.text).not.toContain('Last index')
})

test('with the log check off, a vote for a stale log is not called up to date', () => {
  const own = { index: 19, term: 3 }
  const vote = {
    kind: 'vote',
    id: 1,
    at: FIXTURE_TIME,
    seq: 1,
    cause: 0,
    member: 'n1',
    candidate: 'n3',
    term: 5,
    pre: false,
    granted: true,
    reason: null,
    own,
    theirs: { ...own, index: 17 },
    votedFor: null,
    ownTerm: 5,
    leads: false,
    leaseTicksLeft: 0,
  } as const
  const { marks } = drawTestStage(createHealthyTestWorld(3), {
    logs: LOGS,
    events: [vote],
    restedAt: FIXTURE_TIME,
  })
  const texts = listDrawnItems(marks).map(({ text }) => text)
  expect(texts).toEqual(
    expect.arrayContaining(['missing', expect.stringContaining('No, but the check is off')]),
  )
})

test('a conflicting tail is compared, falls out, and only then is replaced', () => {
  const at = play([...STRAND, 'heal'], ({ kind }) => kind === 'truncated')
  const lost = (ms: number): Mark | undefined => at(ms).marks.find(({ id }) => id.startsWith('lost:n2:'))
  const replacement = at(3400).find(/^entry \d+ no-op/, 'n2')
  const newest = at(500).marks.findLast(
    ({ item }) => item?.kind === 'entry' && item.member === 'n2' && item.entry?.term === 4,
  )!
  expect([at(500).find(/^label ≠/), at(500).find(/^label =/), replacement]).not.toContain(undefined)
  expect(newest.opacity).toBeLessThan(0.1)
  expect(lost(1900)!.y).toBeGreaterThan(lost(500)!.y)
  expect(lost(3400)).toBeUndefined()
  expect(markOf(at(3400), newest.id)!.opacity).toBeCloseTo(1)
})

test('after a rejected append, the probe steps left to the column in which the next append arrives', () => {
  const at = play(
    [...STRAND, 'etcdctl put pet owl', 'transfer n5', 'wait 300ms', 'heal'],
    ({ kind }) => kind === 'append-rejected',
  )
  const [held, stepped] = [at(700), at(2100)]
  const probe = markOf(stepped, 'retry:probe')
  const retried = Array.from({ length: 20 }, (_, i) => 2600 + 250 * i).flatMap((ms) =>
    at(ms).marks.filter(({ id }) => id.endsWith(':probe:text')),
  )
  const column = stepped.find(/^entry \d+ no-op/, 'n2')!.box
  expect(held.find(/^label ≠/)!.box.x).toBeGreaterThan(column.x + column.width)
  expect(probe?.item?.box.x).toBeCloseTo(column.x - 2.5)
  expect(retried[0]?.x).toBeCloseTo(boxCenter(column).x, 0)
})

test('a member that catches up by entries is slow enough to watch', () => {
  const at = play(
    ['crash n5', put('a'), put('b'), put('c'), 'restart n5'],
    (event) => event.kind === 'appended' && event.member === 'n5',
  )
  const ys = [-1500, -500].map((ms) => at(ms).find(/^token 3 entries/)?.box.y)
  expect(ys[1]).toBeGreaterThan(ys[0]!)
})

test('a snapshot carries the leader’s keys to a row that ends before the leader’s begins', () => {
  const writes = Array.from({ length: 24 }, (_, i) => put(`k${i % 3}`))
  const at = play(['crash n5', ...writes, 'restart n5'], ({ kind }) => kind === 'snapshot-received', {
    snapshotCount: 10,
    snapshotCatchUpEntries: 3,
  })
  const [early, late] = [at(-1400), at(-650)]
  expect(late.find(/^message snapshot/)!.box.y).toBeGreaterThan(early.find(/^message snapshot/)!.box.y)
  expect(
    late.marks.some(
      (mark) => mark.kind === 'text' && mark.id.includes(':keys:') && mark.text.includes('k2=1'),
    ),
  ).toBe(true)
  const next = Number(/\d+(?= next)/.exec(late.find(/^label n5 needs/)!.text!))
  expect(late.find(/^snapshot/, 'n2')!.range!.last).toBeGreaterThanOrEqual(next)
  expect(at(1000).find(/^snapshot/, 'n5')!.range!.last).toBeGreaterThan(next)
})

test('a crash drops the hatched entries and keeps the durable ones', () => {
  const at = play(['slow-disk n1 200ms', put('a'), 'crash n1'], ({ kind }) => kind === 'crashed')
  expect(markOf(at(-200), `${at(-200).find(/^entry \d+ a=1/, 'n1')!.id}:hatch`)).toBeDefined()
  expect(at(300).marks.some(({ id }) => id.startsWith('lost:n1:'))).toBe(true)
  expect(at(1000).find(/^entry \d+ a=1/, 'n1')).toBeUndefined()
  expect(at(1000).find(/^entry \d+ size=S/, 'n1')).toBeDefined()
  expect(markOf(at(1000), 'member:n1:down')).toBeDefined()
})

test('a removed member’s row leaves once it has stopped', () => {
  const at = play(['etcdctl member remove $n4'], ({ kind }) => kind === 'stopped')
  const widths = [-100, 350, 900].map((ms) => at(ms).find(/^member n4/)?.box.width ?? 0)
  expect(widths[1]).toBeLessThan(widths[0]!)
  expect(widths[1]).toBeGreaterThan(0)
  expect(widths[2]).toBe(0)
  expect(at(900).find(/^quorum/)?.text).toMatch(/4 voters/)
})

test('the bracket of a joint configuration counts the voters and quorums of both halves', () => {
  const world = createHealthyTestWorld(5)
  const joint = {
    incoming: ['n3', 'n4', 'n5'],
    outgoing: ['n1', 'n2', 'n3'],
    outgoingQuorum: 2,
    autoLeave: false,
  }
  const cluster = { ...world.cluster, voters: 3, quorum: 2, joint }
  const { marks } = drawTestStage({ ...world, cluster }, { logs: LOGS })
  expect(listDrawnItems(marks).find(({ kind }) => kind === 'quorum')?.text).toBe('5 voters: 2 + 2 needed')
})
