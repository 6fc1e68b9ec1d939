import { bisector } from 'd3'
import { memo, useRef, type KeyboardEvent, useLayoutEffect, type RefObject } from 'react'

import { userActionTimelineLabel, userActionIconPath } from '../../i18n/captions/input.ts'
import { notableEventLabel, notableEventIconPath } from '../../i18n/captions/notable-event.ts'
import { formatDisabledRules } from '../../i18n/captions/disabled-rules.ts'
import type { Translator } from '../../i18n/translator.ts'
import { useT } from '../../i18n/use-t.ts'
import { useApp, useSession } from '../../session/session-context.tsx'
import type { TimelineMark } from '../../../model/protocol/view/timeline-mark.ts'
import type { TimelineOverviewScale } from '../../scene/timeline/axis.ts'
import {
  timelineLabelWidth,
  placeTimelineMarks,
  type PlacedTimelineMark,
  type TimelinePointMark,
} from '../../scene/timeline/marks.ts'
import type { TimelineLayout } from '../../scene/timeline/timeline-layout.ts'
import { focusPlayButton } from '../kit/focus-play.ts'
import { termLineCssColor } from '../kit/term-colors.ts'
import { useMediaQuery } from '../kit/use-media.ts'
import { usePlayheadEffect } from '../kit/use-playhead-effect.ts'
import { formatTimeForScreenReader } from './clock-text.ts'
import styles from './Timeline.module.css'

interface RowProps {
  readonly layout: TimelineLayout
  readonly marks: readonly TimelineMark[]
  readonly x: TimelineOverviewScale
}

/**
 * Draws the labeled marks for elections, actions and violations in the part of the run played so far. Marks after the
 * playhead are dimmed.
 */
export const TimelineMarkRow = memo(function TimelineMarkRow(props: RowProps) {
  const { layout } = props
  const placed = usePlaced(props)
  const row = useRef<SVGGElement>(null)
  useDimAfterPlayhead(row)
  const { top, height } = layout.marks
  const middle = top + height / 2
  const bottom = layout.lanes.top + layout.lanes.pitch * layout.lanes.count
  const marks = placed.map(({ mark, x, count, label }, i) => (
    <g key={`${mark.id}:${mark.kind}`} className={styles.dated} data-at={mark.at}>
      <path d={`M${x.toFixed(1)} ${top + height}V${bottom.toFixed(1)}`} className={styles.markLine} />
      <g transform={`translate(${x.toFixed(1)} ${middle})`}>
        <MarkGlyph mark={mark} />
      </g>
      {label !== null && layout.left >= 40 && (
        <text
          x={x + 10}
          y={middle + 4.5}
          className={mark.kind === 'action' ? styles.markText : styles.markStrong}
        >
          {label}
        </text>
      )}
      {label === null &&
        count > 2 &&
        x + 6 + timelineLabelWidth(String(count)) <= (placed[i + 1]?.x ?? Infinity) && (
          <text x={x + 6} y={middle + 4} className={styles.markText}>
            {count}
          </text>
        )}
    </g>
  ))
  return <g ref={row}>{marks}</g>
})

/**
 * A button over each timeline mark that seeks to its step. The row is a single tab stop, and the arrow keys move
 * between marks.
 */
export const TimelineMarkButtons = memo(function TimelineMarkButtons(props: RowProps) {
  const { layout } = props
  const [, to = 0] = props.x.range()
  const t = useT()
  const session = useSession()
  const placed = usePlaced(props)
  const minSize = useMediaQuery('(pointer: coarse)') ? 44 : 24
  const top = Math.max(0, layout.marks.top + layout.marks.height / 2 - minSize / 2)
  const handleKeyDown = (event: KeyboardEvent<HTMLElement>): void => {
    const { target, key } = event
    if (!(target instanceof HTMLElement) || (key !== 'ArrowLeft' && key !== 'ArrowRight')) return
    event.preventDefault()
    const next = key === 'ArrowLeft' ? target.previousElementSibling : target.nextElementSibling
    if (next instanceof HTMLElement) next.focus()
  }
  return (
    <div role="group" aria-label={t('timeline.marks')} onKeyDown={handleKeyDown}>
      {placed.map(({ mark, x, label, count }, i) => {
        const text = timelineMarkLabel(mark, t)
        const wide = label === null ? 0 : timelineLabelWidth(label) + 14
        const left = Math.min(Math.max(0, x - minSize / 2), to - minSize)
        return (
          <button
            key={`${mark.id}:${mark.kind}`}
            type="button"
            className={styles.mark}
            style={{ left, top, width: Math.max(minSize, minSize / 2 + wide), height: minSize }}
            tabIndex={i === placed.length - 1 ? 0 : -1}
            aria-label={t('timeline.goToMark', {
              label: text,
              time: formatTimeForScreenReader(mark.at),
              more: count - 1,
            })}
            onClick={(event) => {
              // After a pointer click, move the focus to the play button. Keyboard users keep it on the row.
              if (event.detail > 0) focusPlayButton()
              if (mark.kind !== 'rules-off') session.select({ kind: 'event', id: mark.id })
              void session.seek({ at: mark.at, seq: mark.seq })
            }}
          />
        )
      })}
    </div>
  )
})

function usePlaced({ marks, x }: RowProps): readonly PlacedTimelineMark[] {
  const t = useT()
  const session = useSession()
  const seen = useApp(({ run, moment }) => byTime.right(run.marks, Math.max(run.seenTo, moment?.pos.at ?? 0)))
  return placeTimelineMarks(
    marks.slice(0, seen),
    (mark) => x(session.viewMs(mark.at)),
    (mark) => timelineMarkLabel(mark, t),
    x.range()[1] ?? 0,
  )
}

const byTime = bisector((mark: TimelineMark) => mark.at)

/** A mark's icon, with a background-colored outline so that the playhead line passes behind it. */
function MarkGlyph({ mark }: { readonly mark: TimelinePointMark }) {
  if (mark.kind === 'elected')
    return <rect x="-4" y="-5" width="8" height="10" fill={termLineCssColor(mark.term)} />
  if (mark.kind === 'violation') {
    return (
      <g stroke="var(--bad)" strokeWidth="2" fill="none">
        <rect x="-5" y="-5" width="10" height="10" />
        <path d="M-5-5L5 5M5-5L-5 5" />
      </g>
    )
  }
  const iconPath =
    mark.kind === 'rules-off'
      ? 'M0-6L6 5H-6ZM0-2V1.5'
      : mark.kind === 'notable'
        ? notableEventIconPath(mark.event)
        : userActionIconPath(mark.input)
  return (
    <g fill="none" strokeLinejoin="round">
      <path d={iconPath} stroke="var(--bg1)" strokeWidth="6" />
      <path d={iconPath} stroke="var(--i1)" strokeWidth="2" />
    </g>
  )
}

export function timelineMarkLabel(mark: TimelinePointMark, t: Translator): string {
  if (mark.kind === 'elected') return t('timeline.elected', { member: mark.member, term: mark.term })
  if (mark.kind === 'rules-off') return formatDisabledRules(mark.rules, t)[1] ?? ''
  if (mark.kind === 'notable') return notableEventLabel(mark.event, t.lang)
  return mark.kind === 'violation'
    ? t('timeline.broken', { invariant: mark.invariant })
    : userActionTimelineLabel(mark.input, t.lang)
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
