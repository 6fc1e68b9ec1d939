import { useEffect, useLayoutEffect, useRef, useState, type RefObject } from 'react'

import { visibleLogRowRange, type LogTableLayout } from './log-layout.ts'

export const LOG_ROW_HEIGHT = 30

export interface LogScroll {
  readonly ref: RefObject<HTMLDivElement | null>
  readonly visible: { readonly from: number; readonly to: number }
  /** Whether the table auto-scrolls to the newest row. Becomes false when the user scrolls away. */
  readonly follows: boolean
  readonly onScroll: () => void
  readonly scrollToNewest: () => void
}

/**
 * Tracks which rows of the log table to render, and whether the table follows the newest row.
 *
 * The container uses `column-reverse`, so `scrollTop` is 0 at the bottom and negative above. A new row therefore needs
 * no scripted scroll and forces no layout.
 */
export function useLogScroll(layout: LogTableLayout): LogScroll {
  const ref = useRef<HTMLDivElement>(null)
  const [view, setView] = useState({ top: 0, height: 600 })
  const [follows, setFollows] = useState(true)
  const last = useRef({ top: 0, rows: layout.rows })

  const measure = (): void => {
    const box = ref.current
    if (box === null) return
    const [top, height] = [getScrollOffset(box), box.clientHeight]
    setView((old) => (old.top === top && old.height === height ? old : { top, height }))
  }

  useEffect(() => {
    const box = ref.current
    if (box === null) return
    const observer = new ResizeObserver(() => measure())
    observer.observe(box)
    return () => observer.disconnect()
  }, [])

  useLayoutEffect(() => {
    const more = layout.rows - last.current.rows
    last.current.rows = layout.rows
    // If the user has scrolled up, compensate for the new rows so that the same ones stay in view.
    if (!follows && more !== 0 && ref.current !== null) ref.current.scrollTop -= more * LOG_ROW_HEIGHT
  }, [follows, layout.rows])

  const top = follows ? layout.rows * LOG_ROW_HEIGHT - view.height : view.top
  return {
    ref,
    visible: visibleLogRowRange(layout, Math.max(0, top), view.height, LOG_ROW_HEIGHT),
    follows,
    onScroll: () => {
      const box = ref.current
      if (box === null) return
      const atNewest = box.scrollTop > -LOG_ROW_HEIGHT
      // New rows also move the position away from the bottom, so only an upward scroll counts as the user's.
      const userScrolledUp = box.scrollTop < last.current.top
      last.current.top = box.scrollTop
      if (!atNewest) measure()
      if (atNewest || userScrolledUp) setFollows(atNewest)
    },
    scrollToNewest: () => {
      setFollows(true)
      if (ref.current !== null) ref.current.scrollTop = 0
    },
  }
}

/** Returns the scroll offset of a `column-reverse` container, in pixels from the top of its content. */
export function getScrollOffset(box: Element): number {
  return box.scrollHeight - box.clientHeight + box.scrollTop
}

/** Scrolls a `column-reverse` container to an offset in pixels from the top of its content. */
export function setScrollOffset(box: Element, top: number): void {
  box.scrollTop = top - (box.scrollHeight - box.clientHeight)
}
