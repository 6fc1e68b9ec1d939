import { type KeyboardEvent, type PointerEvent, useRef } from 'react'

import { useT } from '../../../i18n/use-t.ts'
import type { KeySpaceView } from '../../../../model/protocol/view/keys.ts'
import { toLocalPoint } from '../../kit/local-point.ts'
import {
  clampToRevisionAxis,
  type RevisionAxis,
  revisionAtX,
  revisionRightX,
  layoutRevisionAxisLabels,
} from './revision-axis.ts'
import styles from './KeyTimeline.module.css'
import { keyPanelTexts } from '../../../i18n/keys-texts.ts'

const FLAG_CHAR_WIDTH = 8
/** Below this axis width in pixels, flags show only their revision number. */
const NARROW = 300

/**
 * Draws the vertical lines of the key timeline: the compaction revision, the latest revision, and the draggable read
 * line.
 */
export function RevisionMarkerLines({
  axis,
  space,
  left,
  read,
  onRead,
  onFrom,
}: {
  readonly axis: RevisionAxis
  readonly space: KeySpaceView
  readonly left: number
  readonly read: number
  readonly onRead: (revision: number) => void
  readonly onFrom: (from: number | null) => void
}) {
  const t = useT(keyPanelTexts)
  const strip = useRef<HTMLDivElement>(null)
  const { revision, compactRevision } = space
  const compacted = compactRevision > 0
  const at = read === 0 ? revision : read
  const narrow = axis.width < NARROW
  const xs = {
    compact: clampToRevisionAxis(axis, axis.x(compactRevision)),
    read: clampToRevisionAxis(axis, revisionRightX(axis, at)),
    revision: clampToRevisionAxis(axis, revisionRightX(axis, revision)),
  }
  const texts = {
    compact: narrow ? String(compactRevision) : t('compacted', { n: compactRevision }),
    read: read === 0 ? t('readNowFlag') : narrow ? String(read) : `--rev=${read}`,
    revision: narrow ? String(revision) : t('revision', { n: revision }),
  }
  const shown = (['compact', 'read', 'revision'] as const).filter((one) => one !== 'compact' || compacted)
  const lefts = layoutRevisionAxisLabels(
    shown.map((one) => ({ x: xs[one], width: widthOf(texts[one]) })),
    axis.width,
  )
  const flagStyle = (one: (typeof shown)[number]) => ({
    left: lefts[shown.indexOf(one)] ?? 0,
    width: widthOf(texts[one]),
  })
  return (
    <div className={styles.lines} ref={strip} style={{ left, width: axis.width }} role="presentation">
      {compacted && (
        <>
          <span className={styles.void} style={{ width: xs.compact }} />
          <span className={styles.compactLine} style={{ left: xs.compact }} />
          <span className={styles.flag} style={flagStyle('compact')}>
            {texts.compact}
          </span>
        </>
      )}
      <span className={styles.void} style={{ left: xs.revision, right: 0 }} />
      <span className={styles.revisionLine} style={{ left: xs.revision }} />
      <span className={styles.readLine} style={{ left: xs.read }} />
      <span
        className={styles.readFlag}
        role="slider"
        tabIndex={0}
        aria-label={t('readLine')}
        aria-valuemin={1}
        aria-valuemax={revision}
        aria-valuenow={at}
        aria-valuetext={read === 0 ? t('readNow') : t('readValue', { n: at })}
        style={flagStyle('read')}
        onPointerDown={(event) => {
          if (event.button !== 0) return
          event.preventDefault()
          event.currentTarget.focus()
          event.currentTarget.setPointerCapture(event.pointerId)
        }}
        onPointerMove={drag}
        onKeyDown={onKeyDown}
      >
        {texts.read}
      </span>
      <span className={styles.flag} data-revision="" style={flagStyle('revision')}>
        {texts.revision}
      </span>
    </div>
  )

  function drag(event: PointerEvent<HTMLElement>): void {
    if (!event.currentTarget.hasPointerCapture(event.pointerId) || strip.current === null) return
    const to = revisionAtX(axis, toLocalPoint(event, strip.current).x)
    onRead(Math.max(1, Math.min(revision + 1, to)))
  }

  function onKeyDown(event: KeyboardEvent): void {
    const big = Math.max(10, axis.columns.per * 5)
    const moves: Readonly<Record<string, number>> = {
      ArrowLeft: at - 1,
      ArrowDown: at - 1,
      ArrowRight: at + 1,
      ArrowUp: at + 1,
      PageDown: at - big,
      PageUp: at + big,
      Home: 1,
      End: revision,
    }
    const to = moves[event.key]
    if (to === undefined) return
    event.preventDefault()
    event.stopPropagation()
    const next = Math.max(1, Math.min(revision + 1, to))
    onRead(next)
    const { from, per, count } = axis.columns
    if (next < from) onFrom(Math.max(2, next - Math.floor((per * count) / 4)))
    else if (next >= from + per * count) onFrom(null)
  }
}

function widthOf(text: string): number {
  let width = 16
  for (const unit of text) width += unit > '\u2e7f' ? 14 : FLAG_CHAR_WIDTH
  return Math.max(26, Math.round(width))
}
