import { useEffect, useState } from 'react'

/** Vertical extent of the page that the on-screen keyboard leaves visible, in pixels. */
interface VisibleArea {
  readonly top: number
  readonly height: number
}

/** Minimum height in pixels that counts as an on-screen keyboard. Browser toolbars are shorter. */
const MIN_KEYBOARD_HEIGHT = 150

/**
 * Returns the area above the on-screen keyboard while the user types in a panel, or null. Handles both browsers that
 * resize the window and those that overlay it.
 */
export function useAreaAboveKeyboard(): VisibleArea | null {
  const [area, setArea] = useState<VisibleArea | null>(null)
  useEffect(() => {
    const viewport = window.visualViewport
    if (viewport === null) return
    let fullSize = { width: innerWidth, height: innerHeight }
    const update = (): void => {
      const isTyping = document.activeElement?.matches('#panel-body :is(input, textarea)') === true
      if (innerWidth !== fullSize.width || innerHeight > fullSize.height)
        fullSize = { width: innerWidth, height: innerHeight }
      const isCovered = fullSize.height - viewport.height * viewport.scale >= MIN_KEYBOARD_HEIGHT
      // Keep the layout until the keyboard closes, or a button could move away in the middle of a tap.
      setArea((was) =>
        isCovered && (isTyping || was !== null) ? { top: viewport.offsetTop, height: viewport.height } : null,
      )
    }
    viewport.addEventListener('resize', update)
    viewport.addEventListener('scroll', update)
    return () => {
      viewport.removeEventListener('resize', update)
      viewport.removeEventListener('scroll', update)
    }
  }, [])
  return area
}
