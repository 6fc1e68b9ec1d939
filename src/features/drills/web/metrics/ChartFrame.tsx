import type { MouseEvent, ReactNode } from 'react'

import type { SimMicros } from '../../../../model/position.ts'
import { chartTimeAtFraction, chartTimeTicks, type ChartTimeRange } from './chart-geometry.ts'
import styles from './MetricsCharts.module.css'

/** The frame that all charts share: a title, the plot, a time axis, and click-to-seek. */
export function ChartFrame({
  title,
  note = null,
  description,
  span,
  tickOrigin,
  formatTime,
  onHover,
  onSeek,
  children,
}: {
  readonly title: string
  readonly note?: string | null
  /** Text alternative of the chart for screen readers. */
  readonly description: string
  readonly span: ChartTimeRange
  /** A simulated time at which the displayed clock shows a whole minute. Ticks are aligned to it. */
  readonly tickOrigin: SimMicros
  readonly formatTime: (at: SimMicros) => string
  /** Called with the time under the pointer, or null when the pointer leaves. */
  readonly onHover: (at: SimMicros | null) => void
  readonly onSeek: (at: SimMicros) => void
  readonly children: ReactNode
}) {
  const timeAtPointer = (event: MouseEvent<HTMLElement>): SimMicros => {
    const { left, width } = event.currentTarget.getBoundingClientRect()
    return chartTimeAtFraction(span, (event.clientX - left) / width)
  }
  return (
    <figure className={styles.chart}>
      <figcaption>
        {title}
        {note !== null && <small>{note}</small>}
      </figcaption>
      <div
        className={styles.plot}
        role="img"
        aria-label={`${title}: ${description}`}
        onPointerMove={(event) => onHover(timeAtPointer(event))}
        onPointerLeave={() => onHover(null)}
        onClick={(event) => onSeek(timeAtPointer(event))}
      >
        {children}
      </div>
      <svg className={styles.ticks} aria-hidden>
        {chartTimeTicks(span, tickOrigin).map((at) => {
          const x = span.x(at)
          const anchor = x < 14 ? 'start' : x > 86 ? 'end' : 'middle'
          return (
            <text key={at} x={`${x}%`} y="12" textAnchor={anchor}>
              {formatTime(at)}
            </text>
          )
        })}
      </svg>
    </figure>
  )
}
