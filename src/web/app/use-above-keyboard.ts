import { useEffect, useState } from 'react'

/** Of the page, in px. */
interface Free {
  readonly top: number
  readonly height: number
}

/** A keyboard takes at least so many px; the bars of a browser take fewer. */
const KEYBOARD = 150

/**
 * What a phone's keyboard leaves of the screen while somebody types in a lens; null at any other time. Some browsers make the window smaller
 * for it, and the others only cover it.
 */
export function useAboveKeyboard(): Free | null {
  const [free, setFree] = useState<Free | null>(null)
  useEffect(() => {
    const seen = window.visualViewport
    if (seen === null) return
    let whole = { width: innerWidth, height: innerHeight }
    const look = (): void => {
      const types = document.activeElement?.matches('#lens-body :is(input, textarea)') === true
      if (innerWidth !== whole.width || innerHeight > whole.height)
        whole = { width: innerWidth, height: innerHeight }
      const isCovered = whole.height - seen.height * seen.scale >= KEYBOARD
      // It stays until the keyboard has gone: a button that moves under the finger is not pressed.
      setFree((was) =>
        isCovered && (types || was !== null) ? { top: seen.offsetTop, height: seen.height } : null,
      )
    }
    seen.addEventListener('resize', look)
    seen.addEventListener('scroll', look)
    return () => {
      seen.removeEventListener('resize', look)
      seen.removeEventListener('scroll', look)
    }
  }, [])
  return free
}
