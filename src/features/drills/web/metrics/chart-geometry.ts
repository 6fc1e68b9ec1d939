import { line, range, scaleLinear } from 'd3'

import type { ChartData, ChartSeries } from '../../model/charts.ts'
import type { SimMicros } from '../../../../model/position.ts'

/** Charts use percentage coordinates (0 to 100) and are stretched to fit. */
const FULL = 100
/** Minimum time range, so that the first seconds of a run do not fill the whole chart. */
const MIN_RANGE_MICROS: SimMicros = 10_000_000

/** The time range that the charts show. */
export interface ChartTimeRange {
  readonly from: SimMicros
  readonly to: SimMicros
  /** Maps a time to an x coordinate, in percent of the width. */
  readonly x: (at: SimMicros) => number
}

const TICK_STEPS = [5, 10, 15, 30, 60, 120, 300, 600, 900].map((seconds) => seconds * 1_000_000)
const MAX_TICKS = 3

/** Returns round times for the axis ticks, aligned to a clock that shows a whole minute at `tickOrigin`. */
export function chartTimeTicks({ from, to }: ChartTimeRange, tickOrigin: SimMicros): readonly SimMicros[] {
  const step = TICK_STEPS.find((one) => (to - from) / one <= MAX_TICKS) ?? 1_200_000_000
  const first = tickOrigin + Math.ceil((from - tickOrigin) / step) * step
  return range(first, to + 1, step)
}

export function createChartTimeRange(from: SimMicros, seenTo: SimMicros): ChartTimeRange {
  const to = Math.max(seenTo, from + MIN_RANGE_MICROS)
  return { from, to, x: scaleLinear([from, to], [0, FULL]) }
}

/** Returns the time at a fraction (0 to 1) of the chart's width. */
export function chartTimeAtFraction({ from, to }: ChartTimeRange, fraction: number): SimMicros {
  return Math.round(from + (to - from) * Math.min(1, Math.max(0, fraction)))
}

/** Returns the index of the chart column (sample interval) that contains a time. */
export function chartColumnAtTime(ends: ChartData['ends'], at: SimMicros): number {
  const index = ends.findIndex((end) => end >= at)
  return index < 0 ? ends.length - 1 : index
}

/** Returns the y scale of a chart, from 0 to the highest value or `minRange`, whichever is greater. */
export function createYScale(lines: readonly ChartSeries[], minRange: number): (value: number) => number {
  const max = Math.max(minRange, ...lines.flatMap(({ values }) => values.map((value) => value ?? 0)))
  return scaleLinear([0, max], [FULL, 0])
}

/** Returns the SVG path of a series, with gaps where samples are missing. */
export function chartSeriesSvgPath(
  { values }: ChartSeries,
  ends: ChartData['ends'],
  x: ChartTimeRange['x'],
  y: (value: number) => number,
): string {
  const draw = line<number | null>()
    .defined((value) => value !== null)
    .x((_, i) => x(ends[i] ?? 0))
    .y((value) => y(value ?? 0))
    .digits(2)
  return draw(values) ?? ''
}

export interface ChartPeak {
  readonly column: number
  readonly value: number
  /** The series within 10% of the peak. Empty if that is true of all members. */
  readonly lines: readonly ChartSeries[]
}

/** Finds the highest value in one column or, with null, in all columns. Returns null if there are no values. */
export function findChartPeak(lines: readonly ChartSeries[], only: number | null): ChartPeak | null {
  let [column, value] = [-1, -1]
  for (const { values } of lines)
    for (const [i, one] of values.entries())
      if (one !== null && one > value && (only === null || only === i)) [column, value] = [i, one]
  if (column < 0) return null
  const sampled = lines.filter(({ values }) => (values[column] ?? null) !== null)
  const near = sampled.filter(({ values }) => (values[column] ?? 0) >= value * 0.9)
  const all = near.length === sampled.length && sampled.length > 1 && sampled[0]?.peer === undefined
  return { column, value, lines: all ? [] : near }
}

/** An interval with a constant value. `from` and `to` are in percent of the chart's width. */
export interface ConstantValueInterval {
  readonly from: number
  readonly to: number
  readonly value: number
}

export function seriesToConstantIntervals(
  { values }: ChartSeries,
  ends: ChartData['ends'],
  { from, x }: ChartTimeRange,
): readonly ConstantValueInterval[] {
  const intervals: ConstantValueInterval[] = []
  for (const [i, value] of values.entries()) {
    if (value === null) continue
    const [begin, end] = [x(ends[i - 1] ?? from), x(ends[i] ?? from)]
    const last = intervals.at(-1)
    if (last?.value === value && last.to === begin) intervals.splice(-1, 1, { ...last, to: end })
    else intervals.push({ from: begin, to: end, value })
  }
  return intervals
}
