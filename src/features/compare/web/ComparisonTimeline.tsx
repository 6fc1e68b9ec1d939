import { useRef, useState } from 'react'

import { useT } from '../../../web/i18n/use-t.ts'
import { SessionProvider, useSession } from '../../../web/session/session-context.tsx'
import type { Session } from '../../../web/session/session.ts'
import { timelineOverviewLengthMs } from '../../../web/renderer/timeline/axis.ts'
import { buildTimelineLaneSpans } from '../../../web/renderer/timeline/lanes.ts'
import type { SimMicros } from '../../../model/position.ts'
import { useElementSize } from '../../../web/ui/kit/use-size.ts'
import { useThrottledSelector } from '../../../web/ui/kit/use-throttled-selector.ts'
import { TimelineLaneBar } from '../../../web/ui/timeline/TimelineLaneBar.tsx'
import { TimeSlider } from '../../../web/ui/timeline/TimeSlider.tsx'
import { furthestPlayedTime, useFollowPlayhead } from '../../../web/ui/timeline/use-follow-playhead.ts'
import { useTimelineScrub } from '../../../web/ui/timeline/use-scrub.ts'
import styles from './Compare.module.css'
import { compareTexts } from '../i18n/compare-texts.ts'

/** Height of one run's row in pixels, and the y position of its line within the row. */
const ROW = 40
const MIDDLE = 27
/** Minimum width in pixels of a leader's span for its name to be shown. */
const MIN_LABELED_SPAN_PX = 30

/** Shared timeline of both compared runs: their candidates and leaders, the point of divergence and the playhead. */
export function ComparisonTimeline(props: {
  readonly second: Session
  readonly divergesAt: SimMicros | null
}) {
  const { ref, size } = useElementSize<HTMLDivElement>()
  return (
    <div className={styles.lines} ref={ref}>
      {size.width > 0 && <Lines {...props} width={size.width} />}
    </div>
  )
}

function Lines({
  second,
  divergesAt,
  width,
}: {
  readonly second: Session
  readonly divergesAt: SimMicros | null
  readonly width: number
}) {
  const t = useT(compareTexts)
  const session = useSession()
  const [total, setTotal] = useState(() =>
    timelineOverviewLengthMs(session.viewMs(session.store.getState().run.seenTo)),
  )
  const slider = useRef<HTMLDivElement>(null)
  const head = useRef<HTMLDivElement>(null)
  const cover = useRef<HTMLDivElement>(null)
  const x = (at: number): number => (session.viewMs(at) / total) * width
  const { onKeyDown, ...scrub } = useTimelineScrub(slider, (px) => Math.max(0, (px / width) * total))
  useFollowPlayhead(
    (at) => [
      { element: head.current, x: x(at) },
      { element: cover.current, x: x(furthestPlayedTime(session, at)) },
    ],
    (at) => {
      const wanted = timelineOverviewLengthMs(session.viewMs(furthestPlayedTime(session, at)))
      if (wanted !== total) setTotal(wanted)
    },
  )
  return (
    <div className={styles.scrubArea} {...scrub}>
      <svg width={width} height={2 * ROW} role="img" aria-label={t('lines')}>
        <LeaderRow x={x} y={MIDDLE} />
        <SessionProvider session={second}>
          <LeaderRow x={x} y={ROW + MIDDLE} />
        </SessionProvider>
        {divergesAt !== null && (
          <path
            className={styles.divergenceMarker}
            d={`M${x(divergesAt).toFixed(1)} 4v${2 * ROW - 8}m0 -${2 * ROW - 8}l5 5l-5 5l-5 -5z`}
          />
        )}
      </svg>
      <div ref={cover} className={styles.cover} style={{ width }} />
      <div ref={head} className={styles.playhead} />
      <TimeSlider slider={slider} className={styles.slider} onKeyDown={onKeyDown} />
    </div>
  )
}

/** One run's row, drawn as far as it has been simulated. An overlay hides the part not yet played. */
function LeaderRow({ x, y }: { readonly x: (at: number) => number; readonly y: number }) {
  const markers = useThrottledSelector(({ run }) => run.markers, 200)
  const knownTo = useThrottledSelector(({ run }) => run.simulatedTo, 1000)
  return (
    <>
      <path className={styles.leaderless} d={`M0 ${y}H${x(knownTo).toFixed(1)}`} />
      {buildTimelineLaneSpans(markers, knownTo).map((span) => {
        const [x1, x2] = [x(span.from), x(span.to)]
        return (
          <g key={`${span.member} ${span.from}`}>
            <TimelineLaneBar x1={x1} x2={x2} y={y} pitch={16} span={span} collapsed />
            {span.role === 'leader' && span.status !== 'down' && x2 - x1 > MIN_LABELED_SPAN_PX && (
              <text className={styles.leader} x={x1 + 2} y={y - 10}>
                {span.member}
              </text>
            )}
          </g>
        )
      })}
    </>
  )
}
