import { isAsleep, subscribeToSleep } from './sleep.ts'

/** Callbacks for user activity, at most once per second, and for the tab or the embed being hidden or shown. */
export interface UserActivityListener {
  onActivity(): void
  onHidden(): void
  onVisible(): void
}

const ACTIVITY_EVENTS = ['pointerdown', 'pointermove', 'keydown', 'wheel', 'touchstart'] as const

/**
 * Reports user activity and tab visibility to the listener. Returns a function that stops it. Does nothing without a
 * DOM.
 */
export function watchUserActivity(listener: UserActivityListener): () => void {
  if (typeof document === 'undefined') return () => undefined
  let lastMs = -Infinity
  const handleActivity = (event: Event): void => {
    if (event.timeStamp - lastMs < 1000) return
    lastMs = event.timeStamp
    listener.onActivity()
  }
  const handleVisibilityChange = (): void =>
    document.visibilityState === 'hidden' || isAsleep() ? listener.onHidden() : listener.onVisible()
  for (const kind of ACTIVITY_EVENTS)
    document.addEventListener(kind, handleActivity, { passive: true, capture: true })
  document.addEventListener('visibilitychange', handleVisibilityChange)
  const unsubscribe = subscribeToSleep(handleVisibilityChange)
  return () => {
    unsubscribe()
    for (const kind of ACTIVITY_EVENTS) document.removeEventListener(kind, handleActivity, { capture: true })
    document.removeEventListener('visibilitychange', handleVisibilityChange)
  }
}
