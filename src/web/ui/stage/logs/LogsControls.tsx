import { ChevronLeft, ChevronsRight } from 'lucide-react'
import { useEffect, useEffectEvent, useMemo, type RefObject } from 'react'

import type { World } from '../../../../model/frames/world.ts'
import { useTexts } from '../../kit/use-t.ts'
import type { LogsLayout } from '../../../../renderer/layout/logs-layout.ts'
import type { DrawnItem } from '../../../../renderer/graphics/mark.ts'
import { useApp, useSession } from '../../../session/session-context.tsx'
import controls from '../../kit/controls.module.css'
import { getIndexBounds, listColumnIndexes } from './log-navigation.ts'
import styles from './LogsControls.module.css'
import { LogsTable } from './LogsTable.tsx'
import { useReadableValue } from '../../shared/use-readable-value.ts'
import { readCapabilities } from '../../../session/capabilities.ts'

/** The height of a button in the row of indexes, in pixels. */
const HEADING_HEIGHT = 24

/** Makes the Logs view scrollable, and readable by keyboard and screen reader. `items` are drawn from `world`. */
export function LogsControls({
  world,
  layout,
  items,
  isPlaying,
  isInteractive,
  stage,
}: {
  readonly world: World
  readonly layout: LogsLayout
  readonly items: readonly DrawnItem[]
  readonly isPlaying: boolean
  /** Whether entries can be selected. */
  readonly isInteractive: boolean
  readonly stage: RefObject<HTMLElement | null>
}) {
  const texts = useTexts('logsView')
  const session = useSession()
  const isScrolled = useApp(({ view }) => view.logsEnd !== null)
  useLogGestures(stage, items)
  const drawn = useMemo(() => ({ world, items }), [world, items])
  const table = useReadableValue(drawn, isPlaying)
  const firstIndex = listColumnIndexes(items)[0] ?? 0
  const hasOlder = isInteractive && firstIndex > getIndexBounds(world).first
  // On a narrow stage, the first row's power button is right below.
  const overhang = layout.isNarrow ? 0 : (layout.rowPitch - layout.cellHeight) / 4
  const headingTop = layout.cells.y - HEADING_HEIGHT + overhang
  return (
    <div className={styles.controls} role="group">
      {hasOlder && (
        <button
          type="button"
          className={`${controls.button} ${styles.heading} ${styles.older}`}
          style={{ top: headingTop, left: layout.olderButtonX }}
          aria-label={texts.older}
          onClick={() => session.setView({ logsEnd: firstIndex - 1 })}
        >
          <span title={texts.older}>
            <ChevronLeft size={16} aria-hidden />
          </span>
        </button>
      )}
      {isScrolled && (
        <button
          type="button"
          className={`${controls.button} ${controls.solid} ${styles.heading}`}
          style={{ top: headingTop, right: 4 }}
          aria-label={texts.newest}
          onClick={() => session.setView({ logsEnd: null })}
        >
          {!layout.isNarrow && texts.newest}
          <ChevronsRight size={16} aria-hidden />
        </button>
      )}
      <LogsTable {...table} isInteractive={isInteractive} />
    </div>
  )
}

/** Pixels of wheel or finger movement that scroll the logs by one index. */
const PIXELS_PER_INDEX = 40

/**
 * Scrolls the Logs view with the wheel and with sideways swipes on `stage`. Scrolling past the end follows the newest
 * entries again. An embed leaves vertical scrolling to its page.
 */
function useLogGestures(stage: RefObject<HTMLElement | null>, items: readonly DrawnItem[]): void {
  const session = useSession()
  const scrollBy = useEffectEvent((count: number): void => {
    const { view, moment } = session.store.getState()
    if (moment === null) return
    const { first, last } = getIndexBounds(moment.world)
    // At the start of the logs, the columns stay filled.
    const minEnd = first + listColumnIndexes(items).length - 1
    const end = Math.max(minEnd, Math.min(view.logsEnd ?? last, last) + count)
    const logsEnd = end < last ? end : null
    if (logsEnd !== view.logsEnd) session.setView({ logsEnd })
  })
  // An ancestor's ref is not yet set in a layout effect.
  useEffect(() => {
    const element = stage.current
    if (element === null) return
    let pendingPixels = 0
    let touchX = 0
    const move = (pixels: number): void => {
      pendingPixels += pixels
      const count = Math.trunc(pendingPixels / PIXELS_PER_INDEX)
      pendingPixels -= count * PIXELS_PER_INDEX
      if (count !== 0) scrollBy(count)
    }
    const handleWheel = (event: WheelEvent): void => {
      const isSideways = Math.abs(event.deltaX) > Math.abs(event.deltaY)
      if (event.ctrlKey || (!isSideways && !readCapabilities(session).ownsWindow)) return
      event.preventDefault()
      const unit = event.deltaMode === WheelEvent.DOM_DELTA_PIXEL ? 1 : PIXELS_PER_INDEX
      move((isSideways ? event.deltaX : event.deltaY) * unit)
    }
    const handlePointer = ({ type, pointerType, isPrimary, clientX }: PointerEvent): void => {
      if (pointerType !== 'touch' || !isPrimary) return
      if (type === 'pointerdown') pendingPixels = 0
      else move(touchX - clientX)
      touchX = clientX
    }
    const listeners = new AbortController()
    const { signal } = listeners
    element.addEventListener('wheel', handleWheel, { signal, passive: false })
    element.addEventListener('pointerdown', handlePointer, { signal })
    element.addEventListener('pointermove', handlePointer, { signal })
    return () => listeners.abort()
  }, [session, stage])
}
