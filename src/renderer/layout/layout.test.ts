import { describe, expect, test } from 'vitest'

import { measureDisc } from './disc.ts'
import { circleOverlapDepth, distanceToLine } from '../graphics/geometry.ts'
import { layoutStage, type StageLayout } from './layout.ts'
import { minMemberDistance } from './layout-constraints.ts'

const SIZES = [
  { width: 390, height: 351 },
  { width: 872, height: 500 },
  { width: 720, height: 360 },
  { width: 320, height: 280 },
]
const names = (count: number): string[] => Array.from({ length: count }, (_, i) => `n${i + 1}`)

/**
 * Returns one side of each two-way partition of n1 to n`count`: all of them for up to five members, a sample for more.
 */
function sides(count: number): string[][] {
  const all = names(count)
  const step = count <= 5 ? 1 : count <= 7 ? 9 : 71
  const out: string[][] = []
  for (let bits = 1; bits < 2 ** (count - 1); bits += step) {
    out.push(all.filter((_, i) => (bits >> i) % 2 === 1))
  }
  return out
}

function laidOut(count: number, size: (typeof SIZES)[number], groups: string[][] | null): StageLayout {
  const reserved =
    size.width >= 560
      ? [{ x: size.width - 372, y: 10, width: 360, height: 34 }]
      : [{ x: size.width - 52, y: 4, width: 48, height: 48 }]
  return layoutStage({ members: names(count), groups, size, reserved })
}

const hasTiles = (layout: StageLayout): boolean => measureDisc(layout, () => true, 2).hasTiles

/** Returns a description of each problem in a layout. */
function layoutProblems(layout: StageLayout): string[] {
  const found: string[] = []
  const spots = [...layout.positions]
  const { k, size } = layout
  spots.forEach(([name, p], i) => {
    for (const [other, q] of spots.slice(i + 1)) {
      if (Math.hypot(p.x - q.x, p.y - q.y) < minMemberDistance(k) - 2)
        found.push(`${name} and ${other} are too near`)
    }
    const reach = 76 * k
    if (p.x < reach || p.y < reach || p.x > size.width - reach || p.y > size.height - reach) {
      found.push(`${name} leaves the stage`)
    }
    if (layout.reserved.some((box) => circleOverlapDepth(box, p, reach) > 0))
      found.push(`${name} is under buttons`)
    if (layout.partitionLines.some((divider) => distanceToLine(p, divider) < reach + 6))
      found.push(`${name} is in a divider`)
  })
  return found
}

describe.each(SIZES)('on a stage of $width × $height', (size) => {
  test.each([3, 4, 5, 6, 7, 8, 9])(
    '%i members without a partition stay apart and inside the stage',
    (count) => {
      const layout = laidOut(count, size, null)
      expect(layoutProblems(layout)).toEqual([])
      expect(layout.k).toBeGreaterThan(0.27)
    },
  )

  test.each([3, 4, 5, 6, 7, 8, 9])('%i members stay clear of the line of any two-way partition', (count) => {
    for (const side of sides(count)) {
      const rest = names(count).filter((name) => !side.includes(name))
      const layout = laidOut(count, size, [rest, side])
      expect({ side, flaws: layoutProblems(layout), walls: layout.partitionLines.length }).toEqual({
        side,
        flaws: [],
        walls: 1,
      })
      expect(layout.k).toBeGreaterThan(0.25)
    }
  })
})

test('each group is on its own side of the partition line', () => {
  const layout = laidOut(5, { width: 872, height: 500 }, [
    ['n2', 'n4', 'n5'],
    ['n1', 'n3'],
  ])
  const divider = layout.partitionLines[0]!
  const side = (name: string): number => {
    const p = layout.positions.get(name)!
    return Math.sign(
      (divider.x2 - divider.x1) * (p.y - divider.y1) - (divider.y2 - divider.y1) * (p.x - divider.x1),
    )
  }
  expect(new Set([side('n1'), side('n3')]).size).toBe(1)
  expect(new Set([side('n2'), side('n4'), side('n5')]).size).toBe(1)
  expect(side('n1')).toBe(-side('n2'))
})

test('three groups are separated by three lines that meet at one point', () => {
  const layout = laidOut(5, { width: 872, height: 500 }, [['n1'], ['n2', 'n3'], ['n4', 'n5']])
  expect(layout.partitionLines).toHaveLength(3)
  expect(new Set(layout.partitionLines.map((divider) => `${divider.x1} ${divider.y1}`)).size).toBe(1)
  expect(layoutProblems(layout)).toEqual([])
})

test('five members on a large stage have rows, and nine on a phone have tiles', () => {
  expect(hasTiles(laidOut(5, { width: 872, height: 500 }, null))).toBe(false)
  expect(hasTiles(laidOut(9, { width: 390, height: 351 }, null))).toBe(true)
})

test.each([
  { width: 840, height: 524 },
  { width: 390, height: 345 },
])('on $width × $height, partitioning off neighbors keeps every member in position', (size) => {
  const home = laidOut(5, size, null)
  const parts = names(5).flatMap((name, i) => [[name], [name, `n${((i + 1) % 5) + 1}`]])
  for (const side of parts) {
    const layout = laidOut(5, size, [names(5).filter((name) => !side.includes(name)), side])
    const swapped = names(5).filter((name) => {
      const p = layout.positions.get(name)!
      const nearest = [...home.positions].sort(
        ([, a], [, b]) => Math.hypot(a.x - p.x, a.y - p.y) - Math.hypot(b.x - p.x, b.y - p.y),
      )[0]
      return nearest?.[0] !== name
    })
    expect({ side, swapped, detail: hasTiles(layout) }).toEqual({ side, swapped: [], detail: hasTiles(home) })
  }
})

test('presentation mode draws members larger than the normal layout on the same screen', () => {
  // Matches the zoom of the presentation view, which has a log row and two caption lines below the stage.
  const zoom = 1.926
  const presented = { width: 1366 / zoom, height: 516 / zoom, isPresenting: true }
  const page = { width: 746, height: 503 }
  for (const count of [3, 4, 5, 7, 9])
    for (const groups of [null, ...sides(count).slice(0, 12)].map((side) =>
      side === null ? null : [side, names(count).filter((name) => !side.includes(name))],
    ))
      expect(laidOut(count, presented, groups).k * zoom).toBeGreaterThan(laidOut(count, page, groups).k)
})

test.each([3, 5, 9])('%i members stay clear of controls in three corners of a short stage', (count) => {
  for (const [width, height] of [
    [660, 330],
    [840, 380],
    [560, 300],
  ] as const) {
    const reserved = [
      { x: 12, y: 8, width: 150, height: 44 },
      { x: width - 104, y: 8, width: 96, height: 44 },
      { x: width - 120, y: height - 112, width: 104, height: 96 },
    ]
    const layout = layoutStage({ members: names(count), groups: null, size: { width, height }, reserved })
    expect(layoutProblems(layout), `${width}×${height}`).toEqual([])
    expect(layout.k).toBeGreaterThan(0.4)
  }
})
