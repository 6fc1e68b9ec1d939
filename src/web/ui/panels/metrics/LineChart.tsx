import type { ChartId, ChartData, Series } from '../../../../model/metrics/charts.ts'
import { useT } from '../../../i18n/use-t.ts'
import { heightOf, peakOf, strokeOf, type Peak, type TimeSpan } from './chart-shape.ts'
import styles from './Charts.module.css'
import { metricsTexts } from './metrics-texts.ts'
import { namesOf, valueText, type M } from './value-text.ts'

/** A calm chart is low: this much has to come together before the highest value fills it. */
const LEAST: Readonly<Record<LineChartId, number>> = {
  writes: 1,
  failed: 1,
  puts: 0.15,
  fsync: 0.025,
  sends: 1,
  size: 1,
}

export type LineChartId = Exclude<ChartId, 'leader'>

/** Lines of all members in one ink. The highest value is written where it is, or that of the moment under the pointer. */
export function LineChart({
  id,
  charts,
  span,
  column,
}: {
  readonly id: LineChartId
  readonly charts: ChartData
  readonly span: TimeSpan
  readonly column: number | null
}) {
  const m = useT(metricsTexts)
  const lines = charts.lines[id]
  const y = heightOf(lines, LEAST[id])
  const peak = peakOf(lines, column) ?? { column: 0, value: 0, lines: [] }
  const x = Math.max(0, span.x(charts.ends[peak.column] ?? 0))
  return (
    <>
      <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden>
        <path d="M0 100H100" className={styles.base} />
        {lines.map((line) => (
          <path key={`${line.member} ${line.peer}`} d={strokeOf(line, charts.ends, span.x, y)} />
        ))}
      </svg>
      <span
        className={styles.label}
        style={{ left: `${x}%`, bottom: `${100 - y(peak.value)}%`, translate: `${-x}%` }}
      >
        {peakText(peak, id, m)}
      </span>
    </>
  )
}

/** `n1 and n3: 1`, `122 ms`. */
export function peakText({ lines, value }: Pick<Peak, 'lines' | 'value'>, id: LineChartId, m: M): string {
  const text = valueText(id, value, m.lang)
  return lines.length === 0 || lines[0]?.member === null ? text : `${namesOf(lines, m)}: ${text}`
}

/** What the chart says at its end, for one who hears it. */
export function spokenLines(lines: readonly Series[], id: LineChartId, m: M): string {
  const last = lines.flatMap((line) => {
    const value = line.values.findLast((one) => one !== null) ?? null
    return value === null ? [] : [peakText({ lines: [line], value }, id, m)]
  })
  return last.length === 0 ? '0' : last.join(', ')
}
