import { distanceToLine, polarToPoint, type Line, type Point } from '../shared/geometry.ts'
import {
  MEMBER_CLEARANCE_RADIUS,
  membersFitOnStage,
  memberRingTopOffsets,
  type MemberPlacement,
  type StageLayoutParams,
} from './layout-constraints.ts'
import { fitEllipse, pointsOnEllipse } from './ring-layout.ts'

/**
 * Arranges three or more partition groups as arcs of the ring, with a partition line from the center through each gap.
 * Returns null if they do not fit.
 */
export function layoutMultiWayPartition(
  groups: readonly (readonly number[])[],
  input: StageLayoutParams,
  k: number,
): MemberPlacement | null {
  const count = input.members.length
  const wide = 0.35
  const total = count + wide * groups.length
  const turns: number[] = Array.from({ length: count }, () => 0)
  const gaps: number[] = []
  let at = 0
  for (const group of groups) {
    gaps.push((at - 0.5 - wide / 2) / total)
    for (const member of group) turns[member] = at++ / total
    at += wide
  }
  for (const topOffset of memberRingTopOffsets(input)) {
    const oval = fitEllipse(turns, input, k, topOffset)
    const positions = pointsOnEllipse(turns, oval)
    const hub = { x: oval.cx, y: oval.cy }
    const partitionLines = pointsOnEllipse(gaps, oval).map((p) => outward(hub, p, input.size))
    const clear = positions.every((p) =>
      partitionLines.every((divider) => distanceToLine(p, divider) >= MEMBER_CLEARANCE_RADIUS * k + 10),
    )
    if (clear && membersFitOnStage(positions, input, k)) return { positions, partitionLines, crossed: 0 }
  }
  return null
}

/** Returns the line from the hub through a point to the edge of the stage. */
function outward(hub: Point, through: Point, size: StageLayoutParams['size']): Line {
  const d = Math.hypot(through.x - hub.x, through.y - hub.y)
  const u = d < 0.01 ? polarToPoint(1, 0) : { x: (through.x - hub.x) / d, y: (through.y - hub.y) / d }
  const reach = Math.min(
    u.x > 0 ? (size.width - hub.x) / u.x : u.x < 0 ? -hub.x / u.x : Infinity,
    u.y > 0 ? (size.height - hub.y) / u.y : u.y < 0 ? -hub.y / u.y : Infinity,
  )
  return { x1: hub.x, y1: hub.y, x2: hub.x + u.x * reach, y2: hub.y + u.y * reach }
}
