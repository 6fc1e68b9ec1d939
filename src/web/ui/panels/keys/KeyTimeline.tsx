import { useLayoutEffect, useRef, type CSSProperties, type KeyboardEvent } from 'react'

import { useT } from '../../../i18n/use-t.ts'
import type { KeySpaceView } from '../../../../model/protocol/view/keys.ts'
import { useSession } from '../../../session/session-context.tsx'
import { useMediaQuery } from '../../kit/use-media.ts'
import { useElementSize } from '../../kit/use-size.ts'
import controls from '../../kit/controls.module.css'
import { RevisionRuler } from './RevisionRuler.tsx'
import { textWidthInColumns, formatKeyForDisplay } from '../key-text.ts'
import { KeyTimelineRow } from './KeyTimelineRow.tsx'
import { RevisionMarkerLines } from './RevisionMarkerLines.tsx'
import { SelectedKeyDetails } from './SelectedKeyDetails.tsx'
import { createRevisionAxis, revisionCenterX } from './revision-axis.ts'
import styles from './KeyTimeline.module.css'
import type { KeyTimelineWidths } from './timeline-widths.ts'
import { keyPanelTexts } from '../../../i18n/keys-texts.ts'

const KEY_TIMELINE_ROW_HEIGHT = 32
const LANE_HEIGHT_TOUCH = 44

/** A virtualized table of key histories, with one row per key along a revision axis. */
export function KeyTimeline({
  space,
  member,
  widths,
  read,
  onRead,
  onRows,
  onKeyColumns,
  onFrom,
}: {
  readonly space: KeySpaceView
  readonly member: string
  readonly widths: KeyTimelineWidths
  readonly read: number
  readonly onRead: (revision: number) => void
  readonly onRows: (first: number, count: number) => void
  readonly onKeyColumns: (columns: number) => void
  readonly onFrom: (from: number | null) => void
}) {
  const t = useT(keyPanelTexts)
  const session = useSession()
  const lane = useMediaQuery('(pointer: coarse)') ? LANE_HEIGHT_TOUCH : KEY_TIMELINE_ROW_HEIGHT
  const { ref, size } = useElementSize<HTMLDivElement>()
  const top = useRef(0)
  const axis = createRevisionAxis(space.columns, widths.lanes)
  const { keys, first, rows } = space
  const longest = rows.reduce(
    (max, { key }) => Math.max(max, textWidthInColumns(formatKeyForDisplay(key))),
    1,
  )
  useLayoutEffect(() => onKeyColumns(longest), [longest, onKeyColumns])
  const requestVisibleRows = (): void => {
    const begin = Math.max(0, Math.floor(top.current / lane) - 4)
    onRows(begin, Math.ceil(size.height / lane) + 8)
  }
  useLayoutEffect(() => {
    if (size.height > 0)
      onRows(Math.max(0, Math.floor(top.current / lane) - 4), Math.ceil(size.height / lane) + 8)
  }, [size.height, lane, onRows])
  const focusable = rows.some(({ key }) => key === space.selected?.lane.key)
    ? space.selected?.lane.key
    : rows[0]?.key
  return (
    <>
      <div className={styles.chart}>
        <div
          className={styles.table}
          role="table"
          aria-label={t('table', { n: keys })}
          aria-rowcount={keys + 1}
          style={
            {
              '--key': `${widths.key}px`,
              '--lanes': `${widths.lanes}px`,
              gridTemplateColumns: `var(--key) var(--lanes) minmax(0, 1fr)`,
            } as CSSProperties
          }
        >
          <div className={styles.head} role="row" aria-rowindex={1}>
            <span role="columnheader" className={styles.keyHead}>
              {t('key')}
            </span>
            <span role="columnheader" className={styles.axisHead}>
              <span className={controls.srOnly}>{t('revisions')}</span>
              <RevisionRuler axis={axis} space={space} onRead={onRead} />
            </span>
            <span role="columnheader" className={styles.readHead} title={t('of', { member })}>
              {read === 0 ? 'get' : `get --rev=${read}`}
            </span>
          </div>
          <div
            className={styles.body}
            role="rowgroup"
            ref={ref}
            onScroll={(event) => {
              top.current = event.currentTarget.scrollTop
              requestVisibleRows()
            }}
            onKeyDown={moveLane}
          >
            <div className={styles.inner} role="presentation" style={{ height: keys * lane }}>
              <Transactions
                space={space}
                lane={lane}
                left={widths.key}
                middle={(at) => revisionCenterX(axis, at)}
              />
              {rows.map((row, i) => (
                <KeyTimelineRow
                  key={row.key}
                  lane={row}
                  rank={first + i}
                  height={lane}
                  widths={widths}
                  axis={axis}
                  space={space}
                  member={member}
                  read={read}
                  isTabStop={row.key === focusable}
                  onRead={onRead}
                />
              ))}
            </div>
          </div>
        </div>
        <RevisionMarkerLines
          axis={axis}
          space={space}
          left={widths.key}
          read={read}
          onRead={onRead}
          onFrom={onFrom}
        />
      </div>
      {space.selected !== null && (
        <SelectedKeyDetails member={member} lane={space.selected.lane} space={space} />
      )}
    </>
  )

  /** Moves the selection to the adjacent key on the up and down arrows. */
  function moveLane(event: KeyboardEvent<HTMLDivElement>): void {
    const step = event.key === 'ArrowDown' ? 1 : event.key === 'ArrowUp' ? -1 : 0
    const currentRow = event.target instanceof Element ? event.target.closest('[data-rank]') : null
    if (step === 0 || currentRow === null) return
    event.preventDefault()
    event.stopPropagation()
    const rank = Number(currentRow.getAttribute('data-rank')) + step
    const next = ref.current?.querySelector<HTMLElement>(`[data-rank="${rank}"] [role=listbox]`)
    const key = rows[rank - first]?.key
    if (next === null || next === undefined || key === undefined) return
    session.select({ kind: 'key', key })
    next.focus()
    next.scrollIntoView({ block: 'nearest' })
  }
}

/** Draws a vertical connector between the keys that one transaction changed in the same revision. */
function Transactions({
  space,
  lane,
  left,
  middle,
}: {
  readonly space: KeySpaceView
  readonly lane: number
  readonly left: number
  readonly middle: (revision: number) => number
}) {
  const t = useT(keyPanelTexts)
  const ends = new Map<number, readonly [number, number]>()
  for (const [i, { markers }] of space.rows.entries())
    for (const marker of markers) {
      if (marker.kind === 'fold') continue
      ends.set(marker.revision, [ends.get(marker.revision)?.[0] ?? space.first + i, space.first + i])
    }
  return [...ends]
    .filter(([, [from, to]]) => to > from)
    .map(([revision, [from, to]]) => (
      <span
        key={revision}
        className={styles.txn}
        role="presentation"
        title={t('txnHint', { n: revision })}
        style={{ left: left + middle(revision), top: (from + 0.5) * lane, height: (to - from) * lane }}
      />
    ))
}
