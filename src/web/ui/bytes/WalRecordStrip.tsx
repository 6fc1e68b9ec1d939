import { type KeyboardEvent, type MouseEvent, type ReactNode, useEffect, useId, useRef } from 'react'

import { useT } from '../../i18n/use-t.ts'
import type { WalStripRecord, WalStripItem, WalStripView } from '../../../model/protocol/view/bytes.ts'
import { toLocalPoint } from '../kit/local-point.ts'
import { isWalRecordGroup, walStripItemTitle } from './bytes-texts.ts'
import styles from './WalRecordStrip.module.css'
import { WalStripItemShape } from './WalStripItemShape.tsx'
import {
  findNearestWalStripItem,
  WAL_STRIP_LAYOUT,
  walStripWidth,
  WAL_STRIP_END_PADDING,
} from './strip-geometry.ts'
import { pathBaseName } from '../../i18n/captions/caption-data.ts'
import { walRecordTexts } from '../../i18n/wal-records-texts.ts'

export interface WalRecordStripProps {
  readonly strip: WalStripView
  /** Zoom level, in pixels per byte. */
  readonly scale: number
  /** Byte offset of the selected record in this file, or null if none is selected. */
  readonly selectedOffset: number | null
  /** The Raft entry that is selected in another view, or null. Its record is highlighted. */
  readonly linked: { readonly index: number; readonly term: number } | null
  readonly onSelect: (item: WalStripRecord) => void
  /** Called when the user clicks a collapsed group of records, to zoom in on it. */
  readonly onExpandGroup: (offset: number) => void
  readonly onHover?: (item: WalStripRecord | null) => void
  /**
   * Called when the view scrolls past the loaded records, with the byte offset to load from (null for the end of the
   * file).
   */
  readonly onLoadFrom: (from: number | null) => void
  /** A byte offset to scroll into view once, or null. */
  readonly revealOffset: number | null
  /** Whether preallocated space follows the last record. */
  readonly isPreallocated: boolean
}

/**
 * Draws the records of a WAL segment to scale, with the CRC chain and the fsync cursor. It is a single tab stop, and
 * the arrow keys select a record.
 */
export function WalRecordStrip(props: WalRecordStripProps) {
  const { strip, scale, selectedOffset, linked, isPreallocated } = props
  const t = useT(walRecordTexts)
  const id = useId()
  const scroller = useStripScroll(props)
  const width = walStripWidth(strip, scale)
  const shownFrom = strip.items[0]?.offset ?? strip.from
  const active = strip.items.find((item) => selectedOffset !== null && containsOffset(item, selectedOffset))
  const end = strip.bytes * scale
  const left = shownFrom * scale
  return (
    <div
      className={styles.scroller}
      ref={scroller}
      role="listbox"
      tabIndex={0}
      aria-label={t('strip', {
        file: pathBaseName(strip.path),
        records: strip.records,
        bytes: strip.bytes,
      })}
      aria-activedescendant={active === undefined ? undefined : `${id}-${active.offset}`}
      data-strip={strip.path}
      onClick={(event) => handleClick(event)}
      onMouseMove={(event) => props.onHover?.(recordUnder(event))}
      onMouseLeave={() => props.onHover?.(null)}
      onKeyDown={(event) => handleKeyDown(event)}
    >
      <div className={styles.inner} style={{ width }}>
        <svg
          className={styles.drawing}
          style={{ left }}
          width={Math.max(1, width - left)}
          height={WAL_STRIP_LAYOUT.bottom}
          role="presentation"
        >
          <HatchPatterns id={id} />
          <g transform={`translate(${-left} 0)`}>
            <StripBackground strip={strip} scale={scale} id={id} isPreallocated={isPreallocated} />
            {strip.items.map((item) => (
              <WalStripItemShape
                key={item.offset}
                item={item}
                id={id}
                scale={scale}
                emphasis={item === active ? 'selected' : isLinked(item, linked) ? 'linked' : null}
                damaged={strip.broken?.offset === item.offset}
                label={`${walStripItemTitle(item, t)}, ${t(strip.broken?.offset === item.offset ? 'damaged' : item.status)}`}
              />
            ))}
            <text className={styles.crc} x={end + 8} y={WAL_STRIP_LAYOUT.chain + 4}>
              {strip.crcAfter}
            </text>
          </g>
        </svg>
      </div>
    </div>
  )

  function recordUnder(event: MouseEvent<HTMLElement>): WalStripRecord | null {
    const item = itemUnder(event)
    return item === null || isWalRecordGroup(item) ? null : item
  }

  function itemUnder(event: MouseEvent<HTMLElement>): WalStripItem | null {
    const { x } = toLocalPoint(event, event.currentTarget)
    const byte = (x + event.currentTarget.scrollLeft) / scale
    return byte > strip.bytes + WAL_STRIP_END_PADDING / scale
      ? null
      : findNearestWalStripItem(strip.items, byte)
  }

  function handleClick(event: MouseEvent<HTMLElement>): void {
    selectItem(itemUnder(event))
  }

  function selectItem(item: WalStripItem | null | undefined): void {
    if (item === null || item === undefined) return
    if (isWalRecordGroup(item)) props.onExpandGroup(item.offset)
    else props.onSelect(item)
  }

  function handleKeyDown(event: KeyboardEvent): void {
    const { items } = strip
    const at = active === undefined ? items.length : items.indexOf(active)
    const to =
      event.key === 'ArrowLeft'
        ? at - 1
        : event.key === 'ArrowRight'
          ? at + 1
          : event.key === 'Home'
            ? 0
            : event.key === 'End'
              ? items.length - 1
              : null
    if (to === null || event.altKey || event.ctrlKey || event.metaKey) return
    event.preventDefault()
    event.stopPropagation()
    selectItem(items[Math.max(0, Math.min(items.length - 1, to))])
  }
}

function containsOffset(item: WalStripItem, offset: number): boolean {
  return item.offset <= offset && offset < item.offset + item.bytes
}

function isLinked(item: WalStripItem, linked: WalRecordStripProps['linked']): boolean {
  if (linked === null) return false
  if (isWalRecordGroup(item))
    return item.first !== null && item.first <= linked.index && linked.index <= (item.last ?? 0)
  return item.entry?.index === linked.index && item.entry.term === linked.term
}

/**
 * Keeps the strip scrolled to its end as records are appended, until the user scrolls away. Also scrolls the selected
 * record into view.
 */
function useStripScroll({ strip, scale, selectedOffset, revealOffset, onLoadFrom }: WalRecordStripProps) {
  const ref = useRef<HTMLDivElement>(null)
  const follows = useRef(true)
  const latest = useRef({ strip, scale, onLoadFrom })
  useEffect(() => {
    latest.current = { strip, scale, onLoadFrom }
    const box = ref.current
    if (box !== null && follows.current) box.scrollLeft = box.scrollWidth
  })
  useEffect(() => {
    const box = ref.current
    if (box === null) return
    const handleScroll = (): void => {
      const { strip: shown, scale: px, onLoadFrom: loadFrom } = latest.current
      follows.current = box.scrollWidth - box.scrollLeft - box.clientWidth < 24
      const [from, to] = [box.scrollLeft / px, (box.scrollLeft + box.clientWidth) / px]
      const covered = shown.from <= Math.max(0, from) && shown.to >= Math.min(to, shown.bytes)
      if (!covered) loadFrom(follows.current ? null : Math.max(0, Math.floor(from - (to - from))))
    }
    box.addEventListener('scroll', handleScroll, { passive: true })
    return () => box.removeEventListener('scroll', handleScroll)
  }, [])
  const wanted = revealOffset ?? selectedOffset
  useEffect(() => {
    const box = ref.current
    if (box === null || wanted === null) return
    const x = wanted * scale
    if (x >= box.scrollLeft + 8 && x <= box.scrollLeft + box.clientWidth - 80) return
    follows.current = false
    box.scrollLeft = Math.max(0, x - box.clientWidth / 3)
  }, [wanted, scale])
  return ref
}

/** SVG hatch patterns: term-colored for data that is only in the page cache, neutral for empty space. */
function HatchPatterns({ id }: { readonly id: string }) {
  return (
    <defs>
      <pattern
        id={`${id}-void`}
        width="6"
        height="6"
        patternUnits="userSpaceOnUse"
        patternTransform="rotate(45)"
      >
        <path d="M0 0V6" className={styles.voidLine} />
      </pattern>
      {Array.from({ length: 9 }, (_, i) => (
        <pattern
          key={i}
          id={`${id}-hatch-${i}`}
          width="5"
          height="5"
          patternUnits="userSpaceOnUse"
          patternTransform="rotate(45)"
        >
          <path d="M0 0V5" strokeWidth="3.2" stroke={i === 0 ? 'var(--i3)' : `var(--t${i})`} />
        </pattern>
      ))}
    </defs>
  )
}

/** Draws the background of the strip: the space after the last record, the CRC chain and the fsync cursor. */
function StripBackground({
  strip,
  scale,
  id,
  isPreallocated,
}: {
  readonly strip: WalStripView
  readonly scale: number
  readonly id: string
  readonly isPreallocated: boolean
}): ReactNode {
  const t = useT(walRecordTexts)
  const { bytes, durableBytes, broken, items } = strip
  const end = bytes * scale
  const cursor = durableBytes * scale
  const start = (items[0]?.offset ?? strip.from) * scale
  const unsynced = durableBytes < bytes
  const last = items.at(-1)
  const unread = broken === null || last === undefined ? null : (last.offset + last.bytes) * scale
  return (
    <>
      {(unsynced || isPreallocated) && (
        <rect
          x={end}
          y={WAL_STRIP_LAYOUT.top - 4}
          width={WAL_STRIP_END_PADDING}
          height={WAL_STRIP_LAYOUT.height + 8}
          fill={`url(#${id}-void)`}
        />
      )}
      {unread !== null && unread < end && (
        <rect
          x={unread}
          y={WAL_STRIP_LAYOUT.top}
          width={end - unread}
          height={WAL_STRIP_LAYOUT.height}
          fill={`url(#${id}-void)`}
        />
      )}
      <path className={styles.chain} d={`M${start} ${WAL_STRIP_LAYOUT.chain}H${end}`} />
      {(unsynced || isPreallocated) && (
        <text className={styles.note} x={end + 8} y={WAL_STRIP_LAYOUT.top + WAL_STRIP_LAYOUT.height / 2 + 4}>
          {unsynced ? t('diesInCrash') : t('setAside')}
        </text>
      )}
      {(unsynced || isPreallocated) && (
        <path
          className={styles.cursor}
          d={`M${cursor} ${WAL_STRIP_LAYOUT.top - 2}V${WAL_STRIP_LAYOUT.chain}M${cursor - 6} ${WAL_STRIP_LAYOUT.top - 11}H${cursor + 6}L${cursor} ${WAL_STRIP_LAYOUT.top - 2}Z`}
        >
          <title>{t('cursor', { bytes: durableBytes })}</title>
        </path>
      )}
    </>
  )
}
