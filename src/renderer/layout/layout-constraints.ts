import type { MemberArrangement } from '../../model/frames/layers.ts'
import type { Name } from '../../model/name.ts'
import {
  circleOverlapDepth,
  distanceToLine,
  type Box,
  type Line,
  type Point,
  clamp,
} from '../graphics/geometry.ts'

export interface StageSize {
  readonly width: number
  readonly height: number
  /** Whether the stage is in presentation mode, where members fill the space and cards go between them. */
  readonly isPresenting?: boolean
  readonly arrangement?: MemberArrangement
}

export interface StageLayoutParams {
  readonly members: readonly Name[]
  readonly groups: readonly (readonly Name[])[] | null
  readonly size: StageSize
  /** Boxes covered by the buttons that float over the stage. Nothing may be placed there. */
  readonly reserved: readonly Box[]
}

/** Member positions, in member order, and partition lines that a layout algorithm produces at a given scale. */
export interface MemberPlacement {
  readonly positions: readonly Point[]
  readonly partitionLines: readonly Line[]
  /** Number of links that pass through a third member's glyph. Tolerated, but minimized. */
  readonly crossed: number
}

/** Radius in pixels of a member's disc at scale 1. */
export const DISC_RADIUS = 74
/** Radius in pixels, at scale 1, kept free around a member. */
export const MEMBER_CLEARANCE_RADIUS = 82

/**
 * Returns whether members at these positions and scale `k` stay clear of each other, the stage edges and the reserved
 * boxes.
 */
export function membersFitOnStage(
  positions: readonly Point[],
  { size, reserved }: StageLayoutParams,
  k: number,
): boolean {
  const side = 80 * k
  return positions.every((p, i) => {
    if (p.x < side + 3 || p.x > size.width - side - 3) return false
    if (p.y < spaceAboveMember(k) - 1 || p.y > size.height - spaceBelowMember(k) + 1) return false
    if (reserved.some((box) => circleOverlapDepth(box, p, MEMBER_CLEARANCE_RADIUS * k) > 0)) return false
    return positions.every(
      (q, j) => j <= i || Math.hypot(p.x - q.x, p.y - q.y) >= minMemberDistance(k, size, positions.length),
    )
  })
}

/** Returns the minimum distance in pixels between two members' centers at scale `k`. */
export function minMemberDistance(k: number, size?: StageSize, count = Infinity): number {
  if (size?.arrangement !== 'apart') return 2 * DISC_RADIUS * k + Math.max(12, 30 * k)
  // Three members can spare the room for links along which a message is seen to travel.
  return (
    2 * DISC_RADIUS * k + (count > 3 ? 44 : clamp(Math.min(size.width - 290, size.height - 220), 44, 100))
  )
}

/** Returns the space in pixels needed above a member's center, for its disc and crown. */
export function spaceAboveMember(k: number): number {
  return 90 * k + 6
}

/** Returns the space in pixels needed below a member's center, for its disc and its halo or tag. */
export function spaceBelowMember(k: number): number {
  return 78 * k + 8
}

export function countLinksThroughMembers(positions: readonly Point[], k: number): number {
  let crossed = 0
  positions.forEach((p, i) =>
    positions.forEach((q, j) => {
      if (j <= i) return
      const line = { x1: p.x, y1: p.y, x2: q.x, y2: q.y }
      crossed += positions.filter((r, m) => m !== i && m !== j && distanceToLine(r, line) < 64 * k).length
    }),
  )
  return crossed
}

/** Returns the top offsets to try for the member ring: zero, and just below any buttons floating at the top. */
export function memberRingTopOffsets({ reserved, size }: StageLayoutParams): readonly number[] {
  const under = reserved.filter((box) => box.y < size.height / 4).map((box) => box.y + box.height)
  return under.length === 0 ? [0] : [0, Math.max(...under)]
}

/** A floating control that begins within this many pixels of the stage's top is one of the bar there. */
const TOP_BAR_REACH = 80

/** Returns the y at which the tabs and the status end, or 0 if the stage has none. */
export function measureTopBar(reserved: readonly Box[]): number {
  return Math.max(0, ...reserved.filter(({ y }) => y < TOP_BAR_REACH).map(({ y, height }) => y + height))
}

/** Returns the radius of a power button, whose center is `x` pixels right of its disc's center, and as far above it. */
export function measurePowerButton(discRadius: number): { readonly x: number; readonly radius: number } {
  const radius = clamp(0.3 * discRadius, 8, 16)
  return { x: (discRadius + 0.3 * radius) * Math.SQRT1_2, radius }
}
