import { useSyncExternalStore } from 'react'

interface WatchedQuery {
  readonly subscribe: (changed: () => void) => () => void
  readonly read: () => boolean
}

const queries = new Map<string, WatchedQuery>()

/** Returns whether a media query matches, and re-renders when that changes. */
export function useMediaQuery(query: string): boolean {
  const { subscribe, read } = getWatcher(query)
  return useSyncExternalStore(subscribe, read)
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

export const PHONE_MEDIA_QUERY = '(max-width: 899px)'
/**
 * Media query for a handheld screen, in portrait or landscape. Selection actions then go at the top of the sheet,
 * within thumb reach and off the stage.
 */
export const HANDHELD_MEDIA_QUERY = '(max-width: 559px), (max-width: 899px) and (max-height: 699px)'
/** Media query for touch-only devices, which get no keyboard hints. */
export const TOUCH_MEDIA_QUERY = '(hover: none) and (pointer: coarse)'
/** Media query for short screens, where the caption and timeline are compact and the why-card replaces the panel. */
export const SHORT_SCREEN_MEDIA_QUERY = '(max-height: 859px)'

/** Media query for windows in which the stage stays wide beside the open panels. */
export const WIDE_MEDIA_QUERY = '(min-width: 1280px)'
