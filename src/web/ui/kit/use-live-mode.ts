import { useSyncExternalStore } from 'react'

/**
 * Returns `aria-live` for a region that playback can change. A frame is silent unless it has the focus, so that a
 * figure that plays by itself does not interrupt someone who is reading the page around it.
 */
export function useLiveMode(): 'polite' | 'off' {
  return useSyncExternalStore(watchFocus, isAttended, () => true) ? 'polite' : 'off'
}

function isAttended(): boolean {
  return window.top === window || document.hasFocus()
}

function watchFocus(changed: () => void): () => void {
  addEventListener('focus', changed)
  addEventListener('blur', changed)
  return () => {
    removeEventListener('focus', changed)
    removeEventListener('blur', changed)
  }
}
