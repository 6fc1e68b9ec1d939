import { useRef, useState } from 'react'

import { useT } from '../../../../web/i18n/use-t.ts'
import { useApp, useSession } from '../../../../web/session/session-context.tsx'
import type { MetricsChartId, ChartData as ChartsView, ChartData } from '../../model/charts.ts'
import { posAtEndOfInstant, type SimMicros } from '../../../../model/position.ts'
import { usePlayheadEffect } from '../../../../web/ui/kit/use-playhead-effect.ts'
import { ChartFrame } from './ChartFrame.tsx'
import {
  chartColumnAtTime,
  createChartTimeRange,
  seriesToConstantIntervals,
  type ChartTimeRange,
} from './chart-geometry.ts'
import styles from './MetricsCharts.module.css'
import { LineChart, describeLineChart } from './LineChart.tsx'
import { metricsTexts } from '../../i18n/metrics-texts.ts'

const DEFAULT_CHARTS: readonly MetricsChartId[] = [
  'leader',
  'writes',
  'failed',
  'puts',
  'fsync',
  'sends',
  'size',
]

/** The dashboard charts of the run, with a shared time range and playhead. */
export function MetricsCharts({
  charts,
  tickOrigin = 0,
  to,
  formatTime,
  only,
}: {
  readonly charts: ChartsView
  /** A simulated time at which the displayed clock shows a whole minute. Ticks are aligned to it. */
  readonly tickOrigin?: SimMicros
  readonly to: SimMicros
  readonly formatTime: (at: SimMicros) => string
  /** If given, only these charts are shown, side by side. */
  readonly only?: readonly MetricsChartId[]
}) {
  const m = useT(metricsTexts)
  const session = useSession()
  const grid = useRef<HTMLDivElement>(null)
  const [hoveredAt, setHoveredAt] = useState<SimMicros | null>(null)
  const span = createChartTimeRange(0, to)
  usePlayheadEffect((at) => grid.current?.style.setProperty('--at', `${at}`))
  const column = hoveredAt === null ? null : chartColumnAtTime(charts.ends, hoveredAt)
  // Seeking backward is not allowed during a drill.
  const covered = useApp(({ view }) => view.drill?.covered === true)
  const seek = (at: SimMicros): void => {
    if (covered) return
    session.pause()
    void session.seek(posAtEndOfInstant(Math.min(at, to)))
  }
  return (
    <div
      className={styles.charts}
      style={{ ['--to' as string]: span.to }}
      data-row={only && ''}
      ref={grid}
      role="group"
      aria-label={m('charts')}
    >
      {(only ?? DEFAULT_CHARTS).map((id) => (
        <ChartFrame
          key={id}
          title={m(`chart-${id}`)}
          note={id === 'leader' && only === undefined ? m('leads') : null}
          description={
            id === 'leader' ? describeLeaderChart(charts) : describeLineChart(charts.lines[id], id, m)
          }
          span={span}
          tickOrigin={tickOrigin}
          formatTime={formatTime}
          onHover={setHoveredAt}
          onSeek={seek}
        >
          {id === 'leader' ? (
            <LeaderRows charts={charts} span={span} />
          ) : (
            <LineChart id={id} charts={charts} span={span} column={column} />
          )}
        </ChartFrame>
      ))}
    </div>
  )
}

/** Returns the text alternative of the leader chart: the members that have a leader at the end. */
function describeLeaderChart({ lines }: ChartsView): string {
  const withLeader = lines.leader.filter(({ values }) => (values.at(-1) ?? 0) > 0)
  return withLeader.map(({ member }) => member).join(', ') || '–'
}

/** Draws one row per member: a thin line while it has no leader, and a gap while it does not respond. */
function LeaderRows({ charts, span }: { readonly charts: ChartData; readonly span: ChartTimeRange }) {
  return charts.lines.leader.map((line) => (
    <div key={line.member} className={styles.row}>
      <b>{line.member}</b>
      {seriesToConstantIntervals(line, charts.ends, span).map(({ from, to, value }) => (
        <i key={from} data-knows={value} style={{ left: `${from}%`, width: `${to - from}%` }} />
      ))}
    </div>
  ))
}
