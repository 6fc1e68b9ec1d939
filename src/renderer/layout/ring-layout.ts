/** Seats the members of the cluster view. The seats depend on their number and their area, and on nothing that happens. */
import { bisectLeft, cross, extent, pairs, range } from 'd3'

import {
  boxCenter,
  clamp,
  type Box,
  type Point,
  lerp,
  distanceToLine,
  lineBetween,
} from '../graphics/geometry.ts'
import { DISC_RADIUS, measureMinFontSize, type StageSize } from './layout-constraints.ts'
import { areSeatsApart, measureSeat, SEAT_GAP } from './seat.ts'

/** The centers of the members' discs in clockwise order, and their scale. */
export interface Seats {
  readonly centers: readonly Point[]
  readonly k: number
}

/** The ellipse along which members are placed. */
interface Ellipse {
  readonly cx: number
  readonly cy: number
  readonly rx: number
  readonly ry: number
}

/** The least scale of a ring, and that of a row on a stage with no room at all. */
const [K_MIN, K_FLOOR] = [0.2, 0.1]
const K_STEP = 0.02
const MIN_RING_SCALE = 0.3
/** The width and height of a seat in pixels at scale 1, roughly. */
const SEAT_WIDTH = 2.3 * DISC_RADIUS
/** The pixels between a seat and the edge of its area. */
const MARGIN = 3

interface RingShape {
  /** The greatest ratio of its width to its height. Many members make it wider. */
  readonly stretch: number
  /** From 0, for equal distances along the ellipse, to 1, for equal angles, which look like a regular polygon. */
  readonly regularity: number
}

/** The stretch of a ring, and that with which five or more members fill a stage without a column. */
const STRETCH = { usual: 1.7, filling: 2.3 }
/** With this much, no link of up to five members passes through a third one. */
const REGULARITY = 0.7
/** The shapes with more room. They are used only for discs below a radius in multiples of the minimum font size. */
const PACKED: readonly RingShape[] = [0.85, 0.4, 0].map((regularity) => ({ stretch: 2.6, regularity }))
const MAX_PACKED_EMS = 5.4

/** Seats `count` members in an area of a stage, as large as they fit: in a lesson's row, or else in a ring. */
export function layoutSeats(count: number, area: Box, size: StageSize, initialSize = count): Seats {
  const row = size.arrangement === 'row' ? seatInLine(count, area, size) : null
  if (row !== null) return row
  const ring = fitRing(count, area, size)
  // A stage that is too low for a ring may still have room for a row.
  const k = Math.max(
    K_FLOOR,
    Math.min(area.width / count - SEAT_GAP, area.height - 3 * SEAT_GAP) / SEAT_WIDTH,
  )
  if (ring.k >= MIN_RING_SCALE || (ring.k > K_MIN && k <= ring.k)) return turnRing(ring, initialSize)
  const { x, y } = boxCenter(area)
  return { k, centers: range(count).map((i) => ({ x: x + ((i - (count - 1) / 2) * area.width) / count, y })) }
}

/**
 * Turns a ring by half a seat for each member that it has gained. The gap for a newcomer then opens to both sides, and no
 * member moves as far as its neighbor's seat.
 */
function turnRing({ centers, k }: Seats, initialSize: number): Seats {
  const { length } = centers
  const by = (Math.floor(length / 2) - Math.floor(initialSize / 2)) % length
  return { k, centers: [...centers.slice(by), ...centers.slice(0, by)] }
}

/** In pixels, the lowest window in which the playground does not scroll, as in `MainLayout.module.css`, and its stage. */
const LOWEST = {
  windowHeight: 650,
  stage: { width: 1062, height: 450 },
  ring: { x: 16, y: 54, width: 1030, height: 396 },
}

/**
 * Returns the greatest scale of a ring. It grows no faster than the window, although the stage does, because the page's
 * bars have fixed heights. Zooming in, which makes the window lower, therefore never makes a member smaller on screen.
 */
function measureLargestScale(count: number, size: StageSize): number {
  const { windowHeight = 0, ...stage } = size
  // The scale is 1 at 1000 × 520, and grows with the square root of the stage's area.
  const largest = clamp(Math.sqrt((size.width * size.height) / (1000 * 520)), 1, 1.7)
  if (windowHeight === 0) return largest
  const lowest = fitRing(count, LOWEST.ring, { ...stage, ...LOWEST.stage })
  return Math.min(largest, lowest.k * Math.max(1, windowHeight / LOWEST.windowHeight))
}

function fitRing(count: number, area: Box, size: StageSize): Seats {
  const minFontSize = measureMinFontSize(size)
  const regular = {
    stretch: area.width < size.width || count < 5 ? STRETCH.usual : STRETCH.filling,
    regularity: count > 5 ? 0 : REGULARITY,
  }
  for (let k = measureLargestScale(count, size); ; k -= K_STEP) {
    const radius = DISC_RADIUS * k
    const { above, below, side } = measureSeat(radius, minFontSize)
    const fitsOne = above + below + 2 * MARGIN <= area.height && 2 * (side + MARGIN) <= area.width
    for (const shape of radius > MAX_PACKED_EMS * minFontSize ? [regular] : [regular, ...PACKED]) {
      const centers = seatInRing(count, area, radius, minFontSize, shape)
      const fits = fitsOne && areSeatsApart(centers, radius, minFontSize, measureLink(k, count, area, size))
      if ((fits && isOpen(centers, radius) && (count > 5 || areLinksClear(centers, radius))) || k <= K_MIN)
        return { centers, k }
    }
  }
}

/** Returns whether a wall can pass between any two neighbors and the rest. In a ring that is too flat, a third disc is in the way. */
function isOpen(centers: readonly Point[], radius: number): boolean {
  return (
    centers.length < 4 ||
    pairs([...centers, ...centers.slice(0, 1)]).every(([a, b]) =>
      centers.every(
        (c) => c === a || c === b || distanceToLine(c, lineBetween(a, b)) >= 2 * radius + SEAT_GAP,
      ),
    )
  )
}

/** Returns whether no link passes through a third disc. Where one does, the ring looks like a zigzag. */
function areLinksClear(centers: readonly Point[], radius: number): boolean {
  return cross(centers, centers).every(([a, b]) =>
    centers.every((c) => c === a || c === b || distanceToLine(c, lineBetween(a, b)) >= radius),
  )
}

/** Returns the least distance in pixels between two discs. */
function measureLink(k: number, count: number, { width, height }: Box, { arrangement }: StageSize): number {
  if (arrangement !== 'apart') return Math.max(2 * SEAT_GAP, 30 * k)
  // Three members can spare the room for links along which a message is seen to travel.
  return count > 3 ? 40 * k : clamp(Math.min(width - 290, height - 220), 30, 100)
}

/** Spaces members evenly along an ellipse. The first is at the top for an odd count, and left of the top for an even one. */
function seatInRing(
  count: number,
  area: Box,
  radius: number,
  minFontSize: number,
  { stretch, regularity }: RingShape,
): readonly Point[] {
  const turns = Array.from({ length: count }, (_, i) => (i - (count % 2 === 0 ? 0.5 : 0)) / count)
  const { above, below, side } = measureSeat(radius, minFontSize)
  const room = {
    x: area.x + side + MARGIN,
    y: area.y + above + MARGIN,
    width: Math.max(0, area.width - 2 * (side + MARGIN)),
    height: Math.max(0, area.height - above - below - 2 * MARGIN),
  }
  // The members move along the ellipse as its shape changes, so it takes a few rounds to fit them.
  let oval: Ellipse = { cx: 0, cy: 0, rx: 1, ry: 1 }
  for (let round = 0; round < 5; round++) {
    const { cx, cy, rx, ry } = oval
    const unit = pointsOnEllipse(turns, oval, regularity).map((p) => ({
      x: (p.x - cx) / rx,
      y: (p.y - cy) / ry,
    }))
    oval = fitEllipse(unit, room, radius, stretch)
  }
  return pointsOnEllipse(turns, oval, regularity)
}

/** Stretches points of the unit circle to fill `room`, as far as they still look like a ring of discs of this radius. */
function fitEllipse(unit: readonly Point[], room: Box, radius: number, stretch: number): Ellipse {
  const [left = 0, right = 0] = extent(unit, (p) => p.x)
  const [top = 0, bottom = 0] = extent(unit, (p) => p.y)
  const highest = Math.max(1, room.height / Math.max(0.5, bottom - top))
  const widest = Math.max(1, room.width / Math.max(0.5, right - left))
  // Two members stay close together, however wide the stage is.
  const wanted = unit.length === 2 ? 2.6 * radius : stretch * Math.max(highest, 0.47 * radius * unit.length)
  const rx = Math.min(widest, wanted)
  const ry = Math.min(highest, 1.35 * rx)
  const { x, y } = boxCenter(room)
  return { cx: x - (rx * (left + right)) / 2, cy: y - (ry * (top + bottom)) / 2, rx, ry }
}

/** The pixels that a brace and its label need: below a row, and beside a column. */
const BRACE = { below: 66, beside: 112 }
const MAX_LINE_SCALE = 1.9

/** Seats up to three members in a row, or in a column if that makes them larger. Returns null for more, or for too little room. */
function seatInLine(count: number, area: Box, size: StageSize): Seats | null {
  if (count > 3) return null
  const { width, height } = area
  const minFontSize = measureMinFontSize(size)
  const inRow = Math.min(width / count - 2 * SEAT_GAP, height - BRACE.below - 2 * SEAT_GAP) / SEAT_WIDTH
  const inColumn = Math.min(
    (height / count - 3 * SEAT_GAP) / SEAT_WIDTH,
    (width - 2 * BRACE.beside) / (2 * DISC_RADIUS),
  )
  const isRow = inRow >= inColumn * 0.9
  const k = Math.min(MAX_LINE_SCALE, isRow ? inRow : inColumn)
  if (k < K_MIN) return null
  const pitch = Math.min((isRow ? width : height) / count, Math.max(230 * k, isRow ? BRACE.beside : 0))
  const { above, below } = measureSeat(DISC_RADIUS * k, minFontSize)
  const { x, y } = boxCenter({ ...area, y: area.y + (above - below) / 2 })
  const offsets = Array.from({ length: count }, (_, i) => (i - (count - 1) / 2) * pitch)
  return {
    k,
    centers: offsets.map((by) => (isRow ? { x: x + by, y: y - BRACE.below / 2 } : { x, y: y + by })),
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
function pointsOnEllipse(
  turns: readonly number[],
  { cx, cy, rx, ry }: Ellipse,
  regularity: number,
): readonly Point[] {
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
    const step = i + (b > a ? (wanted - a) / (b - a) : 0)
    const { sin, cos } = sinAndCos(lerp(step, (STEPS * wanted) / perimeter, regularity))
    return { x: cx + rx * sin, y: cy - ry * cos }
  })
}
