import type { Name } from '../../model/name.ts'
import {
  boxCenter,
  circleOverlapDepth,
  clampBoxToStage,
  distance,
  inflateBox,
  lineBetween,
  lineLengthInBox,
  nearestPointInBox,
  overlapArea,
  segmentIntersection,
  type Box,
  type Point,
} from '../graphics/geometry.ts'
import { DISC_RADIUS } from './layout-constraints.ts'
import type { StageLayout } from './layout.ts'

/** A request to place a box of a given size in pixels. */
export interface BoxRequest {
  readonly width: number
  readonly height: number
  /** The point that the box should be closest to. */
  readonly near: Point
  /** For a box that may not fit on one side of a partition: a point on the side where most of it should be. */
  readonly side?: Point
  /** Boxes placed earlier. */
  readonly taken: readonly Box[]
  /** Labels that the box covers, and so hides, only to avoid a much worse position. */
  readonly avoided?: readonly Box[]
  /** If set, only these members must stay visible. The box may cover the others in order to be closer. */
  readonly spare?: readonly Name[]
  /** The distance in pixels to keep from the discs. If negative, the box may cover that much of a rim. */
  readonly clearance?: number
  /** Whether the box takes the place of a featured quorum's card, which others have to avoid. */
  readonly replacesQuorum?: boolean
}

export interface PlacedBox {
  readonly box: Box
  /** Whether the box covers no member, control or earlier box. */
  readonly isFree: boolean
}

/** Distances in pixels: between candidate positions, from the stage's edge, and from anything else. */
const [GRID, MARGIN, GAP] = [6, 4, 6]
/** Costs, in pixels of distance from `near`. */
const COST = {
  covering: 600,
  /** For more than one corner across a partition. Covering something costs a box with a `side` this much more. */
  wrongSide: 1000,
  perCenterPixel: 0.3,
  perDiscPixel: 30,
  perBystanderPixel: 1.5,
  perBoxPixel: 0.2,
  /** Controls are painted over the stage, so they hide what is placed under them. */
  perControlPixel: 3,
  perLinkPixel: 0.5,
  partition: 300,
  perCornerAcross: 100,
  perHiddenLabel: 150,
}

/**
 * Finds the position for a card, label, callout or menu. This is the stage's only placer. It prefers positions close to
 * `near` that cover nothing, lie on the same side of a partition and stay off the links, along which messages travel.
 * The box is always inside the stage. Takes a few milliseconds, so cache the result.
 */
export function placeBox(
  layout: StageLayout,
  {
    width,
    height,
    near,
    side,
    taken,
    avoided = [],
    spare,
    clearance = GAP,
    replacesQuorum = false,
  }: BoxRequest,
): PlacedBox {
  const { size, positions, partitionLines, k, quorumCard } = layout
  const cards = quorumCard === undefined || replacesQuorum ? [] : [quorumCard]
  const boxes = [...layout.reserved, ...cards, ...taken].map((box) => inflateBox(box, Math.max(1, clearance)))
  const discs = [...positions]
  const links = (spare === undefined ? discs : []).flatMap(([, a], i) =>
    discs.slice(i + 1).map(([, b]) => lineBetween(a, b)),
  )
  const depthIn = (box: Box, center: Point): number =>
    Math.max(0, circleOverlapDepth(box, center, DISC_RADIUS * k + clearance))
  const covering = COST.covering + (side === undefined ? 0 : COST.wrongSide)
  const coverCost = (box: Box): number => {
    let [cost, bystanders] = [0, 0]
    for (const [i, other] of boxes.entries())
      cost += overlapArea(box, other) * (i < layout.reserved.length ? COST.perControlPixel : COST.perBoxPixel)
    for (const [name, center] of discs)
      if (spare === undefined || spare.includes(name)) cost += depthIn(box, center) * COST.perDiscPixel
      else bystanders += depthIn(box, center) * COST.perBystanderPixel
    return bystanders + (cost > 0 ? cost + covering : 0)
  }
  const partitionCost = (box: Box): number => {
    if (side !== undefined) {
      const corners = countCornersAcross(layout, box, side)
      return corners * COST.perCornerAcross + (corners > 1 ? COST.wrongSide : 0)
    }
    const route = lineBetween(boxCenter(box), near)
    const isCutOff = partitionLines.some(
      (line) => lineLengthInBox(line, inflateBox(box, GAP)) > 0 || segmentIntersection(line, route) !== null,
    )
    return isCutOff ? COST.partition : 0
  }
  const crossingCost = (box: Box): number => {
    const length = links.reduce((sum, link) => sum + lineLengthInBox(link, box), 0)
    const hidden = avoided.filter((label) => overlapArea(box, inflateBox(label, 2)) > 0)
    return partitionCost(box) + hidden.length * COST.perHiddenLabel + length * COST.perLinkPixel
  }
  let best = clampBoxToStage({ x: near.x - width / 2, y: near.y - height / 2, width, height }, size)
  let least = Infinity
  // The coarse pass finds a bound that lets the fine pass skip most positions.
  for (const step of [6 * GRID, GRID]) {
    const xs = offsets(size.width - width, step).filter((x) => leastCostAlongAxis(near.x, x, width) <= least)
    const ys = offsets(size.height - height, step).filter(
      (y) => leastCostAlongAxis(near.y, y, height) <= least,
    )
    for (const y of ys)
      for (const x of xs) {
        const box = { x, y, width, height }
        let cost =
          distance(near, nearestPointInBox(box, near)) + COST.perCenterPixel * distance(near, boxCenter(box))
        if (cost < least) cost += coverCost(box)
        if (cost < least) cost += crossingCost(box)
        if (cost < least) [best, least] = [box, cost]
      }
  }
  return { box: best, isFree: least < Infinity && coverCost(best) === 0 }
}

/** Returns how many corners of a box a partition separates from a point. */
export function countCornersAcross({ partitionLines }: StageLayout, box: Box, point: Point): number {
  let count = 0
  for (const x of [box.x, box.x + box.width])
    for (const y of [box.y, box.y + box.height])
      if (partitionLines.some((line) => segmentIntersection(line, lineBetween({ x, y }, point)) !== null))
        count++
  return count
}

/** Returns a lower bound on the cost of a box that spans `length` pixels from `start` on one axis. */
function leastCostAlongAxis(near: number, start: number, length: number): number {
  const gap = Math.max(0, start - near, near - start - length)
  return gap + COST.perCenterPixel * Math.abs(start + length / 2 - near)
}

/** Returns evenly spaced offsets from one margin to the other, or none if there is no room. */
function offsets(room: number, step: number): readonly number[] {
  const span = room - 2 * MARGIN
  const count = Math.max(1, Math.round(span / step))
  return span < 0 ? [] : Array.from({ length: count + 1 }, (_, i) => Math.round(MARGIN + (span * i) / count))
}

/** Returns the point on a member's rim that faces away from the other members, where there is room for a label. */
export function outerRimPoint({ positions, k }: StageLayout, member: Name): Point {
  const all = [...positions.values()]
  const center = positions.get(member) ?? { x: 0, y: 0 }
  const dx = center.x - all.reduce((sum, { x }) => sum + x, 0) / all.length
  const dy = center.y - all.reduce((sum, { y }) => sum + y, 0) / all.length
  // The stage has the most room at its sides, and a crown takes the top.
  const angle = Math.atan2(0.4 * dy, Math.abs(dx) < 20 ? Math.max(20, Math.abs(dy)) : dx)
  return { x: center.x + DISC_RADIUS * k * Math.cos(angle), y: center.y + DISC_RADIUS * k * Math.sin(angle) }
}

/** Returns whether a box is on the stage, and covers no member, no control and none of the `taken` boxes. */
export function isBoxFree(
  { size, positions, reserved, k }: StageLayout,
  box: Box,
  taken: readonly Box[],
): boolean {
  return (
    overlapArea(box, { ...size, x: 0, y: 0 }) > 0.999 * box.width * box.height &&
    [...reserved, ...taken].every((other) => overlapArea(box, other) === 0) &&
    [...positions.values()].every((center) => circleOverlapDepth(box, center, DISC_RADIUS * k + GAP) <= 0)
  )
}
