import { memo } from 'react'

import { useT } from '../../i18n/use-t.ts'
import type { TimelineMarker } from '../../../model/protocol/view/timeline-marker.ts'
import type { TimelineOverviewScale, PlaybackTimeScale } from '../../renderer/timeline/axis.ts'
import { buildTimelineLaneSpans } from '../../renderer/timeline/lanes.ts'
import { timelineCommitTicks } from '../../renderer/timeline/markers.ts'
import { speedCurvePaths } from '../../renderer/timeline/pacing-line.ts'
import { laneCenterY, type TimelineLayout } from '../../renderer/timeline/timeline-layout.ts'
import { buildTimeAxisTicks } from '../../renderer/timeline/ticks.ts'
import { TimelineLaneBar } from './TimelineLaneBar.tsx'
import styles from './Timeline.module.css'
import { hideWhenClippedProps } from './unclipped-labels.ts'

interface OverviewProps {
  readonly layout: TimelineLayout
  readonly members: readonly string[]
  readonly markers: readonly TimelineMarker[]
  readonly time: PlaybackTimeScale
  readonly x: TimelineOverviewScale
  /** The latest simulated time that is known, whether simulated in the current window or played earlier. */
  readonly knownTo: number
}

/** Draws the speed curve, member lanes and time axis of the whole run. The parent covers the unplayed part. */
export const TimelineOverview = memo(function TimelineOverview({
  layout,
  members,
  markers,
  time,
  x: scale,
  knownTo,
}: OverviewProps) {
  const t = useT()
  const x = (at: number): number => scale(time.viewMs(at))
  const [x0 = 0, to = 0] = scale.range()
  const end = Math.min(knownTo, time.atViewMs(scale.invert(to)))
  const { lanes, speed, ticks } = layout
  const lane = (member: string): number => laneCenterY(lanes, members.indexOf(member))
  return (
    <>
      {speed !== null && (
        <>
          {layout.left >= 40 && (
            <text className={styles.caption} x={x0 - 8} y={speed.top + 12} textAnchor="end">
              {t('timeline.speedAxis')}
            </text>
          )}
          <SpeedLine time={time} x={scale} top={speed.top} height={speed.height} end={end} />
        </>
      )}
      {lanes.nameSize > 0 &&
        members.map((member, i) => (
          <text
            key={member}
            className={styles.laneName}
            x={x0 - 8}
            y={laneCenterY(lanes, i) + lanes.nameSize * 0.32}
            style={{ fontSize: lanes.nameSize }}
            textAnchor="end"
          >
            {member}
          </text>
        ))}
      <g>
        {buildTimelineLaneSpans(markers, end).map((span, i) => (
          <TimelineLaneBar
            key={i}
            x1={x(span.from)}
            x2={x(span.to)}
            y={lane(span.member)}
            pitch={lanes.pitch}
            span={span}
            collapsed={lanes.collapsed}
          />
        ))}
        {timelineCommitTicks(markers, x, 7).map((notch, i) => (
          <path
            key={i}
            className={styles.notch}
            d={notchPath(
              notch.x,
              lane(notch.member) - Math.min(6, lanes.pitch * 0.42),
              Math.min(5, lanes.pitch * 0.5),
            )}
          />
        ))}
      </g>
      {ticks !== null && <TimeAxis from={0} to={end} x={x} top={ticks.top} x0={x0} width={to - x0} />}
    </>
  )
})

function notchPath(x: number, y: number, size: number): string {
  return `M${(x - size * 0.7).toFixed(1)} ${y.toFixed(1)}h${(size * 1.4).toFixed(1)}l${(-size * 0.7).toFixed(1)} ${size.toFixed(1)}Z`
}

function SpeedLine({
  time,
  x,
  top,
  height,
  end,
}: {
  readonly time: PlaybackTimeScale
  readonly x: TimelineOverviewScale
  readonly top: number
  readonly height: number
  readonly end: number
}) {
  const toMs = time.viewMs(end)
  if (toMs <= 0) return null
  const { line, area } = speedCurvePaths(time, 0, toMs, { x, top, height, every: 5 })
  return (
    <>
      <path d={area} className={styles.speedArea} />
      <path d={line} className={styles.speedLine} />
    </>
  )
}

/** Draws a time axis with labeled ticks. */
export function TimeAxis({
  from,
  to,
  x,
  top,
  x0,
  width,
}: {
  readonly from: number
  readonly to: number
  readonly x: (at: number) => number
  readonly top: number
  readonly x0: number
  readonly width: number
}) {
  return (
    <g className={styles.ticks}>
      <path d={`M${x0} ${top + 0.5}h${width}`} />
      {buildTimeAxisTicks(from, to, x, 52).map(({ at, x: here, text }) => (
        <g key={at}>
          <path d={`M${here.toFixed(1)} ${top}v4`} />
          <text x={here} y={top + 14} textAnchor="middle" {...hideWhenClippedProps(text, 11, true)}>
            {text}
          </text>
        </g>
      ))}
    </g>
  )
}
