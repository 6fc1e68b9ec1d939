import { type KeyboardEvent, useLayoutEffect, useRef, useState } from 'react'

import type { InspectedMember, WalRecordFilter, WalRecordRow } from '../model/protocol.ts'
import { useMediaQuery } from '../../../web/ui/kit/use-media.ts'
import { termLineCssColor } from '../../../web/ui/kit/term-colors.ts'
import { useWorkerQuery } from '../../../web/ui/kit/use-worker-query.ts'
import styles from './InspectPanel.module.css'
import type { InspectSession } from './inspect-session.ts'
import { rowToScrollTop, scrollTopToRow, virtualScrollHeight } from './virtual-scroll.ts'
import { useT } from '../../../web/i18n/use-t.ts'
import { inspectTexts } from '../i18n/inspect.ts'

/** Extra rows rendered beyond the viewport, so that a small scroll shows no gap. */
const OVERSCAN_ROWS = 30

/**
 * A virtualized table of WAL records that fetches and renders only the visible rows. The arrow, Page, Home and End keys
 * move the selection.
 */
export function WalRecordTable({
  inspector,
  memberIndex,
  member,
  filter,
  selectedRow,
  onSelect,
}: {
  readonly inspector: InspectSession
  readonly memberIndex: number
  readonly member: InspectedMember
  readonly filter: WalRecordFilter
  readonly selectedRow: number | null
  readonly onSelect: (row: number) => void
}) {
  const t = useT(inspectTexts)
  const scroller = useRef<HTMLDivElement>(null)
  const rowHeight = useMediaQuery('(pointer: coarse)') ? 44 : 26
  const [top, setTop] = useState(0)
  const [height, setHeight] = useState(300)
  const size = useWorkerQuery({ about: 'records', member: memberIndex, filter, from: 0, count: 0 }, (query) =>
    inspector.query(query),
  ).data
  const total = size?.ok === true ? size.value.records.total : 0
  const visibleRows = Math.ceil(height / rowHeight)
  const first = scrollTopToRow(top, { total, visibleRows, rowHeight })
  const from = Math.max(0, Math.floor(first / OVERSCAN_ROWS - 1) * OVERSCAN_ROWS)
  const response = useWorkerQuery(
    {
      about: 'records',
      member: memberIndex,
      filter,
      from,
      count: visibleRows + 3 * OVERSCAN_ROWS,
    },
    (query) => inspector.query(query),
  ).data
  const records = response?.ok === true ? response.value.records : null
  useLayoutEffect(() => {
    const box = scroller.current
    if (box === null) return
    const observer = new ResizeObserver(() => setHeight(box.clientHeight))
    observer.observe(box)
    return () => observer.disconnect()
  }, [])
  const at = records?.rows.findIndex(({ row }) => row === selectedRow) ?? -1
  const position = at < 0 || records === null ? null : records.from + at

  const selectAt = async (position: number): Promise<void> => {
    const response = await inspector.query({
      about: 'records',
      member: memberIndex,
      filter,
      from: position,
      count: 1,
    })
    const row = response.ok ? response.value.records.rows[0] : undefined
    if (row !== undefined) onSelect(row.row)
  }
  const handleKeyDown = (event: KeyboardEvent): void => {
    const step = {
      ArrowDown: 1,
      ArrowUp: -1,
      PageDown: visibleRows - 1,
      PageUp: 1 - visibleRows,
      Home: -total,
      End: total,
    }[event.key]
    if (step === undefined || total === 0) return
    event.preventDefault()
    event.stopPropagation()
    const next = Math.max(0, Math.min(total - 1, (position ?? first - Math.sign(step)) + step))
    void selectAt(next)
    const box = scroller.current
    if (box === null) return
    const y = next < first + 1 ? next : next > first + visibleRows - 3 ? next - visibleRows + 3 : null
    if (y !== null) box.scrollTop = rowToScrollTop(Math.max(0, y), { total, visibleRows, rowHeight })
  }
  const offset = top + (from - first) * rowHeight
  return (
    <>
      <p className={styles.found} role="status">
        {response === null ? t('asking') : t('found', { n: total, of: member.wal?.records ?? 0 })}
      </p>
      <div
        className={styles.list}
        ref={scroller}
        role="grid"
        tabIndex={0}
        aria-label={t('recordsOf', { dir: member.dir })}
        aria-rowcount={total + 1}
        aria-activedescendant={
          position === null || selectedRow === null ? undefined : `inspect-row-${selectedRow}`
        }
        onScroll={(event) => setTop(event.currentTarget.scrollTop)}
        onKeyDown={handleKeyDown}
      >
        <div role="row" aria-rowindex={1} className={styles.listHead}>
          {([['index'], ['term'], ['kind'], ['content'], ['offset']] as const).map(([key]) => (
            <span key={key} role="columnheader">
              {t(key)}
            </span>
          ))}
        </div>
        <div
          role="presentation"
          style={{ height: virtualScrollHeight({ total, visibleRows, rowHeight }) }}
          className={styles.space}
        >
          {(records?.rows ?? []).map((row, i) => (
            <Row
              key={row.row}
              row={row}
              y={Math.max(0, offset) + i * rowHeight}
              height={rowHeight}
              rowIndex={(records?.from ?? 0) + i}
              isSelected={row.row === selectedRow}
              file={member.wal?.files[row.file]?.name ?? ''}
              onSelect={() => onSelect(row.row)}
            />
          ))}
        </div>
      </div>
    </>
  )
}

function Row({
  row,
  y,
  height,
  rowIndex,
  isSelected,
  file,
  onSelect,
}: {
  readonly row: WalRecordRow
  readonly y: number
  readonly height: number
  readonly rowIndex: number
  readonly isSelected: boolean
  readonly file: string
  readonly onSelect: () => void
}) {
  const t = useT(inspectTexts)
  const { index, term, kind, text, offset, replaced } = row
  return (
    <div
      id={`inspect-row-${row.row}`}
      role="row"
      aria-rowindex={rowIndex + 2}
      aria-selected={isSelected}
      className={styles.line}
      data-replaced={replaced || undefined}
      style={{ top: y, height }}
      title={file}
      onClick={onSelect}
    >
      <span role="gridcell">{index}</span>
      <span role="gridcell">
        {term !== null && <i className={styles.term} style={{ background: termLineCssColor(term) }} />}
        {term}
      </span>
      <span role="gridcell">{kind}</span>
      <span role="gridcell" className={styles.content}>
        {replaced ? `(${t('replaced')}) ${text}` : text}
      </span>
      <span role="gridcell">{offset}</span>
    </div>
  )
}
