/** Whether anyone is watching: the user's interactions, the tab's visibility, and an embed's sleep. */
import { createStore } from 'zustand/vanilla'

/**
 * An embed sleeps while its frame is scrolled out of view or hidden: playback is suspended and the frame loop stops, so it
 * costs the host page nothing. A page that is not in a frame never sleeps.
 */
const store = createStore(() => ({ isOffScreen: false, isHidden: false, wakeLocks: 0 }))

export function isAsleep({ isOffScreen, isHidden, wakeLocks } = store.getState()): boolean {
  return (isOffScreen || isHidden) && wakeLocks === 0
}

/** Calls `listener` whenever `isAsleep` changes. Returns an unsubscribe function. */
export function subscribeToSleep(listener: () => void): () => void {
  return store.subscribe((now, before) => {
    if (isAsleep(now) !== isAsleep(before)) listener()
  })
}

/** Prevents sleep until the returned function is called, once. For playback with an end that a caller awaits. */
export function keepAwake(): () => void {
  store.setState(({ wakeLocks }) => ({ wakeLocks: wakeLocks + 1 }))
  return () => store.setState(({ wakeLocks }) => ({ wakeLocks: wakeLocks - 1 }))
}

/** Records whether the host page hides this frame, as on another slide. */
export function setHiddenByHost(isHidden: boolean): void {
  store.setState({ isHidden })
}

/** Starts watching whether this frame is in the top-level viewport, which also works across origins. */
export function sleepWhileOffScreen(): void {
  if (window.parent === window) return
  new IntersectionObserver((entries) =>
    store.setState({ isOffScreen: entries.at(-1)?.isIntersecting === false }),
  ).observe(document.documentElement)
}

/** Callbacks for user interaction, at most once per second, and for the tab or the embed being hidden or shown. */
interface PresenceListener {
  onInteraction(): void
  onHidden(): void
  onVisible(): void
}

const INTERACTION_EVENTS = ['pointerdown', 'pointermove', 'keydown', 'wheel', 'touchstart'] as const

/**
 * Reports user interaction and tab visibility to the listener. Returns a function that stops it. Does nothing without a
 * DOM.
 */
export function watchPresence(listener: PresenceListener): () => void {
  if (typeof document === 'undefined') return () => undefined
  let lastMs = -Infinity
  const handleInteraction = (event: Event): void => {
    if (event.timeStamp - lastMs < 1000) return
    lastMs = event.timeStamp
    listener.onInteraction()
  }
  const handleVisibilityChange = (): void =>
    document.visibilityState === 'hidden' || isAsleep() ? listener.onHidden() : listener.onVisible()
  for (const kind of INTERACTION_EVENTS)
    document.addEventListener(kind, handleInteraction, { passive: true, capture: true })
  document.addEventListener('visibilitychange', handleVisibilityChange)
  const unsubscribe = subscribeToSleep(handleVisibilityChange)
  return () => {
    unsubscribe()
    for (const kind of INTERACTION_EVENTS)
      document.removeEventListener(kind, handleInteraction, { capture: true })
    document.removeEventListener('visibilitychange', handleVisibilityChange)
  }
}
