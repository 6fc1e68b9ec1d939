import type { SimMicros } from '../position.ts'

/** Durations, counted by size as a Prometheus client does. Never changed in place. */
export interface Histogram {
  /** Upper bounds in seconds, ascending; what is longer than the last has a bucket of its own. */
  readonly bounds: readonly number[]
  /** One for each bound, and the last for the rest; each counts only its own. */
  readonly counts: readonly number[]
  readonly sumMicros: SimMicros
}

/** Of what waits for a disk. */
export const DISK = exponential(0.001, 14)
/** Of a way to a peer and back. */
export const NETWORK = exponential(0.0001, 16)
/** Of a request, as gRPC's own metrics have it. */
export const REQUEST = empty([0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10])

export function observed(histogram: Histogram, micros: SimMicros): Histogram {
  const { bounds, counts, sumMicros } = histogram
  const seconds = micros / 1_000_000
  const above = bounds.findIndex((bound) => seconds <= bound)
  const own = above < 0 ? bounds.length : above
  return { bounds, counts: counts.map((n, i) => (i === own ? n + 1 : n)), sumMicros: sumMicros + micros }
}

export function countOf({ counts }: Histogram): number {
  return counts.reduce((sum, n) => sum + n, 0)
}

/**
 * PromQL's histogram_quantile, of counts or rates by bucket: in a bucket the durations are taken for evenly spread, and in the last one
 * for as long as its lower bound. null: nothing was counted.
 */
export function quantile(q: number, bounds: readonly number[], counts: readonly number[]): number | null {
  const total = counts.reduce((sum, n) => sum + n, 0)
  if (total <= 0) return null
  const rank = q * total
  let below = 0
  for (const [i, bound] of bounds.entries()) {
    const own = counts[i] ?? 0
    if (below + own >= rank && own > 0) {
      const from = bounds[i - 1] ?? 0
      return from + ((bound - from) * (rank - below)) / own
    }
    below += own
  }
  return bounds.at(-1) ?? null
}

function exponential(first: number, buckets: number): Histogram {
  return empty(Array.from({ length: buckets }, (_, i) => first * 2 ** i))
}

function empty(bounds: readonly number[]): Histogram {
  return { bounds, counts: [...bounds, Infinity].map(() => 0), sumMicros: 0 }
}
