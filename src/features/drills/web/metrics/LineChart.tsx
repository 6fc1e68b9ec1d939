import type { MetricsChartId, ChartData, ChartSeries } from '../../model/charts.ts'
import { useT } from '../../../../web/i18n/use-t.ts'
import {
  createYScale,
  findChartPeak,
  chartSeriesSvgPath,
  type ChartPeak,
  type ChartTimeRange,
} from './chart-geometry.ts'
import styles from './MetricsCharts.module.css'
import { formatSeriesNames, formatChartValue, type MetricsTranslator } from './value-text.ts'
import { metricsTexts } from '../../i18n/metrics-texts.ts'

/** Minimum y-axis range of each chart, so that the small values of an idle cluster do not fill it. */
const MIN_Y_RANGE: Readonly<Record<LineChartId, number>> = {
  writes: 1,
  failed: 1,
  puts: 0.15,
  fsync: 0.025,
  sends: 1,
  size: 1,
}

export type LineChartId = Exclude<MetricsChartId, 'leader'>

/** Plots the series of all members in one color, and labels the peak or the value under the pointer. */
export function LineChart({
  id,
  charts,
  span,
  column,
}: {
  readonly id: LineChartId
  readonly charts: ChartData
  readonly span: ChartTimeRange
  readonly column: number | null
}) {
  const m = useT(metricsTexts)
  const lines = charts.lines[id]
  const y = createYScale(lines, MIN_Y_RANGE[id])
  const peak = findChartPeak(lines, column) ?? { column: 0, value: 0, lines: [] }
  const x = Math.max(0, span.x(charts.ends[peak.column] ?? 0))
  return (
    <>
      <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden>
        <path d="M0 100H100" className={styles.base} />
        {lines.map((line) => (
          <path key={`${line.member} ${line.peer}`} d={chartSeriesSvgPath(line, charts.ends, span.x, y)} />
        ))}
      </svg>
      <span
        className={styles.label}
        style={{ left: `${x}%`, bottom: `${100 - y(peak.value)}%`, translate: `${-x}%` }}
      >
        {formatPeakLabel(peak, id, m)}
      </span>
    </>
  )
}

/** Formats the label of a chart value, such as `n1 and n3: 1` or `122 ms`. */
function formatPeakLabel(
  { lines, value }: Pick<ChartPeak, 'lines' | 'value'>,
  id: LineChartId,
  m: MetricsTranslator,
): string {
  const text = formatChartValue(id, value, m.lang)
  return lines.length === 0 || lines[0]?.member === null ? text : `${formatSeriesNames(lines, m)}: ${text}`
}

/** Returns the text alternative of a line chart: the last value of each series. */
export function describeLineChart(
  lines: readonly ChartSeries[],
  id: LineChartId,
  m: MetricsTranslator,
): string {
  const last = lines.flatMap((line) => {
    const value = line.values.findLast((one) => one !== null) ?? null
    return value === null ? [] : [formatPeakLabel({ lines: [line], value }, id, m)]
  })
  return last.length === 0 ? '0' : last.join(', ')
}
