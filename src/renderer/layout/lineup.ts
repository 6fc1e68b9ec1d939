/** Members that stand in a line, with arcs for their links: in the Logs view, and beside a close-up. */
import { clamp, lerp, lerpPoint, type Point } from '../graphics/geometry.ts'

/** All lengths are in pixels. */
export interface Lineup {
  /** Whether the members stand in a row, with the arcs above. Otherwise the arcs are left of their column. */
  readonly isRow: boolean
  /** The depth of the area in which messages travel. */
  readonly arcRoom: number
  readonly length: number
}

/** A quadratic Bézier curve. */
export interface Arc {
  readonly start: Point
  readonly control: Point
  readonly end: Point
}

/** The extra distance between the sides of a partition, in slots. */
const SIDE_GAP = 0.34
const CROWN_HEIGHT = 13

/**
 * Gives each member a slot of length 1. `groups` holds the sides of a partition as indexes of members. They keep their
 * order, except that each side is gathered so that one line can separate it. All results are in slots from the start.
 */
export function assignSlots(groups: readonly (readonly number[])[]): {
  readonly length: number
  readonly centerOf: (member: number) => number
  readonly dividers: readonly number[]
} {
  const sides = groups
    .map((group) => group.toSorted((a, b) => a - b))
    .sort((a, b) => (a[0] ?? 0) - (b[0] ?? 0))
  const order = sides.flat()
  const startOf = (member: number): number =>
    order.indexOf(member) + SIDE_GAP * sides.findIndex((side) => side.includes(member))
  return {
    length: Math.max(1, order.length) + SIDE_GAP * (sides.length - 1),
    centerOf: (member) => startOf(member) + 0.5,
    dividers: sides.slice(1).map(([first = 0]) => startOf(first) - SIDE_GAP / 2),
  }
}

/** Returns the largest radius of discs that are `pitch` pixels apart, and leave room for a crown. */
export function fitDiscRadius(pitch: number): number {
  return clamp((pitch - CROWN_HEIGHT) / 2, 0.38 * pitch, 0.41 * pitch)
}

/** Returns the arc that links two discs of radius `radius`, given by their centers. The longer it is, the more it bulges. */
export function arcBetween({ isRow, arcRoom, length }: Lineup, radius: number, from: Point, to: Point): Arc {
  const outward = ({ x, y }: Point, by: number): Point => (isRow ? { x, y: y - by } : { x: x - by, y })
  const [start, end] = [outward(from, radius + 3), outward(to, radius + 3)]
  const span = Math.abs(isRow ? to.x - from.x : to.y - from.y)
  const bulge = Math.max(arcRoom - 10, arcRoom / 3) * lerp(0.25, 1, clamp(span / (0.8 * length)))
  return { start, end, control: outward(lerpPoint(start, end, 0.5), 2 * bulge) }
}
