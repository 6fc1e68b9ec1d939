import type { MemberArrangement } from '../../model/protocol/view/layers.ts'
import type { Name } from '../../model/input/input.ts'
import { circleOverlapDepth, distanceToLine, type Box, type Line, type Point } from './geometry.ts'

export interface StageSize {
  readonly width: number
  readonly height: number
  /** Whether the stage is in presentation mode, where members fill the space and cards go between them. */
  readonly isPresenting?: boolean
  /** Whether the view is simplified. Members then have no labels, so they are larger and closer together. */
  readonly isSimplified?: boolean
  readonly arrangement?: MemberArrangement
  /** Whether there are no client cards to leave room for. */
  readonly hasNoCards?: boolean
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

/** Radius in pixels, at scale 1, kept free around a member for its glyph, quorum notch and leader icon. */
export const MEMBER_CLEARANCE_RADIUS = 90
/** Distance in pixels from a member's center at which message tracks end, at scale 1. */
export const MESSAGE_TRACK_END_RADIUS = 84
/** Stage width below which member labels do not fit beside their glyphs. */
const NARROW_STAGE_WIDTH = 640
/**
 * Visible link length in pixels between two members: enough for a message and its label, or on a small stage the
 * message alone.
 */
const LINK_LENGTH = { usual: 52, least: 34 }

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
    if (p.y < spaceAboveMember(k, size) - 1 || p.y > size.height - spaceBelowMember(k, size) + 1) return false
    if (reserved.some((box) => circleOverlapDepth(box, p, MEMBER_CLEARANCE_RADIUS * k) > 0)) return false
    return positions.every((q, j) => j <= i || Math.hypot(p.x - q.x, p.y - q.y) >= minMemberDistance(k, size))
  })
}

/** Returns the minimum distance in pixels between two members' centers at scale `k`. */
export function minMemberDistance(
  k: number,
  { isSimplified, arrangement }: Pick<StageSize, 'isSimplified' | 'arrangement'> = {},
): number {
  if (isSimplified === true) return 148 * k + (arrangement === 'apart' ? 44 : 12)
  return (
    2 * MESSAGE_TRACK_END_RADIUS * k +
    Math.max(LINK_LENGTH.least * Math.min(1, k + 0.3), LINK_LENGTH.usual * k)
  )
}

/** Returns the space in pixels needed above a member's center for the leader icon and selection brackets. */
export function spaceAboveMember(
  k: number,
  { isSimplified, arrangement }: Pick<StageSize, 'isSimplified' | 'arrangement'> = {},
): number {
  return (isSimplified === true ? 90 : 96) * k + (arrangement === 'apart' ? 8 : 0)
}

/** Returns the space in pixels needed below a member's center for the quorum notch and any label. */
export function spaceBelowMember(k: number, { width, isPresenting, isSimplified }: StageSize): number {
  if (isSimplified === true) return 80 * k + 4
  if (isPresenting === true) return 84 * k + 2
  if (k >= 0.8) return 88 * k + (width < NARROW_STAGE_WIDTH ? 46 : 6)
  return k >= 0.55 ? 80 * k + 33 : 84 * k + 6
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
