import type { ReactNode } from 'react'

import type { WalRecordGroup, WalStripRecord, WalStripItem } from '../../../model/protocol/view/bytes.ts'
import { termFillCssColor, termLineCssColor } from '../kit/term-colors.ts'
import { isWalRecordGroup } from './bytes-texts.ts'
import styles from './WalRecordStrip.module.css'
import { truncateWalStripLabel, WAL_STRIP_LAYOUT } from './strip-geometry.ts'

interface StripItemShapeProps {
  readonly item: WalStripItem
  /** DOM id of the strip, used as the prefix of its pattern ids and option ids. */
  readonly id: string
  readonly scale: number
  readonly emphasis: 'selected' | 'linked' | null
  readonly damaged: boolean
  readonly label: string
}

/** Draws one WAL record, or a collapsed group of records, and its node in the CRC chain. */
export function WalStripItemShape({ item, id, scale, emphasis, damaged, label }: StripItemShapeProps) {
  const x = item.offset * scale
  const width = Math.max(1, item.bytes * scale - 1)
  return (
    <g
      id={`${id}-${item.offset}`}
      role="option"
      aria-selected={emphasis === 'selected'}
      aria-label={label}
      className={item.status === 'overwritten' ? styles.overwritten : undefined}
      data-kind={isWalRecordGroup(item) ? 'fold' : item.kind}
      data-status={damaged ? 'damaged' : item.status}
    >
      <title>{label}</title>
      {isWalRecordGroup(item) ? (
        <RecordGroup item={item} x={x} width={width} id={id} />
      ) : (
        <RecordShape item={item} x={x} width={width} id={id} damaged={damaged} />
      )}
      {item.status === 'overwritten' && <path className={styles.strike} d={`M${x} ${MIDDLE}h${width}`} />}
      {damaged ? (
        <path className={styles.break} d={`M${x} ${WAL_STRIP_LAYOUT.chain - 4}l8 8m0 -8l-8 8`} />
      ) : (
        <circle className={styles.dot} cx={x + width} cy={WAL_STRIP_LAYOUT.chain} r={2} />
      )}
      {emphasis !== null && (
        <path
          className={styles.brackets}
          strokeWidth={emphasis === 'selected' ? 2 : 1}
          d={cornerBracketsPath(x - 3, WAL_STRIP_LAYOUT.top - 3, width + 6, WAL_STRIP_LAYOUT.height + 6)}
        />
      )}
    </g>
  )
}

const MIDDLE = WAL_STRIP_LAYOUT.top + WAL_STRIP_LAYOUT.height / 2

interface BodyProps {
  readonly x: number
  readonly width: number
  readonly id: string
}

function RecordShape({
  item,
  x,
  width,
  id,
  damaged,
}: BodyProps & { readonly item: WalStripRecord; readonly damaged: boolean }): ReactNode {
  const { top: y, height } = WAL_STRIP_LAYOUT
  if (damaged || item.kind === 'unknown') {
    return (
      <>
        <rect className={styles.damaged} x={x} y={y} width={width} height={height} />
        <path className={styles.break} d={`M${x} ${y}l${width} ${height}m${-width} 0l${width} ${-height}`} />
      </>
    )
  }
  if (item.entry !== null) {
    const { term, index } = item.entry
    return (
      <>
        <EntryBox term={term} standing={item.status} x={x} width={width} id={id} />
        <Label text={`${index}`} x={x} width={width} solid={isFilled(item)} />
      </>
    )
  }
  const isBuffered = item.status === 'buffered'
  const fill = isBuffered ? `url(#${id}-hatch-0)` : undefined
  switch (item.kind) {
    case 'crc':
      return <rect className={styles.crcBar} x={x} y={y - 4} width={Math.min(width, 3)} height={height + 8} />
    case 'snapshot':
      return <path className={styles.box} d={boxPath(x + width / 2, MIDDLE, Math.min(11, width / 2))} />
    case 'metadata':
      return (
        <>
          <rect className={styles.metadata} x={x} y={y} width={width} height={height} style={{ fill }} />
          <Label text="m" x={x} width={width} solid={!isBuffered} />
        </>
      )
    default:
      return (
        <>
          <rect className={styles.state} x={x} y={y} width={width} height={height} style={{ fill }} />
          <Label text="s" x={x} width={width} solid={!isBuffered} />
        </>
      )
  }
}

function RecordGroup({ item, x, width, id }: BodyProps & { readonly item: WalRecordGroup }): ReactNode {
  const { terms, status, first, last } = item
  const [term = 0] = terms.slice(-1)
  if (first === null || last === null) {
    const fill = status === 'buffered' ? `url(#${id}-hatch-0)` : undefined
    return (
      <rect
        className={styles.state}
        x={x}
        y={WAL_STRIP_LAYOUT.top}
        width={width}
        height={WAL_STRIP_LAYOUT.height}
        style={{ fill }}
      />
    )
  }
  const part = width / terms.length
  return (
    <>
      {terms.map((one, i) => (
        <EntryBox key={one} term={one} standing={status} x={x + i * part} width={part} id={id} />
      ))}
      {term > 0 && (
        <Label
          text={first === last ? `${first}` : `${first}–${last}`}
          x={x}
          width={width}
          solid={isFilled(item)}
        />
      )}
    </>
  )
}

/**
 * Draws a log entry in the style that all views share: hatched if buffered, outlined if durable, filled if committed.
 */
function EntryBox({
  term,
  standing,
  x,
  width,
  id,
}: BodyProps & { readonly term: number; readonly standing: WalStripItem['status'] }) {
  const { top: y, height } = WAL_STRIP_LAYOUT
  const line = termLineCssColor(term)
  const filled = standing === 'committed' || standing === 'applied'
  const hatch = term < 1 ? 0 : ((term - 1) % 8) + 1
  return (
    <>
      <rect
        x={x + 0.5}
        y={y + 0.5}
        width={Math.max(0.5, width - 1)}
        height={height - 1}
        style={{
          fill: filled
            ? termFillCssColor(term)
            : standing === 'buffered'
              ? `url(#${id}-hatch-${hatch})`
              : 'var(--bg1)',
          stroke: filled ? 'none' : line,
          strokeWidth: standing === 'buffered' ? 1 : 1.5,
        }}
      />
      {filled && <rect x={x} y={y} width={Math.min(2.5, width)} height={height} style={{ fill: line }} />}
    </>
  )
}

function isFilled({ status }: WalStripItem): boolean {
  return status !== 'buffered'
}

/** Centered label of a record, omitted if it does not fit. On a hatched record it gets a halo for legibility. */
function Label({
  text,
  x,
  width,
  solid,
}: {
  readonly text: string
  readonly x: number
  readonly width: number
  readonly solid: boolean
}) {
  const shown = text.length === 1 && width >= 9 ? text : truncateWalStripLabel(text, width - 3)
  if (shown === '' || shown.includes('…')) return null
  return (
    <text className={solid ? styles.label : styles.haloed} x={x + width / 2} y={MIDDLE + 4.5}>
      {shown}
    </text>
  )
}

/** Returns the SVG path of an isometric cube, the snapshot icon. */
function boxPath(x: number, y: number, r: number): string {
  const h = r * 0.55
  return `M${x - r} ${y - h}L${x} ${y - r}L${x + r} ${y - h}V${y + h}L${x} ${y + r}L${x - r} ${y + h}ZM${x - r} ${y - h}L${x} ${y}L${x + r} ${y - h}M${x} ${y}V${y + r}`
}

function cornerBracketsPath(x: number, y: number, w: number, h: number): string {
  const arm = Math.min(7, w / 3)
  const [r, b] = [x + w, y + h]
  return `M${x} ${y + arm}V${y}H${x + arm}M${r - arm} ${y}H${r}V${y + arm}M${r} ${b - arm}V${b}H${r - arm}M${x + arm} ${b}H${x}V${b - arm}`
}
