import type { Name } from '../name.ts'
import type { SimMicros } from '../position.ts'
import { quantile, type Histogram } from './histogram.ts'
import type { Readings } from './meter.ts'
import type { ProcessMetrics } from './process-metrics.ts'
import { SCRAPE_EVERY, type Scrape } from './scrapes.ts'

/** How often a Prometheus usually asks, and looks at its rules. */
export const ROUND_MICROS: SimMicros = 15_000_000
const SCRAPES_A_ROUND = ROUND_MICROS / SCRAPE_EVERY

interface Point<T> {
  readonly at: SimMicros
  readonly value: T
}

/** One series of a process; null while it has none. */
type Reading<T> = (process: ProcessMetrics) => T | null

/** What a Prometheus knows at one of its rounds: the functions of PromQL that rules use. */
export class ScrapeHistory {
  /** `scrapes`: of every second; `round` counts from 1. */
  constructor(
    private readonly scrapes: readonly Scrape[],
    private readonly round: number,
  ) {}

  get now(): Readings {
    return this.scrapeOf(this.round)?.readings ?? new Map()
  }

  /** Who answers now; with a range, who did within it, as it was last. */
  answering(range: SimMicros = 0): readonly ProcessMetrics[] {
    const last = new Map<Name, ProcessMetrics>()
    for (const { readings } of this.within(range))
      for (const [name, process] of readings) if (process !== null) last.set(name, process)
    return [...last.values()]
  }

  /** `rate(…[range])` of a counter, by the second; null with fewer than two scrapes. */
  rate(member: Name, range: SimMicros, of: Reading<number>): number | null {
    const grown = this.increase(member, range, of)
    return grown === null ? null : grown / (range / 1_000_000)
  }

  /** `increase(…[range])`: what a counter grew by, and would have in all of the range. */
  increase(member: Name, range: SimMicros, of: Reading<number>): number | null {
    return this.grown(this.points(member, range, of), range)
  }

  /** `histogram_quantile(q, rate(…_bucket[range]))` in seconds; null when nothing was counted. */
  quantile(q: number, member: Name, range: SimMicros, of: Reading<Histogram>): number | null {
    const points = this.points(member, range, of)
    const bounds = points[0]?.value.bounds ?? []
    // Prometheus keeps each bucket with all below it.
    const sums = points.map(({ at, value }) => ({ at, value: upTo(value) }))
    const grown = [...bounds, Infinity].map(
      (_, place) =>
        this.grown(
          sums.map(({ at, value }) => ({ at, value: value[place] ?? 0 })),
          range,
        ) ?? 0,
    )
    return quantile(
      q,
      bounds,
      grown.map((n, place) => n - (grown[place - 1] ?? 0)),
    )
  }

  /** `predict_linear(…[range], ahead)`: where the straight line through a gauge leads. */
  predicted(member: Name, range: SimMicros, ahead: SimMicros, of: Reading<number>): number | null {
    const points = this.points(member, range, of)
    if (points.length < 2) return null
    const now = this.round * ROUND_MICROS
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
    // A counter that falls began anew.
    const grown = points.slice(1).reduce((sum, { value }, i) => {
      const before = points[i]?.value ?? 0
      return sum + (value < before ? value : value - before)
    }, 0)
    const seen = last.at - first.at
    const between = seen / (points.length - 1)
    // It cannot have been below zero.
    const toZero = grown > 0 ? (seen * first.value) / grown : Infinity
    const reach = (gap: number): number => (gap < between * 1.1 ? gap : between / 2)
    const now = this.round * ROUND_MICROS
    const wide = seen + reach(Math.min(first.at - (now - range), toZero)) + reach(now - last.at)
    return (grown * wide) / seen
  }

  /** What was scraped within the range, ascending. */
  private points<T>(member: Name, range: SimMicros, of: Reading<T>): readonly Point<T>[] {
    return this.within(range).flatMap(({ at, readings }) => {
      const process = readings.get(member)
      const value = process == null ? null : of(process)
      return value === null ? [] : [{ at, value }]
    })
  }

  private within(range: SimMicros): readonly Scrape[] {
    const first = Math.max(1, this.round - Math.floor(range / ROUND_MICROS))
    return Array.from({ length: this.round - first + 1 }, (_, i) => this.scrapeOf(first + i)).filter(
      (scrape) => scrape !== undefined,
    )
  }

  private scrapeOf(round: number): Scrape | undefined {
    return this.scrapes[round * SCRAPES_A_ROUND - 1]
  }
}

/** Each bucket with all below it. */
function upTo({ counts }: Histogram): readonly number[] {
  let sum = 0
  return counts.map((n) => (sum += n))
}
