import { line, range, scaleLinear } from 'd3'

import type { ChartData, Series } from '../../../../model/metrics/charts.ts'
import type { SimMicros } from '../../../../model/position.ts'

/** Charts are drawn in hundredths of their width and height, and stretched. */
const FULL = 100
/** Below, the first seconds would be as wide as the page. */
const SHORTEST: SimMicros = 10_000_000

/** The time that charts show. */
export interface TimeSpan {
  readonly from: SimMicros
  readonly to: SimMicros
  /** In hundredths of the width. */
  readonly x: (at: SimMicros) => number
}

const STEPS = [5, 10, 15, 30, 60, 120, 300, 600, 900].map((seconds) => seconds * 1_000_000)
const TICKS_MOST = 3

/** Round moments, as a clock tells them that shows a full minute at `zero`. */
export function ticksOf({ from, to }: TimeSpan, zero: SimMicros): readonly SimMicros[] {
  const step = STEPS.find((one) => (to - from) / one <= TICKS_MOST) ?? 1_200_000_000
  const first = zero + Math.ceil((from - zero) / step) * step
  return range(first, to + 1, step)
}

export function spanOf(from: SimMicros, seenTo: SimMicros): TimeSpan {
  const to = Math.max(seenTo, from + SHORTEST)
  return { from, to, x: scaleLinear([from, to], [0, FULL]) }
}

/** `part`: of the width. */
export function atOf({ from, to }: TimeSpan, part: number): SimMicros {
  return Math.round(from + (to - from) * Math.min(1, Math.max(0, part)))
}

/** The column that a moment lies in. */
export function columnAt(ends: ChartData['ends'], at: SimMicros): number {
  const place = ends.findIndex((end) => end >= at)
  return place < 0 ? ends.length - 1 : place
}

/** `least`: what the highest value has to reach before it alone says how high the chart is. */
export function heightOf(lines: readonly Series[], least: number): (value: number) => number {
  const most = Math.max(least, ...lines.flatMap(({ values }) => values.map((value) => value ?? 0)))
  return scaleLinear([0, most], [FULL, 0])
}

/** Where nobody told anything the stroke is interrupted. */
export function strokeOf(
  { values }: Series,
  ends: ChartData['ends'],
  x: TimeSpan['x'],
  y: (value: number) => number,
): string {
  const draw = line<number | null>()
    .defined((value) => value !== null)
    .x((_, i) => x(ends[i] ?? 0))
    .y((value) => y(value ?? 0))
    .digits(2)
  return draw(values) ?? ''
}

export interface Peak {
  readonly column: number
  readonly value: number
  /** Those that come near it; none where all members do. */
  readonly lines: readonly Series[]
}

/** The highest value, of one column or of all; null where there is none. */
export function peakOf(lines: readonly Series[], only: number | null): Peak | null {
  let [column, value] = [-1, -1]
  for (const { values } of lines)
    for (const [i, one] of values.entries())
      if (one !== null && one > value && (only === null || only === i)) [column, value] = [i, one]
  if (column < 0) return null
  const told = lines.filter(({ values }) => (values[column] ?? null) !== null)
  const near = told.filter(({ values }) => (values[column] ?? 0) >= value * 0.9)
  const all = near.length === told.length && told.length > 1 && told[0]?.peer === undefined
  return { column, value, lines: all ? [] : near }
}

/** A time through which a value was the same, in hundredths of the width. */
export interface Stretch {
  readonly from: number
  readonly to: number
  readonly value: number
}

export function stretchesOf(
  { values }: Series,
  ends: ChartData['ends'],
  { from, x }: TimeSpan,
): readonly Stretch[] {
  const stretches: Stretch[] = []
  for (const [i, value] of values.entries()) {
    if (value === null) continue
    const [begin, end] = [x(ends[i - 1] ?? from), x(ends[i] ?? from)]
    const last = stretches.at(-1)
    if (last?.value === value && last.to === begin) stretches.splice(-1, 1, { ...last, to: end })
    else stretches.push({ from: begin, to: end, value })
  }
  return stretches
}
