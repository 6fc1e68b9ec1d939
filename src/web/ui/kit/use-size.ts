import { useLayoutEffect, useRef, useState, type RefObject } from 'react'

export interface ElementSize {
  readonly width: number
  readonly height: number
}

/** Tracks the content box of the element that receives `ref`, in whole CSS pixels. It is 0×0 during the first render. */
export function useElementSize<E extends HTMLElement>(): {
  readonly ref: RefObject<E | null>
  readonly size: ElementSize
} {
  const ref = useRef<E>(null)
  const [size, setSize] = useState<ElementSize>({ width: 0, height: 0 })
  useLayoutEffect(() => {
    const element = ref.current
    if (element === null) return
    const update = (box: ElementSize): void => {
      const [width, height] = [Math.floor(box.width), Math.floor(box.height)]
      setSize((old) => (old.width === width && old.height === height ? old : { width, height }))
    }
    // ResizeObserver does not fire in an off-screen iframe, so measure once without it.
    update(contentBoxOf(element))
    const observer = new ResizeObserver(([entry]) => {
      if (entry !== undefined) update(entry.contentRect)
    })
    observer.observe(element)
    return () => observer.disconnect()
  }, [])
  return { ref, size }
}

function contentBoxOf(element: HTMLElement): ElementSize {
  const { width, height } = toOwnPixels(element.getBoundingClientRect(), getScale(element))
  const { paddingLeft, paddingRight, paddingTop, paddingBottom } = getComputedStyle(element)
  // The difference between the offset and client sizes is borders and scrollbars.
  const insetX =
    element.offsetWidth - element.clientWidth + parseFloat(paddingLeft) + parseFloat(paddingRight)
  const insetY =
    element.offsetHeight - element.clientHeight + parseFloat(paddingTop) + parseFloat(paddingBottom)
  // A detached element has no computed padding.
  return { width: Math.max(0, width - insetX || 0), height: Math.max(0, height - insetY || 0) }
}

/** Returns a pointer's position in an element's own pixels. */
export function toLocalPoint(
  event: { readonly clientX: number; readonly clientY: number },
  element: Element,
): { readonly x: number; readonly y: number } {
  const box = element.getBoundingClientRect()
  const scale = getScale(element)
  return { x: (event.clientX - box.left) / scale, y: (event.clientY - box.top) / scale }
}

/**
 * Returns the window pixels per pixel of an element. It is 1, except inside a box that is marked `data-scaled`. Such a box
 * is enlarged with a transform, because browsers disagree on how to measure what CSS `zoom` has enlarged.
 */
export function getScale(element: Element): number {
  const box = element.closest('[data-scaled]')
  return (box && box.getBoundingClientRect().width / parseFloat(getComputedStyle(box).width)) || 1
}

type Box = ElementSize & { readonly x: number; readonly y: number }

/** Converts a box from window pixels to those of an element with this scale. Its origin stays the window's corner. */
export function toOwnPixels({ x, y, width, height }: Box, scale: number): Box {
  return { x: x / scale, y: y / scale, width: width / scale, height: height / scale }
}
