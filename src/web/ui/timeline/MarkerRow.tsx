import { bisector } from 'd3'
import { memo, useRef, type KeyboardEvent, useLayoutEffect, type RefObject } from 'react'

import { userActionTimelineLabel, userActionIconPath } from '../../i18n/captions/input.ts'
import { notableEventLabel, notableEventIconPath } from '../../i18n/captions/notable-event.ts'
import { formatDisabledRules } from '../../i18n/captions/disabled-rules.ts'
import type { Translator } from '../../i18n/translator.ts'
import { useT } from '../../i18n/use-t.ts'
import { useApp, useSession } from '../../session/session-context.tsx'
import type { TimelineMarker } from '../../../model/protocol/view/timeline-marker.ts'
import type { TimelineOverviewScale } from '../../renderer/timeline/axis.ts'
import {
  timelineLabelWidth,
  placeTimelineMarkers,
  type PlacedTimelineMarker,
  type TimelinePointMarker,
} from '../../renderer/timeline/markers.ts'
import type { TimelineLayout } from '../../renderer/timeline/timeline-layout.ts'
import { focusPlayButton } from '../kit/focus-play.ts'
import { termLineCssColor } from '../kit/term-colors.ts'
import { useMediaQuery } from '../kit/use-media.ts'
import { usePlayheadEffect } from '../kit/use-playhead-effect.ts'
import { formatTimeForScreenReader } from './clock-text.ts'
import styles from './Timeline.module.css'

interface RowProps {
  readonly layout: TimelineLayout
  readonly markers: readonly TimelineMarker[]
  readonly x: TimelineOverviewScale
}

/**
 * Draws the labeled markers for elections, actions and violations in the part of the run played so far. Markers after the
 * playhead are dimmed.
 */
export const TimelineMarkerRow = memo(function TimelineMarkerRow(props: RowProps) {
  const { layout } = props
  const placed = usePlaced(props)
  const row = useRef<SVGGElement>(null)
  useDimAfterPlayhead(row)
  const { top, height } = layout.markers
  const middle = top + height / 2
  const bottom = layout.lanes.top + layout.lanes.pitch * layout.lanes.count
  const markers = placed.map(({ marker, x, count, label }, i) => (
    <g key={`${marker.id}:${marker.kind}`} className={styles.dated} data-at={marker.at}>
      <path d={`M${x.toFixed(1)} ${top + height}V${bottom.toFixed(1)}`} className={styles.markerLine} />
      <g transform={`translate(${x.toFixed(1)} ${middle})`}>
        <MarkerGlyph marker={marker} />
      </g>
      {label !== null && layout.left >= 40 && (
        <text
          x={x + 10}
          y={middle + 4.5}
          className={marker.kind === 'action' ? styles.markerText : styles.markerStrong}
        >
          {label}
        </text>
      )}
      {label === null &&
        count > 2 &&
        x + 6 + timelineLabelWidth(String(count)) <= (placed[i + 1]?.x ?? Infinity) && (
          <text x={x + 6} y={middle + 4} className={styles.markerText}>
            {count}
          </text>
        )}
    </g>
  ))
  return <g ref={row}>{markers}</g>
})

/**
 * A button over each timeline marker that seeks to its step. The row is a single tab stop, and the arrow keys move
 * between markers.
 */
export const TimelineMarkerButtons = memo(function TimelineMarkerButtons(props: RowProps) {
  const { layout } = props
  const [, to = 0] = props.x.range()
  const t = useT()
  const session = useSession()
  const placed = usePlaced(props)
  const minSize = useMediaQuery('(pointer: coarse)') ? 44 : 24
  const top = Math.max(0, layout.markers.top + layout.markers.height / 2 - minSize / 2)
  const handleKeyDown = (event: KeyboardEvent<HTMLElement>): void => {
    const { target, key } = event
    if (!(target instanceof HTMLElement) || (key !== 'ArrowLeft' && key !== 'ArrowRight')) return
    event.preventDefault()
    const next = key === 'ArrowLeft' ? target.previousElementSibling : target.nextElementSibling
    if (next instanceof HTMLElement) next.focus()
  }
  return (
    <div role="group" aria-label={t('timeline.markers')} onKeyDown={handleKeyDown}>
      {placed.map(({ marker, x, label, count }, i) => {
        const text = timelineMarkerLabel(marker, t)
        const wide = label === null ? 0 : timelineLabelWidth(label) + 14
        const left = Math.min(Math.max(0, x - minSize / 2), to - minSize)
        return (
          <button
            key={`${marker.id}:${marker.kind}`}
            type="button"
            className={styles.marker}
            style={{ left, top, width: Math.max(minSize, minSize / 2 + wide), height: minSize }}
            tabIndex={i === placed.length - 1 ? 0 : -1}
            aria-label={t('timeline.goToMarker', {
              label: text,
              time: formatTimeForScreenReader(marker.at),
              more: count - 1,
            })}
            onClick={(event) => {
              // After a pointer click, move the focus to the play button. Keyboard users keep it on the row.
              if (event.detail > 0) focusPlayButton()
              if (marker.kind !== 'rules-off') session.select({ kind: 'event', id: marker.id })
              void session.seek({ at: marker.at, seq: marker.seq })
            }}
          />
        )
      })}
    </div>
  )
})

function usePlaced({ markers, x }: RowProps): readonly PlacedTimelineMarker[] {
  const t = useT()
  const session = useSession()
  const seen = useApp(({ run, moment }) =>
    byTime.right(run.markers, Math.max(run.seenTo, moment?.pos.at ?? 0)),
  )
  return placeTimelineMarkers(
    markers.slice(0, seen),
    (marker) => x(session.viewMs(marker.at)),
    (marker) => timelineMarkerLabel(marker, t),
    x.range()[1] ?? 0,
  )
}

const byTime = bisector((marker: TimelineMarker) => marker.at)

/** A marker's icon, with a background-colored outline so that the playhead line passes behind it. */
function MarkerGlyph({ marker }: { readonly marker: TimelinePointMarker }) {
  if (marker.kind === 'elected')
    return <rect x="-4" y="-5" width="8" height="10" fill={termLineCssColor(marker.term)} />
  if (marker.kind === 'violation') {
    return (
      <g stroke="var(--bad)" strokeWidth="2" fill="none">
        <rect x="-5" y="-5" width="10" height="10" />
        <path d="M-5-5L5 5M5-5L-5 5" />
      </g>
    )
  }
  const iconPath =
    marker.kind === 'rules-off'
      ? 'M0-6L6 5H-6ZM0-2V1.5'
      : marker.kind === 'notable'
        ? notableEventIconPath(marker.event)
        : userActionIconPath(marker.input)
  return (
    <g fill="none" strokeLinejoin="round">
      <path d={iconPath} stroke="var(--bg1)" strokeWidth="6" />
      <path d={iconPath} stroke="var(--i1)" strokeWidth="2" />
    </g>
  )
}

export function timelineMarkerLabel(marker: TimelinePointMarker, t: Translator): string {
  if (marker.kind === 'elected') return t('timeline.elected', { member: marker.member, term: marker.term })
  if (marker.kind === 'rules-off') return formatDisabledRules(marker.rules, t)[1] ?? ''
  if (marker.kind === 'notable') return notableEventLabel(marker.event, t.lang)
  return marker.kind === 'violation'
    ? t('timeline.broken', { invariant: marker.invariant })
    : userActionTimelineLabel(marker.input, t.lang)
}

/** Sets `data-ahead` on the elements in `box` whose `data-at` time (simulated microseconds) is after the playhead. */
function useDimAfterPlayhead(box: RefObject<Element | null>): void {
  const session = useSession()
  const update = (at: number): void => {
    for (const dated of box.current?.querySelectorAll('[data-at]') ?? []) {
      dated.toggleAttribute('data-ahead', Number(dated.getAttribute('data-at')) > at)
    }
  }
  usePlayheadEffect(update)
  useLayoutEffect(() => update(session.playhead()))
}
