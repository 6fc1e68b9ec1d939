import { memo, useMemo, useRef, type RefObject } from 'react'

import { clientDisplayName } from '../../i18n/format.ts'
import { useT } from '../../i18n/use-t.ts'
import { useSession } from '../../session/session-context.tsx'
import type { TimelineMarker } from '../../../model/protocol/view/timeline-marker.ts'
import type { Flight } from '../../../model/protocol/view/world.ts'
import {
  TIMELINE_DETAIL_LENGTH_MS,
  timelineDetailPlayheadFractions,
  timelineDetailStartMs,
  type PlaybackTimeScale,
} from '../../renderer/timeline/axis.ts'
import {
  buildTimelineLaneSpans,
  partitionSeparates,
  buildPartitionSpans,
} from '../../renderer/timeline/lanes.ts'
import {
  buildSpaceTimeDiagram,
  crossPath,
  type MergedFlightPath,
} from '../../renderer/timeline/space-time.ts'
import { laneCenterY, type TimelineLayout } from '../../renderer/timeline/timeline-layout.ts'
import { termLineCssColor } from '../kit/term-colors.ts'
import { useThrottledSelector } from '../kit/use-throttled-selector.ts'
import { TimelineLaneBar } from './TimelineLaneBar.tsx'
import { UnplayedTimelineCover } from './UnplayedTimelineCover.tsx'
import { TimeAxis } from './TimelineOverview.tsx'
import { PlayheadLine } from './PlayheadLine.tsx'
import type { TimelineElementPosition } from './slide.ts'
import styles from './Timeline.module.css'
import { furthestPlayedTime, useFollowPlayhead } from './use-follow-playhead.ts'
import { useHideClippedLabels, hideWhenClippedProps } from './unclipped-labels.ts'

interface DetailProps {
  readonly layout: TimelineLayout
  readonly detail: NonNullable<TimelineLayout['detail']>
  readonly members: readonly string[]
  readonly clients: readonly string[]
  readonly markers: readonly TimelineMarker[]
  readonly time: PlaybackTimeScale
  /** Viewer time in ms at which the content's layout starts. The strip slides the content from there. */
  readonly anchor: number
  readonly x0: number
  readonly inner: number
  readonly height: number
}

/**
 * A space-time diagram of the few seconds around the playhead: lanes with messages as slanted lines. The played part
 * after the playhead is dimmed, and the unplayed part is hatched.
 */
export function TimelineDetail(props: DetailProps) {
  const { detail, anchor, x0, inner, height, members, clients } = props
  const t = useT()
  const session = useSession()
  const content = useRef<HTMLDivElement>(null)
  const labels = useRef<HTMLDivElement>(null)
  const strip = useRef<HTMLDivElement>(null)
  const veil = useRef<HTMLDivElement>(null)
  const cursor = useRef<HTMLDivElement>(null)
  const cover = useRef<HTMLDivElement>(null)
  const hatch = useRef<HTMLDivElement>(null)
  const unplayedLabel = useRef<HTMLSpanElement>(null)
  const xs = (at: number): { readonly from: number; readonly head: number; readonly seen: number } => {
    const headMs = session.viewMs(at)
    const { head, seen } = timelineDetailPlayheadFractions(
      headMs,
      session.viewMs(furthestPlayedTime(session, at)),
    )
    const from = (anchor - timelineDetailStartMs(headMs)) / TIMELINE_DETAIL_LENGTH_MS
    return { from: from * inner, head: head * inner, seen: seen * inner }
  }
  const positionsAt = (at: number): readonly TimelineElementPosition[] => {
    const { from, head, seen } = xs(at)
    return [
      { element: content.current, x: from },
      { element: labels.current, x: from },
      { element: cursor.current, x: x0 + head },
      seen - head < 0.5
        ? { element: veil.current, x: 0, scaleX: 0 }
        : { element: veil.current, x: head, scaleX: (seen - head) / VEIL_PX },
      { element: cover.current, x: seen },
      { element: hatch.current, x: -seen },
      { element: unplayedLabel.current, x: seen + 12 },
    ]
  }
  useFollowPlayhead(positionsAt, (at) => {
    const hidden = inner - xs(at).seen <= 90
    if (unplayedLabel.current !== null && unplayedLabel.current.hidden !== hidden)
      unplayedLabel.current.hidden = hidden
  })
  const { top, bottom } = detail
  return (
    <>
      {detail.lanes.nameSize > 0 && (
        <svg className={styles.drawing} width={x0} height={height} aria-hidden="true">
          {[...members, ...clients].slice(0, detail.lanes.count).map((name, i) => (
            <text
              key={name}
              className={i < members.length ? styles.laneName : styles.clientName}
              x={x0 - 8}
              y={laneCenterY(detail.lanes, i) + detail.lanes.nameSize * 0.32}
              style={{ fontSize: detail.lanes.nameSize }}
              textAnchor="end"
            >
              {clientDisplayName(name, t.lang)}
            </text>
          ))}
        </svg>
      )}
      <div ref={strip} className={styles.strip} style={{ left: x0, top, width: inner, height: height - top }}>
        <Content {...props} box={strip} drawing={content} labels={labels} />
        <div ref={veil} className={styles.veil} style={{ width: VEIL_PX, height: bottom - top }} />
        <UnplayedTimelineCover
          ref={cover}
          hatch={hatch}
          width={inner}
          height={height - top}
          hatchTop={0}
          hatchHeight={bottom - top}
        />
        <span ref={unplayedLabel} className={styles.unplayed}>
          {t('timeline.notYet')}
        </span>
      </div>
      <PlayheadLine ref={cursor} top={top} bottom={bottom} />
    </>
  )
}

/** Base width in pixels of the overlay that is scaled to dim the played part after the playhead. */
const VEIL_PX = 100

/** Width of the content as a multiple of the strip's width, which leaves room to slide between anchor updates. */
const CONTENT_WIDTH_FACTOR = 1.6

/** How often newly loaded flights are drawn. They arrive well before the playhead reaches them. */
const FLIGHTS_EVERY_MS = 1000

/** The strip's content, laid out in pixels from the anchor. Re-renders at most a few times per second. */
const Content = memo(function Content({
  detail,
  members,
  clients,
  markers,
  time,
  anchor,
  inner,
  height,
  box,
  drawing,
  labels,
}: DetailProps & {
  readonly box: RefObject<Element | null>
  readonly drawing: RefObject<HTMLDivElement | null>
  readonly labels: RefObject<HTMLDivElement | null>
}) {
  const t = useT()
  const session = useSession()
  const flights = useThrottledSelector(({ run }) => run.flights, FLIGHTS_EVERY_MS)
  useHideClippedLabels(box, (at) => {
    const head = time.viewMs(at)
    const from = timelineDetailStartMs(head)
    const { seen } = timelineDetailPlayheadFractions(head, time.viewMs(furthestPlayedTime(session, at)))
    return [from, from + seen * TIMELINE_DETAIL_LENGTH_MS, head].map(
      (ms) => ((ms - anchor) / TIMELINE_DETAIL_LENGTH_MS) * inner,
    )
  })
  const { lanes } = detail
  const width = inner * CONTENT_WIDTH_FACTOR
  const drawn = useMemo(() => {
    const { fromAt, toAt, x } = contentAxis({ time, anchor, inner })
    const rows = [...members, ...clients].slice(0, lanes.count)
    const near = [...flights.values()].filter(
      (flight) => flight.sent.at < toAt && flight.arrivesAt > fromAt - 500_000,
    )
    const laneY = (name: string): number | null =>
      rows.includes(name) ? laneCenterY(lanes, rows.indexOf(name)) : null
    return buildSpaceTimeDiagram(near, x, laneY, width)
  }, [time, flights, members, clients, lanes, anchor, inner, width])
  const frame = {
    className: styles.drawing,
    width,
    height: height - detail.top,
    viewBox: `0 ${detail.top} ${width} ${height - detail.top}`,
    'aria-hidden': true,
  }
  return (
    <>
      <div ref={drawing} className={styles.content}>
        <svg {...frame}>
          <StaticContent
            detail={detail}
            members={members}
            markers={markers}
            time={time}
            anchor={anchor}
            inner={inner}
          />
          {drawn.bundles.map((bundle) => (
            <Bundle key={bundle.key} bundle={bundle} />
          ))}
          {drawn.drops.map(({ x: cx, y: cy, beat }, i) => (
            <path
              key={i}
              d={crossPath(cx, cy, beat ? 2 : 3.5)}
              className={beat ? styles.faintDropped : styles.dropped}
            />
          ))}
        </svg>
      </div>
      <div ref={labels} className={`${styles.content} ${styles.over}`}>
        <svg {...frame}>
          {drawn.labels.map(({ x: cx, y: cy, flight }) => (
            <text
              key={flight.id}
              className={styles.flightLabel}
              x={cx}
              y={cy + 4}
              textAnchor="middle"
              {...hideWhenClippedProps(flightLabel(flight), 14, false)}
            >
              {flightLabel(flight)}
            </text>
          ))}
        </svg>
      </div>
    </>
  )

  function flightLabel(flight: Flight): string {
    return flight.type === 'MsgVoteResp' ? t('timeline.rejected') : t('timeline.vote', { term: flight.term })
  }
})

type StaticContentProps = Pick<DetailProps, 'detail' | 'members' | 'markers' | 'time' | 'anchor' | 'inner'>

/** Draws the parts of the strip that do not depend on messages: partitions, lanes and ticks. */
const StaticContent = memo(function StaticContent({ detail, members, markers, ...axis }: StaticContentProps) {
  const { fromAt, toAt, x, width } = contentAxis(axis)
  const lanes = detail.lanes
  const spans = buildTimelineLaneSpans(markers, toAt).filter((span) => span.to > fromAt)
  return (
    <>
      {buildPartitionSpans(markers, toAt)
        .filter((partition) => partition.to > fromAt)
        .map((partition, i) =>
          members
            .slice(1)
            .map((member, k) =>
              partitionSeparates(partition.groups, members[k] ?? '', member) ? (
                <rect
                  key={`${i}:${member}`}
                  x={x(partition.from)}
                  y={lanes.top + (k + 1) * lanes.pitch - 3}
                  width={Math.max(0, x(partition.to) - x(partition.from))}
                  height={6}
                  fill="url(#timeline-partition)"
                />
              ) : null,
            ),
        )}
      {spans.map((span, i) => (
        <TimelineLaneBar
          key={i}
          x1={Math.max(-20, x(span.from))}
          x2={x(span.to)}
          y={laneCenterY(lanes, members.indexOf(span.member))}
          pitch={lanes.pitch}
          span={span}
          outlined
        />
      ))}
      <TimeAxis from={fromAt} to={toAt} x={x} top={detail.ticks.top} x0={0} width={width} />
    </>
  )
})

/** Returns the simulated time range of the strip's content, and its mapping to x coordinates. */
function contentAxis({ time, anchor, inner }: Pick<DetailProps, 'time' | 'anchor' | 'inner'>): {
  readonly fromAt: number
  readonly toAt: number
  readonly x: (at: number) => number
  readonly width: number
} {
  return {
    fromAt: time.atViewMs(anchor),
    toAt: time.atViewMs(anchor + TIMELINE_DETAIL_LENGTH_MS * CONTENT_WIDTH_FACTOR),
    x: (at) => ((time.viewMs(at) - anchor) / TIMELINE_DETAIL_LENGTH_MS) * inner,
    width: inner * CONTENT_WIDTH_FACTOR,
  }
}

/** Above this many lines of one style, they fade so that the lanes under them stay visible. */
const FADE_THRESHOLD = 120
/** Above this many lines of one style, their end markers are omitted because they would be indistinguishable. */
const MAX_END_MARKERS = 240

function Bundle({ bundle }: { readonly bundle: MergedFlightPath }) {
  const hue = termLineCssColor(bundle.term)
  const thin = Math.max(0.16, Math.min(1, FADE_THRESHOLD / bundle.count))
  return (
    <>
      <path
        d={bundle.lines}
        fill="none"
        stroke={hue}
        strokeWidth={bundle.style === 'beat' || thin < 0.5 ? 1 : 1.8}
        strokeDasharray={bundle.style === 'reply' ? '4 3' : undefined}
        opacity={bundle.style === 'beat' ? 0.55 * thin : thin}
      />
      {bundle.count <= MAX_END_MARKERS && (
        <>
          <path
            d={bundle.arrivals}
            fill={bundle.style === 'reply' ? 'var(--bg1)' : hue}
            stroke={hue}
            strokeWidth="1.4"
          />
          <path d={bundle.rejections} stroke={hue} strokeWidth="2" />
        </>
      )}
    </>
  )
}
