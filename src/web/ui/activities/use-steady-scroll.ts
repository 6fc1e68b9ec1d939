import { type PointerEvent, type RefObject, useEffect, useEffectEvent, useLayoutEffect, useRef } from 'react'

import { getScale } from '../kit/use-size.ts'

/** A list that is scrolled to within this many pixels of its end follows the newest row. */
const END_SLACK = 8

/**
 * Scrolls a list to its newest or its current row, unless the reader has scrolled away from that since they last acted
 * or came back to now. While they point at the list, the line under the pointer stays in its place instead, whatever grows
 * or shrinks above it. Returns the scroller's event handlers.
 * @param change Is another value after each of the reader's changes to the run.
 */
export function useSteadyScroll(scroller: RefObject<HTMLElement | null>, isInPast: boolean, change: unknown) {
  const pointed = useRef<{ readonly element: Element; readonly top: number } | null>(null)
  const follows = useRef(true)
  /** The last position that was not the reader's doing. */
  const ownTop = useRef(0)
  const settle = (): void => {
    const box = scroller.current
    if (box === null) return
    const list = box.querySelector('ol')
    const pad = (side: 'paddingTop' | 'paddingBottom', pixels: number): void => {
      list?.style.setProperty(`--${side}`, `${Math.max(0, pixels)}px`)
    }
    const { element, top = 0 } = pointed.current ?? {}
    if (element?.isConnected === true) {
      if (Math.abs(measure(element, 'top') - top) < 1) return
      pad('paddingTop', 0)
      pad('paddingBottom', 0)
      const wanted = box.scrollTop + measure(element, 'top') - top
      pad('paddingTop', -wanted)
      const end = box.scrollTop + (list === null ? 0 : measure(list, 'bottom')) - measure(box, 'top')
      pad('paddingBottom', wanted + box.clientHeight - end)
      box.scrollTop = wanted
    } else if (element === undefined) {
      pad('paddingTop', 0)
      pad('paddingBottom', 0)
      if (!follows.current) return
      box.scrollTop = box.scrollHeight
      const current = box.querySelector('[data-open]')
      if (current !== null) box.scrollTop += Math.min(0, measure(current, 'top') - measure(box, 'top'))
    }
    ownTop.current = box.scrollTop
  }
  useLayoutEffect(() => {
    if (!isInPast) follows.current = true
  }, [isInPast])
  useLayoutEffect(() => {
    follows.current = true
    pointed.current = null
  }, [change])
  useLayoutEffect(settle)
  // A card above the list changes its height without rendering it.
  const settleOnResize = useEffectEvent(settle)
  useEffect(() => {
    const observer = new ResizeObserver(() => settleOnResize())
    if (scroller.current !== null) observer.observe(scroller.current)
    return () => observer.disconnect()
  }, [scroller])
  const point = ({ target }: PointerEvent): void => {
    const element = (target as Element).closest('button, li')
    pointed.current = element && { element, top: measure(element, 'top') }
  }
  return {
    onPointerMove: point,
    onPointerDown: point,
    onPointerLeave: (): void => {
      pointed.current = null
    },
    onScroll: (): void => {
      const box = scroller.current
      if (box === null || Math.abs(box.scrollTop - ownTop.current) < 1) return
      ownTop.current = box.scrollTop
      follows.current = box.scrollHeight - box.scrollTop - box.clientHeight < END_SLACK
      const element = pointed.current?.element
      if (element !== undefined) pointed.current = { element, top: measure(element, 'top') }
    },
  }
}

/** Returns an edge's distance from the top of the window, in the pixels in which the element scrolls. */
function measure(element: Element, edge: 'top' | 'bottom'): number {
  return element.getBoundingClientRect()[edge] / getScale(element)
}
