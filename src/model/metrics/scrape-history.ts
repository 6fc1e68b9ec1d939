import type { Name } from '../name.ts'
import type { SimMicros } from '../position.ts'
import { histogramQuantile, type Histogram } from './histogram.ts'
import type { MetricsByMember } from './metrics-collector.ts'
import type { ProcessMetrics } from './process-metrics.ts'
import { SCRAPE_INTERVAL_MICROS, type MetricsScrape } from './metrics-scraper.ts'

/** The usual Prometheus scrape and rule evaluation interval. */
export const ALERT_EVALUATION_INTERVAL_MICROS: SimMicros = 15_000_000
const SCRAPES_PER_ROUND = ALERT_EVALUATION_INTERVAL_MICROS / SCRAPE_INTERVAL_MICROS

interface Point<T> {
  readonly at: SimMicros
  readonly value: T
}

/** Selects one series from a process's metrics, or returns null if the process does not have it yet. */
type SeriesSelector<T> = (process: ProcessMetrics) => T | null

/** The data that Prometheus has at one evaluation round, with the PromQL functions that the alert rules use. */
export class ScrapeHistory {
  /** Takes one scrape per simulated second and a 1-based round number. */
  constructor(
    private readonly scrapes: readonly MetricsScrape[],
    private readonly round: number,
  ) {}

  get now(): MetricsByMember {
    return this.scrapeOf(this.round)?.readings ?? new Map()
  }

  /** Returns the latest metrics of each member that responds now, or that responded within `range`. */
  respondingMembers(range: SimMicros = 0): readonly ProcessMetrics[] {
    const last = new Map<Name, ProcessMetrics>()
    for (const { readings } of this.within(range))
      for (const [name, process] of readings) if (process !== null) last.set(name, process)
    return [...last.values()]
  }

  /** PromQL's `rate(…[range])` of a counter, per second. Null with fewer than two scrapes. */
  rate(member: Name, range: SimMicros, of: SeriesSelector<number>): number | null {
    const grown = this.increase(member, range, of)
    return grown === null ? null : grown / (range / 1_000_000)
  }

  /** PromQL's `increase(…[range])`: the growth of a counter, extrapolated to the whole range. */
  increase(member: Name, range: SimMicros, of: SeriesSelector<number>): number | null {
    return this.grown(this.points(member, range, of), range)
  }

  /** PromQL's `histogram_quantile(q, rate(…_bucket[range]))` in seconds. Null if there were no observations. */
  quantile(q: number, member: Name, range: SimMicros, of: SeriesSelector<Histogram>): number | null {
    const points = this.points(member, range, of)
    const bounds = points[0]?.value.bounds ?? []
    // Prometheus buckets are cumulative.
    const sums = points.map(({ at, value }) => ({ at, value: cumulativeCounts(value) }))
    const grown = [...bounds, Infinity].map(
      (_, bucket) =>
        this.grown(
          sums.map(({ at, value }) => ({ at, value: value[bucket] ?? 0 })),
          range,
        ) ?? 0,
    )
    return histogramQuantile(
      q,
      bounds,
      grown.map((n, bucket) => n - (grown[bucket - 1] ?? 0)),
    )
  }

  /** PromQL's `predict_linear(…[range], ahead)`: extrapolates a gauge by linear regression. */
  predictLinear(member: Name, range: SimMicros, ahead: SimMicros, of: SeriesSelector<number>): number | null {
    const points = this.points(member, range, of)
    if (points.length < 2) return null
    const now = this.round * ALERT_EVALUATION_INTERVAL_MICROS
    const mean = (of: (point: Point<number>) => number): number =>
      points.reduce((sum, point) => sum + of(point), 0) / points.length
    const [x, y] = [mean(({ at }) => at - now), mean(({ value }) => value)]
    const spread = mean(({ at }) => (at - now - x) ** 2)
    const slope = mean(({ at, value }) => (at - now - x) * (value - y)) / spread
    return y + slope * (ahead - x)
  }

  private grown(points: readonly Point<number>[], range: SimMicros): number | null {
    const [first, last] = [points[0], points.at(-1)]
    if (first === undefined || last === undefined || points.length < 2) return null
    // A decrease means that the counter was reset.
    const grown = points.slice(1).reduce((sum, { value }, i) => {
      const before = points[i]?.value ?? 0
      return sum + (value < before ? value : value - before)
    }, 0)
    const seen = last.at - first.at
    const between = seen / (points.length - 1)
    // Do not extrapolate the counter below zero.
    const toZero = grown > 0 ? (seen * first.value) / grown : Infinity
    const reach = (gap: number): number => (gap < between * 1.1 ? gap : between / 2)
    const now = this.round * ALERT_EVALUATION_INTERVAL_MICROS
    const wide = seen + reach(Math.min(first.at - (now - range), toZero)) + reach(now - last.at)
    return (grown * wide) / seen
  }

  /** Returns the samples of one series within the range, oldest first. */
  private points<T>(member: Name, range: SimMicros, of: SeriesSelector<T>): readonly Point<T>[] {
    return this.within(range).flatMap(({ at, readings }) => {
      const process = readings.get(member)
      const value = process == null ? null : of(process)
      return value === null ? [] : [{ at, value }]
    })
  }

  private within(range: SimMicros): readonly MetricsScrape[] {
    const first = Math.max(1, this.round - Math.floor(range / ALERT_EVALUATION_INTERVAL_MICROS))
    return Array.from({ length: this.round - first + 1 }, (_, i) => this.scrapeOf(first + i)).filter(
      (scrape) => scrape !== undefined,
    )
  }

  private scrapeOf(round: number): MetricsScrape | undefined {
    return this.scrapes[round * SCRAPES_PER_ROUND - 1]
  }
}

/** Returns the cumulative bucket counts of a histogram. */
function cumulativeCounts({ counts }: Histogram): readonly number[] {
  let sum = 0
  return counts.map((n) => (sum += n))
}
