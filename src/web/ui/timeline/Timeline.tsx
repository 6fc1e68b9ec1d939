import { scaleLinear } from 'd3'
import { useMemo, useRef, useState } from 'react'

import { useApp, useSession } from '../../session/session-context.tsx'
import type { TimelineMarker } from '../../../model/protocol/view/timeline-marker.ts'
import type { ClusterConfig } from '../../../model/recording/config.ts'
import { getDisabledSafetyRules } from '../../../model/recording/disabled-rules.ts'
import {
  TIMELINE_DETAIL_LENGTH_MS,
  timelineDetailAnchorMs,
  timelineDetailStartMs,
  timelineOverviewLengthMs,
} from '../../renderer/timeline/axis.ts'
import { layoutTimeline, type TimelineLayout } from '../../renderer/timeline/timeline-layout.ts'
import { useElementSize } from '../kit/use-size.ts'
import { useThrottledSelector } from '../kit/use-throttled-selector.ts'
import { TimelineDetail } from './TimelineDetail.tsx'
import { TimelineMarkerButtons, TimelineMarkerRow } from './MarkerRow.tsx'
import { UnplayedTimelineCover } from './UnplayedTimelineCover.tsx'
import { TimelineOverview } from './TimelineOverview.tsx'
import { PlayheadLine } from './PlayheadLine.tsx'
import type { TimelineElementPosition } from './slide.ts'
import styles from './Timeline.module.css'
import { TimeSlider } from './TimeSlider.tsx'
import { furthestPlayedTime, useFollowPlayhead } from './use-follow-playhead.ts'
import { useTimelineScrub } from './use-scrub.ts'
import { useHideClippedLabels } from './unclipped-labels.ts'

/**
 * The expanded timeline: the whole run as one lane per member, and a detail strip with the messages of the last few
 * seconds of playback. Fills its container.
 */
export function Timeline() {
  const { ref, size } = useElementSize<HTMLDivElement>()
  const names = useApp((state) => (state.moment?.world.members ?? []).map((member) => member.name))
  const clients = useApp((state) => (state.moment?.world.clients ?? []).map((client) => client.name))
  return (
    <div className={styles.timeline} ref={ref}>
      {size.width > 0 && size.height > 0 && names.length > 0 && (
        <TimelineBody width={size.width} height={size.height} members={names} clients={clients} />
      )}
    </div>
  )
}

/** Returns a marker at time 0 for the safety rules that are disabled for the whole run, if any. */
function rulesOffMarker(config: ClusterConfig | null): readonly TimelineMarker[] {
  const rules = config === null ? [] : getDisabledSafetyRules(config)
  return rules.length === 0 ? [] : [{ id: -1, at: 0, seq: 0, kind: 'rules-off', rules }]
}

interface BodyProps {
  readonly width: number
  readonly height: number
  readonly members: readonly string[]
  readonly clients: readonly string[]
}

function TimelineBody({ width, height, members, clients }: BodyProps) {
  const session = useSession()
  const [lanes, clientCount] = [members.length, clients.length]
  const layout = useMemo(
    () => layoutTimeline(width, height, lanes, clientCount),
    [width, height, lanes, clientCount],
  )
  const x0 = layout.left
  const inner = width - layout.left - layout.right
  const [total, setTotal] = useState(() =>
    timelineOverviewLengthMs(session.viewMs(session.store.getState().run.seenTo)),
  )
  const [anchor, setAnchor] = useState(0)
  const svgRef = useRef<SVGSVGElement>(null)
  const cursor = useRef<HTMLDivElement>(null)
  const cover = useRef<HTMLDivElement>(null)
  const hatch = useRef<HTMLDivElement>(null)
  const veil = useRef<HTMLDivElement>(null)
  const frame = useRef<HTMLDivElement>(null)
  const slider = useRef<HTMLDivElement>(null)
  const happened = useThrottledSelector(({ run }) => run.markers, 200)
  const config = useApp(({ run }) => run.recording?.config ?? null)
  const markers = useMemo(() => [...rulesOffMarker(config), ...happened], [config, happened])
  const segments = useThrottledSelector(({ run }) => run.segments, 1000)
  const knownTo = useThrottledSelector(({ run }) => Math.max(run.simulatedTo, run.seenTo), 1000)
  const x = useMemo(() => scaleLinear([0, total], [x0, x0 + inner]), [total, x0, inner])
  const { onKeyDown, ...scrub } = useTimelineScrub(slider, (px, py) => {
    const inDetail = layout.detail !== null && py >= layout.detail.top
    const head = session.viewMs(session.playhead())
    const ms = inDetail
      ? timelineDetailStartMs(head) + ((px - x0) / inner) * TIMELINE_DETAIL_LENGTH_MS
      : x.invert(px)
    return Math.max(0, ms)
  })

  const positionsAt = (at: number): readonly TimelineElementPosition[] => {
    const headMs = session.viewMs(at)
    const [headX, seenX] = [x(headMs), x(session.viewMs(furthestPlayedTime(session, at)))]
    return [
      { element: cursor.current, x: headX },
      { element: cover.current, x: seenX },
      { element: hatch.current, x: -seenX },
      seenX - headX < 0.5
        ? { element: veil.current, x: 0, scaleX: 0 }
        : { element: veil.current, x: headX, scaleX: (seenX - headX) / VEIL_PX },
      { element: frame.current, x: Math.max(x0 - 2, x(timelineDetailStartMs(headMs))) },
    ]
  }
  useFollowPlayhead(positionsAt, (at) => {
    const headMs = session.viewMs(at)
    const seenMs = session.viewMs(furthestPlayedTime(session, at))
    if (timelineOverviewLengthMs(seenMs) !== total) setTotal(timelineOverviewLengthMs(seenMs))
    if (timelineDetailAnchorMs(headMs) !== anchor) setAnchor(timelineDetailAnchorMs(headMs))
    const from = Math.max(x0 - 2, x(timelineDetailStartMs(headMs)))
    const to = Math.min(x0 + inner, x(timelineDetailStartMs(headMs) + TIMELINE_DETAIL_LENGTH_MS))
    setWidth(frame.current, to - from < inner * 0.97 ? to - from : 0)
  })
  useHideClippedLabels(svgRef, (at) => [0, x(session.viewMs(furthestPlayedTime(session, at)))])

  const time = useMemo(
    () => ({ viewMs: session.viewMs.bind(session), atViewMs: session.atViewMs.bind(session), segments }),
    [session, segments],
  )
  return (
    <>
      <svg ref={svgRef} className={styles.drawing} width={width} height={height} aria-hidden="true">
        <defs>
          <pattern
            id="timeline-void"
            width="6"
            height="6"
            patternUnits="userSpaceOnUse"
            patternTransform="rotate(45)"
          >
            <path d="M0 0V6" stroke="var(--l1)" strokeWidth="2" />
          </pattern>
          <pattern
            id="timeline-partition"
            width="4.5"
            height="4.5"
            patternUnits="userSpaceOnUse"
            patternTransform="rotate(30)"
          >
            <path d="M0 0V4.5" stroke="var(--i3)" strokeWidth="2.2" />
          </pattern>
        </defs>
        <TimelineOverview
          layout={layout}
          members={members}
          markers={markers}
          time={time}
          x={x}
          knownTo={knownTo}
        />
      </svg>
      <UnplayedTimelineCover
        ref={cover}
        hatch={hatch}
        width={x0 + inner}
        height={layout.detail?.top === undefined ? height : layout.detail.top - 8}
        hatchTop={layout.lanes.top}
        hatchHeight={laneHeight(layout)}
      />
      <div
        ref={veil}
        className={styles.veil}
        style={{ width: VEIL_PX, height: layout.lanes.top + laneHeight(layout) }}
      />
      <PlayheadLine ref={cursor} top={layout.markers.top} bottom={layout.lanes.top + laneHeight(layout)} />
      <svg className={styles.drawing} width={width} height={height} aria-hidden="true">
        <TimelineMarkerRow layout={layout} markers={markers} x={x} />
      </svg>
      {layout.detail !== null && (
        <div
          ref={frame}
          className={styles.window}
          style={{ top: layout.lanes.top - 3, height: laneHeight(layout) + 6 }}
        />
      )}
      {layout.detail !== null && (
        <TimelineDetail
          layout={layout}
          detail={layout.detail}
          members={members}
          clients={clients}
          markers={markers}
          time={time}
          anchor={anchor}
          x0={x0}
          inner={inner}
          height={height}
        />
      )}
      <div className={styles.scrubArea} {...scrub}>
        <TimeSlider slider={slider} className={styles.slider} onKeyDown={onKeyDown} />
        {/* A narrow timeline has no marker buttons, because each touch target would cover too much of it. */}
        {layout.left >= 40 && <TimelineMarkerButtons layout={layout} markers={markers} x={x} />}
      </div>
    </>
  )
}

/** Base width in pixels of the overlay that is scaled to dim the played part after the playhead. */
const VEIL_PX = 100

function laneHeight(layout: TimelineLayout): number {
  return layout.lanes.count * layout.lanes.pitch
}

function setWidth(element: HTMLDivElement | null, width: number): void {
  const value = `${Math.round(width)}px`
  if (element !== null && element.style.width !== value) element.style.width = value
}
