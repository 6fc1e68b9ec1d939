/** Bends the way from a client to a member, so that it does not seem to lead through another one. */
import { cross, range, sort, sum } from 'd3'

import type { Name } from '../../model/name.ts'
import {
  boxCenter,
  circleOverlapDepth,
  distance,
  lerpPoint,
  nearestPointInBox,
  pointOnCurve,
  type Point,
} from '../graphics/geometry.ts'
import { MemoCache } from '../graphics/memo-cache.ts'
import { DISC_RADIUS } from './layout-constraints.ts'
import type { StageLayout } from './layout.ts'

/** The control points that are tried, in lengths of the straight line: along it, and to either side of it. The least bent is first. */
const CONTROLS = sort(cross([0.5, 0.3, 0.7, 0.1, 0.9], range(-0.7, 0.71, 0.1)), ([along, aside]) =>
  Math.hypot(along - 0.5, aside),
)
/** The shares of a curve at which it is tested. */
const SAMPLES = range(0.05, 1, 0.05)
/** The distance that a curve would like to keep from a disc, in multiples of the minimum font size. */
const CLEARANCE_EMS = 2.4
/** The costs of a pixel inside a disc or outside the ring's area, and of a pixel of bend. One that is too near a disc or a laptop costs 1. */
const COST = { blocked: 10, bend: 0.15 }

const bends = new WeakMap<StageLayout, MemoCache<Point>>()

/** Returns the control point of the curve from the client's place with this index to a member, if the layout has both. It is cached. */
export function findClientBend(layout: StageLayout, index: number, to: Name): Point | undefined {
  const { clients = [], positions, ring, k, minFontSize } = layout
  const [place, member] = [clients[index], positions.get(to)]
  if (place === undefined || member === undefined || ring === undefined) return undefined
  const cache = bends.get(layout) ?? new MemoCache(32)
  bends.set(layout, cache)
  return cache.getOrCompute(`${index} ${to}`, () => {
    const from = boxCenter(place)
    const middle = lerpPoint(from, member, 0.5)
    const [discs, laptops] = [
      [...positions.values()].filter((one) => one !== member),
      clients.filter((box) => box !== place),
    ]
    const costAt = (point: Point): number =>
      COST.blocked * distance(point, nearestPointInBox(ring.area, point)) +
      sum(laptops, (box) => Math.max(0, circleOverlapDepth(box, point, minFontSize))) +
      sum(discs, (center) => {
        const depth = DISC_RADIUS * k - distance(point, center)
        return Math.max(0, depth + CLEARANCE_EMS * minFontSize) + COST.blocked * Math.max(0, depth)
      })
    let best = { control: middle, cost: Infinity }
    for (const [along, aside] of CONTROLS) {
      const { x, y } = lerpPoint(from, member, along)
      const control = { x: x + aside * (from.y - member.y), y: y + aside * (member.x - from.x) }
      let cost = COST.bend * distance(control, middle)
      // This runs in the frame of a reader's first write, so a curve is dropped as soon as it cannot be the best.
      for (const share of SAMPLES)
        if (cost < best.cost) cost += costAt(pointOnCurve(from, control, member, share))
      if (cost < best.cost) best = { control, cost }
    }
    return best.control
  })
}
