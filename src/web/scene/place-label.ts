import type { Name } from '../../model/input/input.ts'
import {
  segmentIntersection,
  circleOverlapDepth,
  distanceToLine,
  inflateBox,
  isBoxInside,
  lineLengthInBox,
  linePath,
  overlapArea,
  polarToPoint,
  type Box,
  type Line,
  type Point,
} from './geometry.ts'
import type { StageLayout } from './layout.ts'
import { OVERLAY_Z_INDEX, shapeMark, textMark, type Mark } from './mark.ts'
import { estimateTextWidth } from './text-width.ts'

/**
 * A point on a member glyph that a label can point to, in polar coordinates at scale 1. A null `angle` means anywhere
 * at that radius, `mirrors` allows the mirrored point too, and `spread` is a tolerance in degrees.
 */
export interface LabelAnchor {
  readonly member: Name
  readonly r: number
  readonly angle: number | null
  readonly mirrors?: true
  readonly spread?: number
}

/**
 * Constraints for placing a label. It must not cover a member or a `taken` box, and avoids the message routes in
 * `lines` if possible.
 */
export interface LabelPlacementConstraints {
  readonly layout: StageLayout
  readonly taken: readonly Box[]
  readonly lines: readonly Line[]
}

export interface PlacedLabel {
  readonly marks: readonly Mark[]
  readonly box: Box
  readonly line: Line
  /** Whether messages may pass through the label. */
  readonly blocksMessages: boolean
}

/**
 * Candidate end points of a pointer line: angles in degrees around the glyph, and distances from its center at scale 1.
 */
const ANGLES = Array.from({ length: 36 }, (_, i) => i * 10)
const DISTANCES = [92, 108, 130, 160, 200]
/** Maximum angle in degrees between a pointer line's anchor and its end, so that it does not cross the glyph. */
const MAX_TURN_DEGREES = 60
/** Placement penalties, in pixels of line length: for each less preferred anchor, and for blocking a message route. */
const ANCHOR_PENALTY = { meaning: 70, name: 40 }
const BLOCKING_PENALTY = 400
/** Below this stage width, labels never cross a message route, and those near one omit their second line. */
const NARROW_STAGE_WIDTH = 360

/**
 * Places a label, with a smaller second line if it fits, and a pointer line to one of the anchors, preferring earlier
 * ones. Returns null if there is no room.
 */
export function placeLabel(
  id: string,
  [word, more]: readonly [string, string],
  anchors: readonly LabelAnchor[],
  space: LabelPlacementConstraints,
  mono = false,
): PlacedLabel | null {
  const size = Math.min(22, Math.max(15, (mono ? 13 : 15) * space.layout.k))
  const small = Math.max(14, size * 0.78)
  const rows = more === '' ? [] : more.split('\n')
  const width =
    Math.max(estimateTextWidth(word, size, 680, mono), ...rows.map((row) => estimateTextWidth(row, small))) +
    4
  const found =
    word === ''
      ? null
      : findBestPosition(
          width,
          size * 1.3,
          rows.length * small * 1.3,
          anchors,
          space,
          mono ? ANCHOR_PENALTY.name : ANCHOR_PENALTY.meaning,
        )
  const short =
    more !== '' && found?.blocksMessages !== false ? placeLabel(id, [word, ''], anchors, space, mono) : null
  if (
    found === null ||
    (short !== null && (!short.blocksMessages || space.layout.size.width < NARROW_STAGE_WIDTH))
  )
    return short
  const { box, line } = found
  const isRight = box.x >= line.x2
  const x = isRight ? box.x : box.x + box.width
  const style = { x, anchor: isRight ? 'start' : 'end', z: OVERLAY_Z_INDEX + 4, halo: 'bg0' } as const
  const marks = [
    shapeMark(`${id}:line`, linePath(line), {
      z: OVERLAY_Z_INDEX + 3,
      stroke: 'i1',
      width: mono ? 1.2 : 1.8,
      round: true,
    }),
    textMark(`${id}:word`, word, { ...style, y: box.y + size, size, weight: mono ? 600 : 680, mono }),
    ...rows.map((row, i) =>
      textMark(`${id}:more:${i}`, row, {
        ...style,
        y: box.y + size * 1.3 + small * (1.3 * i + 1),
        size: small,
        fill: 'i2',
      }),
    ),
  ]
  return { ...found, marks }
}

/**
 * Finds the cheapest position for a label. `head` is the height of its first line, where the pointer ends, and `rest`
 * the height below that.
 */
function findBestPosition(
  width: number,
  head: number,
  rest: number,
  anchors: readonly LabelAnchor[],
  space: LabelPlacementConstraints,
  anchorPenalty: number,
): Omit<PlacedLabel, 'marks'> | null {
  const { positions, k, size } = space.layout
  let [best, least]: [Omit<PlacedLabel, 'marks'> | null, number] = [null, Infinity]
  for (const [rank, { member, r, angle: anchorAngle, mirrors, spread = 0 }] of anchors.entries()) {
    const spot = positions.get(member)
    if (spot === undefined) continue
    const at = (radius: number, angle: number): Point => {
      const { x, y } = polarToPoint(radius * k, angle)
      return { x: spot.x + x, y: spot.y + y }
    }
    for (const angle of ANGLES) {
      const isOn = anchorAngle === null || angleBetween(angle, anchorAngle) <= spread
      const from = isOn ? angle : mirrors === true && angle > 180 ? 360 - anchorAngle : anchorAngle
      if (angleBetween(angle, from) > MAX_TURN_DEGREES) continue
      for (const reach of DISTANCES) {
        const [root, end] = [at(r, from), at(reach, angle)]
        const line = { x1: root.x, y1: root.y, x2: end.x, y2: end.y }
        const x = end.x >= root.x ? end.x + 6 : end.x - 6 - width
        const box = { x, y: end.y - head / 2, width, height: head + rest }
        // Horizontal pointer lines are easiest to follow.
        const long = Math.abs(end.x - root.x) + 1.3 * Math.abs(end.y - root.y) + rank * anchorPenalty
        if (long >= least || !isFree(box, line, member, space)) continue
        if (
          size.width < NARROW_STAGE_WIDTH &&
          space.lines.some((way) => lineLengthInBox(way, inflateBox(box, 8)) > 0)
        )
          continue
        const hit = space.lines.some(
          (way) => lineLengthInBox(way, inflateBox(box, 20)) > 0 || segmentIntersection(way, line) !== null,
        )
        const cost = long + (hit ? BLOCKING_PENALTY : 0)
        if (cost < least) [best, least] = [{ box, line, blocksMessages: hit }, cost]
      }
    }
  }
  return best
}

/** Returns the difference between two angles, in degrees from 0 to 180. */
function angleBetween(a: number, b: number): number {
  return Math.abs(((a - b + 900) % 360) - 180)
}

function isFree(box: Box, line: Line, member: Name, { layout, taken }: LabelPlacementConstraints): boolean {
  const { positions, k, size, partitionLines } = layout
  return (
    isBoxInside(box, size, 4) &&
    taken.every(
      (other) => overlapArea(inflateBox(box, 7), other) === 0 && lineLengthInBox(line, other) < 4,
    ) &&
    partitionLines.every(
      (divider) =>
        lineLengthInBox(divider, inflateBox(box, 6)) === 0 && segmentIntersection(divider, line) === null,
    ) &&
    [...positions].every(
      ([name, spot]) =>
        circleOverlapDepth(box, spot, 78 * k) <= 0 &&
        (name === member || distanceToLine(spot, line) > 76 * k),
    )
  )
}
