import { useRef, useState } from 'react'

import { useT } from '../../../i18n/use-t.ts'
import { useApp, useSession } from '../../../session/session-context.tsx'
import type { ChartId, ChartData as ChartsView, ChartData } from '../../../../model/metrics/charts.ts'
import { endOf, type SimMicros } from '../../../../model/position.ts'
import { usePlayhead } from '../../kit/use-playhead.ts'
import { ChartFrame } from './ChartFrame.tsx'
import { columnAt, spanOf, stretchesOf, type TimeSpan } from './chart-shape.ts'
import styles from './Charts.module.css'
import { LineChart, spokenLines } from './LineChart.tsx'
import { metricsTexts } from './metrics-texts.ts'

const SHOWN: readonly ChartId[] = ['leader', 'writes', 'failed', 'puts', 'fsync', 'sends', 'size']

/** What a dashboard shows of the run, all of it over the same time and under the same playhead. */
export function Charts({
  charts,
  zero = 0,
  to,
  clock,
  shown,
}: {
  readonly charts: ChartsView
  /** When the clock shows a full minute. */
  readonly zero?: SimMicros
  readonly to: SimMicros
  readonly clock: (at: SimMicros) => string
  /** These alone, side by side. */
  readonly shown?: readonly ChartId[]
}) {
  const m = useT(metricsTexts)
  const session = useSession()
  const grid = useRef<HTMLDivElement>(null)
  const [pointed, setPointed] = useState<SimMicros | null>(null)
  const span = spanOf(0, to)
  usePlayhead((at) => grid.current?.style.setProperty('--at', `${at}`))
  const column = pointed === null ? null : columnAt(charts.ends, pointed)
  // On call nobody goes back in time.
  const covered = useApp(({ view }) => view.drill?.covered === true)
  const seek = (at: SimMicros): void => {
    if (covered) return
    session.pause()
    void session.seek(endOf(Math.min(at, to)))
  }
  return (
    <div
      className={styles.charts}
      style={{ ['--to' as string]: span.to }}
      data-row={shown && ''}
      ref={grid}
      role="group"
      aria-label={m('charts')}
    >
      {(shown ?? SHOWN).map((id) => (
        <ChartFrame
          key={id}
          title={m(`chart-${id}`)}
          note={id === 'leader' && shown === undefined ? m('leads') : null}
          said={id === 'leader' ? spokenLeaders(charts) : spokenLines(charts.lines[id], id, m)}
          span={span}
          zero={zero}
          clock={clock}
          onPoint={setPointed}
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

/** Who knows one at the end. */
function spokenLeaders({ lines }: ChartsView): string {
  const knowing = lines.leader.filter(({ values }) => (values.at(-1) ?? 0) > 0)
  return knowing.map(({ member }) => member).join(', ') || '–'
}

/** A row for each member: a thin line while it knows no leader, nothing while nobody answers. */
function LeaderRows({ charts, span }: { readonly charts: ChartData; readonly span: TimeSpan }) {
  return charts.lines.leader.map((line) => (
    <div key={line.member} className={styles.row}>
      <b>{line.member}</b>
      {stretchesOf(line, charts.ends, span).map(({ from, to, value }) => (
        <i key={from} data-knows={value} style={{ left: `${from}%`, width: `${to - from}%` }} />
      ))}
    </div>
  ))
}
