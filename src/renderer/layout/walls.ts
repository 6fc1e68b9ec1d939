/** Lays out the walls of a partition. They bend through the gaps between the seats, so no member has to move. */
import { greatest, least, mean, pairs, polygonHull, range } from 'd3'

import type { Name } from '../../model/name.ts'
import {
  boxCenter,
  distance,
  lerpPoint,
  lineBetween,
  polarToPoint,
  type Box,
  type Line,
  type Point,
  nearestPointOnLine,
  pointOnCurve,
  pointToward,
} from '../graphics/geometry.ts'
import { listSeatBoxes, SEAT_GAP } from './seat.ts'

/** The wall around a run of neighbors that are on one side of a partition. */
export interface Wall {
  /** The side, counted from 1. The open side, which has no wall, is 0. */
  readonly side: number
  /** All members of that side, including those behind its other walls. */
  readonly members: readonly Name[]
  /** The polygon that it encloses. */
  readonly region: readonly Point[]
  /** The edges of that polygon, except those along the edge of the ring's area. */
  readonly lines: readonly Line[]
  /** The unit vector toward its open end. It is zero for a straight wall. */
  readonly outward: Point
}

/** A distance in pixels that is beyond any stage. */
const FAR = 10_000
/** The pixels between a wall and a disc, at most. */
const MAX_MARGIN = 56

/**
 * Returns the walls between the sides of a partition. The largest side stays open, or in a tie the first member's.
 *
 * @param seats The centers of the discs, in clockwise order.
 * @param sides The members of each side. Together they are all of `seats`.
 */
export function layoutWalls(
  seats: ReadonlyMap<Name, Point>,
  sides: readonly (readonly Name[])[],
  area: Box,
  radius: number,
  minFontSize: number,
): readonly Wall[] {
  const [names, centers] = [[...seats.keys()], [...seats.values()]]
  const inOrder = [...new Set(names.map((name) => sides.find((side) => side.includes(name)) ?? []))]
  const open = greatest(inOrder, ({ length }) => length)
  const axis = lineAxis(centers)
  return inOrder
    .filter((side) => side !== open)
    .flatMap((members, i) =>
      listRuns(names, members, axis === null).map((run): Wall => {
        const { polygon, outward } =
          axis === null ? encloseInRing(run, centers, radius, minFontSize) : encloseInLine(run, centers, axis)
        const region = clipPolygon(polygon, listEdges(area))
        const lines = pairs([...region, ...region.slice(0, 1)], lineBetween).filter(
          (line) => !isAlongEdge(line, area),
        )
        return { side: i + 1, members, region, lines, outward }
      }),
    )
}

/** Returns the axis along which all points lie, or null if they are not in one row or column. */
export function lineAxis(points: readonly Point[]): 'x' | 'y' | null {
  const isConstant = (axis: 'x' | 'y'): boolean =>
    points.every((point) => Math.abs(point[axis] - (points[0]?.[axis] ?? 0)) < 1)
  return isConstant('y') ? 'x' : isConstant('x') ? 'y' : null
}

/** The index of a run's first seat, and the number of its seats. In a ring, it may wrap around. */
interface Run {
  readonly first: number
  readonly length: number
}

function listRuns(names: readonly Name[], members: readonly Name[], isRing: boolean): readonly Run[] {
  const has = (i: number): boolean =>
    members.includes(names[isRing ? (i + names.length) % names.length : i] ?? '')
  return range(names.length)
    .filter((i) => has(i) && !has(i - 1))
    .map((first) => ({ first, length: range(names.length).findIndex((i) => !has(first + i)) }))
}

/** Returns the convex hull of a run's seats, opened outward through the gaps at its ends. */
function encloseInRing(
  { first, length }: Run,
  centers: readonly Point[],
  radius: number,
  minFontSize: number,
) {
  const at = (i: number): Point => centers.at((first + i) % centers.length) ?? { x: 0, y: 0 }
  const own = range(length).map(at)
  const gap = Math.min(
    ...own.flatMap((a) => centers.flatMap((b) => (own.includes(b) ? [] : distance(a, b) - 2 * radius))),
  )
  const around = ({ x, y }: Point, by: number, count: number): readonly Point[] =>
    range(0, 360, 360 / count)
      .map((angle) => polarToPoint(by, angle))
      .map((offset) => ({ x: x + offset.x, y: y + offset.y }))
  const outline = own.flatMap((center) => [
    ...around(center, radius + Math.min(MAX_MARGIN, gap / 2), 48),
    // Their ends are round.
    ...listSeatBoxes(center, radius, minFontSize).flatMap((box) => {
      const [{ x, y }, reach] = [boxCenter(box), (box.width - box.height) / 2]
      return [-reach, reach].flatMap((dx) => around({ x: x + dx, y }, (box.height + SEAT_GAP) / 2, 16))
    }),
  ])
  // The seats are in clockwise order, so the outside is to the left of the line from one to the next.
  const exit = (a: Point, b: Point): Point => {
    const [{ x, y }, scale] = [lerpPoint(a, b, 0.5), FAR / distance(a, b)]
    return { x: x + (b.y - a.y) * scale, y: y - (b.x - a.x) * scale }
  }
  const exits = range(length + 1).map((i) => exit(at(i - 1), at(i)))
  const [from, to] = [at(-1), at(length)]
  const [dx, dy] = [
    (mean(own, ({ x }) => x) ?? 0) - (from.x + to.x) / 2,
    (mean(own, ({ y }) => y) ?? 0) - (from.y + to.y) / 2,
  ]
  const bisectors = centers.flatMap((other) => (own.includes(other) ? [] : findBisector(own, other)))
  const hull = polygonHull([...outline, ...exits].map(({ x, y }) => [x, y])) ?? []
  return {
    polygon: roundCorners(
      clipPolygon(
        hull.map(([x, y]) => ({ x, y })),
        bisectors,
      ),
      radius / 2,
    ),
    outward: { x: dx / Math.hypot(dx, dy), y: dy / Math.hypot(dx, dy) },
  }
}

/** Returns the stripe across a row or column that holds a run, from gap to gap. */
function encloseInLine({ first, length }: Run, centers: readonly Point[], axis: 'x' | 'y') {
  const gapBefore = (i: number): number => {
    const [before, after] = [centers[i - 1], centers[i]]
    return before === undefined ? -FAR : after === undefined ? FAR : (before[axis] + after[axis]) / 2
  }
  const corner = (along: number, across: number): Point =>
    axis === 'x' ? { x: along, y: across } : { x: across, y: along }
  const [from, to] = [gapBefore(first), gapBefore(first + length)]
  return {
    polygon: [corner(from, -FAR), corner(to, -FAR), corner(to, FAR), corner(from, FAR)],
    outward: { x: 0, y: 0 },
  }
}

/** Replaces each corner between two long edges by a curve that begins at most `reach` pixels before it. */
function roundCorners(polygon: readonly Point[], reach: number): readonly Point[] {
  return polygon.flatMap((corner, i) => {
    const [before = corner, after = corner] = [polygon.at(i - 1), polygon[(i + 1) % polygon.length]]
    const length = Math.min(reach, distance(corner, before) / 2, distance(corner, after) / 2)
    if (length < SEAT_GAP) return corner
    const [from, to] = [pointToward(corner, before, length), pointToward(corner, after, length)]
    return range(7).map((step) => pointOnCurve(from, corner, to, step / 6))
  })
}

/** A half-plane, as a function that is positive for the points inside it and grows with their distance from its edge. */
type HalfPlane = (point: Point) => number

/** Returns the half-plane that ends halfway from a run of seats to another seat. */
function findBisector(run: readonly Point[], other: Point): HalfPlane {
  const nearest = run.flatMap((a) => run.map((b) => nearestPointOnLine(other, lineBetween(a, b))))
  const own = least(nearest, (point) => distance(point, other)) ?? other
  const middle = lerpPoint(own, other, 0.5)
  return ({ x, y }) => (x - middle.x) * (own.x - other.x) + (y - middle.y) * (own.y - other.y)
}

/** Returns the part of a convex polygon that is inside all the half-planes (Sutherland–Hodgman). */
function clipPolygon(polygon: readonly Point[], halfPlanes: readonly HalfPlane[]): readonly Point[] {
  return halfPlanes.reduce(
    (points, depth) =>
      pairs([...points, ...points.slice(0, 1)]).flatMap(([a, b]) => [
        ...(depth(a) >= 0 ? [a] : []),
        ...(depth(a) * depth(b) < 0 ? [lerpPoint(a, b, depth(a) / (depth(a) - depth(b)))] : []),
      ]),
    polygon,
  )
}

function isAlongEdge({ x1, y1, x2, y2 }: Line, box: Box): boolean {
  return listEdges(box).some((depth) => depth({ x: x1, y: y1 }) + depth({ x: x2, y: y2 }) < 0.01)
}

function listEdges({ x, y, width, height }: Box): readonly HalfPlane[] {
  return [(p) => p.x - x, (p) => x + width - p.x, (p) => p.y - y, (p) => y + height - p.y]
}
