import { useRef, type KeyboardEvent, type PointerEvent, useMemo, useState } from 'react'

import { getScale } from '../../ui/kit/use-size.ts'
import styles from './ResizeHandle.module.css'
import { writeBrowserStorage, readBrowserStorage } from '../../session/store/browser-storage.ts'

export interface ResizeHandleProps {
  readonly label: string
  /** Orientation of the divider line, not of the drag direction. */
  readonly orientation: 'vertical' | 'horizontal'
  /** Size in pixels of the pane to the right of or below the divider. */
  readonly value: number
  readonly min: number
  readonly max: number
  readonly onChange: (value: number) => void
  readonly onDone: (value: number) => void
}

/** A press that moves fewer pixels than this is a click. */
const CLICK_TOLERANCE = 3

/** Divider between two panes that the user can drag, move with the arrow keys, or click to cycle through sizes. */
export function ResizeHandle(props: ResizeHandleProps) {
  const drag = useRef<{ readonly from: number; readonly value: number } | null>(null)
  const vertical = props.orientation === 'vertical'
  const clamp = (value: number): number => Math.round(Math.min(props.max, Math.max(props.min, value)))
  const coordinate = (event: PointerEvent): number => (vertical ? event.clientX : event.clientY)
  const draggedSize = (event: PointerEvent<HTMLDivElement>): number | null =>
    drag.current === null
      ? null
      : clamp(drag.current.value + (drag.current.from - coordinate(event)) / getScale(event.currentTarget))

  const onPointerDown = (event: PointerEvent<HTMLDivElement>): void => {
    if (event.button !== 0) return
    event.currentTarget.setPointerCapture(event.pointerId)
    drag.current = { from: coordinate(event), value: props.value }
  }
  const onPointerMove = (event: PointerEvent<HTMLDivElement>): void => {
    const value = draggedSize(event)
    if (value !== null && value !== props.value) props.onChange(value)
  }
  const onPointerUp = (event: PointerEvent<HTMLDivElement>): void => {
    const value = draggedSize(event)
    const isClick = Math.abs(coordinate(event) - (drag.current?.from ?? Infinity)) < CLICK_TOLERANCE
    const start = drag.current?.value ?? props.value
    drag.current = null
    if (isClick)
      props.onDone(start < props.max ? clamp(start + Math.ceil((props.max - props.min) / 3)) : props.min)
    else if (value !== null) props.onDone(value)
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    const value = sizeAfterKey(event, vertical, props)
    if (value === null) return
    event.preventDefault()
    event.stopPropagation()
    props.onDone(clamp(value))
  }
  return (
    <div
      className={`${styles.separator} ${vertical ? styles.vertical : styles.horizontal}`}
      role="separator"
      aria-label={props.label}
      aria-orientation={props.orientation}
      aria-valuenow={props.value}
      aria-valuetext={`${props.value} px`}
      aria-valuemin={props.min}
      aria-valuemax={props.max}
      tabIndex={0}
      onPointerDown={onPointerDown}
      onPointerMove={onPointerMove}
      onPointerUp={onPointerUp}
      onPointerCancel={() => (drag.current = null)}
      onKeyDown={onKeyDown}
    >
      <span className={styles.grip} />
    </div>
  )
}

function sizeAfterKey(
  event: KeyboardEvent,
  vertical: boolean,
  { value, min, max }: ResizeHandleProps,
): number | null {
  const by = event.shiftKey ? 80 : 16
  switch (event.key) {
    case vertical ? 'ArrowLeft' : 'ArrowUp':
      return value + by
    case vertical ? 'ArrowRight' : 'ArrowDown':
      return value - by
    case 'Home':
      return min
    case 'End':
      return max
    default:
      return null
  }
}

/** Minimum, maximum and default size of a resizable pane, in pixels. */
export interface PaneSizeBounds {
  readonly min: number
  readonly max: number
  readonly initial: number
}

/** Returns `ResizeHandle` props for a pane size that is persisted under `key` and clamped to the bounds. */
export function usePaneSize(key: string, { min, max, initial }: PaneSizeBounds) {
  const [sizes, setSizes] = useState<Readonly<Record<string, number>>>({})
  const stored = useMemo(() => Number(readBrowserStorage(key) ?? Number.NaN), [key])
  const preferred = sizes[key] ?? stored
  const setPreferred = (next: number): void => setSizes({ ...sizes, [key]: next })
  const value = Math.min(max, Math.max(min, Number.isFinite(preferred) ? preferred : initial))
  return {
    value,
    min,
    max,
    onChange: setPreferred,
    onDone: (next: number) => {
      setPreferred(next)
      writeBrowserStorage(key, String(next))
    },
  }
}
