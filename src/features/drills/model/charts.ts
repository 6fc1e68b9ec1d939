import type { Name } from '../../../model/name.ts'
import type { SimMicros } from '../../../model/position.ts'
import { FAILED_GRPC_CODES } from '../../../model/metrics/alert-rules.ts'
import { histogramQuantile, type Histogram } from '../../../model/metrics/histogram.ts'
import type { ProcessMetrics } from '../../../model/metrics/process-metrics.ts'
import type { MetricsScrape } from '../../../model/metrics/metrics-scraper.ts'

/**
 * A chart on the metrics dashboard.
 * - `leader`: 0 for no leader, 1 for another member, 2 for the member itself.
 * - `writes` (successful), `failed`, `sends` (failed peer sends): per second.
 * - `puts`, `fsync`: 99th percentile latency in seconds.
 * - `size`: backend size in bytes.
 */
export type MetricsChartId = 'leader' | 'writes' | 'failed' | 'puts' | 'fsync' | 'sends' | 'size'

/**
 * One line of a chart, with a value per column. A null value means that the member was down or there was nothing to
 * measure.
 */
export interface ChartSeries {
  /** The member measured, or null for a cluster-wide series. */
  readonly member: Name | null
  /** For a per-link series, the receiving peer. */
  readonly peer?: Name
  readonly values: readonly (number | null)[]
}

export interface ChartData {
  /** The end time of each column. A column starts where the previous one ends. */
  readonly ends: readonly SimMicros[]
  /** The series of each chart. Per-link series are included only for links with failures. */
  readonly lines: Readonly<Record<MetricsChartId, readonly ChartSeries[]>>
}

/**
 * Computes a column's value from a process's current metrics and those of the previous column (null if it started
 * since).
 */
type Measure = (now: ProcessMetrics, before: ProcessMetrics | null, seconds: number) => number | null

/**
 * Builds the dashboard charts for a whole run, with at most `columns` columns of equal width. The last may be narrower.
 */
export function buildMetricsCharts(scrapes: readonly MetricsScrape[], columns: number): ChartData {
  const width = Math.ceil(scrapes.length / columns)
  const chosen = scrapes.filter((_, i) => (i + 1) % width === 0 || i === scrapes.length - 1)
  const members = [...new Set(chosen.flatMap(({ readings }) => [...readings.keys()]))]
  const valuesOf = (member: Name, measure: Measure): ChartSeries['values'] =>
    chosen.map(({ at, readings }, i) => {
      const now = readings.get(member)
      if (now == null) return null
      const last = chosen[i - 1]
      const before = last?.readings.get(member)
      return measure(
        now,
        before?.startedAt === now.startedAt ? before : null,
        (at - (last?.at ?? 0)) / 1_000_000,
      )
    })
  const byMember = (measure: Measure): readonly ChartSeries[] =>
    members.map((member) => ({ member, values: valuesOf(member, measure) }))
  return {
    ends: chosen.map(({ at }) => at),
    lines: {
      leader: members.map((member) => ({
        member,
        values: valuesOf(member, ({ lead }) => (lead === null ? 0 : lead === member ? 2 : 1)),
      })),
      writes: [{ member: null, values: sumSeries(byMember(perSecond(writes))) }],
      failed: [{ member: null, values: sumSeries(byMember(perSecond(failedCalls))) }],
      puts: byMember(p99(({ calls }) => calls.get('Put')?.took)),
      fsync: byMember(p99(({ walFsync }) => walFsync)),
      sends: members
        .flatMap((member) =>
          members.map((peer) => ({
            member,
            peer,
            values: valuesOf(
              member,
              perSecond(({ peers }) => peers.get(peer)?.sentFailures ?? 0),
            ),
          })),
        )
        .filter(hasFailed),
      size: byMember(({ db }) => db.total),
    },
  }
}

function hasFailed({ values }: ChartSeries): boolean {
  return values.some((value) => value !== null && value > 0)
}

function perSecond(of: (process: ProcessMetrics) => number): Measure {
  return (now, before, seconds) => (of(now) - (before === null ? 0 : of(before))) / seconds
}

function p99(of: (process: ProcessMetrics) => Histogram | undefined): Measure {
  return (now, before) => {
    const all = of(now)
    const old = before === null ? undefined : of(before)
    return all === undefined
      ? null
      : histogramQuantile(
          0.99,
          all.bounds,
          all.counts.map((n, i) => n - (old?.counts[i] ?? 0)),
        )
  }
}

function failedCalls({ calls }: ProcessMetrics): number {
  let failed = 0
  for (const { codes } of calls.values()) for (const code of FAILED_GRPC_CODES) failed += codes.get(code) ?? 0
  return failed
}

function writes({ calls }: ProcessMetrics): number {
  let done = 0
  for (const method of ['Put', 'DeleteRange', 'Txn'] as const) done += calls.get(method)?.codes.get('OK') ?? 0
  return done
}

/** Sums series column by column. A column is null if no series has a value in it. */
function sumSeries(lines: readonly ChartSeries[]): ChartSeries['values'] {
  return (lines[0]?.values ?? []).map((_, i) =>
    lines.reduce<number | null>((sum, { values }) => {
      const value = values[i] ?? null
      return value === null ? sum : (sum ?? 0) + value
    }, null),
  )
}
