import type { MouseEvent, ReactNode } from 'react'

import type { SimMicros } from '../../../../model/position.ts'
import { atOf, ticksOf, type TimeSpan } from './chart-shape.ts'
import styles from './Charts.module.css'

/** What all charts have in common: what is drawn, the time below it, and a click that leads to its moment. */
export function ChartFrame({
  title,
  note = null,
  said,
  span,
  zero,
  clock,
  onPoint,
  onSeek,
  children,
}: {
  readonly title: string
  readonly note?: string | null
  /** The chart for one who hears it. */
  readonly said: string
  readonly span: TimeSpan
  /** When the clock shows a full minute. */
  readonly zero: SimMicros
  readonly clock: (at: SimMicros) => string
  /** The pointer stands at a moment, or has left. */
  readonly onPoint: (at: SimMicros | null) => void
  readonly onSeek: (at: SimMicros) => void
  readonly children: ReactNode
}) {
  const under = (event: MouseEvent<HTMLElement>): SimMicros => {
    const { left, width } = event.currentTarget.getBoundingClientRect()
    return atOf(span, (event.clientX - left) / width)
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
        aria-label={`${title}: ${said}`}
        onPointerMove={(event) => onPoint(under(event))}
        onPointerLeave={() => onPoint(null)}
        onClick={(event) => onSeek(under(event))}
      >
        {children}
      </div>
      <svg className={styles.ticks} aria-hidden>
        {ticksOf(span, zero).map((at) => {
          const x = span.x(at)
          const anchor = x < 14 ? 'start' : x > 86 ? 'end' : 'middle'
          return (
            <text key={at} x={`${x}%`} y="12" textAnchor={anchor}>
              {clock(at)}
            </text>
          )
        })}
      </svg>
    </figure>
  )
}
