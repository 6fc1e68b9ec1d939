import { expect, test } from 'vitest'

import {
  memberGlyphBodyMarks,
  commitNeedleAngle,
  logRingSlotStartAngle,
  termFromTermRanges,
} from './member-glyph.ts'
import type { Mark } from './mark.ts'
import { layoutVoteSectors, roleRingMarks, electionTimerMarks } from './role-ring.ts'
import { createTestMemberView, FIXTURE_TIME, FIXTURE_SCENE_TEXTS } from '../../../tests/support/worlds.ts'

const marksOf = (over: Parameters<typeof createTestMemberView>[1], hi: number): readonly Mark[] =>
  memberGlyphBodyMarks({
    member: createTestMemberView('n1', over),
    hi,
    k: 1,
    sizeClass: 'full',
    minFontSize: 11.5,
    isHighRate: false,
    texts: FIXTURE_SCENE_TEXTS,
  })
const entries = (marks: readonly Mark[]): string[] =>
  marks.map((mark) => mark.id).filter((id) => /:entry:\d+$/.test(id))

test('a log index maps to a fixed angle: twelve slots, starting at 12 o’clock', () => {
  expect([1, 2, 12, 13, 24].map(logRingSlotStartAngle)).toEqual([0, 30, 330, 0, 330])
})

test('the same index is drawn at the same position on every member', () => {
  const path = (over: Parameters<typeof createTestMemberView>[1]): string | undefined =>
    marksOf(over, 19).flatMap((mark) =>
      mark.id === 'member:n1:entry:17' && mark.kind === 'shape' ? [mark.d] : [],
    )[0]
  expect(path({})).toBeDefined()
  expect(path({})).toBe(path({ commit: 19, last: { term: 3, index: 17 }, durable: 17 }))
})

test('the window shows the last eleven entries of the longest log and leaves one slot empty', () => {
  const shown = entries(marksOf({}, 19))
  expect(shown).toHaveLength(11)
  expect(shown[0]).toBe('member:n1:entry:9')
  expect(shown.map((id) => logRingSlotStartAngle(Number(id.split(':')[3])))).not.toContain(
    logRingSlotStartAngle(20),
  )
})

test('a member whose log ends before the window shows an empty band and its lag', () => {
  const marks = marksOf({ last: { term: 1, index: 3 }, durable: 3, commit: 3 }, 40)
  expect(entries(marks)).toEqual([])
  expect(marks.find((mark) => mark.id.endsWith(':behind'))).toMatchObject({ text: '−37' })
  expect(marks.some((mark) => mark.id.endsWith(':needle'))).toBe(false)
})

test('committed entries are filled, durable ones outlined and buffered ones hatched', () => {
  const marks = marksOf({ commit: 17, durable: 18 }, 19)
  const entry = (index: number): Mark | undefined =>
    marks.find((mark) => mark.id === `member:n1:entry:${index}`)
  expect(entry(17)).toMatchObject({ fill: 't3', stroke: null })
  expect(entry(18)).toMatchObject({ fill: 'bg1', stroke: 't3' })
  expect(marks.some((mark) => mark.id === 'member:n1:entry:18:hatch')).toBe(false)
  expect(marks.some((mark) => mark.id === 'member:n1:entry:19:hatch')).toBe(true)
})

test('the needle points at the end of the commit index’s slot and is hidden outside the window', () => {
  expect(commitNeedleAngle(19, 19)).toBe(logRingSlotStartAngle(19) + 30)
  expect(commitNeedleAngle(9, 19)).toBe(logRingSlotStartAngle(9) + 30)
  expect(commitNeedleAngle(8, 19)).toBeNull()
  expect(commitNeedleAngle(0, 5)).toBeNull()
})

test('an entry’s term is looked up from the log’s term ranges', () => {
  const runs = createTestMemberView('n1').runs
  expect([0, 1, 10, 11, 14, 15, 99].map((index) => termFromTermRanges(runs, index))).toEqual([
    0, 1, 1, 2, 2, 3, 3,
  ])
})

test('granted votes fill clockwise and rejected votes counterclockwise from 12 o’clock', () => {
  const ballots = layoutVoteSectors({
    voters: ['n1', 'n2', 'n3', 'n4', 'n5'],
    votes: [
      { voter: 'n4', granted: true },
      { voter: 'n2', granted: false },
      { voter: 'n3', granted: true },
      { voter: 'n1', granted: false },
    ],
  })
  expect(ballots.map(({ voter, state, from }) => `${voter} ${state} ${from}`)).toEqual([
    'n4 granted 0',
    'n3 granted 72',
    'n5 open 144',
    'n1 refused 216',
    'n2 refused 288',
  ])
})

test('a full circle of the election timer is two election timeouts', () => {
  const member = createTestMemberView('n1', {
    timer: { startedAt: FIXTURE_TIME, firesAt: FIXTURE_TIME + 1_000_000 },
  })
  const bead = electionTimerMarks(member, FIXTURE_TIME, 1_000_000).find((mark) => mark.id.endsWith(':bead'))
  expect(bead?.x).toBeCloseTo(0)
  expect(bead?.y).toBeCloseTo(65)
})

test('at a high write rate, the log band is a solid ring labeled with the last index', () => {
  const member = createTestMemberView('n1', { last: { term: 4, index: 4711 } })
  const ids = memberGlyphBodyMarks({
    member,
    hi: 4711,
    k: 1,
    sizeClass: 'full',
    minFontSize: 11.5,
    isHighRate: true,
    texts: FIXTURE_SCENE_TEXTS,
  })
  expect(entries(ids)).toEqual([])
  expect(ids.find((mark) => mark.id === 'member:n1:rush')).toMatchObject({ fill: 't4' })
  expect(ids.find((mark) => mark.id === 'member:n1:rush:index')).toMatchObject({ text: '4711' })
})

test('a member’s lag is never drawn smaller than 11 px', () => {
  const member = createTestMemberView('n1', { last: { term: 4, index: 2 } })
  const marks = memberGlyphBodyMarks({
    member,
    hi: 90,
    k: 0.4,
    sizeClass: 'small',
    minFontSize: 11.5,
    isHighRate: false,
    texts: FIXTURE_SCENE_TEXTS,
  })
  const behind = marks.find((mark) => mark.id === 'member:n1:behind')
  expect(behind?.kind === 'text' ? behind.size * 0.4 : 0).toBeGreaterThanOrEqual(11)
})

test('a member that was added but never started is dashed and lacks the cross of a crashed one', () => {
  const added = marksOf({ status: 'down', unstarted: true, last: { term: 0, index: 0 } }, 19)
  expect(added.some((mark) => mark.id.endsWith(':cross'))).toBe(false)
  expect(added.find((mark) => mark.id === 'member:n1:core')).toMatchObject({ dash: [5, 4] })
  const down = marksOf({ status: 'down' }, 19)
  expect(down.some((mark) => mark.id.endsWith(':cross'))).toBe(true)
})

test('a joint configuration shows two vote rings, incoming voters outside, each with its own quorum notch', () => {
  const candidate = createTestMemberView('n1', {
    role: 'candidate',
    ballots: {
      pre: false,
      term: 4,
      quorum: 2,
      voters: ['n1', 'n4', 'n5'],
      outgoing: ['n1', 'n2', 'n3', 'n6', 'n7'],
      votes: [
        { voter: 'n1', granted: true },
        { voter: 'n2', granted: false },
      ],
    },
  })
  const ids = roleRingMarks(candidate, 1, 'full').map(({ id }) => id)
  const ballots = ids.filter((id) => /:ballot:n\d$/.test(id)).map((id) => id.replace('member:n1:ring:', ''))
  expect(ballots).toEqual([
    ...['n1', 'n4', 'n5'].map((name) => `ballot:${name}`),
    ...['n1', 'n3', 'n6', 'n7', 'n2'].map((name) => `outgoing:ballot:${name}`),
  ])
  expect(ids.filter((id) => id.endsWith(':notch'))).toEqual([
    'member:n1:ring:notch',
    'member:n1:ring:outgoing:notch',
  ])
})
