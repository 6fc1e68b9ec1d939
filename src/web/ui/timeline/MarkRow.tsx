import { bisector } from 'd3'
import { memo, useRef, type KeyboardEvent, useLayoutEffect, type RefObject } from 'react'

import { inputMark, inputSign } from '../../i18n/captions/input.ts'
import { newsMark, newsSign } from '../../i18n/captions/news-mark.ts'
import { rulesOffWords } from '../../i18n/captions/rules-off.ts'
import type { T } from '../../i18n/texts.ts'
import { useT } from '../../i18n/use-t.ts'
import { useApp, useSession } from '../../session/session-context.tsx'
import type { TapeMark } from '../../../model/protocol/view/tape.ts'
import type { OverviewScale } from '../../scene/timeline/axis.ts'
import { labelWidth, placeMarks, type PlacedMark, type PointMark } from '../../scene/timeline/marks.ts'
import type { TapeLayout } from '../../scene/timeline/tape-layout.ts'
import { focusPlay } from '../kit/focus-play.ts'
import { termLine } from '../kit/term-paint.ts'
import { useMedia } from '../kit/use-media.ts'
import { usePlayhead } from '../kit/use-playhead.ts'
import { spokenTime } from './clock-text.ts'
import styles from './Tape.module.css'

interface RowProps {
  readonly layout: TapeLayout
  readonly marks: readonly TapeMark[]
  readonly x: OverviewScale
}

/** Elections, actions and violations with their words; only what was seen, and fainter what the playhead is before. */
export const MarkRow = memo(function MarkRow(props: RowProps) {
  const { layout } = props
  const placed = usePlaced(props)
  const row = useRef<SVGGElement>(null)
  useAhead(row)
  const { top, height } = layout.marks
  const middle = top + height / 2
  const bottom = layout.lanes.top + layout.lanes.pitch * layout.lanes.count
  const marks = placed.map(({ mark, x, count, label }) => (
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
      {label === null && count > 2 && (
        <text x={x + 6} y={middle + 4} className={styles.markText}>
          {count}
        </text>
      )}
    </g>
  ))
  return <g ref={row}>{marks}</g>
})

/** Each mark and its words as a button that goes to its very step. One Tab stop; arrows walk along the row. */
export const MarkButtons = memo(function MarkButtons(props: RowProps) {
  const { layout } = props
  const [, to = 0] = props.x.range()
  const t = useT()
  const session = useSession()
  const placed = usePlaced(props)
  const least = useMedia('(pointer: coarse)') ? 44 : 24
  const top = Math.max(0, layout.marks.top + layout.marks.height / 2 - least / 2)
  const walk = (event: KeyboardEvent<HTMLElement>): void => {
    const { target, key } = event
    if (!(target instanceof HTMLElement) || (key !== 'ArrowLeft' && key !== 'ArrowRight')) return
    event.preventDefault()
    const next = key === 'ArrowLeft' ? target.previousElementSibling : target.nextElementSibling
    if (next instanceof HTMLElement) next.focus()
  }
  return (
    <div role="group" aria-label={t('tape.marks')} onKeyDown={walk}>
      {placed.map(({ mark, x, label, count }, i) => {
        const words = markText(mark, t)
        const wide = label === null ? 0 : labelWidth(label) + 14
        const left = Math.min(Math.max(0, x - least / 2), to - least)
        return (
          <button
            key={`${mark.id}:${mark.kind}`}
            type="button"
            className={styles.mark}
            style={{ left, top, width: Math.max(least, least / 2 + wide), height: least }}
            tabIndex={i === placed.length - 1 ? 0 : -1}
            aria-label={t('tape.goToMark', { words, time: spokenTime(mark.at), more: count - 1 })}
            onClick={(event) => {
              // Keys walk on along the row from here.
              if (event.detail > 0) focusPlay()
              if (mark.kind !== 'rules-off') session.select({ kind: 'event', id: mark.id })
              void session.seek({ at: mark.at, seq: mark.seq })
            }}
          />
        )
      })}
    </div>
  )
})

function usePlaced({ marks, x }: RowProps): readonly PlacedMark[] {
  const t = useT()
  const session = useSession()
  const seen = useApp(({ run, moment }) => byTime.right(run.marks, Math.max(run.seenTo, moment?.pos.at ?? 0)))
  return placeMarks(
    marks.slice(0, seen),
    (mark) => x(session.viewMs(mark.at)),
    (mark) => markText(mark, t),
    x.range()[1] ?? 0,
  )
}

const byTime = bisector((mark: TapeMark) => mark.at)

/** A sign on a casing in the ground's colour: the playhead's line goes behind it. */
function MarkGlyph({ mark }: { readonly mark: PointMark }) {
  if (mark.kind === 'elected') return <rect x="-4" y="-5" width="8" height="10" fill={termLine(mark.term)} />
  if (mark.kind === 'violation') {
    return (
      <g stroke="var(--bad)" strokeWidth="2" fill="none">
        <rect x="-5" y="-5" width="10" height="10" />
        <path d="M-5-5L5 5M5-5L-5 5" />
      </g>
    )
  }
  const sign =
    mark.kind === 'rules-off'
      ? 'M0-6L6 5H-6ZM0-2V1.5'
      : mark.kind === 'news'
        ? newsSign(mark.event)
        : inputSign(mark.input)
  return (
    <g fill="none" strokeLinejoin="round">
      <path d={sign} stroke="var(--bg1)" strokeWidth="6" />
      <path d={sign} stroke="var(--i1)" strokeWidth="2" />
    </g>
  )
}

export function markText(mark: PointMark, t: T): string {
  if (mark.kind === 'elected') return t('tape.elected', { member: mark.member, term: mark.term })
  if (mark.kind === 'rules-off') return rulesOffWords(mark.rules, t)[1] ?? ''
  if (mark.kind === 'news') return newsMark(mark.event, t.lang)
  return mark.kind === 'violation' ? t('tape.broken', { claim: mark.claim }) : inputMark(mark.input, t.lang)
}

/** Marks what within `box` carries its time (`data-at`, µs) as lying ahead of the playhead, as a whole. */
function useAhead(box: RefObject<Element | null>): void {
  const session = useSession()
  const look = (at: number): void => {
    for (const dated of box.current?.querySelectorAll('[data-at]') ?? []) {
      dated.toggleAttribute('data-ahead', Number(dated.getAttribute('data-at')) > at)
    }
  }
  usePlayhead(look)
  useLayoutEffect(() => look(session.playhead()))
}
