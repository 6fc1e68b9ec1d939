import { useSyncExternalStore } from 'react'

export interface Viewport {
  readonly width: number
  readonly height: number
}

let last: Viewport = { width: 0, height: 0 }

/** Returns the window size in CSS pixels and re-renders on resize. */
export function useViewport(): Viewport {
  return useSyncExternalStore(watchWindow, readWindow)
}

function watchWindow(changed: () => void): () => void {
  addEventListener('resize', changed)
  return () => removeEventListener('resize', changed)
}

function readWindow(): Viewport {
  if (last.width !== innerWidth || last.height !== innerHeight)
    last = { width: innerWidth, height: innerHeight }
  return last
}
