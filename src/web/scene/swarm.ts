import type { Point } from './geometry.ts'

/**
 * Dots of one radius along a line, none over another: each keeps its x and goes as far from the line as it must, up and down in turn. In
 * the order given; `most`: beyond that they lie over each other.
 */
export function swarm(xs: readonly number[], radius: number, most: number): readonly Point[] {
  const step = radius / 2
  const placed: Point[] = []
  const free = (x: number, y: number): boolean =>
    placed.every((dot) => Math.hypot(dot.x - x, dot.y - y) >= 2 * radius)
  const spots = new Map<number, Point>()
  // From left to right, so that a group grows into an even shape.
  for (const i of xs.map((_, place) => place).sort((a, b) => (xs[a] ?? 0) - (xs[b] ?? 0))) {
    const x = xs[i] ?? 0
    let y = 0
    for (let far = 0; far <= most; far += step) {
      const side = [far, -far].find((at) => free(x, at))
      if (side === undefined) continue
      y = side
      break
    }
    placed.push({ x, y })
    spots.set(i, { x, y })
  }
  return xs.map((x, i) => spots.get(i) ?? { x, y: 0 })
}
