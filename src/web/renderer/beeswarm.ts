import type { Point } from './geometry.ts'

/**
 * Lays out a beeswarm plot: each dot keeps its x and moves up or down just enough not to overlap. Dots that would need
 * more than `maxOffset` overlap instead. Returns points in input order.
 */
export function layoutBeeswarm(xs: readonly number[], radius: number, maxOffset: number): readonly Point[] {
  const step = radius / 2
  const placed: Point[] = []
  const free = (x: number, y: number): boolean =>
    placed.every((dot) => Math.hypot(dot.x - x, dot.y - y) >= 2 * radius)
  const spots = new Map<number, Point>()
  // Place dots from left to right so that clusters grow evenly.
  for (const i of xs.map((_, index) => index).sort((a, b) => (xs[a] ?? 0) - (xs[b] ?? 0))) {
    const x = xs[i] ?? 0
    let y = 0
    for (let offset = 0; offset <= maxOffset; offset += step) {
      const side = [offset, -offset].find((at) => free(x, at))
      if (side === undefined) continue
      y = side
      break
    }
    placed.push({ x, y })
    spots.set(i, { x, y })
  }
  return xs.map((x, i) => spots.get(i) ?? { x, y: 0 })
}
