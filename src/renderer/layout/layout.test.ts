import { polygonContains, range } from 'd3'
import { describe, expect, test } from 'vitest'

import { STAGE_SIZES } from '../../../tests/support/stage-sizes.ts'
import { boxAround, circleOverlapDepth, distanceToLine, overlapArea, type Box } from '../graphics/geometry.ts'
import { measureDisc } from './disc.ts'
import { DISC_RADIUS, type StageLayoutParams } from './layout-constraints.ts'
import { layoutStage, type StageLayout } from './layout.ts'
import { listSeatBoxes, touchesSeat } from './seat.ts'

const names = (count: number): string[] => range(count).map((i) => `n${i + 1}`)

/** Returns the two-way partitions of `count` members: all of them for up to five, and a sample for more. */
function listPartitions(count: number): string[][][] {
  return range(1, 2 ** (count - 1), count <= 5 ? 1 : count <= 7 ? 5 : 23).map((bits) =>
    [0, 1].map((side) => names(count).filter((_, i) => (bits >> i) % 2 === side)),
  )
}

/** Describes each home that leaves the stage, or touches a control or another home. */
function findOverlaps({ size, k, minFontSize, positions, homes, reserved }: StageLayout): string[] {
  const radius = DISC_RADIUS * k
  // A card may take all rows but the newest.
  const rows = homes.requests.slice(0, homes.card === undefined ? undefined : 1)
  const boxes = Object.entries<Box | undefined>({
    ...Object.fromEntries(rows.map((box, i) => [`row ${i}`, box])),
    ...Object.fromEntries(reserved.map((box, i) => [`control ${i}`, box])),
    card: homes.card,
    note: homes.note,
    quorum: homes.quorum,
  }).flatMap(([name, box]) => (box === undefined ? [] : [{ name, box }]))
  const isOnStage = (box: Box): boolean =>
    box.height > 0 && overlapArea(box, { ...size, x: 0, y: 0 }) > 0.999 * box.width * box.height
  const seats = [...positions]
  return [
    ...boxes.flatMap(({ name, box }, i) => [
      ...(isOnStage(box) ? [] : [`${name} leaves the stage`]),
      ...boxes
        .slice(i + 1)
        .filter((other) => !name.startsWith('control') || !other.name.startsWith('control'))
        .flatMap((other) => (overlapArea(box, other.box) > 0 ? `${name} touches ${other.name}` : [])),
      ...seats.flatMap(([member, center]) =>
        touchesSeat(box, center, radius, minFontSize) ? `${name} touches ${member}` : [],
      ),
    ]),
    ...seats.flatMap(([name, center]) => {
      const parts = listSeatBoxes(center, radius, minFontSize)
      const touches = (other: typeof center): boolean =>
        circleOverlapDepth(boxAround(center, 0, 0), other, 2 * radius) > 0 ||
        parts.some((box) => touchesSeat(box, other, radius, minFontSize))
      return [
        ...([boxAround(center, 2 * radius, 2 * radius), ...parts].every(isOnStage)
          ? []
          : [`${name} leaves the stage`]),
        ...seats.flatMap(([other, at]) => (other !== name && touches(at) ? `${name} touches ${other}` : [])),
      ]
    }),
  ]
}

/** Describes each member that a wall touches, or that is not behind exactly one wall of its side. */
function findWallFaults({ k, positions, ring }: StageLayout): string[] {
  const radius = DISC_RADIUS * k
  const walls = ring!.walls
  return [...positions].flatMap(([name, center]) => {
    const around = walls.filter(({ region }) =>
      polygonContains(
        region.map(({ x, y }) => [x, y]),
        [center.x, center.y],
      ),
    )
    const isWalled = walls.some(({ members }) => members.includes(name))
    const isTouched = walls
      .flatMap(({ lines }) => lines)
      .some((line) => distanceToLine(center, line) < radius + 2)
    return [
      ...(around.length === Number(isWalled) && around.every(({ members }) => members.includes(name))
        ? []
        : [`${name} is on the wrong side`]),
      ...(isTouched ? [`a wall touches ${name}`] : []),
    ]
  })
}

describe.each(STAGE_SIZES)('on $name', ({ size, reserved }) => {
  const layOut = (count: number, params: Partial<StageLayoutParams> = {}, hasQuorum = false): StageLayout =>
    layoutStage({ members: names(count), groups: null, size, reserved, ...params }, hasQuorum)

  test('the homes of 1 to 9 members are disjoint', () => {
    const problems = range(1, 10).flatMap((count) =>
      Object.entries({
        ring: layOut(count),
        'with a note': layOut(count, { hasNote: true }),
        row: layOut(count, { size: { ...size, arrangement: 'row' }, reserved: [] }),
        lesson: layOut(count, { size: { ...size, arrangement: 'apart' }, reserved: [] }),
        // No story features the quorum of more members.
        ...(count <= 6 && { 'with the quorum': layOut(count, {}, true) }),
      }).flatMap(([variant, layout]) =>
        findOverlaps(layout).map((problem) => `${count}, ${variant}: ${problem}`),
      ),
    )
    expect(problems).toEqual([])
  })

  test('a partition moves no one, and its walls pass between the discs', () => {
    const problems = range(2, 10).flatMap((count) => {
      const { positions, k } = layOut(count)
      const threeWay = [0, 1, 2].map((side) => names(count).filter((_, i) => i % 3 === side))
      return [...listPartitions(count), threeWay].flatMap((groups) => {
        const layout = layOut(count, { groups })
        expect([layout.positions, layout.k]).toEqual([positions, k])
        expect(layout.partitionLines).not.toEqual([])
        return findWallFaults(layout).map((fault) => `${groups.join(' | ')}: ${fault}`)
      })
    })
    expect(problems).toEqual([])
  })
})

describe('the walls', () => {
  const size = { width: 1174, height: 560 }
  const listWalls = (groups: string[][], arrangement?: 'row') => {
    const params = {
      members: groups.flat().sort(),
      groups,
      size: { ...size, ...(arrangement && { arrangement }) },
      reserved: [],
    }
    const layout = layoutStage(params)
    expect(findWallFaults(layout)).toEqual([])
    return layout.ring!.walls.map(({ side, members }) => `${side}: ${members.join()}`)
  }

  test('leave the largest side open, or in a tie the first member’s', () => {
    expect(
      listWalls([
        ['n1', 'n2'],
        ['n3', 'n4', 'n5'],
      ]),
    ).toEqual(['1: n1,n2'])
    expect(
      listWalls([
        ['n2', 'n3'],
        ['n1', 'n4'],
      ]),
    ).toEqual(['1: n2,n3'])
  })

  test('enclose each other side, and each of its runs of neighbors, separately', () => {
    expect(listWalls([['n1'], ['n2', 'n3'], ['n4', 'n5']])).toEqual(['1: n1', '2: n4,n5'])
    expect(
      listWalls([
        ['n1', 'n3'],
        ['n2', 'n4', 'n5'],
      ]),
    ).toEqual(['1: n1,n3', '1: n1,n3'])
  })

  test('cut off the middle of a row', () => {
    expect(listWalls([['n1', 'n3'], ['n2']], 'row')).toEqual(['1: n2'])
  })
})

test('five members show their logs in a 700 px figure, which they fill, and one write on a phone', () => {
  const layOut = (width: number, height: number) =>
    layoutStage({ members: names(5), groups: null, size: { width, height }, reserved: [] })
  const figure = layOut(700, 412)
  const xs = [...figure.positions.values()].map(({ x }) => x)
  expect(Math.max(...xs) - Math.min(...xs) + 2 * DISC_RADIUS * figure.k).toBeGreaterThan(0.88 * 700)
  expect([figure, layOut(390, 467)].map((layout) => measureDisc(layout, () => true).slots)).toEqual([3, 1])
})
