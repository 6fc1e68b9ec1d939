import { useEffect, useEffectEvent, type RefObject } from 'react'

import type { DrawnItem } from '../../../renderer/shared/mark.ts'
import { useSession } from '../../session/session-context.tsx'
import { getIndexBounds, listColumnIndexes } from './log-navigation.ts'

/** Pixels of wheel or finger movement that scroll the logs by one index. */
const PIXELS_PER_INDEX = 40

/**
 * Scrolls the Logs view with the wheel and with sideways swipes on `stage`. Scrolling past the end follows the newest
 * entries again. An embed leaves vertical scrolling to its page.
 */
export function useLogGestures(stage: RefObject<HTMLElement | null>, items: readonly DrawnItem[]): void {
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
      if (event.ctrlKey || (!isSideways && session.store.getState().view.embed !== null)) return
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
