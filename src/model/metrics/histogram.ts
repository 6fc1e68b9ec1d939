import type { SimMicros } from '../position.ts'

/** An immutable Prometheus-style histogram of durations. */
export interface Histogram {
  /** Bucket upper bounds in seconds, ascending. Longer durations go into an overflow bucket. */
  readonly bounds: readonly number[]
  /** Non-cumulative counts: one per bound, plus the overflow bucket. */
  readonly counts: readonly number[]
  readonly sumMicros: SimMicros
}

/** An empty histogram with etcd's buckets for disk latency. */
export const EMPTY_DISK_HISTOGRAM = exponential(0.001, 14)
/** An empty histogram with etcd's buckets for peer round-trip time. */
export const EMPTY_RTT_HISTOGRAM = exponential(0.0001, 16)
/** An empty histogram with gRPC's default buckets for request latency. */
export const EMPTY_REQUEST_HISTOGRAM = empty([0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10])

export function addHistogramObservation(histogram: Histogram, micros: SimMicros): Histogram {
  const { bounds, counts, sumMicros } = histogram
  const seconds = micros / 1_000_000
  const above = bounds.findIndex((bound) => seconds <= bound)
  const bucket = above < 0 ? bounds.length : above
  return { bounds, counts: counts.map((n, i) => (i === bucket ? n + 1 : n)), sumMicros: sumMicros + micros }
}

export function histogramCount({ counts }: Histogram): number {
  return counts.reduce((sum, n) => sum + n, 0)
}

/**
 * Implements PromQL's histogram_quantile over per-bucket counts or rates. It interpolates linearly within a bucket, and
 * uses the lower bound for the overflow bucket. Returns null if the histogram is empty.
 */
export function histogramQuantile(
  q: number,
  bounds: readonly number[],
  counts: readonly number[],
): number | null {
  const total = counts.reduce((sum, n) => sum + n, 0)
  if (total <= 0) return null
  const rank = q * total
  let below = 0
  for (const [i, bound] of bounds.entries()) {
    const count = counts[i] ?? 0
    if (below + count >= rank && count > 0) {
      const from = bounds[i - 1] ?? 0
      return from + ((bound - from) * (rank - below)) / count
    }
    below += count
  }
  return bounds.at(-1) ?? null
}

function exponential(first: number, buckets: number): Histogram {
  return empty(Array.from({ length: buckets }, (_, i) => first * 2 ** i))
}

function empty(bounds: readonly number[]): Histogram {
  return { bounds, counts: [...bounds, Infinity].map(() => 0), sumMicros: 0 }
}
