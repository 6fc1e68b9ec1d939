import { useEffect, type RefObject } from 'react'

import { focusPlayButton } from './focus-play.ts'

/** Focuses an element while it is mounted. The focus then returns to where it was or, if that is gone, to the play button. */
export function useBorrowedFocus(ref: RefObject<HTMLElement | null>): void {
  useEffect(() => {
    const opener = document.activeElement
    ref.current?.focus({ preventScroll: true })
    return () => {
      if (document.activeElement !== document.body) return
      if (opener instanceof HTMLButtonElement && opener.isConnected) opener.focus({ preventScroll: true })
      else focusPlayButton()
    }
  }, [ref])
}
