import fc from 'fast-check'
import { expect, test } from 'vitest'

import {
  createRevisionAxis,
  revisionColumnsThatFit,
  revisionAtX,
  revisionRightX,
  layoutRevisionAxisLabels,
  revisionTicks,
  nextRevisionZoomLevel,
} from './revision-axis.ts'

const axis = fc.record({
  from: fc.integer({ min: 2, max: 50_000 }),
  per: fc.constantFrom(1, 2, 7, 100, 2500),
  width: fc.integer({ min: 150, max: 900 }),
})

test("dragging the read line to a revision's right edge selects that revision", () => {
  fc.assert(
    fc.property(axis, fc.nat(5000), ({ from, per, width }, ahead) => {
      const it = createRevisionAxis({ from, per, count: revisionColumnsThatFit(width), terms: [] }, width)
      expect(revisionAtX(it, revisionRightX(it, from + ahead))).toBe(from + ahead)
      expect(it.x(from)).toBe(0)
    }),
  )
})

test('tick labels never overlap', () => {
  fc.assert(
    fc.property(axis, ({ from, per, width }) => {
      const it = createRevisionAxis({ from, per, count: revisionColumnsThatFit(width), terms: [] }, width)
      const ticks = revisionTicks(it, from + per * revisionColumnsThatFit(width))
      expect(ticks.length).toBeGreaterThan(0)
      for (const [i, tick] of ticks.slice(1).entries())
        expect(it.x(tick) - it.x(ticks[i]!)).toBeGreaterThan(String(tick).length * 6.6)
    }),
  )
})

test('flags keep their order, do not overlap, and stay in bounds when they fit', () => {
  const flag = fc.record({ x: fc.integer({ min: 0, max: 500 }), width: fc.integer({ min: 20, max: 110 }) })
  fc.assert(
    fc.property(fc.array(flag, { minLength: 1, maxLength: 4 }), (flags) => {
      const lefts = layoutRevisionAxisLabels(flags, 500)
      const boxes = flags
        .map(({ x, width }, i) => ({ x, left: lefts[i]!, right: lefts[i]! + width }))
        .sort((a, b) => a.left - b.left)
      for (const [i, box] of boxes.slice(1).entries()) {
        expect(box.left).toBeGreaterThanOrEqual(boxes[i]!.right + 3.9)
        expect(box.x).toBeGreaterThanOrEqual(boxes[i]!.x)
      }
      expect(boxes[0]!.left).toBeGreaterThanOrEqual(-0.1)
      expect(boxes.at(-1)!.right).toBeLessThanOrEqual(500.1)
    }),
  )
})

test('zooming moves between fixed levels and stops at both ends', () => {
  expect([
    nextRevisionZoomLevel(1, 1),
    nextRevisionZoomLevel(3, 1),
    nextRevisionZoomLevel(3, -1),
    nextRevisionZoomLevel(1, -1),
    nextRevisionZoomLevel(100_000, 1),
  ]).toEqual([2, 5, 2, 1, 100_000])
})
