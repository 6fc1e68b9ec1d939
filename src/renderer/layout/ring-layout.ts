import { bisectLeft, extent } from 'd3'

import type { Point } from '../graphics/geometry.ts'
import {
  spaceBelowMember,
  spaceAboveMember,
  type StageLayoutParams,
  type StageSize,
} from './layout-constraints.ts'

/** The ellipse along which members are placed. */
export interface Ellipse {
  readonly cx: number
  readonly cy: number
  readonly rx: number
  readonly ry: number
}

/**
 * Spaces members evenly along an ellipse. The first is at the top for an odd count and left of the top for an even one.
 */
export function arrangeMembersInRing(
  count: number,
  input: StageLayoutParams,
  k: number,
  topOffset = 0,
): readonly Point[] {
  const turns = Array.from({ length: count }, (_, i) => (i - (count % 2 === 0 ? 0.5 : 0)) / count)
  return pointsOnEllipse(turns, fitEllipse(turns, input, k, topOffset))
}

/** Fits an ellipse so that members at the given fractions of its perimeter fill the stage at scale `k`. */
export function fitEllipse(
  turns: readonly number[],
  input: StageLayoutParams,
  k: number,
  topOffset: number,
): Ellipse {
  let oval: Ellipse = { cx: 0, cy: 0, rx: 1, ry: 1 }
  for (let round = 0; round < 5; round++) {
    const { cx, cy, rx, ry } = oval
    const unit = pointsOnEllipse(turns, oval).map((p) => ({ x: (p.x - cx) / rx, y: (p.y - cy) / ry }))
    oval = fitted(unit, input.size, k, topOffset)
  }
  return oval
}

function fitted(unit: readonly Point[], size: StageSize, k: number, topOffset: number): Ellipse {
  const [left = 0, right = 0] = extent(unit, (p) => p.x)
  const [top = 0, bottom = 0] = extent(unit, (p) => p.y)
  const wide = size.width - 2 * (80 * k + 8)
  const high = size.height - spaceAboveMember(k) - spaceBelowMember(k) - topOffset
  const ry = high / Math.max(0.5, bottom - top)
  // Keep two members close together, however wide the stage is.
  const maxRadius = unit.length === 2 ? 190 * k : Infinity
  const widest = Math.min(maxRadius, wide / Math.max(0.5, right - left))
  const rx = size.isPresenting === true ? widest : Math.min(widest, Math.max(1.4 * ry, 50 * k * unit.length))
  const round = Math.min(ry, rx * 1.25)
  const slack = high - round * (bottom - top)
  return {
    cx: size.width / 2 - (rx * (left + right)) / 2,
    cy: spaceAboveMember(k) + topOffset + slack / 2 - round * top,
    rx,
    ry: round,
  }
}

/** The number of straight pieces that approximate a perimeter, and the sine and cosine at the end of each. */
const STEPS = 120
const UNIT_CIRCLE = Array.from({ length: STEPS }, (_, i) => sinAndCos(i + 1))

function sinAndCos(step: number): { readonly sin: number; readonly cos: number } {
  const angle = (step / STEPS) * 2 * Math.PI
  return { sin: Math.sin(angle), cos: Math.cos(angle) }
}

/** Returns the points at the given fractions of an ellipse's perimeter, clockwise from the top. */
export function pointsOnEllipse(turns: readonly number[], { cx, cy, rx, ry }: Ellipse): readonly Point[] {
  const lengths = [0]
  let [x, y, perimeter] = [cx, cy - ry, 0]
  for (const { sin, cos } of UNIT_CIRCLE) {
    const nextX = cx + rx * sin
    const nextY = cy - ry * cos
    perimeter += Math.hypot(x - nextX, y - nextY)
    lengths.push(perimeter)
    x = nextX
    y = nextY
  }
  return turns.map((turn) => {
    const wanted = (((turn % 1) + 1) % 1) * perimeter
    const i = Math.max(0, bisectLeft(lengths, wanted) - 1)
    const [a, b] = [lengths[i] ?? 0, lengths[i + 1] ?? perimeter]
    const { sin, cos } = sinAndCos(i + (b > a ? (wanted - a) / (b - a) : 0))
    return { x: cx + rx * sin, y: cy - ry * cos }
  })
}
