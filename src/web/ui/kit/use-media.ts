import { useSyncExternalStore } from 'react'

interface WatchedQuery {
  readonly subscribe: (changed: () => void) => () => void
  readonly read: () => boolean
}

const queries = new Map<string, WatchedQuery>()

/** Returns whether a media query matches, and re-renders when that changes. */
export function useMediaQuery(query: string): boolean {
  const { subscribe, read } = getWatcher(query)
  return useSyncExternalStore(subscribe, read, read)
}

/** Returns the cached watcher for a media query, since calling `matchMedia` on every render is slow. */
function getWatcher(query: string): WatchedQuery {
  const known = queries.get(query)
  if (known !== undefined) return known
  const list = matchMedia(query)
  let matches = list.matches
  list.addEventListener('change', () => (matches = list.matches))
  const watcher: WatchedQuery = {
    subscribe: (changed) => {
      list.addEventListener('change', changed)
      return () => list.removeEventListener('change', changed)
    },
    read: () => matches,
  }
  queries.set(query, watcher)
  return watcher
}

/** Returns `devicePixelRatio`, and re-renders when it changes. Zooming changes it without resizing a frame of fixed size. */
export function usePixelRatio(): number {
  const { subscribe } = getWatcher(`(resolution: ${devicePixelRatio}dppx)`)
  return useSyncExternalStore(subscribe, () => devicePixelRatio)
}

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
