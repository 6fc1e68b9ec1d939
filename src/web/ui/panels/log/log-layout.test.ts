import { expect, test } from 'vitest'

import type { MemberView, World } from '../../../../model/protocol/view/world.ts'
import {
  logCellState,
  commitLinePath,
  rowToLogIndex,
  computeLogTableLayout,
  logIndexToRow,
  visibleLogRowRange,
} from './log-layout.ts'
import { fixtureEntries, fixtureWorld } from './log-fixtures.ts'

test('the bootstrap entries collapse into one row once a client entry follows them', () => {
  const layout = computeLogTableLayout(fixtureWorld(), fixtureEntries(), false)
  expect(layout).toMatchObject({ collapsed: 12, lastIndex: 22, rows: 11 })
  expect(rowToLogIndex(layout, 0)).toBe(0)
  expect(rowToLogIndex(layout, 1)).toBe(13)
  expect(logIndexToRow(layout, 22)).toBe(10)
  expect(computeLogTableLayout(fixtureWorld(), fixtureEntries(), true).rows).toBe(22)
})

test('entries that differ between members or are not committed everywhere are never collapsed', () => {
  const world = fixtureWorld()
  const with3 = (over: Partial<MemberView>): World => ({
    ...world,
    members: world.members.map((member) => (member.name === 'n3' ? { ...member, ...over } : member)),
  })
  const folded = (of: World, truncatedFrom?: number): number =>
    computeLogTableLayout(of, fixtureEntries(), false, truncatedFrom).collapsed
  expect(folded(with3({ commit: 9 }))).toBe(9)
  const other = [
    { index: 1, term: 1 },
    { index: 6, term: 2 },
    { index: 11, term: 3 },
  ]
  expect(folded(with3({ runs: other }))).toBe(10)
  // A removed member does not count.
  expect(folded(with3({ commit: 9, isVoter: false }))).toBe(12)
  // Entries that are being truncated stay visible.
  expect(folded(world, 8)).toBe(7)
})

test('a log of 100,000 entries renders fewer than 30 rows', () => {
  const layout = { collapsed: 12, collapsible: 12, firstIndex: 1, lastIndex: 100_012, rows: 100_001 }
  const rows = visibleLogRowRange(layout, 1_500_000, 400, 30)
  expect(rows.to - rows.from).toBeLessThan(30)
  expect(rows.from).toBeLessThanOrEqual(50_000)
  expect(visibleLogRowRange(layout, 3_000_030 - 400, 400, 30).to).toBe(100_001)
})

test('the commit line steps between members with different commit indexes', () => {
  const layout = { collapsed: 12, collapsible: 12, firstIndex: 1, lastIndex: 22, rows: 11 }
  expect(commitLinePath([19, 18], layout, 10)).toBe('M0 80L1 80L1 70L2 70')
  expect(commitLinePath([0], { ...layout, collapsed: 0, rows: 22 }, 10)).toBe('M0 0L1 0')
})

test('an entry goes from buffered to durable to committed to applied', () => {
  const member = { applied: 1, commit: 2, durable: 3 }
  expect([1, 2, 3, 4].map((index) => logCellState(member, index))).toEqual([
    'applied',
    'committed',
    'durable',
    'buffered',
  ])
})

test("entries that every member has compacted collapse, even while a new member's log is empty", () => {
  const world = fixtureWorld()
  const compacted = world.members.map((member) => ({ ...member, firstIndex: 16 }))
  const [first] = compacted
  const added = { ...first!, name: 'n9', firstIndex: 1, last: { index: 0, term: 0 }, runs: [] }
  const layout = computeLogTableLayout({ ...world, members: [...compacted, added] }, fixtureEntries(), false)
  expect(layout).toMatchObject({ collapsed: 15, firstIndex: 16 })
})
