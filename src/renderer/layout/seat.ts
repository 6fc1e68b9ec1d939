/** A member's seat: its disc, and the room around it for its crown, its power button and its band. */
import {
  boxAround,
  circleOverlapDepth,
  clamp,
  distance,
  inflateBox,
  overlaps,
  type Box,
  type Point,
} from '../graphics/geometry.ts'

/** The home of the one thing that is said about a member, relative to the center of its disc. */
export interface Band extends Box {
  readonly fontSize: number
}

/** The pixels between two seats, through which a wall can pass. */
export const SEAT_GAP = 8

/** Below this radius, in multiples of the minimum font size, a disc has no log, and its band is higher. */
export const TINY_DISC_EMS = 2.4

/** Returns the band across the bottom of a disc, below its revision. */
export function measureBand(radius: number, minFontSize: number): Band {
  const fontSize = clamp(0.165 * radius, minFontSize, 18)
  const width = 2.2 * radius
  const height = clamp(0.55 * radius, 1.25 * fontSize, 1.9 * fontSize)
  const y = (radius < TINY_DISC_EMS * minFontSize ? 0.5 : 0.86) * radius
  return { x: -width / 2, y, width, height, fontSize }
}

/** Returns the box of a leader's crown, relative to the center of its disc. */
export function crownBox(radius: number): Box {
  const width = Math.max(16, 0.31 * radius)
  return { x: -width / 2, y: -radius - 2 - 0.66 * width, width, height: 0.66 * width }
}

/** Returns the radius of a power button, whose center is `x` pixels right of its disc's center, and as far above it. */
export function measurePowerButton(discRadius: number): { readonly x: number; readonly radius: number } {
  const radius = clamp(0.3 * discRadius, 8, 16)
  return { x: (discRadius + 0.3 * radius) * Math.SQRT1_2, radius }
}

/** Returns the boxes that stick out of a disc, in stage pixels: its band, its crown and its power button. */
export function listSeatBoxes({ x, y }: Point, radius: number, minFontSize: number): readonly Box[] {
  const power = measurePowerButton(radius)
  const button = boxAround({ x: power.x, y: -power.x }, 1.6 * power.radius, 1.6 * power.radius)
  return [measureBand(radius, minFontSize), crownBox(radius), button].map((box) => ({
    x: x + box.x,
    y: y + box.y,
    width: box.width,
    height: box.height,
  }))
}

/** Returns how far a seat reaches from the center of its disc, in pixels. */
export function measureSeat(radius: number, minFontSize: number) {
  const band = measureBand(radius, minFontSize)
  const power = measurePowerButton(radius)
  return {
    above: -crownBox(radius).y,
    below: Math.max(radius, band.y + band.height),
    side: Math.max(1.12 * radius, power.x + power.radius),
  }
}

/** Returns whether a box touches any part of the seat at `center`. */
export function touchesSeat(box: Box, center: Point, radius: number, minFontSize: number): boolean {
  return (
    circleOverlapDepth(box, center, radius) > 0 ||
    listSeatBoxes(center, radius, minFontSize).some((part) => overlaps(part, box))
  )
}

/** Returns whether the discs at `centers` are at least `gap` pixels apart, and nothing that sticks out of one touches another seat. */
export function areSeatsApart(
  centers: readonly Point[],
  radius: number,
  minFontSize: number,
  gap: number,
): boolean {
  return centers.every((center) => {
    const boxes = listSeatBoxes(center, radius, minFontSize).map((box) => inflateBox(box, SEAT_GAP))
    return centers.every(
      (other) =>
        other === center ||
        (distance(center, other) >= 2 * radius + gap &&
          boxes.every((box) => !touchesSeat(box, other, radius, minFontSize))),
    )
  })
}
