import { polygonHull } from 'd3'

import {
  boxAround,
  circleOverlapDepth,
  linePath,
  overlapArea,
  type Box,
  type Line,
  type Point,
} from './geometry.ts'
import type { StageLayout } from './layout.ts'
import { shapeMark, textMark, type Mark } from './mark.ts'
import { estimateTextWidth } from './text-width.ts'

const HALF_BAND = 5.5

/**
 * Draws a partition as two lines with a solid core. A partition that is still being chosen is dashed and has no core.
 */
export function partitionLineMarks(line: Line, i: number, planned: boolean): readonly Mark[] {
  const id = `partition:${i}`
  const d = Math.max(1, Math.hypot(line.x2 - line.x1, line.y2 - line.y1))
  const [nx, ny] = [(-(line.y2 - line.y1) / d) * HALF_BAND, ((line.x2 - line.x1) / d) * HALF_BAND]
  const beside = (sign: number): string =>
    linePath({
      x1: line.x1 + nx * sign,
      y1: line.y1 + ny * sign,
      x2: line.x2 + nx * sign,
      y2: line.y2 + ny * sign,
    })
  const dash = planned ? [6, 5] : []
  return [
    shapeMark(`${id}:ground`, linePath(line), { z: 10, stroke: 'bg0', width: 2 * HALF_BAND }),
    ...(planned ? [] : [shapeMark(`${id}:core`, linePath(line), { z: 11, stroke: 'i3', width: 5 })]),
    shapeMark(id, beside(1) + beside(-1), { z: 12, stroke: planned ? 'i3' : 'i2', width: 1.5, dash }),
  ]
}

/** Shades the side of a two-way partition that has no quorum. */
export function minorityShadingMarks(layout: StageLayout, minorityPoints: readonly Point[]): readonly Mark[] {
  const [line] = layout.partitionLines
  if (layout.partitionLines.length !== 1 || line === undefined) return []
  return minorityPoints.map((inside, i) =>
    shapeMark(`ground:${i}`, halfPath(line, inside, layout.size), { z: 1, fill: 'bg1' }),
  )
}

/** Returns the SVG path of the part of the stage on the same side of the partition line as `inside`. */
function halfPath(line: Line, inside: Point, size: StageLayout['size']): string {
  const side = (p: Point): number =>
    (line.x2 - line.x1) * (p.y - line.y1) - (line.y2 - line.y1) * (p.x - line.x1)
  const keep = Math.sign(side(inside))
  const corners: readonly Point[] = [
    { x: 0, y: 0 },
    { x: size.width, y: 0 },
    { x: size.width, y: size.height },
    { x: 0, y: size.height },
  ]
  const kept = corners.filter((corner) => side(corner) * keep > 0)
  const ring = polygonHull([
    ...kept.map(({ x, y }): [number, number] => [x, y]),
    [line.x1, line.y1],
    [line.x2, line.y2],
  ])
  return ring === null ? '' : `M${ring.map(([x, y]) => `${Math.round(x)} ${Math.round(y)}`).join('L')}Z`
}

/** Placement of the partition label. `box` is its selection and click target, and `covers` bounds all of its text. */
export interface PartitionLabelPlacement {
  readonly at: Point
  readonly rotate: number
  readonly box: Box
  readonly covers: Box
}

/** Finds a free position for the label alongside a partition line, or returns null if there is none. */
export function placePartitionLabel(
  label: string,
  layout: StageLayout,
  taken: readonly Box[],
): PartitionLabelPlacement | null {
  const width = estimateTextWidth(label, 14, 560)
  for (const line of layout.partitionLines) {
    const d = Math.hypot(line.x2 - line.x1, line.y2 - line.y1)
    const u = { x: (line.x2 - line.x1) / d, y: (line.y2 - line.y1) / d }
    let rotate = (Math.atan2(u.y, u.x) * 180) / Math.PI
    if (rotate > 90) rotate -= 180
    if (rotate <= -90) rotate += 180
    for (const share of [0.88, 0.8, 0.12, 0.2, 0.7, 0.3, 0.6, 0.4, 0.5]) {
      for (const sign of [-1, 1]) {
        const off = 17 * sign
        const at = {
          x: line.x1 + u.x * d * share - u.y * off,
          y: line.y1 + u.y * d * share + u.x * off,
        }
        if (isClear(at, u, width, layout, taken)) {
          const [w, h] = isUpright(label, rotate) ? [24, label.length * CHARACTER_PITCH + 4] : [24, 24]
          return {
            at,
            rotate,
            box: boxAround(at, w, h),
            covers: boxAround(at, Math.abs(u.x) * width + 14, Math.abs(u.y) * width + 14),
          }
        }
      }
    }
  }
  return null
}

function isClear(at: Point, u: Point, width: number, layout: StageLayout, taken: readonly Box[]): boolean {
  for (let along = -width / 2; along <= width / 2; along += width / 6) {
    const box = boxAround({ x: at.x + u.x * along, y: at.y + u.y * along }, 18, 18)
    if (box.x < 2 || box.y < 2 || box.x + 20 > layout.size.width || box.y + 20 > layout.size.height)
      return false
    if (taken.some((other) => overlapArea(box, other) > 0)) return false
    for (const spot of layout.positions.values())
      if (circleOverlapDepth(box, spot, 82 * layout.k) > 0) return false
  }
  return true
}

/** Spacing in pixels between vertically stacked Chinese characters. */
const CHARACTER_PITCH = 16

/** Returns whether a label is stacked upright, as Chinese text is along a steep line. Latin text is rotated instead. */
function isUpright(label: string, rotate: number): boolean {
  return Math.abs(rotate) > 45 && /\p{Script=Han}/u.test(label)
}

export function partitionLabelMarks(label: string, at: Point, rotate: number): readonly Mark[] {
  const a = (rotate * Math.PI) / 180
  const paint = { weight: 560, halo: 'bg0', z: 55 } as const
  if (!isUpright(label, rotate)) {
    const [x, y] = [at.x - 5 * Math.sin(a), at.y + 5 * Math.cos(a)]
    return [textMark('partition:label', label, { x, y, rotate, ...paint })]
  }
  const letters = Array.from(label)
  return letters.map((letter, i) => {
    const along = Math.sign(a) * (i - (letters.length - 1) / 2) * CHARACTER_PITCH
    const [x, y] = [at.x + along * Math.cos(a), at.y + along * Math.sin(a) + 5]
    return textMark(`partition:label:${i}`, letter, { x, y, ...paint })
  })
}
